import { describe, expect, test } from 'vitest'
import type { ExactlyOnceTypes, Reply } from '#shared/missions/exactly-once/state.ts'
import { workload } from '#shared/missions/exactly-once/workload.ts'
import type { FinishedRequest } from '#shared/sim/model/clients.ts'

function finished(kind: Reply['kind'], keys: string[]): FinishedRequest<ExactlyOnceTypes> {
  const purchase = { client: 2, purchaseNumber: 2 }
  const isCheck = kind === 'statement'
  return {
    n: isCheck ? 2 : 1,
    node: isCheck ? 'A' : 'B',
    operation: { kind: isCheck ? 'get-statement' : 'pay', ...purchase, item: 'coat', bank: 'A' },
    reply: { kind, ...purchase, keys, confirmedKey: null },
    startedMs: 0,
    endedMs: 0,
  }
}

const anomalyAfter = (told: Reply['kind'], statement: string[]) =>
  workload.findAnomaly?.([finished(told, ['c2-2', 'k1B2']), finished('statement', ['c2-1', ...statement])])

describe('a client that reads its statement', () => {
  test.each<[Reply['kind'], string[], string]>([
    ['paid', ['c2-2', 'c2-2'], 'no-double-charge'],
    ['paid', ['c2-2', 'k1B2'], 'no-double-charge'],
    ['paid', [], 'no-lost-payment'],
    ['not-charged', ['c2-2'], 'no-hidden-charge'],
  ])('complains to the till and the bank if it was told %s and finds %j', (told, statement, invariant) => {
    expect(anomalyAfter(told, statement)).toMatchObject({ invariant, harmed: { node: 'B' }, evidence: [{ node: 'A' }] })
  })

  test.each<[Reply['kind'], string[]]>([
    ['paid', ['c2-2']],
    ['paid', ['k1B2']],
    ['not-charged', []],
  ])('does not complain if it was told %s and finds %j', (told, statement) => {
    expect(anomalyAfter(told, statement)).toBeNull()
  })
})
