import { expect, test } from 'vitest'
import { missions } from '#shared/missions/index.ts'
import { inSpanish } from '../in-spanish.ts'
import { latencyOf, OVERLAPS } from './latencies.ts'

test('the runbook tells how long answers take with each R and W, as the simulator has it', () => {
  const measured = OVERLAPS.map(([read, write]) => {
    const { readS, writeS } = latencyOf(read, write)
    return [`${read}, ${write}`, ...readS.map(String), ...writeS.map(String)]
  })
  for (const mission of [missions['quorum-store'], inSpanish['quorum-store']])
    expect(mission?.lesson.runbook.find(({ table }) => table !== undefined)?.table?.rows).toEqual(measured)
}, 120_000)
