// Groups the mistakes of all missions into the kinds that an instructor tells apart. `judge` has one code for an early
// read and another for an early acknowledgement, and both are "Replied before a quorum". Pages can list the kinds of a
// whole term without loading a mission. Their names are in the catalogue `lesson/mistakes`.

import type { StudentMistakes } from '../../analysis/decisions/decision-quality.ts'
import { sumBy } from '../../util/arithmetic.ts'
import { groupBy } from '../../util/group-by.ts'
import type { MistakeCount } from '../../classroom/mistake-counts.ts'
import type { ConceptCardId } from '../cards/ids.ts'

/** A mission's id and one of the codes that its `judge` returns. */
type QualifiedCode = `${string}/${string}`

interface MistakeKind {
  /** The concept card to teach again. Null for the card of the mission's first kind. */
  card: ConceptCardId | null
  codes: readonly QualifiedCode[]
}

const kind = (card: ConceptCardId, ...codes: QualifiedCode[]): MistakeKind => ({ card, codes })
/** A generic kind has one code, which is its id and which all missions share. */
const generic: MistakeKind = { card: null, codes: [] }

/** All kinds. Their ids are stored with past rounds, so a kind that is renamed disappears from those. */
export const mistakeKinds = {
  replyBeforeQuorum: kind('quorum', 'quorum-store/earlyRead', 'quorum-store/earlyAck'),
  versionBeforeQuorum: kind('quorum', 'quorum-store/earlyVersion'),
  noWriteBack: kind('quorum', 'quorum-store/noWriteBack'),
  noOverlap: kind('quorum', 'quorum-store/noOverlap'),
  clockVersion: kind('clocks', 'quorum-store/clockVersion'),
  lowerVersion: kind('quorum', 'quorum-store/keptOlder', 'quorum-store/overwroteNewer'),
  needlessWriteBack: kind('quorum', 'quorum-store/needlessWriteBack'),

  earlySuspicion: kind('slow-or-dead', 'heartbeat/earlySuspicion', 'heartbeat/hastySuspicion'),
  shortDetectorTimeout: kind('slow-or-dead', 'heartbeat/shortTimeout'),
  replyWithoutResult: kind('silence', 'heartbeat/earlyReply'),
  missedSuspicion: kind('slow-or-dead', 'heartbeat/missedSuspicion'),
  lastingSuspicion: kind('slow-or-dead', 'heartbeat/lastingSuspicion'),
  repeatedSuspicion: kind('slow-or-dead', 'heartbeat/renewedSuspicion', 'heartbeat/repeatedSuspicion'),
  staleTrust: kind('silence', 'heartbeat/staleTrust'),

  earlyDelivery: kind('vectors', 'logical-clocks/earlyDelivery'),
  wrongClock: kind('lamport', 'logical-clocks/wrongClock'),
  wrongVector: kind('vectors', 'logical-clocks/wrongVector'),
  falseOrder: kind('vectors', 'logical-clocks/falseOrder'),
  reversedOrder: kind('vectors', 'logical-clocks/reversedOrder'),
  missedOrder: kind('vectors', 'logical-clocks/missedOrder'),
  withheldComparison: kind('vectors', 'logical-clocks/withheldAnswer'),

  overspending: kind('cap', 'cap/overspending', 'cap/creditBeyondShare'),
  undebitedLoan: kind('degrade', 'cap/undebitedLoan'),
  unconfirmedBalance: kind('cap', 'cap/unconfirmedBalance'),
  replyBeforePost: kind('vectors', 'cap/replyBeforePost'),
  needlessHoldBack: kind('vectors', 'cap/needlessHoldBack'),
  uselessLoan: kind('degrade', 'cap/needlessLoan', 'cap/silentLender', 'cap/exhaustedLender'),
  needlessStaleRead: kind('degrade', 'cap/needlessStaleRead', 'cap/earlyStaleRead', 'cap/costlyStaleRead'),

  droppedNewTag: kind('or-set', 'crdt/droppedNewTag'),
  keptRemovedTag: kind('or-set', 'crdt/keptRemovedTag'),
  missedOwnWrite: kind('crdt', 'crdt/earlyAnswer'),
  overbooking: kind('ladder', 'crdt/overbooking'),

  secondVote: kind('raft', 'election/secondVote', 'replicated-log/secondVote'),
  staleVote: kind('raft', 'election/staleVote', 'replicated-log/staleVote'),
  noMajority: kind('quorum', 'election/noMajority', 'replicated-log/noMajority'),
  invalidVote: kind('raft', 'election/invalidVote'),
  electionDuringLease: kind('lease', 'election/earlyVote', 'election/earlyElection'),
  notLeader: kind('raft', 'election/notLeader', 'election/heartbeatAsNonLeader'),
  noLease: kind('lease', 'election/noLease'),
  needlessDenial: kind('raft', 'election/needlessDenial', 'replicated-log/needlessDenial'),
  wrongRedirect: kind('raft', 'election/wrongRedirect', 'replicated-log/wrongRedirect'),
  ignoredHigherTerm: kind('raft', 'election/ignoredHigherTerm'),
  needlessElection: kind(
    'slow-or-dead',
    'election/needlessElection',
    'replicated-log/earlyElection',
    'replicated-log/earlyPreVote',
    'replicated-log/disruptiveElection',
  ),
  needlessStepDown: kind('lease', 'election/needlessStepDown'),

  outdatedCandidate: kind('raft', 'replicated-log/outdatedCandidate'),
  staleAppend: kind('raft', 'replicated-log/staleAppend'),
  noPreviousEntry: kind('raft', 'replicated-log/noPreviousEntry'),
  keptConflict: kind('raft', 'replicated-log/keptConflict'),
  needlessTruncation: kind('raft', 'replicated-log/needlessTruncation'),
  minorityCommit: kind('raft', 'replicated-log/tooFewReplicas'),
  oldTermCommit: kind('raft', 'replicated-log/oldTermCommit'),
  appendedTwice: kind('idempotency', 'replicated-log/appendedTwice'),
  replyBeforeCommit: kind('raft', 'replicated-log/uncommittedRead', 'replicated-log/earlyAck'),
  rejectedAppend: kind('raft', 'replicated-log/needlessRejection'),
  poorElectionTimeout: kind('slow-or-dead', 'replicated-log/poorTimeout'),

  staleToken: kind('fencing', 'lease/staleWrite', 'lease/staleRead', 'lease/fenceTolerance'),
  replyWithoutLock: kind('lease', 'lease/replyWithoutLock', 'lease/cacheWithoutLease'),
  wrongLeaseStart: kind('lease', 'lease/leaseFromArrival', 'lease/leaseFromOtherClock'),
  expiredLease: kind('lease', 'lease/lateWrite', 'lease/lateRetry'),
  earlyGrant: kind('lease', 'lease/earlyGrant', 'lease/grantInDriftMargin'),
  lateBatch: kind('lease', 'lease/lateBatch'),
  unusedLease: kind('lease', 'lease/earlyRelease', 'lease/idleLease', 'lease/unusedLease', 'lease/unusedCache'),
  lateGrant: kind('lease', 'lease/lateGrant', 'lease/needlessQueueing'),
  poorLease: kind('lease', 'lease/unreasonableMargin', 'lease/unreasonableLease'),
  currentTokenRejected: kind('fencing', 'lease/currentTokenRejected'),

  newKey: kind('idempotency', 'exactly-once/newKey'),
  assumedSuccess: kind('silence', 'exactly-once/assumedSuccess'),
  assumedFailure: kind('silence', 'exactly-once/assumedFailure'),
  missedDuplicate: kind('idempotency', 'exactly-once/missedDuplicate'),
  falseDuplicate: kind('idempotency', 'exactly-once/falseDuplicate'),
  needlessRetry: kind('backpressure', 'exactly-once/earlyRetry', 'exactly-once/needlessRetry'),
  poorRetryTimeout: kind('slow-or-dead', 'exactly-once/shortTimeout', 'exactly-once/longTimeout'),
  noBackoff: kind('backpressure', 'exactly-once/noBackoff'),

  servedAfterMove: kind('copy-or-split', 'sharding/servedAfterMove'),
  earlyDelete: kind('silence', 'sharding/earlyDelete'),
  staleInstall: kind('fencing', 'sharding/staleInstall'),
  ackWithoutInstall: kind('replication-sharding', 'sharding/ackWithoutInstall'),
  uselessMove: kind(
    'copy-or-split',
    'sharding/movedOnlyShard',
    'sharding/needlessMove',
    'sharding/movedHotShard',
    'sharding/moveToBusyPeer',
  ),
  uselessOffer: kind('copy-or-split', 'sharding/offerWhileOverloaded', 'sharding/needlessOffer'),
  silentPeer: kind('silence', 'sharding/moveToSilentPeer', 'sharding/offerToSilentPeer'),
  missedRebalance: kind('copy-or-split', 'sharding/missedRebalance', 'sharding/missedOffer'),

  missedHedge: kind('tail', 'latency-budget/missedHedge'),
  earlyHedge: kind('tail', 'latency-budget/earlyHedge', 'latency-budget/doubleFanOut'),
  incompletePage: kind('degrade', 'latency-budget/incompletePage'),
  unboundedWait: kind('tail', 'latency-budget/unboundedWait'),
  earlyDegradation: kind('degrade', 'latency-budget/earlyDegradation'),

  brokenPromise: kind('paxos', 'paxos/brokenPromise', 'paxos/stalePromise'),
  tooFewPromises: kind('paxos', 'paxos/tooFewPromises'),
  ignoredReport: kind('paxos', 'paxos/ignoredReport'),
  unrequestedValue: kind('paxos', 'paxos/unrequestedValue'),
  replyBeforeChosen: kind('paxos', 'paxos/earlyReply'),
  rejectedBallot: kind('paxos', 'paxos/needlessRejection'),
  poorBackoff: kind('paxos', 'paxos/earlyRetry', 'paxos/unsuitableBackoff'),

  falseRelay: kind('byzantine', 'byzantine/earlyRelay', 'byzantine/falseRelay', 'byzantine/ignoredDeadline'),
  earlyDecision: kind('byzantine', 'byzantine/earlyDecision', 'byzantine/earlySignedDecision'),
  againstMajority: kind('byzantine', 'byzantine/againstMajority', 'byzantine/wrongThreshold'),
  againstSignatures: kind('byzantine', 'byzantine/againstSignatures'),
  againstOwnOrder: kind('byzantine', 'byzantine/againstOwnOrder'),
  forbiddenOrder: kind('byzantine', 'byzantine/forbiddenOrder'),

  lowTimestamp: kind('truetime', 'truetime/lowTimestamp'),
  reusedTimestamp: kind('snapshots', 'truetime/reusedTimestamp'),
  earlyCommit: kind('truetime', 'truetime/earlyCommit'),
  wrongVersion: kind('snapshots', 'truetime/wrongVersion'),
  readDuringCommitWait: kind('snapshots', 'truetime/skippedPendingWrite', 'truetime/uncommittedRead'),

  notPersisted: kind(
    'failures',
    'quorum-store/notPersisted',
    'election/notPersisted',
    'replicated-log/notPersisted',
    'paxos/notPersisted',
  ),
  queueOverflow: kind(
    'backpressure',
    'exactly-once/queueOverflow',
    'exactly-once/oversizedQueue',
    'latency-budget/queueOverflow',
  ),
  earlyShedding: kind(
    'backpressure',
    'exactly-once/undersizedQueue',
    'exactly-once/needlessRejection',
    'latency-budget/earlyShedding',
  ),
  needlessRefusal: kind(
    'cap',
    'quorum-store/earlyFailure',
    'cap/earlyRefusal',
    'cap/needlessRefusal',
    'crdt/needlessRefusal',
  ),
  delay: generic,
  needless: generic,
}

export type MistakeKindId = keyof typeof mistakeKinds

/** Returns whether a stored id is still that of a kind. */
export const isMistakeKindId = (id: string): id is MistakeKindId => Object.hasOwn(mistakeKinds, id)

export const MISTAKE_KIND_IDS = Object.keys(mistakeKinds).filter(isMistakeKindId)
const KIND_BY_CODE = new Map(MISTAKE_KIND_IDS.flatMap(id => mistakeKinds[id].codes.map(code => [code, id] as const)))

/** Returns the kind of a code from a mission's `judge`. The contract tests require every code to have one. */
export const kindOfMistake = (missionId: string, code: string): MistakeKindId | undefined =>
  isMistakeKindId(code) && mistakeKinds[code] === generic ? code : KIND_BY_CODE.get(`${missionId}/${code}`)

/** Returns the concept card to teach again after a mistake in a mission. It may be null if the mission is unknown. */
export function cardOfMistake(missionId: string, id: MistakeKindId): ConceptCardId | null {
  const isOfMission = ({ codes }: MistakeKind): boolean => codes.some(code => code.startsWith(`${missionId}/`))
  return mistakeKinds[id].card ?? Object.values(mistakeKinds).find(isOfMission)?.card ?? null
}

/** Counts the students and the decisions of a round for each kind that any student met. */
export function countMistakes(missionId: string, students: readonly StudentMistakes[]): MistakeCount[] {
  const kindsOf = (codes: readonly string[]) => codes.flatMap(code => kindOfMistake(missionId, code) ?? [])
  const tallies = students.map(({ met, made }) => ({
    met: groupBy(
      met.flatMap(codes => [...new Set(kindsOf(codes))]),
      kind => kind,
    ),
    made: groupBy(kindsOf(made), kind => kind),
  }))
  return MISTAKE_KIND_IDS.flatMap(code => {
    const counts = tallies.flatMap(tally => {
      const made = tally.made.get(code)?.length ?? 0
      // A move that no card offered can be a mistake too.
      const met = Math.max(made, tally.met.get(code)?.length ?? 0)
      return met === 0 ? [] : { met, made }
    })
    const decisions = { met: sumBy(counts, ({ met }) => met), made: sumBy(counts, ({ made }) => made) }
    const made = counts.filter(count => count.made > 0).length
    return counts.length === 0 ? [] : { code, met: counts.length, made, decisions }
  })
}
