import { describe, expect, test } from 'vitest'
import { toStageFault } from '#client/model/cluster/stage-fault.ts'
import { clearestPointOf, computeLinkAreas, isOnLink, nodeReachPx } from '#client/phaser/interactive/hit-areas.ts'
import { computeLinkMarks } from '#client/phaser/layers/faults.ts'
import { layOutScene } from '#client/phaser/layout.ts'
import type { StageFault, StageNode, StagePacket, StagePartition } from '#client/phaser/scene.ts'
import { distancePx } from '#client/phaser/stroke.ts'
import { indexAfterKey, listTargets, targetId } from '#client/phaser/targets.ts'
import { faultRegistry } from '#shared/faults/index.ts'
import type { FaultField, FaultParams } from '#shared/sim/model/fault.ts'

const IDS = [...'ABCDE']
const EVERYWHERE = { from: IDS, to: IDS }
const SIZE = { width: 790, height: 360 }

function defaultOf(name: string, field: FaultField) {
  if (field.type === 'integer') return field.defaultValue
  if (field.type === 'choice') return field.options[0]!
  return field.type === 'node' ? 'C' : [name === 'to' ? 'D' : 'B']
}

/** Describes a fault that acts at B, or from B to D, unless `params` says otherwise. */
function fault(type: string, params: FaultParams = {}): StageFault {
  const defaults = Object.entries(faultRegistry[type]?.fields ?? {}).map(([name, field]) => [
    name,
    defaultOf(name, field),
  ])
  return toStageFault({ id: type, type, params: { ...Object.fromEntries(defaults), ...params }, endsAtMs: null }, IDS)
}

const nodesOf = (ids: readonly string[]) => ids.map(id => ({ id }) as StageNode)

/** Lays out a cluster whose first `isolated` nodes are partitioned from the rest. */
function layOut(ids = IDS, isolated = 0, size = SIZE, oneWay = false) {
  const partition: StagePartition = {
    key: '',
    faultId: 'partition',
    sides: [ids.slice(0, isolated), ids.slice(isolated)],
    oneWay,
    progress: 1,
  }
  const partitions = isolated > 0 ? [partition] : []
  return layOutScene({ nodes: nodesOf(ids), partitions }, size)
}

describe('toStageFault', () => {
  test.each(Object.keys(faultRegistry))('gives %s a place, a mark and a short label', type => {
    const { nodes, links, mark, label } = fault(type)
    expect(nodes.length + links.length).toBeGreaterThan(0)
    expect(mark).not.toBe('none')
    expect(label.length).toBeLessThanOrEqual(32)
  })

  test.each<[string, string, string, FaultParams]>([
    ['Drop 100% B → D', 'loss', 'loss', { share: 100 }],
    ['Drop 50% B ↔ D', 'loss', 'loss', { share: 50, from: ['B', 'D'], to: ['B', 'D'] }],
    ['Delay 5 s on all links', 'delay', 'latency', { ...EVERYWHERE, extraMs: 5_000 }],
    ['Delay 30% by 25 s B → D', 'delay', 'latency', { share: 30, extraMs: 25_000 }],
    ['Duplicate 30% B → D', 'other', 'duplicate', {}],
    ['Reorder 25% B → D', 'delay', 'reorder', {}],
    ['Corrupt 10% B → D', 'other', 'corrupt', {}],
    ['Partition B D | A C E', 'partition', 'partition', { side: ['A', 'C', 'E'] }],
    ['One-way partition B → A C D E', 'partition', 'one-way', { to: IDS }],
    ['Ring of majorities on 5 links', 'partition', 'ring', {}],
    ['Targeted delays and drops', 'none', 'adversary', EVERYWHERE],
    ['Crash: B', 'down', 'crash', {}],
    ['Slow node: B', 'slow', 'slow-node', {}],
    ['Clock drift: B', 'clock', 'clock-drift', {}],
    ['constructor', 'none', 'constructor', {}],
  ])('says "%s" and marks it as %s', (label, mark, type, params) => {
    expect(fault(type, params)).toMatchObject({ label, mark })
  })
})

describe('the marks on links', () => {
  test('have the direction of a one-way fault, beside a fault on all links', () => {
    const marks = computeLinkMarks([fault('loss', { from: ['D'], to: ['B'] }), fault('loss', EVERYWHERE)], layOut())
    expect(marks).toHaveLength(10)
    expect(marks[0]).toMatchObject([
      { link: ['D', 'B'], isOneWay: true, isThin: false },
      { isOneWay: false, isThin: true },
    ])
  })

  test('cross a partition only for a fault that is aimed at that link', () => {
    const faults = [fault('partition', { side: ['A', 'B'] }), fault('latency', EVERYWHERE), fault('loss')]
    const links = computeLinkMarks(faults, layOut(IDS, 2))
      .flat()
      .map(({ link }) => link.join(''))
    expect(links).toEqual(['AB', 'CD', 'CE', 'DE', 'BD'])
  })
})

describe('the targets of the stage', () => {
  test.each([
    [790, 360],
    [540, 360],
    [440, 240],
    [1300, 640],
  ])('include a place for every link of 3 to 7 nodes at %i by %i', { tags: 'slow' }, (width, height) => {
    const missed: string[] = []
    for (let count = 3; count <= 7; count++)
      for (let isolated = 0; isolated <= count / 2; isolated++)
        for (const oneWay of [false, true]) {
          const layout = layOut([...'ABCDEFG'].slice(0, count), isolated, { width, height }, oneWay)
          const links = computeLinkAreas(layout)
          const nodes = Object.values(layout.positions)
          expect(links).toHaveLength((count * (count - 1)) / 2)
          for (const link of links) {
            const { x, y } = clearestPointOf(link, links, nodes)
            const isHit = [
              { x: x - 1, y },
              { x: x + 1, y },
              { x, y: y - 1 },
              { x, y: y + 1 },
            ].every(
              point =>
                links.every(other => isOnLink(other, links, point) === (other === link)) &&
                nodes.every(node => distancePx(node, point) >= nodeReachPx(node)),
            )
            if (!isHit) missed.push(`${link.nodes.join('')} of ${count}, ${isolated} isolated, one-way ${oneWay}`)
          }
        }
    expect(missed).toEqual([])
  })

  const packets = [
    { key: '1' },
    { key: '2', fate: 'lost' },
    { key: '3', arriveMs: 4 },
    { key: '4', heldAt: 'far' },
  ].map(packet => ({ departMs: 0, arriveMs: 9, fate: 'delivered', ...packet }) as StagePacket)
  const targets = listTargets({ nodes: nodesOf(['A', 'B']), packets, nowMs: 5 }, ['node', 'link', 'message'])

  test('omit messages that are lost, held or delivered', () => {
    expect(targets.map(targetId)).toEqual(['node A', 'node B', 'link A,B', 'message 1'])
  })

  test('are reached one by one with Left and Right, and kind by kind with Up and Down', () => {
    const keys = ['ArrowRight', 'ArrowLeft', 'ArrowDown', 'ArrowUp', ' ']
    expect(keys.map(key => indexAfterKey(targets, 0, key))).toEqual([1, 3, 2, 3, null])
    expect(keys.map(key => indexAfterKey(targets, 3, key))).toEqual([0, 2, 0, 2, null])
  })
})
