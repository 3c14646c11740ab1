import { groupBy } from '#shared/util/group-by.ts'
import type { History } from '#shared/consistency/history.ts'
import { checkLinearizability } from '#shared/consistency/linearizable/search.ts'
import { createModel } from '#shared/consistency/models/index.ts'
import { StepMeter } from '#shared/consistency/verdict.ts'
import { largeHistory } from '../../shared/consistency/large.ts'
import { loadHistory, outsideHistories } from '../../shared/consistency/load.ts'
import { DEFAULT_STEP_BUDGET, verdictOf } from '../../shared/consistency/verdict-of.ts'

/** A history and its expected verdict. */
export interface HistoryFixture {
  name: string
  history: History
  linearizable: boolean
}

/** Returns the externally recorded histories, or none if their directory is absent. */
export const externalFixtures = (): HistoryFixture[] =>
  outsideHistories().map(({ name, text, expected }) => ({
    name,
    history: loadHistory(text),
    linearizable: expected.linearizable === true,
  }))

/**
 * Number of generated histories that replace the external ones. They are sized like etcd's: 5 clients and about 85
 * reads, writes and compare-and-sets, one in eight unanswered.
 */
const GENERATED_COUNT = 100
const ETCD_LIKE = { type: 'cas-register', clients: 5, operations: 85, keys: 0, values: 5, lostPerMille: 125 }

/**
 * Generates histories like etcd's. In two of every three, a late read returns the result of another read. An unbounded
 * search provides the expected verdict.
 */
export function generateEtcdLike(): HistoryFixture[] {
  return Array.from({ length: GENERATED_COUNT }, (_, seed): HistoryFixture => {
    const { init, operations } = largeHistory(ETCD_LIKE, seed)
    const reads = operations.filter(({ f, status }) => f === 'read' && status === 'ok')
    const wrong = reads[Math.floor(reads.length * 0.75)]
    const other = reads.find(({ result }) => result !== wrong?.result)
    const observed =
      seed % 3 === 0 || other === undefined
        ? operations
        : operations.map(operation => (operation === wrong ? { ...operation, result: other.result } : operation))
    const model = createModel(ETCD_LIKE.type, init)
    return {
      name: `seed ${seed}`,
      history: { model: { type: ETCD_LIKE.type, init }, operations: observed },
      linearizable: checkLinearizability(model, observed, new StepMeter(Infinity)) === 'fine',
    }
  })
}

/** Checks histories, including witnesses, and returns their count. Throws on an unexpected verdict. */
export function checkAll(fixtures: readonly HistoryFixture[]): number {
  for (const { name, history, linearizable } of fixtures) {
    const verdict = verdictOf(history)
    if (verdict !== (linearizable ? 'fine' : 'violated')) throw new Error(`${name} is ${verdict}`)
  }
  return fixtures.length
}

/** Checks histories without searching for a witness, and returns their count. */
export function decideAll(fixtures: readonly HistoryFixture[]): number {
  for (const {
    name,
    history: {
      model: { type, init },
      operations,
    },
    linearizable,
  } of fixtures) {
    const model = createModel(type, init)
    const meter = new StepMeter(DEFAULT_STEP_BUDGET)
    const parts = [...groupBy(operations, operation => model.partition(operation)).values()]
    if (parts.every(part => checkLinearizability(model, part, meter) === 'fine') !== linearizable)
      throw new Error(`${name} was decided wrongly`)
  }
  return fixtures.length
}
