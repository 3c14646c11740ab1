import type { Fact } from '../../sim/model/facts.ts'
import type { Figure } from '../../sim/model/scenario.ts'
import type { SimMs } from '../../sim/model/types.ts'
import { summed } from '../summed.ts'
import type { Operation, Reply } from './types.ts'
import { english } from './words/en.ts'

interface Share {
  /** What each customer wants now. */
  wishes: { [customer: string]: Operation['kind'] }
  ended: number
  counted: number
}

/** Of the customers with one wish whom a node took up, the share whose answer counts; null is no answer. */
const shareOf = (
  title: string,
  wish: Operation['kind'],
  counts: (reply: Reply | null) => boolean,
  objective: Figure['objective'],
): Figure => ({
  title,
  unit: 'percent',
  init: (): Share => ({ wishes: {}, ended: 0, counted: 0 }),
  fold(raw, fact) {
    const state = raw as Share
    if (fact.kind === 'requested') state.wishes[fact.customer] = (fact.operation as Operation).kind
    if (fact.kind !== 'replied' && fact.kind !== 'expired') return
    if (state.wishes[fact.customer] === wish) {
      state.ended++
      if (counts(fact.kind === 'replied' ? (fact.reply as Reply) : null)) state.counted++
    }
    delete state.wishes[fact.customer]
  },
  ...summed(
    ({ ended, counted }: Share) => ({ ended, counted }),
    ({ ended, counted }) => (ended === 0 ? null : Math.round((100 * counted) / ended)),
  ),
  objective,
})

interface Recovery {
  faults: string[]
  calmMs: SimMs | null
  sureMs: SimMs | null
}

function foldRecovery(state: Recovery, fact: Fact): void {
  if (fact.kind === 'fault-started' || fact.kind === 'fault-ended') {
    const others = state.faults.filter(one => one !== fact.fault)
    state.faults = fact.kind === 'fault-started' ? [...others, fact.fault] : others
    state.calmMs = state.faults.length === 0 ? fact.atMs : null
    state.sureMs = null
  }
  const reply = fact.kind === 'replied' ? (fact.reply as Reply) : null
  if (reply?.kind === 'balance' && reply.isSure) state.sureMs ??= fact.atMs
}

const RECOVERY_MS_MAX = 120_000

/** Liveness: from the last heal until a balance is sure again. Without a cut there is nothing to choose. */
const recovery: Figure = {
  title: english.figures.recovery,
  unit: 'ms',
  init: (): Recovery => ({ faults: [], calmMs: 0, sureMs: null }),
  fold: (raw, fact) => foldRecovery(raw as Recovery, fact),
  value(raw, nowMs) {
    const { calmMs, sureMs } = raw as Recovery
    if (calmMs === null) return null
    if (sureMs !== null) return sureMs - calmMs
    return nowMs - calmMs > RECOVERY_MS_MAX ? nowMs - calmMs : null
  },
  objective: { atMost: 60_000 },
  shares: [
    { percent: 90, atMost: 60_000 },
    { percent: 100, atMost: RECOVERY_MS_MAX },
  ],
}

export const figures = {
  unpaid: shareOf(english.figures.unpaid, 'withdraw', reply => reply?.kind !== 'paid', { atMost: 60 }),
  marked: shareOf(english.figures.marked, 'balance', reply => reply?.kind === 'balance' && !reply.isSure, null),
  posted: shareOf(english.figures.posted, 'post', reply => reply?.kind === 'posted', { atLeast: 90 }),
  recovery,
} as const satisfies { [id: string]: Figure }
