import { describe, expect, test } from 'vitest'
import type { Operation, Reply } from '#shared/missions/sharding/state.ts'
import { workload } from '#shared/missions/sharding/workload.ts'

type Call = [Operation, Reply | null]

const key = '31'
const wrote = (value: number, epoch = 1): Call => [
  { kind: 'write', key, value },
  { kind: 'stored', key, epoch },
]
const read = (value: number, epoch = 1): Call => [
  { kind: 'read', key },
  { kind: 'value', key, value, epoch },
]
const failedWrite: Call = [{ kind: 'write', key, value: 9 }, null]

describe('a client of sharding', () => {
  test.each<[string, Call[], string | undefined]>([
    ['complains about a value that its write had replaced', [wrote(5), wrote(7), read(5, 2)], 'writeLost'],
    ['complains about an empty key after its write', [wrote(5), read(0)], 'writeLost'],
    ['accepts a value that another client may have written', [wrote(7), read(5)], undefined],
    ['complains about an earlier epoch', [wrote(5, 3), read(5, 2)], 'oldOwner'],
    ['complains about a write that nobody served', [wrote(5), failedWrite], 'unserved'],
    ['complains only once about an outage', [failedWrite, failedWrite], undefined],
  ])('%s', (_name, calls, code) => {
    const history = calls.map(([operation, reply], n) => ({ n, node: 'A', operation, reply, startedMs: n, endedMs: n }))
    expect(workload.findAnomaly?.(history)?.code).toBe(code)
  })
})
