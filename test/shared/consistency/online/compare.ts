import type { Operation } from '#shared/consistency/history.ts'
import type { Model } from '#shared/consistency/model.ts'
import { createModel } from '#shared/consistency/models/index.ts'
import type * as online from '#shared/consistency/online/index.ts'
import { bruteLinearizable } from '../linearizable/brute-force.ts'
import type { ComparisonResult } from '../linearizable/differential.ts'
import { eventsOf, onlineVerdict } from './events.ts'
import type { HistoryEvent } from './events.ts'
import { randomHistory, SMALL_SIZES } from '../random.ts'
import type { Sizes } from '../random.ts'

/** The online checker, either the original or a mutant. */
export type OnlineChecker = Pick<typeof online, 'createOnlineChecker' | 'recordCall' | 'recordResponse'>

/**
 * Compares the online checker with brute force on random histories: the final verdict of each, and the outcome of every
 * event for seeds divisible by `every`. After a violation, the offending response is discarded and the synthetic
 * operation may take effect. A checker that throws counts as disagreeing.
 */
export function compareOnline(
  type: string,
  check: OnlineChecker,
  seeds: readonly number[],
  every: number,
  sizes: Sizes = SMALL_SIZES,
): ComparisonResult {
  const result: ComparisonResult = { seed: null, fine: 0, violated: 0 }
  for (const seed of seeds) {
    const {
      model: { init },
      operations,
    } = randomHistory(type, seed, sizes)
    const model = createModel(type, init)
    const expected = bruteLinearizable(model, operations) ? 'fine' : 'violated'
    result[expected]++
    try {
      if (verdict(check, model, eventsOf(operations, seed), seed % every === 0) !== expected) return { ...result, seed }
    } catch {
      return { ...result, seed }
    }
  }
  return result
}

/** Returns the final verdict, or null if the outcome of an event differs from that of brute force. */
function verdict(
  check: OnlineChecker,
  model: Model,
  events: readonly HistoryEvent[],
  everyEvent: boolean,
): 'fine' | 'violated' | 'unknown' | null {
  const state = check.createOnlineChecker()
  /** The operations as known so far. */
  const known = new Map<number, Operation>()
  const synthetic: Operation[] = []
  for (const event of events) {
    const { operation } = event
    if (event.kind === 'call') {
      check.recordCall(state, model, operation)
      known.set(operation.id, { ...operation, status: 'info', ret: null, result: undefined })
      continue
    }
    const { status, result, ret } = event
    const outcome = check.recordResponse(state, model, operation.id, status, result, ret)
    if (!everyEvent) continue
    const before = known.get(operation.id) as Operation
    known.set(operation.id, { ...before, status, result, ret: status === 'info' ? null : ret })
    const isViolated = !bruteLinearizable(model, [...known.values(), ...synthetic])
    if (outcome.verdict !== (isViolated ? 'violated' : 'fine')) return null
    if (outcome.verdict !== 'violated') continue
    known.set(operation.id, before)
    if (outcome.synthetic !== null) synthetic.push(outcome.synthetic)
  }
  return onlineVerdict(state)
}
