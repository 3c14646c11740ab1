import { expect, test } from 'vitest'
import { formatMeasured } from '#client/components/mission-stage/challenge-goal.tsx'

test('a value that just misses its bound does not read as the bound', () =>
  expect(
    [60, 74.8, 75.2].map(value => formatMeasured({ title: '', unit: 'percent', objective: { atLeast: 75 }, value })),
  ).toEqual(['60%', '< 75%', '75%']))
