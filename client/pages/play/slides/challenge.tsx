// A student's part in a class's challenge: the board of the solo page, and the cluster's vote on what to run. This
// module loads the simulation, so import it on demand.

import { useEffect, useLayoutEffect, useState } from 'preact/hooks'
import type { Challenge } from '#shared/challenges/challenge.ts'
import { loadChallenge } from '#shared/challenges/registry.ts'
import { isFinished, RUNS_MAX, wasRun } from '#shared/lesson/plans/proposals.ts'
import { isSameSetting } from '#shared/sim/model/challenge.ts'
import type { ChallengeSetting } from '#shared/sim/model/challenge.ts'
import { majorityOf } from '#shared/sim/model/types.ts'
import type { ClusterChallenge } from '#shared/wire/challenge.ts'
import { texts } from '#text/challenges/class'
import { texts as pageTexts } from '#text/challenges/page'
import { ChallengeBoard, selectRun } from '../../../components/challenge/board.tsx'
import { Button } from '../../../components/controls.tsx'
import { useLoaded } from '../../../components/hooks/use-loaded.ts'
import type { StudentSession } from '../../../model/student/student-session.ts'
import './challenge.css'

interface ClusterProps {
  challenge: Challenge
  view: ClusterChallenge
}

/** What the student can do with a setting. */
interface VoteAction {
  label: string
  /** Why they cannot vote for it, or null. */
  disabledReason: string | null
  onClick(): void
}

/** Returns whether the cluster's next run has failed. A restarted server does not know that it had begun one. */
function useHasFailed({ running, attempts, proposals, hasFailed }: ClusterChallenge): boolean {
  const [startedAfter, setStartedAfter] = useState<number | null>(null)
  useEffect(() => {
    if (running !== null || proposals.length > 0) setStartedAfter(running && attempts.length)
  }, [running, proposals])
  return hasFailed || (running === null && proposals.length === 0 && startedAfter === attempts.length)
}

/** Returns why the cluster takes no vote now, or null if it does. */
function describeStop({ challenge, view: { status, attempts, running } }: ClusterProps): string | null {
  if (running !== null) return texts.running({ setting: challenge.describeSetting(running) })
  if (status !== 'open') return texts.closed
  if (!isFinished(attempts)) return null
  return attempts.at(-1)?.isWon ? texts.won : texts.noRunsLeft
}

interface ProposalListProps extends ClusterProps {
  ownId: string
  draft: ChallengeSetting
  onShow(setting: ChallengeSetting): void
  actionFor(setting: ChallengeSetting): VoteAction
}

function ProposalList({ challenge, view, ownId, draft, onShow, actionFor }: ProposalListProps) {
  const { voters, proposals } = view
  const needed = majorityOf(voters.length)
  const namesOf = (matches: (id: string) => boolean): string[] =>
    voters.filter(({ id }) => matches(id)).map(({ id, name }) => (id === ownId ? texts.you({ name }) : name))
  const undecided = namesOf(id => !proposals.some(({ backers }) => backers.includes(id)))
  return (
    <>
      <ul aria-label={texts.proposals}>
        {proposals.map(({ setting, authorName, backers }) => {
          const name = challenge.describeSetting(setting)
          const { label, ...action } = actionFor(setting)
          return (
            <li key={JSON.stringify(setting)} class={backers.includes(ownId) ? 'is-backed' : undefined}>
              <button
                type="button"
                class="link"
                aria-label={texts.show({ setting: name })}
                aria-pressed={isSameSetting(setting, draft)}
                onClick={() => onShow(setting)}
              >
                {name}
              </button>
              <b>{backers.length < needed ? texts.count({ count: backers.length, needed }) : texts.majority}</b>
              <p>
                {authorName !== '' && texts.author({ name: authorName })}{' '}
                {texts.backers({ names: namesOf(id => backers.includes(id)) })}
              </p>
              <Button {...action} label={`${label}: ${name}`}>
                {label}
              </Button>
            </li>
          )
        })}
      </ul>
      {undecided.length > 0 && proposals.length > 0 && <p>{texts.undecided({ names: undecided })}</p>}
      <p>{texts.rule({ needed, total: voters.length })}</p>
      <p>{proposals.length > 0 ? texts.stuck : texts.others}</p>
    </>
  )
}

/** Explains the solution after the close. The board does so for a winning run. */
function Solution({ challenge, onShow }: Pick<ProposalListProps, 'challenge' | 'onShow'>) {
  const { solution, text } = challenge
  return (
    <>
      <h3>{texts.solution({ setting: challenge.describeSetting(solution) })}</h3>
      <p>{text.explanation}</p>
      {text.note !== undefined && <p>{text.note}</p>}
      <Button onClick={() => onShow(solution)}>{texts.showSolution}</Button>
    </>
  )
}

function ClusterBoard({ game, challenge, view }: ClusterProps & { game: StudentSession }) {
  const { missionId, status, cluster, voters, proposals, attempts } = view
  const ownId = game.student.studentId.value ?? ''
  const [selection, setSelection] = useState(() => selectRun(challenge, attempts))
  const [refusal, setRefusal] = useState<string | null>(null)
  const hasFailed = useHasFailed(view)
  // Nothing else that classmates do moves the sliders.
  useLayoutEffect(() => setSelection(selectRun(challenge, attempts)), [attempts.length])
  useEffect(() => setRefusal(null), [view])
  const onShow = (draft: ChallengeSetting): void => setSelection({ ...selection, draft })
  // A vote that waited for the server's return would be counted before the classmates are back.
  const stop = game.link.state.value === 'live' ? describeStop({ challenge, view }) : texts.offline

  async function vote(setting: ChallengeSetting): Promise<void> {
    const result = await game.link.request('propose', { missionId, run: attempts.length + 1, setting })
    setRefusal(!result.ok && typeof result.reason === 'string' ? result.reason : null)
  }

  function actionFor(setting: ChallengeSetting): VoteAction {
    const backers = proposals.find(proposal => isSameSetting(proposal.setting, setting))?.backers ?? []
    // A disconnection or a failed run can leave a majority, which then has to confirm.
    const onlyRuns = voters.length === 1 || backers.length >= majorityOf(voters.length)
    const isBacked = backers.includes(ownId) && !onlyRuns
    const label = onlyRuns ? pageTexts.run : isBacked ? texts.backed : backers.length > 0 ? texts.back : texts.propose
    const ownReason = isBacked ? texts.waiting : wasRun(challenge.start, attempts, setting) ? texts.move : null
    return { label, disabledReason: stop ?? ownReason, onClick: () => void vote(setting) }
  }

  const { label, ...action } = actionFor(selection.draft)
  const newest = proposals.at(-1)
  const news = newest && texts.proposed({ name: newest.authorName, setting: challenge.describeSetting(newest.setting) })
  const isVoting = status === 'open' && !isFinished(attempts)
  const showsSolution = status === 'closed' && attempts[selection.number - 1]?.isWon !== true
  return (
    <div class="class-challenge">
      <ChallengeBoard challenge={challenge} attempts={attempts} selection={selection} onSelect={setSelection}>
        {isVoting && (
          <Button kind={action.disabledReason === null ? 'primary' : 'plain'} {...action}>
            {label}
          </Button>
        )}
        <p class="challenge-note" role="status">
          {stop ?? refusal ?? (hasFailed ? texts.failed : (news ?? action.disabledReason ?? pageTexts.notRun))}
        </p>
      </ChallengeBoard>
      <section
        class={showsSolution ? 'class-ballot has-solution' : 'class-ballot'}
        aria-label={texts.cluster({ name: cluster })}
        tabIndex={0}
      >
        <header>
          <h2>{texts.cluster({ name: cluster })}</h2>
          {isVoting && <b>{texts.runsLeft({ count: RUNS_MAX - attempts.length })}</b>}
        </header>
        {isVoting && <ProposalList {...{ challenge, view, ownId, onShow, actionFor }} draft={selection.draft} />}
        <div aria-live="polite">{showsSolution && <Solution challenge={challenge} onShow={onShow} />}</div>
        <small>{texts.notGraded}</small>
      </section>
    </div>
  )
}

/** Lets the student's cluster agree on settings for a mission's challenge. */
export function ClassChallenge({ game, missionId }: { game: StudentSession; missionId: string }) {
  const challenge = useLoaded(() => loadChallenge(missionId), [missionId])
  const view = game.student.challenge.value
  if (challenge === null || view?.missionId !== missionId) return <div />
  return <ClusterBoard key={`${missionId} ${view.cluster}`} game={game} challenge={challenge} view={view} />
}
