// The debrief of one decision in `quorum-store`: what the coordinator knew, what the replicas held, and what to do.

import { COMPACT_BOARD } from '../../../sim/model/view/board.ts'
import type { BoardContext, DecisionExplanation, ReviewedDecision } from '../../../sim/model/view/play.ts'
import { sidesOf } from '../../kit/board.ts'
import { findActiveRequest, localValue, preconditions, responseCount, resultOf, upToDateCount } from '../protocol.ts'
import { currentEpoch, isNewerVersion, keysInEpoch, quorumSizes } from '../state.ts'
import type { ActiveRequest, Key, QuorumStoreTypes, VersionedValue } from '../state.ts'
import { drawQuorums, knownReplicas, requestInFocus } from './board.ts'
import type { Quorum, QuorumPicture, Replica } from './board.ts'
import type { PlayText } from './en.ts'

type Decision = ReviewedDecision<QuorumStoreTypes>

/** Returns every replica's true content, with the student's side of a partition first, and newer versions first. */
function trueReplicas({ self, truth }: Decision, key: Key): Pick<QuorumPicture, 'replicas' | 'partitionAfter'> {
  const { near, far } = sidesOf(truth, self.id)
  const replicasOf = (ids: readonly string[]): Replica[] =>
    truth.nodes
      .filter(node => ids.includes(node.self.id))
      .map(node => ({ id: node.self.id, copy: localValue(node.self, key) }))
      .toSorted(
        (a, b) =>
          Number(isNewerVersion(b.copy.version, a.copy.version)) -
          Number(isNewerVersion(a.copy.version, b.copy.version)),
      )
  return { replicas: [...replicasOf(near), ...replicasOf(far)], ...(far.length > 0 && { partitionAfter: near.length }) }
}

const newestOf = (replicas: readonly Replica[]): VersionedValue | null =>
  replicas.reduce<VersionedValue | null>(
    (newest, { copy }) =>
      newest === null || (copy !== null && isNewerVersion(copy.version, newest.version)) ? copy : newest,
    null,
  )

/** Returns the step that a correct coordinator takes next. */
function nextStepOf(active: ActiveRequest): keyof PlayText['debrief']['advice'] {
  const ready = (['store', 'write-back', 'reply-value', 'reply-ok'] as const).find(kind => preconditions[kind](active))
  return ready ?? (active.coordination.phase === 'query' ? 'await-responses' : 'await-acks')
}

export function explainDecision(decision: Decision, names: BoardContext['names'], t: PlayText): DecisionExplanation {
  const { self, action, situation, isSound, violation } = decision
  const requestNumber = action === 'nothing' || !('request' in action) ? undefined : action.request
  const isAboutSizes = action !== 'nothing' && action.kind === 'set-quorum-sizes'
  const active = isAboutSizes
    ? undefined
    : (findActiveRequest(self, requestNumber ?? -1) ?? requestInFocus(self, situation))
  const key = active?.request.operation.key ?? keysInEpoch(currentEpoch(self.timings))[0]
  const sizes = isAboutSizes ? action : (active?.request.operation ?? quorumSizes(self.timings))
  const draw = (picture: Omit<QuorumPicture, 'ownId'>) =>
    drawQuorums({ ownId: self.id, ...picture }, { size: COMPACT_BOARD, names }, t)
  const actual = trueReplicas(decision, key)
  const total = actual.replicas.length
  const known =
    active === undefined
      ? {
          replicas: [self.id, ...self.peers].map(id => ({ id, copy: id === self.id ? localValue(self, key) : null })),
          memberCount: sizes.writeQuorum,
        }
      : knownReplicas(self, active)
  const result = active === undefined ? localValue(self, key) : resultOf(active.coordination)
  const newest = newestOf(actual.replicas) ?? result
  const holderCount = actual.replicas.filter(
    ({ copy }) => copy !== null && !isNewerVersion(newest.version, copy.version),
  ).length
  const laterRead = (replicas: readonly Replica[], count: number, color: Quorum['color']): Quorum => ({
    first: total - count,
    count,
    color,
    label: t.pictures.nextRead(newestOf(replicas.slice(-count))?.value ?? null),
  })
  const isMissed = newestOf(actual.replicas.slice(-sizes.readQuorum))?.value !== newest.value
  const isStoring = active?.coordination.phase === 'store'
  const sawLabel =
    active === undefined
      ? t.pictures.writeQuorum(sizes.writeQuorum)
      : isStoring
        ? t.board.stored(known.memberCount, sizes.writeQuorum)
        : t.board.replied(known.memberCount, sizes.readQuorum)
  // The advice shows a completed operation, with quorums that are large enough to overlap.
  const majority = Math.floor(total / 2) + 1
  const safe = sizes.readQuorum + sizes.writeQuorum > total ? sizes : { readQuorum: majority, writeQuorum: majority }
  const operation = active?.request.operation
  const stored: VersionedValue =
    operation?.kind === 'write' && !isStoring
      ? { value: operation.value, version: [newest.version[0] + 1, ''] }
      : isStoring
        ? result
        : newest
  const repaired = known.replicas.map(({ id }, column) => ({ id, copy: column < safe.writeQuorum ? stored : null }))
  const kind = action === 'nothing' ? action : action.kind
  const hasLostClient = kind === 'nothing' || kind === 'reply-fail'
  return {
    decision: t.debrief.decision(kind, result.value, sizes),
    consequence:
      violation !== null
        ? t.debrief.violated(violation.invariant)
        : isSound
          ? t.debrief.sound
          : hasLostClient
            ? t.debrief.delayedClient
            : isMissed
              ? t.debrief.nobodyRead
              : t.debrief.replicasAgreed,
    saw: {
      board: draw({
        replicas: known.replicas,
        quorums: [{ first: 0, count: known.memberCount, color: 'accent', label: sawLabel }],
      }),
      caption:
        active === undefined
          ? t.debrief.sizes(sizes, total)
          : t.debrief.saw(responseCount(active.coordination), upToDateCount(active.coordination), result.value),
    },
    truth: {
      board: draw({ ...actual, quorums: [laterRead(actual.replicas, sizes.readQuorum, isMissed ? 'fault' : 'ink')] }),
      caption: t.debrief.truth(holderCount, total, newest.value, actual.partitionAfter !== undefined),
    },
    advice: {
      board: draw({
        replicas: repaired,
        quorums: [
          { first: 0, count: safe.writeQuorum, color: 'accent', label: t.pictures.writeQuorum(safe.writeQuorum) },
          laterRead(repaired, safe.readQuorum, 'ink'),
        ],
      }),
      caption: t.debrief.advice[active === undefined ? 'overlap' : nextStepOf(active)](safe),
    },
  }
}
