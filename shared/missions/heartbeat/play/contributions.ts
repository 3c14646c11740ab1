// Finds where a node's suspicion was the second opinion on which a peer restarted jobs. See ../quorum.ts.

import type { PlayText } from '#text/missions/heartbeat'
import type { Fact, FactOf } from '../../../sim/model/facts.ts'
import type { FactNo, Level, NodeId } from '../../../sim/model/types.ts'
import { isPress } from '../../../sim/model/view/contribution.ts'
import type { Contribution, MissionTrace } from '../../../sim/model/view/contribution.ts'
import { timings } from '../state.ts'
import type { HeartbeatTypes } from '../state.ts'
import { createDetectorStates, trackAction, trackCrash, trackDelivery } from '../tracking.ts'
import type { DetectorStates } from '../tracking.ts'

type Acted = FactOf<'acted', HeartbeatTypes>

/** A peer's action on a suspect whom the node's newest heartbeat named. */
interface SecondOpinion {
  suspect: NodeId
  /** The action with which the node began to suspect. */
  suspicion: Fact
  heartbeat: Fact
  confirmation: Acted
  /** The sending of each job that the action took from the suspect. */
  movedJobs: Fact[]
}

function listSecondOpinions(trace: MissionTrace<HeartbeatTypes>, node: NodeId, level: Level): SecondOpinion[] {
  const { facts } = trace
  const { normalGapMs } = timings(level)
  const detectors = createDetectorStates()
  /** The node's suspicions after each of its actions. A heartbeat carries those of the action that sent it. */
  const suspicionsAfter = new Map<FactNo | undefined, DetectorStates['suspicions'][NodeId]>()
  const opinionsByConfirmation = new Map<FactNo | undefined, SecondOpinion>()
  /** The latest worker of each job. Job numbers are unique within a round. */
  const workers = new Map<number, NodeId>()

  function onPeerSuspects(confirmation: Acted, suspect: NodeId): void {
    const heartbeat = facts[detectors.lastFreshHeartbeat[confirmation.node]?.[node]?.fact ?? -1]
    if (heartbeat?.kind !== 'delivered' || heartbeat.body.kind !== 'heartbeat') return
    if (!heartbeat.body.suspects?.includes(suspect) || confirmation.atMs - heartbeat.atMs >= normalGapMs) return
    const suspicion = facts[suspicionsAfter.get(trace.messageOf(heartbeat)?.action.n)?.[suspect]?.fact ?? -1]
    if (suspicion !== undefined)
      opinionsByConfirmation.set(confirmation.n, { suspect, suspicion, heartbeat, confirmation, movedJobs: [] })
  }

  for (const fact of facts) {
    if (fact.kind === 'crashed') trackCrash(detectors, fact)
    if (fact.kind === 'delivered') trackDelivery(detectors, fact)
    if (fact.kind === 'acted') {
      const { action } = fact
      trackAction(detectors, fact)
      if (fact.node === node) suspicionsAfter.set(fact.n, { ...detectors.suspicions[node] })
      else if (action.kind === 'suspect' || action.kind === 'confirm') onPeerSuspects(fact, action.peer)
    }
    if (fact.kind === 'sent' && fact.body.kind === 'job') {
      const opinion = opinionsByConfirmation.get(trace.messageOf(fact)?.action.n)
      if (opinion !== undefined && workers.get(fact.body.job) === opinion.suspect) opinion.movedJobs.push(fact)
      workers.set(fact.body.job, fact.to)
    }
  }
  return [...opinionsByConfirmation.values()]
}

/** Returns the node's suspicions that helped a peer to move jobs. Only a cooperative round has any. */
export const findContributions = (
  trace: MissionTrace<HeartbeatTypes>,
  node: NodeId,
  level: Level,
  { contributions: t }: PlayText,
): Contribution[] =>
  listSecondOpinions(trace, node, level)
    .filter(({ movedJobs }) => movedJobs.length > 0)
    .map(({ suspect, suspicion, heartbeat, confirmation, movedJobs }) => ({
      kind: 'seconded',
      atMs: confirmation.atMs,
      peers: [confirmation.node],
      witness: [suspicion, heartbeat, confirmation, ...movedJobs],
      priority: movedJobs.length,
      describe: () =>
        t.seconded({ peer: confirmation.node, suspect, count: movedJobs.length, isPress: isPress(suspicion) }),
    }))
