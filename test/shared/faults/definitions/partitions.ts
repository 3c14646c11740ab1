import type { Fault, FaultParams, FaultRegistry } from '#shared/sim/model/fault.ts'
import { nodeIds } from '#shared/sim/create-world.ts'
import type { NodeId } from '#shared/sim/model/types.ts'
import { createHarness } from '../../sim/probe.ts'
import { withLinkEffect, linkScope, linksWhere, withParams, nodesOf } from './definition.ts'
import type { FaultDefinition, FaultScope } from './definition.ts'
import { DRAWS, ensure, ensureEqual } from '../statistics.ts'
import { partitionedLinks, randomIntegers } from '../test-network.ts'

/** Reference definitions of partitions: exactly which links are down and when, for clusters of three to nine nodes. */

const SIZES = [3, 4, 5, 6, 7, 8, 9]
const linkNames = ({ links }: FaultScope): string[] => links.map(([from, to]) => `${from}>${to}`)

function ensurePartitioned(
  registry: FaultRegistry,
  type: string,
  params: FaultParams,
  nodes: number,
  expected: FaultScope,
  phase = 0,
): void {
  ensureEqual(
    partitionedLinks(registry, { type, params, phase }, nodes),
    linkNames(expected),
    `${type} of ${nodes} nodes with ${JSON.stringify(params)}`,
  )
}

/** Returns all non-empty proper subsets of the nodes. */
function properSubsets(ids: readonly NodeId[]): NodeId[][] {
  return Array.from({ length: 2 ** ids.length - 2 }, (_, n) =>
    ids.filter((_id, index) => Math.floor((n + 1) / 2 ** index) % 2 === 1),
  )
}

const linksAcross = (side: readonly NodeId[], ids: readonly NodeId[]): FaultScope => {
  const rest = ids.filter(id => !side.includes(id))
  return linksWhere(
    ids,
    (from, to) => (side.includes(from) && rest.includes(to)) || (rest.includes(from) && side.includes(to)),
  )
}

/** Mutants that leave one link open, or block one more. */
const oneLinkOpen = (fault: Fault): Fault => ({
  ...fault,
  link: (params, from, to, context) =>
    from === 'C' && to === 'A' ? null : (fault.link?.(params, from, to, context) ?? null),
})
const oneLinkMore = (fault: Fault): Fault => ({
  ...fault,
  link: (params, from, to, context) =>
    from === 'A' && to === 'B' ? { partitioned: true } : (fault.link?.(params, from, to, context) ?? null),
})
const backwards = (fault: Fault): Fault => ({
  ...fault,
  link: (params, from, to, context) => fault.link?.(params, to, from, context) ?? null,
})

export const partition: FaultDefinition = {
  sample: { side: ['B', 'D'] },
  scope: (params, ids) => linksAcross(nodesOf(params, 'side'), ids),
  checks: {
    // About 64,000 links for each phase of the two faults that isolate a side.
    'every side of every cluster': {
      verify(registry) {
        for (const nodes of SIZES) {
          const ids = nodeIds(nodes)
          for (const side of properSubsets(ids))
            ensurePartitioned(registry, 'partition', { side }, nodes, linksAcross(side, ids))
        }
      },
      mutants: {
        'leaves one link connected': oneLinkOpen,
        'partitions one extra link': oneLinkMore,
        'one way only': fault => ({
          ...fault,
          link: (params, from, to, context) =>
            nodesOf(params, 'side').includes(from) ? (fault.link?.(params, from, to, context) ?? null) : null,
        }),
      },
    },
  },
}

export const oneWay: FaultDefinition = {
  sample: { from: ['A', 'C'], to: ['B', 'C'] },
  scope: linkScope,
  checks: {
    'both ends of every cluster': {
      verify(registry) {
        const next = randomIntegers('one way')
        for (let links = 0; links < DRAWS;) {
          const nodes = SIZES[next(0, SIZES.length - 1)] ?? 3
          const ids = nodeIds(nodes)
          const all = [...properSubsets(ids), ids]
          const [from, to] = [all[next(0, all.length - 1)] ?? ids, all[next(0, all.length - 1)] ?? ids]
          ensurePartitioned(registry, 'one-way', { from, to }, nodes, linkScope({ from, to }, ids))
          links += nodes * (nodes - 1)
        }
      },
      mutants: {
        backwards: backwards,
        'leaves one link connected': oneLinkOpen,
        'both ways': fault => ({
          ...fault,
          link: (params, from, to, context) =>
            fault.link?.(params, from, to, context) ?? fault.link?.(params, to, from, context) ?? null,
        }),
      },
    },
  },
}

const linksBetween = (params: FaultParams, ids: readonly NodeId[]): FaultScope => {
  const ends = [nodesOf(params, 'from'), nodesOf(params, 'to')]
  return linksWhere(ids, (from, to) => ends.some((end, index) => end.includes(from) && ends[1 - index]!.includes(to)))
}

export const link: FaultDefinition = {
  sample: { from: ['A'], to: ['C', 'D'] },
  scope: linksBetween,
  checks: {
    'any two ends in a cluster of four': {
      verify(registry) {
        const ids = nodeIds(4)
        for (const from of properSubsets(ids))
          for (const to of properSubsets(ids))
            ensurePartitioned(registry, 'link', { from, to }, ids.length, linksBetween({ from, to }, ids))
      },
      mutants: { 'leaves one link connected': oneLinkOpen, 'partitions one extra link': oneLinkMore },
    },
  },
}

export const bridge: FaultDefinition = {
  sample: { bridge: 'C', side: ['A', 'D'] },
  scope: (params, ids) =>
    linksAcross(
      nodesOf(params, 'side'),
      ids.filter(id => id !== params['bridge']),
    ),
  checks: {
    'every bridge of every cluster': {
      verify(registry) {
        for (const nodes of SIZES) {
          const ids = nodeIds(nodes)
          for (const item of ids) {
            const others = ids.filter(id => id !== item)
            for (const side of properSubsets(others))
              ensurePartitioned(registry, 'bridge', { bridge: item, side }, nodes, linksAcross(side, others))
          }
        }
      },
      mutants: {
        'the bridge reaches only one side': fault => ({
          ...fault,
          link: (params, from, to, context) =>
            nodesOf(params, 'side').includes(from) && to === params['bridge']
              ? { partitioned: true }
              : (fault.link?.(params, from, to, context) ?? null),
        }),
        'uses the wrong bridge node': withParams(params => ({
          ...params,
          bridge: params['bridge'] === 'A' ? 'B' : 'A',
        })),
      },
    },
  },
}

/** Returns the links that a ring blocks: those beyond the neighbours on each side that a majority needs. */
function ringLinks(ids: readonly NodeId[]): FaultScope {
  let steps = 1
  while ((2 * steps + 1) * 2 <= ids.length) steps++
  const reached = (from: NodeId): NodeId[] => {
    const index = ids.indexOf(from)
    return Array.from({ length: 2 * steps + 1 }, (_, n) => ids[(index - steps + n + ids.length) % ids.length] ?? from)
  }
  return linksWhere(ids, (from, to) => !reached(from).includes(to))
}

export const ring: FaultDefinition = {
  sample: {},
  scope: (_params, ids) => ringLinks(ids),
  checks: {
    reachability: {
      verify(registry) {
        for (const nodes of SIZES.filter(item => item >= 4)) {
          ensurePartitioned(registry, 'ring', {}, nodes, ringLinks(nodeIds(nodes)))
          const partitioned = new Set(partitionedLinks(registry, { type: 'ring', params: {} }, nodes))
          const ids = nodeIds(nodes)
          const reached = ids.map(from => ids.filter(to => !partitioned.has(`${from}>${to}`)))
          ensure(
            reached.every(item => item.length * 2 > nodes),
            `of ${nodes} nodes each reaches a majority`,
          )
          ensureEqual(new Set(reached.map(item => item.join())).size, nodes, 'no two nodes reach the same majority')
          ensure(
            [...partitioned].every(link => partitioned.has(link.split('>').toReversed().join('>'))),
            'links are partitioned symmetrically',
          )
        }
      },
      mutants: {
        'leaves one link connected': oneLinkOpen,
        'partitions one extra link': oneLinkMore,
        'splits the cluster into halves': fault => ({
          ...fault,
          link: (_params, from, to, { ids }) =>
            ids.indexOf(from) < ids.length / 2 === ids.indexOf(to) < ids.length / 2 ? null : { partitioned: true },
        }),
      },
    },
  },
}

/**
 * Sends messages at random times over a flapping link without latency, and checks that exactly those sent during a
 * partitioned phase are lost.
 */
function checkFlapping(registry: FaultRegistry): void {
  for (let round = 0; round < 10; round++) {
    const everyMs = 500 + round * 100
    const startedMs = 777
    const { act, fault, factsOfKind, sim } = createHarness({
      registry,
      seed: round,
      latency: { shape: 'constant', ms: 0 },
    })
    fault(startedMs, 'f', 'flapping', { side: ['A'], everyMs }, null)
    const next = randomIntegers(`flapping ${round}`)
    const lost: number[] = []
    let atMs = startedMs
    for (let n = 1; n <= DRAWS / 10; n++) {
      atMs += next(0, 20)
      act(atMs, 0, { kind: 'say', to: 'B', text: 'x' })
      if (Math.floor((atMs - startedMs) / everyMs) % 2 === 0) lost.push(n)
    }
    sim.runUntil(atMs)
    ensureEqual(
      factsOfKind('lost').map(fact => Number(fact.message.split('#')[1])),
      lost,
      `messages lost when flapping every ${everyMs} ms`,
    )
  }
}

const withPhase =
  (expected: (phase: number) => number) =>
  (fault: Fault): Fault => ({
    ...fault,
    link: (params, from, to, context) =>
      fault.link?.(params, from, to, { ...context, phase: expected(context.phase) }) ?? null,
  })

export const flapping: FaultDefinition = {
  sample: { side: ['E'], everyMs: 2_000 },
  scope: (params, ids) => linksAcross(nodesOf(params, 'side'), ids),
  checks: {
    'every side of every cluster, in every phase': {
      verify(registry) {
        for (const nodes of SIZES) {
          const ids = nodeIds(nodes)
          for (const side of properSubsets(ids))
            for (const phase of [0, 1, 2])
              ensurePartitioned(
                registry,
                'flapping',
                { side, everyMs: 1_000 },
                nodes,
                phase === 1 ? { nodes: [], links: [] } : linksAcross(side, ids),
                phase,
              )
        }
      },
      mutants: { 'leaves one link connected': oneLinkOpen, 'never reconnects': withPhase(() => 0) },
    },
    'partition timing': {
      verify: checkFlapping,
      mutants: {
        'starts connected': withPhase(phase => phase + 1),
        'each phase is 2 ms too long': fault => ({ ...fault, phaseMs: params => Number(params['everyMs']) + 2 }),
        'holds messages instead of dropping them': withLinkEffect(() => ({ hold: true })),
      },
    },
  },
}
