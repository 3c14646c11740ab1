// The screen of a challenge, alone and in a class: the verdict on one run, the sliders with that run's evidence, and
// the plot of all runs. Its owner decides how a setting comes to be run.

import type { ComponentChildren } from 'preact'
import { useEffect, useRef, useState } from 'preact/hooks'
import type { Challenge } from '#shared/challenges/challenge.ts'
import { isMet } from '#shared/challenges/run.ts'
import type { ChallengeRun } from '#shared/challenges/run.ts'
import { encodeRecording } from '#shared/recording/format.ts'
import type { ChallengeAttempt, ChallengeSetting } from '#shared/sim/model/challenge.ts'
import { texts } from '#text/challenges/page'
import { texts as common } from '#text/common'
import { describePoint, formatValue, verdictOf } from '../../model/challenge/format.ts'
import { runChallenge } from '../../model/challenge/runs.ts'
import { formatObjective } from '../../model/cluster/format-metric.ts'
import { replayFragment } from '../../model/replay/address.ts'
import { openReplay } from '../../navigation/open-replay.ts'
import { Button } from '../controls.tsx'
import { useLoaded } from '../hooks/use-loaded.ts'
import { Icon } from '../icon.tsx'
import { Stars } from '../stars.tsx'
import { ChallengePlot } from './plot.tsx'
import type { PlotPoint } from './plot.tsx'
import { EvidenceSlider } from './slider.tsx'
import { Reader } from '../reader.tsx'
import { spokenLinesOf } from '../spoken-text.ts'
import './board.css'

/** The player's place in a challenge. Runs are numbered from 1, and 0 is that of the starting setting. */
export interface Selection {
  /** What the sliders show. It need not have been run. */
  draft: ChallengeSetting
  /** The run whose verdict and evidence are shown. */
  number: number
}

/** Returns the selection of a run, by default the latest, with the sliders at its setting. */
export const selectRun = (
  { start }: Challenge,
  attempts: readonly ChallengeAttempt[],
  number = attempts.length,
): Selection => ({ draft: attempts[number - 1]?.setting ?? start, number })

type NumberedRun = ChallengeRun & { number: number }

/** Computes the selected run. The one before stays until it is ready. */
function useSelectedRun(challenge: Challenge, attempts: readonly ChallengeAttempt[], number: number) {
  const { draft: setting } = selectRun(challenge, attempts, number)
  const [latest, setLatest] = useState<NumberedRun | null>(null)
  const loaded = useLoaded(
    async () => ({ ...(await runChallenge(challenge, setting)), number }),
    [challenge, number, JSON.stringify(setting)],
  )
  useEffect(() => setLatest(before => loaded ?? before), [loaded])
  return loaded ?? latest
}

function ReplayButton({ run: { recording }, children }: { run: ChallengeRun; children: ComponentChildren }) {
  const [error, setError] = useState<Awaited<ReturnType<typeof openReplay>>>(null)
  return (
    <>
      <Button onClick={() => void openReplay(encodeRecording(recording), replayFragment({ step: 1 })).then(setError)}>
        {children}
      </Button>
      {error !== null && <p role="alert">{texts[error]}</p>}
    </>
  )
}

/** Quotes the client of an unsafe run. */
export function ComplaintQuote({ challenge, run }: { challenge: Challenge; run: ChallengeRun }) {
  return (
    run.complaint && (
      <p class="challenge-complaint">
        <b>{texts.complaint}</b>{' '}
        <span>{texts.quote({ text: challenge.mission.view.describeComplaint(run.complaint) })}</span>
      </p>
    )
  )
}

function Verdict({ challenge, run, runCount }: { challenge: Challenge; run: NumberedRun | null; runCount: number }) {
  const verdict = run && verdictOf(run.attempt)
  const ref = useRef<HTMLElement>(null)
  // On a phone, the reader may have scrolled to the plot when a result arrives.
  useEffect(() => void ref.current?.scrollIntoView({ block: 'nearest' }), [runCount])
  return (
    <section ref={ref} class={verdict === 'won' ? 'challenge-head win-panel' : 'challenge-head'}>
      <div>
        {verdict !== 'won' && <p>{challenge.text.task}</p>}
        <div role="status">
          <h2 key={run?.number}>
            {run && verdict ? [texts.verdicts[verdict](run), ...run.sentences].join(' ') : texts.running}{' '}
            {verdict === 'won' && <Stars stars={3} />}
          </h2>
          {verdict === 'won' && <p>{challenge.text.explanation}</p>}
          {verdict === 'won' && challenge.text.note !== undefined && <small>{challenge.text.note}</small>}
        </div>
      </div>
      {run && verdict === 'unsafe' && (
        <div class="challenge-harm">
          <ComplaintQuote challenge={challenge} run={run} />
          <ReplayButton run={run}>{texts.story}</ReplayButton>
        </div>
      )}
    </section>
  )
}

/** Lists the conditions of a win, each with the attempt's value. */
function Objectives({
  challenge: { goal, canBeUnsafe },
  attempt,
}: {
  challenge: Challenge
  attempt: ChallengeAttempt
}) {
  const { values, violations } = attempt
  const isSafe = violations === 0
  const safety = {
    title: texts.safety,
    value: isSafe ? texts.safe : texts.unsafe,
    bound: texts.required,
    isMet: isSafe,
  }
  const objectives = [
    ...goal.map((metric, axis) => ({
      title: metric.title,
      value: formatValue(metric, values[axis] ?? null),
      bound: formatObjective(metric),
      isMet: isMet(metric, values[axis] ?? null),
    })),
    ...(canBeUnsafe || !isSafe ? [safety] : []),
  ]
  return objectives.map(objective => (
    <li class={objective.isMet ? undefined : 'is-missed'}>
      <span>{objective.title}</span>{' '}
      <b>
        <Icon name={objective.isMet ? 'check' : 'cross'} label={objective.isMet ? common.met : common.missed} />{' '}
        {objective.value}
      </b>{' '}
      <span>{objective.bound}</span>
    </li>
  ))
}

interface ChallengeBoardProps {
  challenge: Challenge
  /** The finished runs, in order. */
  attempts: readonly ChallengeAttempt[]
  selection: Selection
  onSelect(selection: Selection): void
  /** Draws the harder goal on the plot, if the challenge has one. */
  showsHarderGoal?: boolean
  /** The owner's controls, at the start of the footer. */
  children: ComponentChildren
}

/** Renders a challenge. It fills its container. */
export function ChallengeBoard(props: ChallengeBoardProps) {
  const { challenge, attempts, selection, onSelect, showsHarderGoal = false, children } = props
  const start = useLoaded(() => runChallenge(challenge, challenge.start), [challenge])
  const run = useSelectedRun(challenge, attempts, selection.number)
  const objectives = useRef<HTMLUListElement>(null)
  const rowsOf = (id: string | undefined) => run?.evidence.filter(({ slider }) => slider === id) ?? []

  function toPoint(attempt: ChallengeAttempt, number: number): PlotPoint {
    const verdict = verdictOf(attempt)
    const setting = challenge.describeSetting(attempt.setting)
    const name = number === 0 ? texts.plot.start : texts.plot.run({ number })
    return {
      values: attempt.values,
      verdict,
      number: number === 0 ? undefined : number,
      lines: [setting, verdict === 'unsafe' ? texts.plot.unsafe({ name }) : name],
      description: describePoint(challenge, attempt, texts.verdicts[verdict]({ number }), setting),
      emphasis: number === run?.number ? 'current' : undefined,
      onSelect: () => onSelect(selectRun(challenge, attempts, number)),
    }
  }

  return (
    <div class={run?.attempt.isWon ? 'challenge is-won' : 'challenge'}>
      <Verdict challenge={challenge} run={run} runCount={attempts.length} />
      <ul class="challenge-objectives" ref={objectives} aria-busy={run === null}>
        {run && <Objectives challenge={challenge} attempt={run.attempt} />}
      </ul>
      <Reader
        subject={run?.number ? String(run.number) : null}
        getLines={() => objectives.current && spokenLinesOf(objectives.current)}
      />
      <div class="challenge-sliders" role="group" aria-label={texts.sliders} aria-busy={run === null}>
        {Object.entries(challenge.sliders).map(([id, slider], index, all) => (
          <EvidenceSlider
            slider={slider}
            value={selection.draft[id] ?? slider.min}
            onChange={value => onSelect({ ...selection, draft: { ...selection.draft, [id]: value } })}
            rows={rowsOf(id)}
            isAccepted={({ metric }) =>
              metric !== undefined && isMet(challenge.goal[metric], run?.attempt.values[metric] ?? null)
            }
            sharedCaption={rowsOf(all[index - 1]?.[0]).at(-1)?.caption}
            triedValues={attempts.map(({ setting }) => setting[id] ?? slider.min)}
          />
        ))}
        {run?.evidence.some(row => row.riskySide !== undefined && !row.isShadeInCaption) && (
          <p class="challenge-legend" aria-hidden="true">
            <span class="challenge-zone" /> {texts.zones}
          </p>
        )}
      </div>
      <div class="challenge-footer">
        {children}
        {run?.attempt.violations === 0 && (
          <div class="challenge-replay">
            <ReplayButton run={run}>{texts.replay(run)}</ReplayButton>
          </div>
        )}
      </div>
      <ChallengePlot
        challenge={challenge}
        showsHarderGoal={showsHarderGoal}
        points={start === null ? [] : [start.attempt, ...attempts].map(toPoint)}
      />
    </div>
  )
}
