import { describe, expect, test } from 'vitest'
import type { NodeDecision } from '#shared/analysis/decisions/decision.ts'
import { RootCauseFinder } from '#shared/analysis/root-cause.ts'
import { RoundTrace } from '#shared/analysis/round-trace.ts'
import { createSettings } from '#shared/recording/header.ts'
import { createWorld } from '#shared/sim/create-world.ts'
import { missions } from '#shared/missions/index.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { Scoring } from '#shared/sim/model/mission.ts'
import { NEEDLESS, unsafe } from '#shared/sim/model/mistake.ts'
import type { Mistake } from '#shared/sim/model/mistake.ts'
import type { FactNo } from '#shared/sim/model/types.ts'

const NODES = ['A', 'B', 'C']

/** Builds a history by hand, one fact per second. Each fact of a node follows that node's previous fact. */
function createHistory(scoring: Partial<Scoring> = {}) {
  const mission = missions['quorum-store']!
  const world = createWorld(mission, 1, createSettings(mission, 1, NODES.length, 60_000, 'L2', ['bot', 'bot', 'bot']))
  const trace = new RoundTrace(NODES, () => world)
  const finder = new RootCauseFinder({ ...mission, scoring: { ...mission.scoring, ...scoring } }, trace)
  const decisions: NodeDecision[] = []
  const lastFacts = new Map<string | null, FactNo>()
  let count = 0
  const add = (node: string | null, fields: object, after: FactNo[] = []): FactNo => {
    const n = count++
    const previous = node === null ? undefined : lastFacts.get(node)
    const before = previous === undefined ? after : [previous, ...after]
    const fact = { n, atMs: n * 1_000, node, before, because: [], ...fields } as unknown as Fact
    trace.onFact(fact)
    finder.onFact(fact)
    lastFacts.set(node, n)
    return n
  }
  const decide = (node: string, fact: FactNo, choice: string, mistake: Mistake = unsafe('earlyAck', {})): FactNo => {
    decisions.push({
      node,
      fact,
      choice,
      atMs: fact * 1_000,
      about: 'request',
      mistake,
      applicableRules: [],
      kind: choice === 'nothing' ? 'late' : 'move',
      isCounted: true,
      card: null,
      label: '',
    })
    return fact
  }
  return {
    /** Adds a harmless event that follows the facts in `after`. */
    event: (node: string, ...after: FactNo[]) => add(node, { kind: 'timer', name: 'tick' }, after),
    reply: (node: string, request: string, ...after: FactNo[]) =>
      add(node, { kind: 'replied', request, reply: { kind: 'stored', version: [1, ''] } }, after),
    wrong: (node: string, kind = 'reply-ok', request: string | null = null) =>
      decide(node, add(node, { kind: 'acted', action: { kind }, request }), kind),
    wasteful: (node: string) =>
      decide(node, add(node, { kind: 'acted', action: { kind: 'query' }, request: null }), 'query', NEEDLESS),
    late: (node: string) => decide(node, add(node, { kind: 'timer', name: 'tick' }), 'nothing'),
    violate: (because: FactNo[], fields: object = {}) =>
      add(null, { kind: 'violated', invariant: 'linearizable', severity: 'severe', values: {}, because, ...fields }),
    causes: () => finder.causes(() => decisions),
    /** Returns the fact of each cause's decision, or null if nobody is to blame. */
    blamed: () => finder.causes(() => decisions).map(({ blamed }) => blamed?.fact ?? null),
  }
}

describe('the root cause of a violation', () => {
  test('is the wrong move in its witness, even if a later one precedes it too', () => {
    const history = createHistory()
    const inWitness = history.wrong('A')
    history.wrong('A', 'store')
    history.violate([inWitness, history.event('A')])
    expect(history.blamed()).toEqual([inWitness])
  })

  test('is else the wrong move about a request of the witness', () => {
    const history = createHistory()
    const aboutRequest = history.wrong('A', 'store', 'c0/1')
    history.wrong('A', 'reply-ok', 'c1/1')
    history.violate([history.reply('A', 'c0/1')])
    expect(history.blamed()).toEqual([aboutRequest])
  })

  test('is else the latest wrong move at a node of the witness', () => {
    const history = createHistory()
    history.wrong('A', 'store')
    const latest = history.wrong('A')
    history.violate([history.event('A', history.wrong('B'))])
    expect(history.blamed()).toEqual([latest])
  })

  test('is else at another node, and not at the node that shows the symptom', () => {
    const history = createHistory()
    const cause = history.wrong('A')
    history.violate([history.event('B', cause)], { values: { node: 'B' } })
    expect(history.blamed()).toEqual([cause])
  })

  test.each([
    ['severe', null],
    ['liveness', { kind: 'move', mistake: NEEDLESS }],
  ])('is a wasteful move only if liveness was violated: %s', (severity, blamed) => {
    const history = createHistory()
    history.violate([history.wasteful('A')], { severity })
    expect(history.causes()).toMatchObject([{ blamed }])
  })

  test('is never a concurrent move or a refusal', () => {
    const history = createHistory()
    history.wrong('C')
    history.violate([history.wrong('A', 'reply-fail')])
    expect(history.blamed()).toEqual([null])
  })

  test('is the late decision of the node that it names, if there is no wrong move', () => {
    const history = createHistory()
    history.late('A')
    history.late('B')
    history.violate([history.event('C')], { values: { node: 'A' } })
    expect(history.causes()).toMatchObject([{ blamed: { kind: 'late', node: 'A' } }])
  })

  test('is not a late decision that the mission rules out', () => {
    const history = createHistory({ couldDelayCause: ({ n }) => n === 0 })
    history.late('A')
    history.late('A')
    history.violate([history.event('C')], { values: { node: 'A' } })
    expect(history.causes()).toMatchObject([{ blamed: { kind: 'late', fact: 0 } }])
  })

  test('is nobody if an assumption was broken', () => {
    const history = createHistory()
    history.violate([history.wrong('A')], { values: { assumption: 'clock-drift' } })
    expect(history.blamed()).toEqual([null])
  })
})

describe('the list of causes', () => {
  test('folds the violations of one node and kind of action under its first move', () => {
    const history = createHistory()
    const first = history.wrong('A')
    history.violate([first])
    history.causes()
    history.violate([history.wrong('A')])
    expect([history.blamed(), history.causes()[0]?.violations.length]).toEqual([[first], 2])
  })
})
