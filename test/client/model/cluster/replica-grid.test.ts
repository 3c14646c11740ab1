import { describe, expect, test } from 'vitest'
import { replicaColumns } from '#client/model/cluster/replica-grid.ts'
import { missions } from '#shared/missions/index.ts'
import type { NodeBadge } from '#shared/sim/model/view/screen.ts'

const BLANK: NodeBadge = { fill: 'empty', isLeader: false, label: '', summary: null }

/** Returns a line per column. A star marks a filled cell. */
const format = (missionId: string, badges: Partial<NodeBadge>[], widthEm: number): string[] =>
  replicaColumns(
    missions[missionId]!,
    badges.map(badge => ({ ...BLANK, ...badge })),
    widthEm,
  ).map(
    ({ title, cells }) => `${title}: ${cells.map(cell => (cell ? cell.text + (cell.mark ? '*' : '') : '')).join(', ')}`,
  )

describe('replicaColumns', () => {
  const store: Partial<NodeBadge>[] = [
    {
      replicas: [
        ['y', '201', [1, 'B1']],
        ['x', '102', [2, 'A2']],
      ],
    },
    { replicas: [['x', '301', [2, 'C1']]] },
    { replicas: [['x', '101', [1, 'A1']]] },
  ]

  test('fills only the newest version of each key, also if two have the same counter', () => {
    expect(format('quorum-store', store, 24)).toEqual(['x: 102 v2a, 301 v2b*, 101 v1', 'y: 201 v1*, –, –'])
  })

  test('drops the values before it drops a key', () => {
    expect(format('quorum-store', store, 7)).toEqual(['x: v2a, v2b*, v1', 'y: v1*, –, –'])
  })

  test('drops the oldest entries of a log that does not fit', () => {
    const recentItems = [1, 2, 3, 4].map(index => [index, 1, index < 4] as const)
    expect(format('replicated-log', [{ recentItems }], 5)).toEqual(['3: 1*', '4: 1'])
  })
})
