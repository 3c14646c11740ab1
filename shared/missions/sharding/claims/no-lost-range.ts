import type { Invariant } from '../../../sim/model/invariant.ts'
import type { FactNo, NodeId } from '../../../sim/model/types.ts'
import { formatSecondsWithUnit } from '../../../i18n/format.ts'
import { RANGES, heldOf, takenOf } from '../state.ts'
import type { Disk, Range } from '../types.ts'
import { eachMove } from './moves.ts'

/** A copy that its giver threw away too soon may still be on its way, or lie in an inbox: it has so long, in ms. */
export const GRACE_MS = 30_000

interface State {
  /** By range: the highest epoch under which any disk has had it. */
  taken: number[]
  /** Moves whose giver threw its copy away before another disk had it, by range and epoch. */
  dropped: { [move: string]: { range: Range; epoch: number; node: NodeId; fact: FactNo } }
}

/** Every range is on some disk. Who waits for "have" keeps that whatever the network does. */
export const noLostRange: Invariant<State> = {
  statement: 'No range is lost in a move: some disk has it.',
  severity: 'severe',
  concept: 'durability',
  prevention: 'Keep your copy until the new owner has it, and say that you have it only when you do.',
  init: () => ({ taken: RANGES.map(() => 0), dropped: {} }),
  folds: {
    stored(state, fact, judge) {
      const disk = fact.disk as Disk
      for (const range of RANGES) {
        const had = takenOf({ disk }, range)
        if (had < (state.taken[range] ?? 0) || had === 0) continue
        state.taken[range] = had
        const move = `${range} ${had + 1}`
        const isKept = heldOf({ disk }, range) !== undefined || disk.leaving?.shard.range === range
        if (isKept || state.dropped[move] !== undefined) continue
        state.dropped[move] = { range, epoch: had + 1, node: fact.node, fact: fact.n }
        judge.checkAt(fact.atMs + GRACE_MS, move)
      }
    },
  },
  onCheckDue({ taken, dropped }, move, judge) {
    const one = dropped[move]
    if (one !== undefined && (taken[one.range] ?? 0) < one.epoch)
      judge.reportViolation(move, [one.fact], { range: one.range, node: one.node })
  },
  coverage: eachMove,
  sentence: v =>
    `${v['node']} threw its copy of range ${v['range']} away. ${formatSecondsWithUnit(GRACE_MS)} later no other node had taken it over.`,
}
