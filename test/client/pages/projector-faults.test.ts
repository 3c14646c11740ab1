import { describe, expect, test } from 'vitest'
import { groupByFaults, locateFault, placeNodes } from '#client/pages/projector/running-faults.tsx'
import { layoutNodes } from '#client/phaser/layout.ts'
import type { PublicFault } from '#shared/seat/visibility.ts'

const ids = ['A', 'B', 'C', 'D', 'E']
const fault = (type: string, params: PublicFault['params'], phase = 0) => locateFault({ type, params, phase }, ids)
const crash = (node: string) => fault('crash', { nodes: [node] })
const partition = (...side: string[]) => fault('partition', { side })
const loss = (share: number, from = 'B', to = 'D') => fault('loss', { from: [from], to: [to], share })

/** Names the clusters by their indices, and returns each picture's clusters, with `?` if it names no nodes. */
const group = (...clusters: ReturnType<typeof fault>[][]): string[] =>
  groupByFaults(clusters.map((faults, index) => ({ name: String(index), ids, faults }))).map(
    ({ names, areNodesNamed }) => names.join('') + (areNodesNamed ? '' : '?'),
  )

describe('groupByFaults', () => {
  test('draws the same faults once, however they were given', () => {
    expect(group([partition('A', 'B'), crash('C')], [crash('C'), partition('C', 'D', 'E')])).toEqual(['01'])
  })

  test('gives a fault in one cluster a picture of its own, and a healthy cluster none', () => {
    expect(group([crash('A'), loss(10)], [crash('A')], [], [crash('A')])).toEqual(['0', '13'])
  })

  test('tells amounts and directions apart', () => {
    expect(group([loss(10)], [loss(50)], [loss(10, 'D', 'B')])).toEqual(['0', '1', '2'])
  })

  test('tells flapping partitions apart while they are off', () => {
    expect(group(...['A', 'B'].map(id => [fault('flapping', { side: [id] }, 1)]))).toEqual(['0', '1'])
  })

  test('names no node if the same fault is on too many different ones', () => {
    expect(group(...ids.map(id => [crash(id)]), [loss(10)])).toEqual(['01234?', '5'])
  })

  test('keeps a crash in the minority apart from one in the majority', () => {
    expect(group(...ids.map(id => [partition('A', 'B'), crash(id)]))).toEqual(['01?', '234?'])
  })

  test('draws the three largest groups, in the order of their clusters', () => {
    expect(group([loss(10)], [loss(20)], [loss(30)], [loss(40)], [loss(40)])).toEqual(['0', '1', '34'])
  })

  test('keeps clusters of different sizes apart', () => {
    expect(
      groupByFaults([ids, ids.slice(0, 4)].map(own => ({ name: '', ids: own, faults: [crash('A')] }))),
    ).toHaveLength(2)
  })
})

test.each([
  ['a partition', partition('A', 'C', 'E'), ['B', 'D']],
  ['a flapping partition that is on', fault('flapping', { side: ['A'] }), ['A']],
  ['a flapping partition that is off', fault('flapping', { side: ['A'] }, 1), []],
  ['a one-way partition', fault('one-way', { from: ['A'], to: ids.slice(1) }), []],
  ['a bridge', fault('bridge', { bridge: 'C', side: ['A'] }), []],
])('the picture splits the cluster only if no message can cross: %s', (_, drawn, side) => {
  const { nodes, lineXs } = placeNodes(ids, drawn.partitions)
  expect(nodes.filter(({ x }) => lineXs.some(lineX => x < lineX)).map(({ id }) => id)).toEqual(side)
})

test.each([
  ['no partition', []],
  ['one partition', [partition('B', 'D')]],
  ['two partitions', [partition('B', 'D'), partition('E')]],
])("the picture has the order of the instructor's stage in both directions, with %s", (_, drawn) => {
  const partitions = drawn.flatMap(other => other.partitions)
  const onStage = layoutNodes({ nodes: ids.map(id => ({ id })), partitions }, 790, 380)
  const { nodes } = placeNodes(ids, partitions)
  for (const axis of ['x', 'y'] as const)
    for (const a of nodes)
      for (const b of nodes.filter(({ id }) => onStage[id]![axis] > onStage[a.id]![axis] + 20))
        expect(b[axis], `${a.id} and ${b.id}`).toBeGreaterThan(a[axis])
})
