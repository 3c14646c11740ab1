import { expect, test } from 'vitest'
import { buildActionPanel } from '#client/model/student/actions.ts'
import { faults } from '#shared/faults/index.ts'
import { createSettings } from '#shared/recording/header.ts'
import { playRound } from '#shared/recording/play-headless.ts'
import { missions } from '#shared/missions/index.ts'
import { isSound } from '#shared/missions/paxos/allows.ts'
import { paxos } from '#shared/missions/paxos/index.ts'
import { deedOf } from '#shared/missions/paxos/shown/deed.ts'
import { hear, phaseOf } from '#shared/missions/paxos/state.ts'
import { GATES } from '#shared/missions/paxos/types.ts'
import type { Action, Message, Paxos, Self } from '#shared/missions/paxos/types.ts'
import { MIN_RNG } from '#shared/sim/engine/rng.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { ActionSpec, Mission } from '#shared/sim/model/mission.ts'
import { CANVASES } from '#shared/sim/model/view/drawing.ts'
import { startSimulation } from '#shared/sim/simulation.ts'
import { sampleSize, seedsUpTo } from '../../../sample-sizes.ts'
import { playWithStudents } from '../../debrief/students.ts'

const mission = missions['paxos']!
const flight = 7

/** C of five, without a network. Its customer wants north, and it has asked for promises under 13. */
function proposer() {
  const peers = ['A', 'B', 'D', 'E']
  const timings = paxos.timings('L2')
  const self: Self = {
    ...paxos.initialState('C', peers, 0, timings, false, MIN_RNG),
    id: 'C',
    peers,
    clockMs: 0,
    inbox: [],
    requests: [{ n: 1, operation: { kind: 'gate', flight, wish: 'north' }, atMs: 0, deadlineAtMs: 60_000 }],
    timings,
  }
  const sent: Message[] = []
  const none = (): void => undefined
  const out = {
    send: (_to: string, one: Message) => void sent.push(one),
    reply: none,
    redirect: none,
    choose: none,
    sync: none,
  }
  const does = (action: Action): void =>
    (paxos.actions[action.kind] as ActionSpec<Paxos, Action>).perform(self, action, out)
  const gets = (from: string, body: Message): number => {
    hear(self, from, body)
    return self.inbox.push({ n: self.inbox.length + 1, from, body, atMs: 0, handled: false })
  }
  does({ kind: 'prepare', request: 1 })
  return { self, sent, does, gets }
}

test('the screen states the reports, and no key gives the gate away', () => {
  const { self, gets } = proposer()
  gets('A', { kind: 'promise', flight, number: 13, accepted: { number: 11, gate: 'south' } })
  gets('E', { kind: 'promise', flight, number: 13, accepted: null })
  const { tickets, cards } = buildActionPanel(
    mission,
    self,
    'L2',
    { message: null, request: null, pinnedMessage: null, lastColumn: null },
    null,
  )
  expect(cards.map(({ description }) => description.why)).toEqual([
    'It had accepted nothing.',
    'It had accepted south #11.',
  ])
  expect(tickets[0]?.buttons.map(({ shortcut, label, warning }) => [shortcut, label, warning])).toEqual([
    [3, 'Propose north', null],
    [4, 'Propose south', null],
    [5, 'Propose west', null],
  ])
  expect(paxos.drawing?.(self, CANVASES[0], null).marks).toContainEqual(
    expect.objectContaining({ text: 'A: in both majorities' }),
  )
  expect(GATES.filter(gate => isSound(self, { kind: 'propose', request: 1, gate }))).toEqual(['south'])
})

test.each([
  [[11, 0], 'You cannot know'],
  [[11, 11, 11], 'that gate is chosen'],
  [[11, 0, 0, 0], 'Too few had accepted'],
  [[0, 0], 'had accepted nothing'],
  [[11], 'may have chosen a gate already'],
])('of reports under %j the drawing says: %s', (numbers, words) => {
  const { self, gets } = proposer()
  for (const [at, number] of numbers.entries())
    gets(self.peers[at]!, {
      kind: 'promise',
      flight,
      number: 13,
      accepted: number === 0 ? null : { number, gate: 'west' },
    })
  expect(paxos.drawing?.(self, CANVASES[0], null).summary).toContain(words)
})

const ticketOf = (self: Self) => paxos.describeRequest(self, self.requests[0]!)

test('a ticket says to wait, then who beat it, and whether its client outlasts the rest', () => {
  const { self, gets } = proposer()
  const no = (from: string) => gets(from, { kind: 'no', to: 'prepare', flight, number: 13, promised: 25 })
  for (const from of 'AB') no(from)
  expect(ticketOf(self)).toMatchObject({ waitReason: expect.stringMatching(/Wait for 3.$/), isEarly: true })
  expect(paxos.view(self).countdown?.label).toBe('your try for flight 7 ends')
  no('D')
  expect(ticketOf(self).waitReason).toBe('25 beat your 13. Rest, so that your rival can finish.')
  expect(paxos.view(self).countdown?.label).toBe('your rest for flight 7 ends')
  self.requests[0]!.deadlineAtMs = 16_000
  expect(ticketOf(self).waitReason).toContain('even if this client leaves')
})

test('the drawing is of the letter in hand, unless a client has something to decide', () => {
  const { self, gets } = proposer()
  for (const other of [3, 2]) gets('D', { kind: 'accept', flight: other, number: 14, gate: 'west' })
  const drawn = () => paxos.drawing?.(self, CANVASES[0], self.requests[0]!, self.inbox[0]).summary
  expect(drawn()).toMatch(/^Flight 3/)
  for (const from of 'AB') gets(from, { kind: 'promise', flight, number: 13, accepted: null })
  expect(drawn()).toMatch(/^Flight 7/)
})

test.each([
  [[11, 11, 11], 'west', true],
  [[11, 11, 11], 'north', false],
  [[11, 11, 12], 'west', false],
] as const)('after reports of west under %j, to say %s at once is sound: %s', (numbers, gate, isSafe) => {
  const { self, gets, does } = proposer()
  for (const [at, number] of numbers.entries())
    gets(self.peers[at]!, { kind: 'promise', flight, number: 13, accepted: { number, gate: 'west' } })
  does({ kind: 'propose', request: 1, gate })
  expect(isSound(self, { kind: 'answer', request: 1 })).toBe(isSafe)
  expect(paxos.drawing?.(self, CANVASES[0], null).summary.includes('did not allow')).toBe(gate === 'north')
})

test('a proposer that has promised a rival more does not accept its own proposal', () => {
  const { self, gets, does } = proposer()
  does({ kind: 'promise', letter: gets('D', { kind: 'prepare', flight, number: 14 }), durable: true })
  does({ kind: 'propose', request: 1, gate: 'north' })
  for (const from of 'ABA') gets(from, { kind: 'accepted', flight, number: 13, gate: 'north' })
  expect([self.disk.slots, phaseOf(self, flight)]).toEqual([[{ flight, promised: 14, accepted: null }], 'proposed'])
})

test('a new try is above every number heard of, and late answers to the old one count for nothing', () => {
  const { self, sent, gets, does } = proposer()
  gets('D', { kind: 'no', to: 'prepare', flight, number: 13, promised: 44 })
  does({ kind: 'again' })
  for (const from of 'AB') gets(from, { kind: 'promise', flight, number: 13, accepted: null })
  expect([sent.at(-1), phaseOf(self, flight)]).toEqual([{ kind: 'prepare', flight, number: 53 }, 'asking'])
})

test('to accept is to promise, and a number below the promise may be met with silence', () => {
  const { self, gets, does } = proposer()
  does({ kind: 'accept', letter: gets('E', { kind: 'accept', flight, number: 25, gate: 'west' }), durable: true })
  const mayPass = (number: number): boolean => {
    gets('A', { kind: 'accept', flight, number, gate: 'south' })
    return paxos.allows(self, { on: 'message', message: self.inbox.at(-1)! }, 'nothing')
  }
  expect([mayPass(21), mayPass(31)]).toEqual([true, false])
})

test.each([
  ['promise', { kind: 'prepare', flight, number: 25 }],
  ['accept', { kind: 'accept', flight, number: 25, gate: 'west' }],
] as const)('to %s is sound only with the disk', (kind, message) => {
  const { self, gets } = proposer()
  const letter = gets('E', message)
  expect([true, false].map(durable => isSound(self, { kind, letter, durable }))).toEqual([true, false])
})

test('no number is used twice, though the power fails everywhere again and again', () => {
  const oneFlight: Mission = {
    ...mission,
    workload: { ...mission.workload, operation: () => ({ kind: 'gate', flight, wish: 'north' }), deadlineMs: 5_000 },
  }
  const numbers: number[] = []
  const sink = (fact: Fact): void => {
    if (fact.kind === 'sent' && fact.body.kind === 'prepare') numbers.push((fact.body as Message).number)
  }
  const sim = startSimulation({ mission: oneFlight, faults, sink }, 1, {
    ...createSettings(oneFlight, 1, 3, 200_000, 'L2', ['bot', 'bot', 'bot']),
    // No prepare arrives: only its own disk tells a node which numbers it has used.
    latency: { shape: 'constant', ms: 60_000 },
  })
  for (let atMs = 10_000; atMs < 60_000; atMs += 10_000)
    sim.submit({
      kind: 'fault',
      atMs,
      id: `${atMs}`,
      type: 'power-cut',
      params: { nodes: ['A', 'B', 'C'] },
      durationMs: 500,
    })
  sim.runUntil(60_000)
  // Each goes to two peers.
  expect(numbers).toHaveLength(2 * new Set(numbers).size)
  expect(Math.max(...numbers)).toBeGreaterThan(20)
})

test('proposers who do not rest duel: that costs clients, and breaks nothing', () => {
  const [good, hasty] = ['good', 'no-rest'].map(rules => {
    const kinds: string[] = []
    playRound(mission, { seed: 1, nodes: 5, durationMs: 200_000, rules, chaos: 'none' }, fact => kinds.push(fact.kind))
    expect(kinds).not.toContain('breached')
    return kinds.filter(kind => kind === 'replied').length
  })
  expect(hasty).toBeLessThan(good! * 0.7)
})

test('a student finds another gate reported, and a number below the promise, several times a round', () => {
  const rounds = sampleSize({ test: 3, soak: 100 })
  const seats = [0, 1, 2, 3, 4]
  const met = { otherGate: 0, below: 0 }
  for (const seed of seedsUpTo(rounds))
    playWithStudents(mission, {
      seed,
      seats,
      onFact(fact, sim) {
        if (fact.kind !== 'acted' || fact.rule !== null) return
        const deed = deedOf(sim.self(sim.ids.indexOf(fact.node)) as Self, fact.action as Action)
        if (deed?.kind === 'no') met.below++
        if (deed?.kind === 'propose' && deed.gate !== deed.wish) met.otherGate++
      },
    })
  expect(met.otherGate / rounds / seats.length).toBeGreaterThan(2)
  expect(met.below / rounds / seats.length).toBeGreaterThan(4)
})

test('recovery does not count time in which no client waits', () => {
  const { init, fold, value } = mission.metrics['recovery']!
  const state = init({ nodes: [], timings: {}, majority: 3 })
  for (const fact of [
    { kind: 'fault-started', atMs: 0, fault: 'cut' },
    { kind: 'requested', atMs: 1_000, customer: 0 },
    { kind: 'fault-ended', atMs: 10_000, fault: 'cut' },
    { kind: 'expired', atMs: 14_000, customer: 0 },
    { kind: 'requested', atMs: 90_000, customer: 1 },
    { kind: 'replied', atMs: 101_000, customer: 1 },
  ])
    fold(state, fact as Fact)
  expect(value(state, 200_000)).toBe(15_000)
})
