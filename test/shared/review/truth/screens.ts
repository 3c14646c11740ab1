// The finished output of a round's review, as the pages show it: its debriefs, its replay and the rows of its faults.

import { isListedFault } from '#client/model/cluster/listed-faults.ts'
import { toStageFault } from '#client/model/cluster/stage-fault.ts'
import { describeListedFault } from '#client/model/replay/replay-text.ts'
import { buildReplayRound } from '#client/model/replay/replay.ts'
import type { ReplayRound } from '#client/model/replay/replay.ts'
import { withOwnNode } from '#shared/describe/own-node.ts'
import type { Recording } from '#shared/recording/format.ts'
import { replay } from '#shared/recording/replay.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import { buildDebriefInSteps, evaluateInSteps } from '#shared/review/debrief/debrief.ts'
import type { Debrief } from '#shared/review/debrief/debrief.ts'
import { describeReview } from '#shared/review/debrief/describe-review.ts'
import type { Review } from '#shared/review/debrief/reviews.ts'
import { explainDecision } from '#shared/review/moments/pictures.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { FactNo, NodeId } from '#shared/sim/model/types.ts'

/** Returns the debrief of each seat that a student played. */
export function debriefsOf(mission: Mission, recording: Recording): Debrief[] {
  const evaluation = runToCompletion(evaluateInSteps(mission, recording))
  return recording.header.settings.playedBy.flatMap((playedBy, seat) =>
    playedBy === 'student' ? runToCompletion(buildDebriefInSteps(mission, recording, seat, evaluation)) : [],
  )
}

/** Returns a review's moment, with the mission's explanation and the headline that its student reads. */
export function showReview(mission: Mission, node: NodeId, review: Review) {
  const moment = review.getMoment()
  const explanation = explainDecision(mission, moment.decision, { isOwn: true, names: {} })
  const headline = withOwnNode(node, () => describeReview(mission, review, explanation))
  return { ...moment, explanation, headline }
}

export const replayOf = (mission: Mission, recording: Recording): ReplayRound =>
  runToCompletion(buildReplayRound(replay(mission, recording)))

/** A fault's row in the replay's list. `start` is its `fault-started` fact. */
export interface FaultRow {
  start: FactNo
  label: string
  text: string
}

export const faultRowsOf = (round: ReplayRound): FaultRow[] =>
  round.observer.faults.filter(isListedFault).map(fault => {
    const { counts, harm } = describeListedFault(round, { fault, twins: [] })
    const { label } = toStageFault(fault, round.replayed.recording.header.nodes)
    return { start: fault.fact, label, text: [counts, harm].filter(Boolean).join(' ') }
  })
