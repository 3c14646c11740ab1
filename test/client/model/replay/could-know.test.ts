import { describe, expect, test } from 'vitest'
import { traceAwareness } from '#client/model/replay/could-know.ts'
import { createSpaceTimeChart } from '#client/model/diagram/chart.ts'
import { pathToHops } from '#client/model/diagram/causal-path.ts'
import { buildReplayRound } from '#client/model/replay/replay.ts'
import { recordHeadlessRound } from '#shared/recording/play-headless.ts'
import { CausalHistory } from '#shared/analysis/causality/causal-past.ts'
import { missions } from '#shared/missions/index.ts'
import type { FactNo } from '#shared/sim/model/types.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import { causalPast } from '../../../shared/sim/causal-past.ts'
import { replay } from '../../../recordings.ts'

describe.each([
  ['election', 'eager', 7],
  ['quorum-store', 'no-overlap', 1],
] as const)('traceAwareness in a round of %s', (mission, rules, seed) => {
  const round = runToCompletion(
    buildReplayRound(
      replay(recordHeadlessRound(missions[mission]!, { seed, nodes: 5, durationMs: 300_000, rules, chaos: 'default' })),
    ),
  )
  const {
    facts,
    recording: {
      header: { nodes },
    },
  } = round.replayed
  const knowledge = new CausalHistory(facts, nodes)
  const awarenessOf = (node: string, fact: FactNo) => traceAwareness(knowledge, facts, nodes, node, fact)!

  test("a node can know of a violation exactly when its whole witness is in the node's causal past", () => {
    const kinds = round.violations.slice(0, 4).flatMap(({ n, steps }) =>
      nodes.map(node => {
        const witness = steps.map(({ fact }) => fact.n)
        const known = new Set<FactNo>()
        const awareness = awarenessOf(node, n)
        // A node's causal past only grows.
        const first = facts.find(fact => {
          if (fact.node !== node || fact.n < (witness[0] ?? 0)) return false
          const past = causalPast(facts, fact.n)
          for (const item of witness) if (past.has(item)) known.add(item)
          return known.size === witness.length
        })
        expect({ ...awareness, path: [] }).toEqual(
          first === undefined
            ? { kind: 'part', path: [], known: known.size, of: witness.length }
            : { kind: 'all', path: [] },
        )
        expect(awareness.path.at(-1)).toBe(first?.n)
        expect([undefined, ...witness]).toContain(awareness.path[0])
        awareness.path.slice(1).forEach((item, index) => expect(facts[item]!.before).toContain(awareness.path[index]))
        return awareness.kind
      }),
    )
    expect(kinds).toContain('all')
  }, 60_000)

  test("classifies other facts as the node's own, reaching it, not reaching it, or reaching no node", () => {
    const kindCounts = new Map<string, number>()
    for (const fact of facts.filter(({ n, kind }) => n % 7 === 0 && kind !== 'violated'))
      for (const node of nodes) {
        const { kind, path } = awarenessOf(node, fact.n)
        const awareNodes = nodes.filter(item => knowledge.firstAwareAt(item, fact.n) !== null)
        expect(kind).toBe(
          fact.node === node
            ? 'own'
            : awareNodes.includes(node)
              ? 'came'
              : awareNodes.length === 0
                ? 'nobody'
                : 'never',
        )
        expect(path.length > 0).toBe(kind === 'came')
        kindCounts.set(kind, (kindCounts.get(kind) ?? 0) + 1)
      }
    expect([...kindCounts.keys()].toSorted()).toEqual(['came', 'never', 'nobody', 'own'])
    expect(traceAwareness(knowledge, facts, nodes, 'A', -1)).toBeNull()
  })

  test('draws the causal path as contiguous left-to-right hops on both axes', () => {
    let changes = 0
    for (const axis of ['true', 'logical'] as const) {
      const chart = createSpaceTimeChart(round, axis)
      for (const fact of facts.filter(({ n, node }) => n % 31 === 0 && node !== null))
        for (const node of nodes) {
          const { path } = awarenessOf(node, fact.n)
          const hops = pathToHops(chart, facts, path)
          const nodeFacts = path.filter(item => facts[item]!.node !== null)
          expect(hops.map(({ to }) => to.fact)).toEqual(nodeFacts.slice(1))
          hops.forEach(({ from, to }, index) => {
            expect(from).toEqual(
              hops[index - 1]?.to ?? {
                fact: fact.n,
                at: chart.axis.positionOf(fact.n),
                seat: nodes.indexOf(fact.node!),
              },
            )
            expect(to.at).toBeGreaterThanOrEqual(from.at)
            expect(nodes[to.seat]).toBe(facts[to.fact]!.node)
            if (to.seat !== from.seat) changes++
          })
        }
    }
    expect(changes).toBeGreaterThan(50)
  })
})
