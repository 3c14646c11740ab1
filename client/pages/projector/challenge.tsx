// A class's challenge in the projector view: the runs of all clusters on one plot, then the solution, and then the
// story of the commonest unsafe setting. This module loads the simulation, so import it on demand.

import type { Challenge } from '#shared/challenges/challenge.ts'
import { loadChallenge } from '#shared/challenges/registry.ts'
import type { ChallengeSlide } from '#shared/classroom/lesson/slides.ts'
import { commonestUnsafeOf, RUNS_MAX } from '#shared/lesson/plans/proposals.ts'
import type { ChallengeAttempt, ChallengeSetting } from '#shared/sim/model/challenge.ts'
import type { ChallengeOverview, ChallengePoint } from '#shared/wire/challenge.ts'
import type { ProjectorView } from '#shared/wire/messages.ts'
import { texts } from '#text/challenges/overview'
import { texts as pageTexts } from '#text/challenges/page'
import { ComplaintQuote } from '../../components/challenge/board.tsx'
import { ChallengePlot, VerdictMark } from '../../components/challenge/plot.tsx'
import type { PlotPoint } from '../../components/challenge/plot.tsx'
import { useChallengeStory } from '../../components/hooks/use-challenge-story.ts'
import { useLoaded } from '../../components/hooks/use-loaded.ts'
import { StoryStepView } from '../../components/sequence/story-step.tsx'
import { describePoint, verdictOf } from '../../model/challenge/format.ts'
import { runChallenge } from '../../model/challenge/runs.ts'
import { JoinAddress, Screen } from './screen.tsx'
import './challenge.css'

const LABELS_MAX = 7
/** Beyond this many clusters, a label has their number. */
const NAMES_MAX = 3

interface OverviewProps {
  challenge: Challenge
  overview: ChallengeOverview
}

/** Returns the run of a setting, or null while it is computed. */
const useRun = (challenge: Challenge, setting: ChallengeSetting | null) =>
  useLoaded(() => (setting ? runChallenge(challenge, setting) : undefined), [challenge, JSON.stringify(setting)])

/** Returns the lines that say who ran a setting. A third name has its own, to keep the label narrow. */
function describeClusters({ clusters }: ChallengePoint): string[] {
  if (clusters.length === 0) return [texts.earlier]
  if (clusters.length > NAMES_MAX) return [texts.clusterCount({ count: clusters.length })]
  return [clusters.slice(0, 2).join(', '), ...clusters.slice(2)]
}

function ClassPlot({ challenge, overview: { points, status, wonCount } }: OverviewProps) {
  const start = useRun(challenge, challenge.start)
  const solution = useRun(challenge, status === 'closed' && wonCount === 0 ? challenge.solution : null)

  function toPoint(run: ChallengePoint | ChallengeAttempt, who: string[], isLabelled: boolean, isFaint: boolean) {
    const verdict = verdictOf(run)
    const setting = run.setting === null ? texts.hidden : challenge.describeSetting(run.setting)
    return {
      values: run.values,
      verdict,
      lines: isLabelled ? [setting, ...who] : [],
      description: describePoint(challenge, run, `${who.join(', ')}. ${texts.legend[verdict]}.`, setting),
      emphasis: isFaint ? 'faint' : undefined,
    } satisfies PlotPoint
  }

  const ofClusters = points.map((point, rank) => {
    const isEarlier = point.clusters.length === 0
    // A setting that is no cluster's latest gets a label only if it is unsafe.
    const isLabelled = rank < LABELS_MAX && (!isEarlier || point.violations > 0)
    return toPoint(point, describeClusters(point), isLabelled, isEarlier)
  })
  // Later points are drawn on top, and choose the place of their labels first.
  const all = [
    ...(start ? [toPoint(start.attempt, [pageTexts.plot.start], true, true)] : []),
    ...ofClusters.toReversed(),
    ...(solution ? [toPoint(solution.attempt, [texts.solution], true, false)] : []),
  ]
  return <ChallengePlot challenge={challenge} points={all} hasLeaders />
}

function UnsafeSetting({ challenge, setting }: { challenge: Challenge; setting: ChallengeSetting }) {
  const run = useRun(challenge, setting)
  return (
    <section>
      <h2 class="is-unsafe">
        <VerdictMark verdict="unsafe" /> {challenge.describeSetting(setting)}
      </h2>
      <p>{run?.sentences.join(' ')}</p>
      {run && <ComplaintQuote challenge={challenge} run={run} />}
    </section>
  )
}

/** Shows the solution after the close. Before, it shows the commonest unsafe setting, or else the task. */
function SidePanel({ challenge, overview }: OverviewProps) {
  const { text, solution } = challenge
  const unsafe = commonestUnsafeOf(overview)
  if (overview.status === 'closed')
    return (
      <section>
        <h2 class="is-won">
          <VerdictMark verdict="won" /> {challenge.describeSetting(solution)}
        </h2>
        <p>{text.explanation}</p>
        {text.note !== undefined && <p class="projector-trade-off-note">{text.note}</p>}
      </section>
    )
  return (
    <>
      {unsafe === null ? (
        <section>
          <p>{text.task}</p>
          {overview.points.length === 0 && (
            <ol>
              {texts.howToPlay.map(line => (
                <li>{line}</li>
              ))}
            </ol>
          )}
        </section>
      ) : (
        <UnsafeSetting challenge={challenge} setting={unsafe} />
      )}
      {overview.points.length > 0 && (
        <ul>
          {(['won', 'missed', 'unsafe'] as const).map(verdict => (
            <li>
              <VerdictMark verdict={verdict} /> {verdict === 'won' ? texts.legend.hidden : texts.legend[verdict]}
            </li>
          ))}
        </ul>
      )}
    </>
  )
}

function describeProgress({ status, points, finishedCount, clusterCount }: ChallengeOverview): string {
  if (status !== 'open') return texts[status]
  const rule = texts.rule({ runs: RUNS_MAX })
  return points.length === 0 ? rule : `${rule} ${texts.finished({ count: finishedCount, total: clusterCount })}`
}

/** Shows a class's challenge. */
export function ProjectorChallenge({ view, slide }: { view: ProjectorView; slide: ChallengeSlide }) {
  const challenge = useLoaded(() => loadChallenge(slide.missionId), [slide.missionId])
  const overview = view.challenge ?? null
  const story = useChallengeStory(overview)
  if (challenge === null || overview === null) return <Screen class="projector-pending" title={view.title} />
  const unsafe = commonestUnsafeOf(overview)
  if (slide.frame !== undefined && typeof story === 'object' && unsafe !== null)
    return (
      <Screen
        class="projector-story"
        title={story.title}
        aside={<b>{texts.botsWith({ setting: challenge.describeSetting(unsafe) })}</b>}
      >
        <StoryStepView steps={story.steps} index={Math.min(slide.frame, story.steps.length - 1)} />
      </Screen>
    )
  const { points, wonCount, clusterCount } = overview
  const { title } = challenge.text
  return (
    <Screen
      class="projector-trade-off"
      title={points.length === 0 ? title : texts.won({ count: wonCount, total: clusterCount })}
      aside={
        <span class="projector-code">
          <JoinAddress code={view.code} />
        </span>
      }
      subtitle={
        <>
          {points.length > 0 && <b>{title}.</b>} {describeProgress(overview)}
        </>
      }
    >
      <ClassPlot challenge={challenge} overview={overview} />
      <div class="projector-trade-off-side">
        <SidePanel challenge={challenge} overview={overview} />
      </div>
    </Screen>
  )
}
