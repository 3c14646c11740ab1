import { expect, test } from 'vitest'
import { missions } from '#shared/missions/index.ts'
import type { Reply } from '#shared/missions/latency-budget/state.ts'
import { workload } from '#shared/missions/latency-budget/workload.ts'
import { tierOf } from '../../../helpers/missions.ts'
import { measureConsequences } from '../consequences.ts'

const operation = { kind: 'page', page: 40, hedgeDelayMs: 12_000, giveUpDelayMs: 45_000 } as const

test.each<[Reply | null, number, string | undefined]>([
  [{ kind: 'complete', page: 40 }, 10_000, undefined],
  [{ kind: 'complete', page: 40, missing: ['text'] }, 10_000, 'brokenPage'],
  [{ kind: 'partial', page: 40, missing: ['text'] }, 29_000, 'givenUpEarly'],
  [{ kind: 'partial', page: 40, missing: ['text'] }, 45_000, 'waitedInVain'],
  [null, 60_000, 'noReply'],
  [null, 0, undefined],
])('a client that gets %j after %i ms has the complaint %s', (reply, endedMs, code) => {
  expect(workload.findAnomaly?.([{ n: 1, node: 'A', operation, reply, startedMs: 0, endedMs }])?.code).toBe(code)
})

test('a client complains after a missed hedge, whatever made the part late', tierOf('latency-budget'), () => {
  const round = { seed: 2, stage: 'unguided', isSolo: true, isSelfPaced: true } as const
  const { trials } = measureConsequences(missions['latency-budget']!, round, 2)
  expect(trials.map(({ isHarmful }) => isHarmful)).toEqual([true, true])
})
