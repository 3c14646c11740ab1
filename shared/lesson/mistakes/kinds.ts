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
  /** `unsafe` if any of its codes is. A `generic` kind has one code, which is its id and which all missions share. */
  severity: 'unsafe' | 'wasteful' | 'generic'
  /** The concept card to teach again. Null for the card of the mission's first kind. */
  card: ConceptCardId | null
  codes: readonly QualifiedCode[]
}

const unsafe = (card: ConceptCardId, ...codes: QualifiedCode[]): MistakeKind => ({ severity: 'unsafe', card, codes })
const wasteful = (card: ConceptCardId, ...codes: QualifiedCode[]): MistakeKind => ({
  severity: 'wasteful',
  card,
  codes,
})
const generic: MistakeKind = { severity: 'generic', card: null, codes: [] }

/** All kinds. Their ids are stored with past rounds, so a kind that is renamed disappears from those. */
export const mistakeKinds = {
  replyBeforeQuorum: unsafe('quorum', 'quorum-store/earlyRead', 'quorum-store/earlyAck'),
  versionBeforeQuorum: unsafe('quorum', 'quorum-store/earlyVersion'),
  noWriteBack: unsafe('quorum', 'quorum-store/noWriteBack'),
  noOverlap: unsafe('quorum', 'quorum-store/noOverlap'),
  clockVersion: unsafe('clocks', 'quorum-store/clockVersion'),
  lowerVersion: unsafe('quorum', 'quorum-store/keptOlder', 'quorum-store/overwroteNewer'),
  needlessWriteBack: wasteful('quorum', 'quorum-store/needlessWriteBack'),

  earlySuspicion: unsafe('slow-or-dead', 'heartbeat/earlySuspicion', 'heartbeat/hastySuspicion'),
  shortDetectorTimeout: unsafe('slow-or-dead', 'heartbeat/shortTimeout'),
  replyWithoutResult: unsafe('silence', 'heartbeat/earlyReply'),
  missedSuspicion: wasteful('slow-or-dead', 'heartbeat/missedSuspicion'),
  lastingSuspicion: wasteful('slow-or-dead', 'heartbeat/lastingSuspicion'),
  repeatedSuspicion: wasteful('slow-or-dead', 'heartbeat/renewedSuspicion', 'heartbeat/repeatedSuspicion'),
  staleTrust: wasteful('silence', 'heartbeat/staleTrust'),

  earlyDelivery: unsafe('vectors', 'logical-clocks/earlyDelivery'),
  wrongClock: unsafe('lamport', 'logical-clocks/wrongClock'),
  wrongVector: unsafe('vectors', 'logical-clocks/wrongVector'),
  falseOrder: unsafe('vectors', 'logical-clocks/falseOrder'),
  reversedOrder: unsafe('vectors', 'logical-clocks/reversedOrder'),
  missedOrder: unsafe('vectors', 'logical-clocks/missedOrder'),
  withheldComparison: wasteful('vectors', 'logical-clocks/withheldAnswer'),

  overspending: unsafe('cap', 'cap/overspending', 'cap/creditBeyondShare'),
  undebitedLoan: unsafe('degrade', 'cap/undebitedLoan'),
  unconfirmedBalance: unsafe('cap', 'cap/unconfirmedBalance'),
  replyBeforePost: unsafe('vectors', 'cap/replyBeforePost'),
  needlessHoldBack: wasteful('vectors', 'cap/needlessHoldBack'),
  uselessLoan: wasteful('degrade', 'cap/needlessLoan', 'cap/silentLender', 'cap/exhaustedLender'),
  needlessStaleRead: wasteful('degrade', 'cap/needlessStaleRead', 'cap/earlyStaleRead', 'cap/costlyStaleRead'),

  droppedNewTag: unsafe('or-set', 'crdt/droppedNewTag'),
  keptRemovedTag: unsafe('or-set', 'crdt/keptRemovedTag'),
  missedOwnWrite: unsafe('crdt', 'crdt/earlyAnswer'),
  overbooking: unsafe('ladder', 'crdt/overbooking'),

  secondVote: unsafe('raft', 'election/secondVote', 'replicated-log/secondVote'),
  staleVote: unsafe('raft', 'election/staleVote', 'replicated-log/staleVote'),
  noMajority: unsafe('quorum', 'election/noMajority', 'replicated-log/noMajority'),
  invalidVote: unsafe('raft', 'election/invalidVote'),
  electionDuringLease: unsafe('lease', 'election/earlyVote', 'election/earlyElection'),
  notLeader: unsafe('raft', 'election/notLeader', 'election/heartbeatAsNonLeader'),
  noLease: unsafe('lease', 'election/noLease'),
  needlessDenial: wasteful('raft', 'election/needlessDenial', 'replicated-log/needlessDenial'),
  wrongRedirect: wasteful('raft', 'election/wrongRedirect', 'replicated-log/wrongRedirect'),
  ignoredHigherTerm: wasteful('raft', 'election/ignoredHigherTerm'),
  needlessElection: wasteful(
    'slow-or-dead',
    'election/needlessElection',
    'replicated-log/earlyElection',
    'replicated-log/disruptiveElection',
  ),
  needlessStepDown: wasteful('lease', 'election/needlessStepDown'),

  outdatedCandidate: unsafe('raft', 'replicated-log/outdatedCandidate'),
  staleAppend: unsafe('raft', 'replicated-log/staleAppend'),
  noPreviousEntry: unsafe('raft', 'replicated-log/noPreviousEntry'),
  keptConflict: unsafe('raft', 'replicated-log/keptConflict'),
  needlessTruncation: unsafe('raft', 'replicated-log/needlessTruncation'),
  minorityCommit: unsafe('raft', 'replicated-log/tooFewReplicas'),
  oldTermCommit: unsafe('raft', 'replicated-log/oldTermCommit'),
  appendedTwice: unsafe('idempotency', 'replicated-log/appendedTwice'),
  replyBeforeCommit: unsafe('raft', 'replicated-log/uncommittedRead', 'replicated-log/earlyAck'),
  rejectedAppend: wasteful('raft', 'replicated-log/needlessRejection'),
  poorElectionTimeout: wasteful('slow-or-dead', 'replicated-log/poorTimeout'),

  staleToken: unsafe('fencing', 'lease/staleWrite', 'lease/staleRead', 'lease/fenceTolerance'),
  replyWithoutLock: unsafe('lease', 'lease/replyWithoutLock', 'lease/cacheWithoutLease'),
  wrongLeaseStart: unsafe('lease', 'lease/leaseFromArrival', 'lease/leaseFromOtherClock'),
  expiredLease: unsafe('lease', 'lease/lateWrite', 'lease/lateRetry'),
  earlyGrant: unsafe('lease', 'lease/earlyGrant', 'lease/grantInDriftMargin'),
  lateBatch: wasteful('lease', 'lease/lateBatch'),
  unusedLease: wasteful('lease', 'lease/earlyRelease', 'lease/idleLease', 'lease/unusedLease', 'lease/unusedCache'),
  lateGrant: wasteful('lease', 'lease/lateGrant', 'lease/needlessQueueing'),
  poorLease: wasteful('lease', 'lease/unreasonableMargin', 'lease/unreasonableLease'),
  currentTokenRejected: wasteful('fencing', 'lease/currentTokenRejected'),

  newKey: unsafe('idempotency', 'exactly-once/newKey'),
  assumedSuccess: unsafe('silence', 'exactly-once/assumedSuccess'),
  assumedFailure: unsafe('silence', 'exactly-once/assumedFailure'),
  missedDuplicate: unsafe('idempotency', 'exactly-once/missedDuplicate'),
  falseDuplicate: unsafe('idempotency', 'exactly-once/falseDuplicate'),
  needlessRetry: wasteful('backpressure', 'exactly-once/earlyRetry', 'exactly-once/needlessRetry'),
  poorRetryTimeout: wasteful('slow-or-dead', 'exactly-once/shortTimeout', 'exactly-once/longTimeout'),
  noBackoff: wasteful('backpressure', 'exactly-once/noBackoff'),

  servedAfterMove: unsafe('copy-or-split', 'sharding/servedAfterMove'),
  earlyDelete: unsafe('silence', 'sharding/earlyDelete'),
  staleInstall: unsafe('fencing', 'sharding/staleInstall'),
  ackWithoutInstall: unsafe('replication-sharding', 'sharding/ackWithoutInstall'),
  uselessMove: wasteful(
    'copy-or-split',
    'sharding/movedOnlyShard',
    'sharding/needlessMove',
    'sharding/movedHotShard',
    'sharding/moveToBusyPeer',
  ),
  uselessOffer: wasteful('copy-or-split', 'sharding/offerWhileOverloaded', 'sharding/needlessOffer'),
  silentPeer: wasteful('silence', 'sharding/moveToSilentPeer', 'sharding/offerToSilentPeer'),
  missedRebalance: wasteful('copy-or-split', 'sharding/missedRebalance', 'sharding/missedOffer'),

  missedHedge: wasteful('tail', 'latency-budget/missedHedge'),
  earlyHedge: wasteful('tail', 'latency-budget/earlyHedge', 'latency-budget/doubleFanOut'),
  incompletePage: unsafe('degrade', 'latency-budget/incompletePage'),
  unboundedWait: wasteful('tail', 'latency-budget/unboundedWait'),
  earlyDegradation: wasteful('degrade', 'latency-budget/earlyDegradation'),

  brokenPromise: unsafe('paxos', 'paxos/brokenPromise', 'paxos/stalePromise'),
  tooFewPromises: unsafe('paxos', 'paxos/tooFewPromises'),
  ignoredReport: unsafe('paxos', 'paxos/ignoredReport'),
  unrequestedValue: unsafe('paxos', 'paxos/unrequestedValue'),
  replyBeforeChosen: unsafe('paxos', 'paxos/earlyReply'),
  rejectedBallot: wasteful('paxos', 'paxos/needlessRejection'),
  poorBackoff: wasteful('paxos', 'paxos/earlyRetry', 'paxos/unsuitableBackoff'),

  falseRelay: unsafe('byzantine', 'byzantine/earlyRelay', 'byzantine/falseRelay', 'byzantine/ignoredDeadline'),
  earlyDecision: unsafe('byzantine', 'byzantine/earlyDecision', 'byzantine/earlySignedDecision'),
  againstMajority: unsafe('byzantine', 'byzantine/againstMajority', 'byzantine/wrongThreshold'),
  againstSignatures: unsafe('byzantine', 'byzantine/againstSignatures'),
  againstOwnOrder: unsafe('byzantine', 'byzantine/againstOwnOrder'),
  forbiddenOrder: wasteful('byzantine', 'byzantine/forbiddenOrder'),

  lowTimestamp: unsafe('truetime', 'truetime/lowTimestamp'),
  reusedTimestamp: unsafe('snapshots', 'truetime/reusedTimestamp'),
  earlyCommit: unsafe('truetime', 'truetime/earlyCommit'),
  wrongVersion: unsafe('snapshots', 'truetime/wrongVersion'),
  readDuringCommitWait: unsafe('snapshots', 'truetime/skippedPendingWrite', 'truetime/uncommittedRead'),

  notPersisted: unsafe(
    'failures',
    'quorum-store/notPersisted',
    'election/notPersisted',
    'replicated-log/notPersisted',
    'paxos/notPersisted',
  ),
  queueOverflow: unsafe(
    'backpressure',
    'exactly-once/queueOverflow',
    'exactly-once/oversizedQueue',
    'latency-budget/queueOverflow',
  ),
  earlyShedding: wasteful(
    'backpressure',
    'exactly-once/undersizedQueue',
    'exactly-once/needlessRejection',
    'latency-budget/earlyShedding',
  ),
  needlessRefusal: wasteful(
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
