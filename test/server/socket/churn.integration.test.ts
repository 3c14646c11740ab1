import { expect, test } from 'vitest'
import { runChurnTest } from './churn.ts'

/** As many departures as in 2.5 minutes of the soak test. */
const PLAN = { departures: 20, everyMs: 300, clickMs: 500 }

test('students who leave and return disturb no others, keep their seats, and lose or duplicate no click', async () => {
  expect(await runChurnTest(PLAN)).toMatchObject({
    left: PLAN.departures,
    disturbed: [],
    moved: [],
    lost: [],
    duplicated: [],
    errors: [],
  })
})
