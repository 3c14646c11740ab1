import { describe, expect, test } from 'vitest'
import type { ClusterState } from '#client/model/cluster/projected-cluster.ts'
import { labelOfDrop } from '#client/pages/projector/cluster-text.ts'
import { listParameters } from '#client/pages/projector/projector.tsx'
import { missions } from '#shared/missions/index.ts'

const quorumStore = missions['quorum-store']!

describe('listParameters', () => {
  test('gives chosen and default values, and the number of nodes', () => {
    expect(listParameters(quorumStore, 7, { readQuorum: 2 })).toEqual([
      'R, read quorum: 2',
      'W, write quorum: 4',
      'N, number of nodes: 7',
    ])
  })

  test('names a switch only while it is on', () => {
    expect(listParameters(missions['replicated-log']!, 5, { preVote: 0 })).toEqual([])
    expect(listParameters(missions['replicated-log']!, 5, { checkQuorum: 1 })).toEqual(['CheckQuorum is on'])
  })

  test('is empty for a mission without parameters', () => {
    expect(listParameters(missions['election']!, 5)).toEqual([])
  })
})

describe('labelOfDrop', () => {
  const LABEL = 'Dropped: “heartbeat” from A to B'
  const drop = { fact: 9, atMs: 2_000, message: { node: 'A', to: 'B', body: { kind: 'heartbeat' } } }
  const labelBesideViolation = (isClassRound: boolean, fault: typeof drop | null) =>
    labelOfDrop(missions['heartbeat']!, {
      caption: { isClassRound },
      latestDrop: drop,
      safety: { violations: [{ fault }] },
    } as unknown as ClusterState)

  test('names the drop beside a violation among bots', () => {
    expect(labelBesideViolation(false, null)).toBe(LABEL)
  })

  test("names the drop beside a class's violation only if the incident cites it", () => {
    expect(labelBesideViolation(true, drop)).toBe(LABEL)
    expect(labelBesideViolation(true, null)).toBeNull()
  })
})
