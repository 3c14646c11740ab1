import { beforeEach, describe, expect, test } from 'vitest'
import type { NodeDecision } from '#shared/analysis/decisions/decision.ts'
import { contextAt, involvementOf } from '#shared/analysis/incidents/involvement.ts'
import { RootCauseFinder } from '#shared/analysis/root-cause.ts'
import type { Fact, FactOf } from '#shared/sim/model/facts.ts'
import type { IncidentContext } from '#shared/sim/model/incident.ts'
import type { Mission, Scoring } from '#shared/sim/model/mission.ts'
import { unsafe } from '#shared/sim/model/mistake.ts'
import { partial } from '../../helpers/partial.ts'
import { History } from './facts.ts'
import { createTinyMission } from './tiny-mission.ts'

const mistake = unsafe('early', {})
let history: History
beforeEach(() => {
  history = new History()
})

/** Adds a violation that is blamed on `move`. */
const blame = (move: FactOf<'acted'>, ...witness: Fact[]): IncidentContext => ({
  ...contextAt(createTinyMission(), history.trace, history.violate(move, ...witness)),
  node: move.node,
  decision: move,
  mistake,
})
const missionWith = (scoring: Partial<Scoring> = {}): Mission => ({
  ...createTinyMission(),
  scoring: { ...createTinyMission().scoring, ...scoring },
})

describe('involvementOf', () => {
  const messagesOf = (incident = blame(history.act('A')), mission = missionWith()) =>
    involvementOf(mission, history.trace, incident).messages.map(({ sent }) => sent)

  test('has the last message that each peer sent to the node in the 45 s before its decision', () => {
    history.send('C', 'A')
    history.nowMs = 1
    history.send('B', 'A')
    const latest = history.send('B', 'A')
    history.send('B', 'C')
    history.nowMs = 45_001
    expect(messagesOf()).toEqual([latest])
  })

  test("has the decision's own message first, then the witness's, and no other news", () => {
    const [own, earlier, later] = [history.send('B', 'A'), history.send('B', 'C'), history.send('C', 'B')]
    history.send('C', 'A')
    expect(messagesOf(blame(history.act('A', { message: own.message }), later, earlier))).toEqual([own, later, earlier])
  })

  test('follows the exchange of a harmless decision for six seconds', () => {
    const incident = { ...blame(history.act('A')), violation: null }
    const [inTime] = [6_000, 6_001].map(atMs => history.send('A', 'B', { atMs }))
    expect(messagesOf(incident)).toEqual([inTime])
  })

  test('lets the mission choose the facts', () => {
    const chosen = history.send('B', 'C')
    expect(messagesOf(undefined, missionWith({ involvedFacts: () => [chosen] }))).toEqual([chosen])
  })
})

describe('a root cause', () => {
  /** Traces the history, in which every action is an unsafe move, and every timer a late decision. */
  function trace(mission = missionWith()) {
    const finder = new RootCauseFinder(mission, history.trace)
    const { facts } = history.trace
    for (const fact of facts) finder.onFact(fact)
    const decisions = facts
      .filter(({ kind }) => kind === 'acted' || kind === 'timer')
      .map(fact =>
        partial<NodeDecision>({
          ...(fact.kind === 'acted' ? { kind: 'move', choice: fact.action.kind } : { kind: 'late' }),
          fact: fact.n,
          node: fact.node!,
          atMs: fact.atMs,
          mistake,
        }),
      )
    return { finder, causes: finder.causes(() => decisions.toReversed()), traced: finder.occurrences() }
  }

  test('is the first wrong move that sent a message of the witness', () => {
    const move = history.act('A')
    history.violate(history.send('A', 'B', { before: [move.n] }), history.act('B'))
    expect(trace().traced).toMatchObject([{ blamed: { fact: move.n } }])
  })

  test('is the latest wrong move if none is at a node of the witness', () => {
    const moves = [history.act('A'), history.act('B')]
    history.violate(history.add('paused', { node: 'C', before: moves.map(({ n }) => n) }))
    expect(trace().traced).toMatchObject([{ blamed: { node: 'B' } }])
  })

  test('is no move that the mission rules out', () => {
    history.violate(history.act('A'))
    expect(trace(missionWith({ couldCause: () => false })).traced).toMatchObject([{ blamed: null }])
  })

  test('is the latest late decision up to the violation', () => {
    for (const atMs of [1, 2]) history.add('timer', { atMs })
    history.add('violated', { atMs: 2, values: { node: 'A' } })
    history.add('timer', { atMs: 3 })
    expect(trace().traced).toMatchObject([{ blamed: { kind: 'late', atMs: 2 } }])
  })

  test('is separate for each kind of action, and for each invariant if nobody is to blame', () => {
    for (const kind of ['accept', 'accept', 'poke']) history.violate(history.act('A', { action: { kind } }))
    for (const invariant of ['one', 'other']) history.add('violated', { invariant, values: {} })
    const { causes, finder } = trace()
    expect([causes.length, finder.occurrences().length]).toEqual([4, 5])
  })

  test('is not computed again without a new violation', () => {
    history.violate()
    const { causes, finder } = trace()
    expect(finder.causes(() => expect.unreachable())).toEqual(causes)
  })

  test('is no earlier move about another message or request', () => {
    const other = history.act('A', { request: 'other' })
    const move = history.act('A', { before: [other.n] })
    const step = history.add('paused', { before: [move.n] })
    history.violate(history.send('A', 'B', { before: [step.n] }))
    expect(trace().traced).toMatchObject([{ blamed: { fact: move.n } }])
  })

  test('is separate for each node that was late', () => {
    for (const node of ['A', 'B']) {
      history.add('timer', { node })
      history.add('violated', { values: { node } })
    }
    expect(trace().causes).toHaveLength(2)
  })
})
