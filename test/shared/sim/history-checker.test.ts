import { expect, test } from 'vitest'
import { faults } from '#shared/faults/index.ts'
import { headlessRoundSettings, playHeadlessRound } from '#shared/recording/play-headless.ts'
import type { HeadlessOptions } from '#shared/recording/play-headless.ts'
import { missions } from '#shared/missions/index.ts'
import { createWorld } from '#shared/sim/create-world.ts'
import type { Fact, FactKind, FactOf } from '#shared/sim/model/facts.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { createHistoryChecker } from './history-checker.ts'

/** Tests the history checker: a real round that was tampered with in one place must be rejected. */
const mission = missions['election'] as Mission
const plan: HeadlessOptions = { seed: 6, nodes: 5, durationMs: 400_000, rules: 'good', chaos: 'random' }
const settings = headlessRoundSettings(mission, plan)
const facts: Fact[] = []
const { sim } = playHeadlessRound(mission, plan, fact => facts.push(fact))

function checkHistory(history: readonly Fact[]): void {
  const checker = createHistoryChecker(createWorld(mission, plan.seed, settings), settings, faults)
  // Renumber the facts, so that a case never fails merely because of its numbers.
  history.forEach((fact, n) => checker.check({ ...fact, n }))
  checker.finish(sim.world)
}

test('accepts the unmodified round', () => expect(() => checkHistory(facts)).not.toThrow())

const indexOfKind = <K extends FactKind>(kind: K, fits: (fact: FactOf<K>) => boolean = () => true): number => {
  const position = facts.findIndex(fact => fact.kind === kind && fits(fact as FactOf<K>))
  if (position < 0) throw new Error(`the round has no such fact of kind ${kind}`)
  return position
}
const factAt = (n: number): Fact => facts[n] as Fact
/** Returns the history with the facts from `n` on overwritten. Later facts keep their numbers. */
const replaced = (n: number, ...replacements: object[]): Fact[] => [
  ...facts.slice(0, n),
  ...(replacements as Fact[]),
  ...facts.slice(n + replacements.length),
]

const delivered = indexOfKind('delivered', fact => fact.n > 50)
const other = (node: string | null): string => (node === 'A' ? 'B' : 'A')
const early = (n: number): Fact => ({ ...factAt(n), atMs: factAt(n).atMs - 1 })

test.each<[string, () => readonly Fact[], RegExp]>([
  [
    'a fact whose number was skipped',
    () => {
      const checker = createHistoryChecker(createWorld(mission, plan.seed, settings), settings, faults)
      checker.check({ ...factAt(0), n: 1 })
      return []
    },
    /the fact before it/,
  ],
  ['a timestamp that goes backwards', () => replaced(delivered, { ...factAt(delivered), atMs: 1 }), /before it/],
  [
    'a fractional timestamp',
    () => replaced(delivered, { ...factAt(delivered), atMs: factAt(delivered).atMs + 0.5 }),
    /before it/,
  ],
  [
    'a message that arrives before it was due',
    () => {
      const n = facts.findIndex((fact, i) => fact.kind === 'delivered' && i > 0 && factAt(i - 1).atMs < fact.atMs)
      return replaced(n, early(n))
    },
    /it was due at/,
  ],
  [
    'a message that arrives late for no reason',
    () => {
      const n = facts.findIndex((fact, i) => fact.kind === 'delivered' && factAt(i + 1).atMs > fact.atMs + 1)
      return replaced(n, { ...factAt(n), atMs: factAt(n).atMs + 1 })
    },
    /nothing delayed it/,
  ],
  [
    'a message that was never sent',
    () =>
      replaced(delivered, {
        ...factAt(delivered),
        message: 'A>B beat 1.1 #99',
        before: factAt(delivered).before.slice(0, 1),
      }),
    /never sent/,
  ],
  [
    'a message at the wrong node',
    () => {
      const n = indexOfKind('delivered')
      return replaced(n, {
        ...factAt(n),
        node: other(factAt(n).node),
        before: (factAt(n) as FactOf<'delivered'>).before.slice(-1),
      })
    },
    /./,
  ],
  [
    'a message that changed in transit',
    () => {
      const n = indexOfKind('delivered')
      const fact = factAt(n) as FactOf<'delivered'>
      return replaced(n, { ...fact, body: { ...fact.body, term: 77 } })
    },
    /content changed/,
  ],
  [
    'a message that arrives twice',
    () => {
      const n = indexOfKind('delivered')
      return [
        ...facts.slice(0, n + 1),
        {
          ...factAt(n),
          before: [n, factAt(n).before.at(-1) ?? 0],
          inboxNumber: (factAt(n) as FactOf<'delivered'>).inboxNumber + 1,
        } as Fact,
      ]
    },
    /before/,
  ],
  [
    'a partition loss on a connected link',
    () => {
      const n = indexOfKind('sent')
      const fact = factAt(n) as FactOf<'sent'>
      return [
        ...facts.slice(0, n + 1),
        {
          kind: 'lost',
          n: 0,
          atMs: fact.atMs,
          node: null,
          message: fact.message,
          from: fact.node,
          to: fact.to,
          copy: 0,
          reason: 'cut',
          before: [n],
          because: [],
        } as Fact,
      ]
    },
    /not partitioned/,
  ],
  [
    'a node that acts while it is down',
    () => {
      const n = indexOfKind('crashed')
      return [
        ...facts.slice(0, n + 1),
        {
          kind: 'acted',
          n: 0,
          atMs: factAt(n).atMs,
          node: factAt(n).node,
          action: { kind: 'heartbeat' },
          rule: null,
          message: null,
          request: null,
          before: [n],
          because: [],
        } as Fact,
      ]
    },
    /crashed/,
  ],
  [
    'a node that acts while it is paused',
    () => {
      const n = indexOfKind('paused')
      return [
        ...facts.slice(0, n + 1),
        {
          kind: 'timer',
          n: 0,
          atMs: factAt(n).atMs,
          node: factAt(n).node,
          name: 'heartbeat',
          dueMs: 0,
          before: [n],
          because: [],
        } as Fact,
      ]
    },
    /paused/,
  ],
  [
    'a timer that fires early',
    () => {
      const n = indexOfKind('timer')
      return replaced(n, { ...factAt(n), dueMs: (factAt(n) as FactOf<'timer'>).dueMs + 1 })
    },
    /clock shows/,
  ],
  [
    'a timer that fires twice',
    () => {
      const n = indexOfKind('timer')
      return [...facts.slice(0, n + 1), { ...factAt(n), before: [n] }]
    },
    /already fired/,
  ],
  [
    'a missing causal predecessor',
    () => {
      const n = indexOfKind('acted')
      return replaced(n, { ...factAt(n), before: [] })
    },
    /not among its causes/,
  ],
  [
    'a fault listed as a causal predecessor',
    () => {
      const n = indexOfKind('acted', fact => fact.n > indexOfKind('fault-started'))
      return replaced(n, { ...factAt(n), before: [...factAt(n).before, indexOfKind('fault-started')] })
    },
    /did not happen before/,
  ],
  [
    'a cause that is a later fact',
    () => {
      const n = indexOfKind('acted')
      return replaced(n, { ...factAt(n), because: [n + 1] })
    },
    /not an earlier fact/,
  ],
  [
    'a response without a pending request',
    () => {
      const n = indexOfKind('replied')
      return replaced(n, { ...factAt(n), request: 'c9/9' })
    },
    /not pending/,
  ],
  ['a fact after the end of the round', () => [...facts, { ...(facts.at(-1) as Fact) }], /over/],
  [
    'a fault that ends too early',
    () => {
      const n = indexOfKind('fault-ended', fact => !fact.healed)
      return replaced(n, { ...factAt(n), fault: 'nothing' })
    },
    /not active/,
  ],
])('rejects %s', (_what, tampered, expectedError) => {
  expect(() => checkHistory(tampered())).toThrow(expectedError)
})

test('rejects a message that was neither delivered nor lost, at the end', () => {
  const checker = createHistoryChecker(createWorld(mission, plan.seed, settings), settings, faults)
  const sent = indexOfKind('sent')
  facts.slice(0, sent + 1).forEach(fact => checker.check(fact))
  expect(() => checker.finish(sim.world)).toThrow(/neither delivered nor lost/)
})

test('rejects a disk that changed without a `stored` fact', () => {
  const world = createWorld(mission, plan.seed, settings)
  const checker = createHistoryChecker(world, settings, faults)
  const n = indexOfKind('crashed')
  facts.slice(0, n).forEach(fact => checker.check(fact))
  const node = world.nodes.find(one => one.self.id === factAt(n).node)
  if (node === undefined) throw new Error('no such node')
  node.syncedDisk = { term: 99, votedFor: null }
  expect(() => checker.check(factAt(n), world)).toThrow(/the disk changed/)
})
