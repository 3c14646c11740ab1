import { expect, test } from 'vitest'
import { checkLinearizability } from '#shared/consistency/linearizable/search.ts'
import { createModel, models } from '#shared/consistency/models/index.ts'
import * as online from '#shared/consistency/online/index.ts'
import { StepMeter } from '#shared/consistency/verdict.ts'
import { seedsUpTo, soakSize } from '../../../helpers/sample-sizes.ts'
import { compareOnline } from './compare.ts'
import { eventsOf, feedEvents, onlineVerdict } from './events.ts'
import { randomHistory, MEDIUM_SIZES } from '../random.ts'

/** Numbers of histories. The longer ones are too slow for `npm test`. */
const LONGER = soakSize(5_000)
const LONGEST = soakSize(10_000)
const types = Object.keys(models)

test.each(types)('the online outcome of every event agrees with brute force on longer histories: %s', type =>
  expect(compareOnline(type, online, seedsUpTo(LONGER), 1, MEDIUM_SIZES).seed).toBeNull(),
)

test.each(types)('the online and offline checkers agree on histories too long for brute force: %s', type => {
  const disagree: number[] = []
  let decided = 0
  for (let seed = 1; seed <= LONGEST; seed++) {
    const {
      model: { init },
      operations,
    } = randomHistory(type, seed, { clientsMax: 6, operationsMin: 8, operationsMax: 24, keysMax: 2 })
    const model = createModel(type, init)
    const keys = new Set(operations.map(({ key }) => key))
    const outcomes = new Set(
      [...keys].map(key =>
        checkLinearizability(
          model,
          operations.filter(op => op.key === key),
          new StepMeter(100_000),
        ),
      ),
    )
    const verdict = onlineVerdict(feedEvents(model, eventsOf(operations, seed)))
    if (verdict === 'unknown' || outcomes.has('unknown')) continue
    decided++
    if (verdict !== (outcomes.has('violated') ? 'violated' : 'fine')) disagree.push(seed)
  }
  expect(disagree).toEqual([])
  expect(decided).toBeGreaterThan(0.9 * LONGEST)
})
