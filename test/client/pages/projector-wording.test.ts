import { describe, expect, test } from 'vitest'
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

  test('is empty for a mission without parameters', () => {
    expect(listParameters(missions['election']!, 5)).toEqual([])
  })
})
