import { describe, expect, test } from 'vitest'
import { layOutScene } from '#client/phaser/layout.ts'
import { computeGroupQuorums } from '#client/phaser/partitions.ts'
import type { StageNode, StagePartition } from '#client/phaser/scene.ts'
import { sidesOfStroke } from '#client/phaser/stroke.ts'

const partition = (first: string, second: string, more: Partial<StagePartition> = {}): StagePartition => ({
  key: first,
  sides: [[...first], [...second]],
  oneWay: false,
  faultId: first,
  progress: 1,
  ...more,
})

/** Lays out a cluster. `regions` lists the nodes between the partition lines, from left to right. */
function arrange(partitions: StagePartition[], { ids = 'ABCDE', crashed = '', width = 790, height = 360 } = {}) {
  const nodes = [...ids].map(id => ({ id, state: crashed.includes(id) ? 'crashed' : 'ok' }) as StageNode)
  const { positions, partitionLines } = layOutScene({ nodes, partitions }, { width, height })
  const edges = [
    0,
    ...partitionLines.filter(partitionLine => partitionLine.isBetweenGroups).map(({ line }) => line[0].x),
    width,
  ]
  const regions = edges
    .slice(1)
    .map((right, index) =>
      [...ids]
        .filter(
          id => positions[id]!.x - positions[id]!.r > edges[index]! && positions[id]!.x + positions[id]!.r < right,
        )
        .join(''),
    )
  const quorumsOf = (quorumSize?: number) =>
    computeGroupQuorums({ nodes, partitions, quorumSize }).map(({ hasQuorum }) => hasQuorum)
  return { positions, partitionLines, regions, quorumsOf }
}

describe('a partitioned cluster', () => {
  test('stands in two groups, the smaller on the left, with one partition line', () => {
    const { regions, partitionLines } = arrange([partition('ACE', 'BD')])
    expect(regions).toEqual(['BD', 'ACE'])
    expect(partitionLines).toHaveLength(1)
  })

  test.each([
    [790, 360],
    [440, 240],
    [1300, 640],
  ])('keeps 3 to 7 nodes apart and on their side at %i by %i', (width, height) => {
    for (const ids of ['ABC', 'ABCD', 'ABCDE', 'ABCDEF', 'ABCDEFG'])
      for (let count = 1; count <= ids.length / 2; count++) {
        const sides = [ids.slice(0, count), ids.slice(count)] as const
        const { positions, regions } = arrange([partition(...sides)], { ids, width, height })
        expect(regions).toEqual(sides)
        const all = Object.values(positions)
        for (const [index, a] of all.entries()) {
          expect(Math.min(a.y, height - a.y)).toBeGreaterThan(a.r)
          for (const b of all.slice(index + 1)) expect(Math.hypot(a.x - b.x, a.y - b.y)).toBeGreaterThan(3 * a.r)
        }
      }
  })

  test('slides into its groups while the partition opens', () => {
    const xAt = (progress: number) => arrange([partition('C', 'ABDE', { progress })]).positions['C']!.x
    expect(xAt(0)).toBe(arrange([]).positions['C']!.x)
    expect(xAt(0.5)).toBeCloseTo((xAt(0) + xAt(1)) / 2)
    expect(xAt(1)).toBeLessThan(xAt(0))
  })

  test('stays on its ellipse in three groups, which stand together, with a short line on each blocked link', () => {
    const { positions, partitionLines } = arrange([partition('AC', 'BDE'), partition('E', 'ABCD')])
    const whole = arrange([]).positions
    expect([...'ACBDE'].map(id => positions[id])).toEqual(Object.values(whole))
    expect(new Set(partitionLines.map(({ sides }) => sides.flat().toSorted().join(''))).size).toBe(8)
    expect(partitionLines.filter(({ isBetweenGroups }) => isBetweenGroups)).toEqual([])
  })

  test('remembers which side a one-way partition blocks', () => {
    const { regions, partitionLines } = arrange([partition('ABC', 'DE', { oneWay: true })])
    expect(regions).toEqual(['DE', 'ABC'])
    expect(partitionLines).toMatchObject([{ oneWay: true, sides: [[...'ABC'], [...'DE']] }])
  })

  test('stays on its ellipse with a bridge, whose links have no line', () => {
    const { positions, partitionLines } = arrange([partition('AB', 'DE')])
    expect(positions).toEqual(arrange([]).positions)
    expect(partitionLines.map(({ sides }) => sides.join(''))).toEqual(['AD', 'AE', 'BD', 'BE'])
  })

  test('can be partitioned again by a loop around a node that has moved', () => {
    const { positions } = arrange([partition('BD', 'ACE')])
    const { x, y } = positions['B']!
    const loop = [0, 1, 2, 3, 4, 5].map(angle => ({ x: x + 45 * Math.cos(angle), y: y + 45 * Math.sin(angle) }))
    expect(sidesOfStroke(positions, loop)?.[0]).toEqual(['B'])
  })
})

describe('the captions of groups', () => {
  const split = partition('BD', 'ACE')

  test('compare each group with the quorum size', () => {
    expect(arrange([split]).quorumsOf(3)).toEqual([false, true])
    expect(arrange([split]).quorumsOf(4)).toEqual([false, false])
  })

  test('do not count crashed nodes', () => {
    expect(arrange([split], { crashed: 'A' }).quorumsOf(3)).toEqual([false, false])
  })

  test('are absent in a mission without quorums', () => {
    expect(arrange([split]).quorumsOf()).toEqual([])
  })

  test.each([
    ['a one-way partition', [{ ...split, oneWay: true }]],
    ['a bridge', [partition('AB', 'DE')]],
    ['a blocked link within a group', [split, partition('A', 'C')]],
  ])('are absent with %s', (_name, partitions) => {
    expect(arrange(partitions).quorumsOf(3)).toEqual([])
  })
})
