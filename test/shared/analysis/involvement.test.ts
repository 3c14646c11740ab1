import { beforeEach, describe, expect, test } from 'vitest'
import type { NodeDecision } from '#shared/analysis/decisions/decision.ts'
import { exposuresOf, findExposure, incidentOf, involvementOf } from '#shared/analysis/incidents/involvement.ts'
import { firstViolationOf, harmsSoon, RootCauseFinder, summarizeCause } from '#shared/analysis/root-cause.ts'
import type { Fact, FactOf } from '#shared/sim/model/facts.ts'
import type { Mission, Scoring } from '#shared/sim/model/mission.ts'
import { unsafe } from '#shared/sim/model/mistake.ts'
import { partial } from '../../partial.ts'
import { History, violationOf } from './facts.ts'
import { createTinyMission } from './tiny-mission.ts'

const mistake = unsafe('early', {})
let history: History
beforeEach(() => {
  history = new History()
})

/** Adds a violation that is blamed on `move`. */
const blame = (move: FactOf<'acted'>, ...witness: Fact[]) =>
  incidentOf(
    history.trace.facts,
    { kind: 'wrong-move', node: move.node, atMs: move.atMs, move, mistake },
    history.violate(move, ...witness),
  )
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

describe('exposuresOf', () => {
  const faultsOf = (incident = blame(history.act('A'))) =>
    exposuresOf(history.trace, incident, history.trace.messages).map(({ fault }) => fault?.start ?? null)

  function loseBy(type: 'latency' | 'partition', from: string, to: string) {
    const fault = history.disturbLink(type)
    history.lose(history.send(from, to), fault)
    return fault
  }

  test("ranks a pause, a partition, a loss on the node's own link, another loss and a delay in that order", () => {
    const ranked = [
      history.pause('A'),
      loseBy('partition', 'B', 'C'),
      loseBy('latency', 'B', 'A'),
      loseBy('latency', 'B', 'C'),
    ]
    const delay = history.disturbLink('latency')
    history.add('held', { message: history.send('B', 'C').message, copy: 0, because: [delay.n] })
    expect(faultsOf()).toEqual([...ranked, delay])
  })

  test('ranks a fault at the deciding node above one at another node of the witness', () => {
    const ranked = [history.pause('A'), history.pause('B')]
    expect(faultsOf(blame(history.act('A'), history.act('B')))).toEqual(ranked)
  })

  test('puts the instructor and a fault that the witness cites first', () => {
    const cited = loseBy('latency', 'B', 'C')
    history.lose(history.send('B', 'C'), null)
    const pause = history.pause('A')
    expect(faultsOf(blame(history.act('A'), cited))).toEqual([null, cited, pause])
  })

  test('counts a fault that lost a message, however long ago it ended', () => {
    const fault = loseBy('latency', 'B', 'A')
    history.heal(fault)
    history.nowMs = 600_000
    expect(faultsOf()).toEqual([fault])
  })

  test('ignores what happened after the violation', () => {
    const [fault, sent] = [history.disturbLink('partition'), history.send('B', 'A')]
    const incident = blame(history.act('A'))
    history.lose(sent, fault)
    history.pause('A')
    expect(faultsOf(incident)).toEqual([])
  })

  test('counts a held duplicate only once it has arrived', () => {
    const fault = history.disturbLink('latency')
    const { message } = history.send('B', 'A')
    history.add('held', { message, copy: 1, because: [fault.n] })
    expect(faultsOf()).toEqual([])
    history.add('delivered', { message, copy: 1 })
    expect(faultsOf()).toEqual([fault])
  })

  test.each([
    [12_000, 1],
    [12_001, 0],
  ])("counts the sender's pause for a decision %i ms after it %i times", (atMs, count) => {
    history.heal(history.pause('B'))
    const { message } = history.send('B', 'A')
    history.nowMs = atMs
    expect(faultsOf(blame(history.act('A', { message })))).toHaveLength(count)
  })

  test.each([
    ['B', true],
    ['C', false],
  ])('counts a pause of %s that ended before the incident only if it is cited (%s)', (node, isCited) => {
    const pause = history.pause(node)
    history.heal(pause)
    history.nowMs = 1
    const { message } = history.send('A', 'A')
    const witness = history.act(node, { because: isCited ? [pause.n] : [] })
    expect(faultsOf(blame(history.act('A', { message }), witness))).toEqual(isCited ? [pause] : [])
  })

  test.each([
    ['A', true, 0],
    ['A', false, 1],
    ['B', true, 1],
  ])('cites a crash of %s only if it made the deciding node lose a write (%s)', (node, lostWrite, rank) => {
    const move = history.act('A')
    const fault = history.pause('A')
    history.add('crashed', { node, lostWrite, because: [fault.n] })
    history.pause('A')
    expect(faultsOf(blame(move)).indexOf(fault)).toBe(rank)
  })
})

describe('findExposure', () => {
  test('names a fault that the mission rules out only if it lost or delayed a message', () => {
    const find = () => findExposure(missionWith({ couldExpose: () => false }), history.trace, blame(history.act('A')))
    history.pause('A')
    const fault = history.disturbLink('latency')
    const duplicated = history.send('B', 'A', { because: [fault.n] })
    expect(find()).toBeNull()
    history.lose(duplicated, fault)
    expect(find()?.fault?.start).toBe(fault)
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
      .map(({ kind, n, node, atMs }) =>
        partial<NodeDecision>({ kind: kind === 'acted' ? 'move' : 'late', fact: n, node: node!, atMs, mistake }),
      )
    return { finder, causes: finder.causes(() => decisions.toReversed()) }
  }

  test.each([
    ['adversary', true],
    [null, true],
    ['partition', false],
  ] as const)('shows the lost message only if the start of the fault (%s) explains nothing', (type, isShown) => {
    const lost = history.lose(history.send('B', 'A'), type && history.disturbLink(type))
    history.violate(history.act('A'))
    expect(trace().causes[0]?.interference).toBe(isShown ? lost : undefined)
  })

  test('is the first wrong move that sent a message of the witness', () => {
    const move = history.act('A')
    history.violate(history.send('A', 'B', { before: [move.n] }), history.act('B'))
    expect(trace().causes).toMatchObject([{ decision: { move } }])
  })

  test('is the latest wrong move if none is at a node of the witness', () => {
    const moves = [history.act('A'), history.act('B')]
    history.violate(history.add('paused', { node: 'C', before: moves.map(({ n }) => n) }))
    expect(trace().causes).toMatchObject([{ decision: { node: 'B' } }])
  })

  test('is no move that the mission rules out', () => {
    history.violate(history.act('A'))
    expect(trace(missionWith({ couldCause: () => false })).causes).toMatchObject([{ decision: { kind: 'unknown' } }])
  })

  test('is the latest late decision up to the violation', () => {
    for (const atMs of [1, 2]) history.add('timer', { atMs })
    history.add('violated', { atMs: 2, values: { node: 'A' } })
    history.add('timer', { atMs: 3 })
    expect(trace().causes).toMatchObject([{ atMs: 2, decision: { kind: 'late' } }])
  })

  test('is separate for each kind of action, and for each invariant if nobody is to blame', () => {
    for (const kind of ['accept', 'accept', 'poke']) history.violate(history.act('A', { action: { kind } }))
    for (const invariant of ['one', 'other']) history.add('violated', { invariant, values: {} })
    const { causes, finder } = trace()
    expect([causes.length, finder.occurrences().length]).toEqual([4, 5])
  })

  test('explains the first decision that cost a star', () => {
    const harmless = history.add('violated', { severity: 'liveness', values: {}, because: [history.act('A').n] })
    history.nowMs = 5
    const effect = history.violate(history.act('A'))
    const { causes } = trace()
    expect([causes, causes.map(firstViolationOf)]).toMatchObject([[{ atMs: 5, effect }], [harmless]])
  })

  test('is not computed again without a new violation', () => {
    history.violate()
    const { causes, finder } = trace()
    expect(finder.causes(() => expect.unreachable())).toBe(causes)
  })

  test('harms soon if its effect follows within 30 s', () => {
    expect([31_000, 31_001].map(atMs => harmsSoon({ atMs: 1_000, effect: violationOf({ atMs }) }))).toEqual([
      true,
      false,
    ])
  })

  test('is summarised with its first ten violations and the count of all', () => {
    const violations = Array.from({ length: 11 }, () => history.violate())
    expect(trace().causes.map(summarizeCause)).toMatchObject([
      { violations: violations.slice(0, 10), violationCount: 11 },
    ])
  })

  test('is no earlier move about another message or request', () => {
    const other = history.act('A', { request: 'other' })
    const move = history.act('A', { before: [other.n] })
    const step = history.add('paused', { before: [move.n] })
    history.violate(history.send('A', 'B', { before: [step.n] }))
    expect(trace().causes).toMatchObject([{ decision: { move } }])
  })

  test('is separate for each node that was late', () => {
    for (const node of ['A', 'B']) {
      history.add('timer', { node })
      history.add('violated', { values: { node } })
    }
    expect(trace().causes).toHaveLength(2)
  })

  test('does not take its effect from a later decision, even if a client saw that', () => {
    const effect = history.violate(history.act('A'))
    history.nowMs = 5
    history.violate(history.act('A'), history.add('replied'))
    expect(trace().causes).toMatchObject([{ effect }])
  })
})
