import { useState } from 'preact/hooks'
import { language } from '#language'
import { formatClusterResult, formatShareServed, formatVerdicts } from '#shared/describe/results.ts'
import { sumAvailability } from '#shared/sim/model/availability.ts'
import type { PastRound } from '#shared/wire/rounds.ts'
import { texts } from '#text/class-home'
import { texts as common } from '#text/common'
import { texts as stageTexts } from '#text/stages'
import type { PastVote } from '#shared/classroom/questions/question.ts'
import { ballotOf } from '#shared/review/story/vote.ts'
import { sum } from '#shared/util/arithmetic.ts'
import { ClusterReplayLink } from '../../../components/class/round-list.tsx'
import { useStoredStories } from '../../../components/hooks/use-class-stories.ts'
import { IncidentSummary } from '../../../components/incident.tsx'
import { Button, Icon, NewTabLink } from '../../../components/index.ts'
import type { ClassAccess } from '../../../api/http.ts'
import { pathTo } from '../../../navigation/paths.ts'
import { rankClusters } from '../../../model/class-history.ts'
import type { PastLesson } from '../../../model/class-history.ts'
import { replayFragment } from '../../../model/replay/address.ts'
import { CountRoundButton } from '../class/count-round.tsx'
import { missionName, planName } from '../lesson/names.ts'
import { VoteResult } from '../../../components/class/vote-result.tsx'
import { InstructorText } from '../../../components/slides/instructor-text.tsx'
import { useDescribedQuestion } from '../lesson/puzzle.ts'

const t = texts.votes

/** Earlier lessons are listed on request. Each downloads its mission, for the text of its stories. */
const RECENT_LESSONS_MAX = 3

const dateFormat = new Intl.DateTimeFormat(language, { dateStyle: 'full' })

interface ClassProps {
  access: ClassAccess
  /** Called after a round was left out of the results, or counted again. */
  onChange: () => void
}

/** Lists lessons with the result and the most instructive replay of each round. */
export function PastLessons({ lessons, ...props }: ClassProps & { lessons: readonly PastLesson[] }) {
  const [showsAll, setShowsAll] = useState(false)
  return (
    <section class="past-lessons">
      <h2>{texts.past}</h2>
      {lessons.length === 0 && <p class="quiet">{texts.noLessons}</p>}
      {lessons.slice(0, showsAll ? undefined : RECENT_LESSONS_MAX).map(({ lesson, atMs, rounds, votes }) => (
        <article key={`${atMs} ${rounds[0]?.round}`}>
          <h3>
            {lesson === undefined
              ? [...new Set(rounds.map(({ mission }) => missionName(mission)))].join(', ')
              : planName({ ...lesson, mission: lesson })}{' '}
            {atMs !== undefined && <span class="quiet">{dateFormat.format(atMs)}</span>}
          </h3>
          {rounds.map(played => (
            <RoundRow key={played.round} played={played} {...props} />
          ))}
          {votes.map(vote => (
            <VoteRow key={`vote ${vote.n}`} vote={vote} rounds={rounds} />
          ))}
        </article>
      ))}
      {lessons.length > RECENT_LESSONS_MAX && (
        <Button onClick={() => setShowsAll(!showsAll)}>
          {showsAll ? texts.showRecent : texts.showAll({ count: lessons.length })}
        </Button>
      )}
    </section>
  )
}

function RoundRow({ played, access, onChange }: ClassProps & { played: PastRound }) {
  const [isOpen, setIsOpen] = useState(false)
  const { round, stage, summary, isUncounted, isTrial } = played
  const firstViolation = summary?.firstViolation
  const hasStories = summary !== undefined && firstViolation === undefined
  const [story] = useStoredStories(access, hasStories ? played.clusters[0]?.id : undefined, 'featured') ?? []
  const ranked = rankClusters(played, story?.cluster ?? firstViolation?.cluster).flatMap(index => {
    const cluster = played.clusters[index]
    return cluster === undefined ? [] : [{ ...cluster, isUnsafe: summary?.unsafeClusters.includes(index) }]
  })
  return (
    <div class="past-round" role="group" aria-label={common.rounds.round({ n: round })}>
      <p>
        <b>{common.rounds.round({ n: round })}</b> <small>{stage && stageTexts.names[stage]}</small>
      </p>
      <Result {...played} />
      {!isTrial && <CountRoundButton access={access} round={round} isCounted={!isUncounted} onSaved={onChange} />}
      <NewTabLink class="button" href={pathTo(`/replay/${ranked[0]?.id}`)} aria-label={texts.replayOf({ round })}>
        <Icon name="play" sizePx={14} /> {common.rounds.replay}
      </NewTabLink>
      <button type="button" class="button button-quiet" aria-expanded={isOpen} onClick={() => setIsOpen(!isOpen)}>
        {texts.clusters({ count: ranked.length })} <Icon name="down" sizePx={14} />
      </button>
      {story?.account && (
        <details class="past-incident">
          <summary>{texts.incident({ cluster: ranked[0]?.name ?? '', title: story.title })}</summary>
          <IncidentSummary account={story.account} />
        </details>
      )}
      {isOpen && (
        <ul>
          {ranked.map(({ id, name, result, isUnsafe }) => (
            <li key={id}>
              <p>
                <b>{name}</b>{' '}
                <small>
                  <span class={isUnsafe ? 'past-violated' : undefined}>
                    {result ? formatClusterResult(result) : isUnsafe && texts.violated}
                  </span>
                </small>
              </p>
              <ClusterReplayLink id={id} name={name} round={round} />
            </li>
          ))}
        </ul>
      )}
    </div>
  )
}

/** Shows the verdicts and the share served. Of a round that can no longer be scored, only its summary may be left. */
function Result({ clusters, summary, isUncounted }: PastRound) {
  const results = clusters.flatMap(({ result }) => result ?? [])
  const unsafeCount = summary?.unsafeClusters.length ?? 0
  if (results.length < clusters.length && unsafeCount === 0)
    return <p class="past-safety quiet">{isUncounted ? common.rounds.uncounted : texts.noSummary}</p>
  if (results.length < clusters.length)
    return <p class="past-safety past-violated">{texts.unsafe({ count: unsafeCount })}</p>
  return (
    <p class="past-safety">
      <span class={results.some(({ safety }) => safety.causes > 0) ? 'past-violated' : undefined}>
        {formatVerdicts(results)}
      </span>{' '}
      <small>{formatShareServed(sumAvailability(results.map(({ availability }) => availability)))}</small>
    </p>
  )
}

function describeResult({ counts, right }: PastVote): string {
  const [first = '', second] = counts.map(vote => {
    const total = sum(vote)
    return right === null ? t.total({ total }) : t.right({ right: vote[right] ?? 0, total })
  })
  return second === undefined ? first : t.twice({ first, second })
}

/** Shows a vote in one line, which unfolds to the votes for each option. `rounds` are those of its lesson. */
function VoteRow({ vote, rounds }: { vote: PastVote; rounds: readonly PastRound[] }) {
  const { topic, right, round } = vote
  const question = useDescribedQuestion(topic.kind === 'story' ? ballotOf(topic) : { text: '', ...topic })
  const [latest, firstVote = null] = vote.counts
    .map(counts => ({ tally: counts.map(count => ({ count, confidence: null })), ownAnswer: null }))
    .toReversed()
  if (question === null || latest === undefined) return null
  const source = topic.kind === 'story' ? topic.source : null
  const cluster = source && rounds.find(played => played.round === round)?.clusters[source.cluster]
  const correctAnswer = right === null ? null : { option: right, why: '' }
  return (
    <details class="past-vote">
      <summary>
        <b>{topic.kind === 'story' ? t[source === null ? 'onExample' : 'onRound']({ round }) : t.other}</b>{' '}
        <InstructorText text={question.text} /> <small>{describeResult(vote)}</small>
      </summary>
      <VoteResult question={{ ...latest, options: question.options, firstVote, correctAnswer }} />
      {cluster && (
        <NewTabLink href={pathTo(`/replay/${cluster.id}${replayFragment({ decision: source.incident })}`)}>
          {t.replay}
        </NewTabLink>
      )}
    </details>
  )
}
