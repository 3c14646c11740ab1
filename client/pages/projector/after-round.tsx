import { useLayoutEffect, useState } from 'preact/hooks'
import { RESULT_PARTS } from '#shared/classroom/session/slides.ts'
import type { ResultPart } from '#shared/classroom/session/slides.ts'
import type { ChosenCause } from '#shared/debrief/cause/choose.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { findStartPosition } from '#shared/sim/model/start-position.ts'
import type { StartPosition } from '#shared/sim/model/start-position.ts'
import type { ProjectorView } from '#shared/wire/messages.ts'
import { useShortcutKeys } from '../../components/hooks/use-keys.ts'
import { useRecordings } from '../../components/hooks/use-recordings.ts'
import { PositionPicture, usePositionOutcomes, VerdictCounts } from '../../components/position/closing.tsx'
import { getMissionIfLoaded } from '../../localized/missions.ts'
import { readKey } from '../../model/read-key.ts'
import { texts } from '#text/projector'
import { CauseAnswer, CauseQuestion } from './cause.tsx'
import { describeBrokenAssumption, ResultChart } from './chart.tsx'
import { Screen } from './screen.tsx'
import { ChallengeResults } from './challenge-results.tsx'

/** Presentation remotes send Page Up and Page Down. */
const KEY_DIRECTIONS: { readonly [key: string]: number } = {
  ' ': 1,
  ArrowRight: 1,
  PageDown: 1,
  ArrowLeft: -1,
  PageUp: -1,
}

interface PositionClosingProps {
  view: ProjectorView
  mission: Mission
  position: StartPosition
  isAnswered: boolean
}

/**
 * Illustrates the closing question of a start position (a prepared situation that the round begins in): first the
 * picture alone, then with the answer and the clusters' outcomes.
 */
function PositionClosing({ view, mission, position: { title, closing }, isAnswered }: PositionClosingProps) {
  const ids = view.clusters.flatMap(({ recording }) => recording ?? [])
  const endings = usePositionOutcomes(mission, closing, useRecordings(mission, ids))
  const soleEnding = isAnswered && endings?.length === 1 ? endings[0] : undefined
  const results = view.clusters.flatMap(({ result }) => result ?? [])
  return (
    <Screen
      class="projector-position-closing"
      title={title}
      subtitle={isAnswered ? describeBrokenAssumption(results, mission) : undefined}
      footer={<h2>{closing.question}</h2>}
    >
      <section class="closing projector-closing">
        <PositionPicture picture={closing.picture} lostFrom={soleEnding?.lostFrom} />
        {isAnswered && (
          <div class="closing-words" role="status">
            <p>{closing.answer}</p>
            {endings !== null && <VerdictCounts endings={endings} />}
          </div>
        )}
      </section>
    </Screen>
  )
}

interface ProjectorDebriefProps {
  /** Its question, if any, is the vote on the cause. */
  view: ProjectorView
  /** The part selected in the instructor view. The projector's own keys continue from there. */
  part: ResultPart | null
  cause: ChosenCause | 'pending' | null
  hasKeys: boolean
}

/** The projector view after a round: the chart, the question about the cause, and its answer. */
export function ProjectorDebrief({ view, part: selectedPart, cause, hasKeys }: ProjectorDebriefProps) {
  const { question } = view
  const [ownPart, setOwnPart] = useState(selectedPart ?? 'chart')
  useLayoutEffect(() => {
    if (selectedPart !== null) setOwnPart(selectedPart)
  }, [selectedPart])
  useShortcutKeys(event => {
    const direction = KEY_DIRECTIONS[readKey(event)]
    if (!hasKeys || direction === undefined || question !== null) return
    event.preventDefault()
    setOwnPart(current => RESULT_PARTS[RESULT_PARTS.indexOf(current) + direction] ?? current)
  })
  const mission = getMissionIfLoaded(view.mission) ?? undefined
  const position = findStartPosition(mission, view.position)
  // During the vote, only its disclosure shows the answer.
  const votedPart = question?.disclosure === 'answer' ? 'answer' : 'cause'
  const part = question === null ? ownPart : votedPart

  if (part === 'chart' || mission === undefined) {
    const clusters = view.clusters.flatMap(({ result }) => result ?? [])
    if (view.stage === 'challenge' && mission !== undefined)
      return <ChallengeResults mission={mission} clusters={clusters} />
    return (
      <ResultChart
        current={{ round: view.round, stage: view.stage, clusters }}
        previous={view.previous}
        mission={mission}
      />
    )
  }
  if (position !== undefined)
    return <PositionClosing view={view} mission={mission} position={position} isAnswered={part === 'answer'} />
  if (cause === 'pending') return <Screen class="projector-pending" title={texts.cause.pending} />
  if (cause === null) return <Screen class="projector-no-cause" title={texts.cause.none} />
  return part === 'cause' ? <CauseQuestion cause={cause} vote={question} /> : <CauseAnswer cause={cause} />
}
