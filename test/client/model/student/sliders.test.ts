import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'
import type { RequestResult } from '#client/link/room/requests.ts'
import { buildActionPanel, buttonForShortcut } from '#client/model/student/actions.ts'
import type { ActionPanel, PanelSelection } from '#client/model/student/desk.ts'
import {
  DEBOUNCE_MS,
  createSliderController,
  tunableScope,
  formatValueWithUnit,
} from '#client/model/student/sliders.ts'
import { createInputController } from '#client/model/student/selection.ts'
import type { ActionOutcome } from '#client/model/student/known.ts'
import { faults } from '#shared/faults/index.ts'
import { createSettings } from '#shared/recording/header.ts'
import { scenarios } from '#shared/missions/index.ts'
import type { Mission } from '#shared/sim/model/scenario.ts'
import { startSimulation } from '#shared/sim/simulation.ts'
import type { Level, Self } from '#shared/sim/model/types.ts'
import { engineMissions } from '../../../missions.ts'

const none: PanelSelection = { letter: null, request: null, pinnedMessage: null, lastColumn: null }
const named = (id: string): Mission => scenarios[id] as Mission

/** Returns A's action panel at a time in a round with bots at the other nodes. */
function deskAt(
  id: string,
  atMs: number,
  level: Level = 'L3',
  target: string | null = null,
  change: (self: Self) => void = () => {},
): ActionPanel {
  const mission = named(id)
  const sim = startSimulation(
    { mission, faults, sink() {} },
    7,
    createSettings(mission, 7, 5, 300_000, level, ['student', 'bot', 'bot', 'bot', 'bot']),
  )
  sim.runUntil(atMs)
  const self = structuredClone(sim.self(0))
  change(self)
  return buildActionPanel(mission, self, level, none, target)
}

describe('sliders at L3', () => {
  test.each(Object.keys(engineMissions))('%s offers no buttons and at most six sliders throughout a round', id => {
    for (let atMs = 5_000; atMs < 120_000; atMs += 5_000) {
      const desk = deskAt(id, atMs, 'L3', 'B')
      expect([
        desk.dock,
        desk.cards.flatMap(card => card.buttons),
        desk.tickets.flatMap(ticket => ticket.buttons),
        desk.tickets.filter(ticket => ticket.isActive),
        buttonForShortcut(desk, 1),
      ]).toEqual([[], [], [], [], null])
      expect(desk.sliders.length).toBeLessThanOrEqual(6)
    }
  })

  test('start at the current value and end at the highest allowed one', () => {
    expect(
      deskAt('quorum-store', 5_000).sliders.map(({ id, label, min, max, value: now }) => [id, label, min, max, now]),
    ).toEqual([
      ['set-quorum read', 'R, copies to read', 1, 5, 3],
      ['set-quorum write', 'W, copies to write', 1, 5, 3],
    ])
    const one = deskAt('quorum-store', 5_000, 'L3', null, self => {
      self.timings = { ...self.timings, read: 2 }
    })
    expect(one.sliders.map(({ value: now }) => now)).toEqual([2, 3])
    expect(one.sliders[1]?.action).toEqual({ kind: 'set-quorum', read: 2, write: 3 })
    expect(deskAt('election', 1_000).sliders.map(({ label, min, max }) => [label, min, max])).toEqual([
      ['Change timeout', 10_000, 80_000],
    ])
  })

  test.each(['follower', 'candidate', 'leader'])('a %s has a timeout slider', role => {
    const { sliders: dials } = deskAt('election', 1_000, 'L3', null, self => {
      Object.assign(self.memory, { role })
    })
    expect(dials.map(({ id }) => id)).toEqual(['set-timeout timeoutMs'])
  })

  test('include a per-peer slider once the peer is selected', () => {
    expect(deskAt('heartbeat', 5_000).sliders.map(({ id }) => id)).toEqual([
      'set-all timeoutMs',
      'set-interval intervalMs',
    ])
    const picked = deskAt('heartbeat', 5_000, 'L3', 'C').sliders
    expect(picked.map(({ id, note }) => [id, note])).toEqual([
      ['set-timeout C timeoutMs', 'set it for C'],
      ['set-all timeoutMs', null],
      ['set-interval intervalMs', null],
    ])
    expect(picked[0]?.action).toMatchObject({ kind: 'set-timeout', peer: 'C' })
  })

  test('are absent at other levels', () => {
    for (const level of ['L0', 'L1', 'L2'] as const) expect(deskAt('heartbeat', 5_000, level).sliders).toEqual([])
  })

  test('report what each mission can tune, and format values with units', () => {
    expect(Object.fromEntries(Object.keys(scenarios).map(id => [id, tunableScope(named(id))]))).toMatchObject({
      heartbeat: 'peers too',
      'quorum-store': 'numbers',
      election: 'numbers',
      'logical-clocks': 'numbers',
    })
    expect(tunableScope({ ...named('heartbeat'), actions: {} })).toBe('nothing')
    expect([formatValueWithUnit(18_000, 'ms'), formatValueWithUnit(17_342, 'ms'), formatValueWithUnit(3, '')]).toEqual([
      '18 s',
      '17.3 s',
      '3',
    ])
  })
})

describe('SliderController', () => {
  beforeEach(() => {
    vi.useFakeTimers()
  })
  afterEach(() => {
    vi.useRealTimers()
  })

  function setUp(state = { live: true }) {
    const acts: unknown[] = []
    const warnings: string[] = []
    const answers: ((answer: RequestResult) => void)[] = []
    const tools = {
      isLive: () => state.live,
      warn: (text: string) => {
        warnings.push(text)
      },
    }
    const hands = createInputController({
      isPaused: () => false,
      ...tools,
      now: () => 0,
      act: action => {
        acts.push(action)
        return new Promise(resolve => {
          answers.push(resolve)
        })
      },
    })
    const dials = createSliderController({ ...tools, controller: hands, metrics: () => ({ 'read-time': 5_400 }) })
    const [read, write] = deskAt('quorum-store', 5_000).sliders
    if (read === undefined || write === undefined) throw new Error('two numbers')
    return { acts, warnings, answers, hands, dials, read, write, state }
  }
  const settle = async (): Promise<void> => {
    await Promise.resolve()
    await Promise.resolve()
  }

  test('restores a value queued during a pause after a reload, and includes it in the next send', () => {
    const { acts, hands, dials, read, write } = setUp()
    hands.handleOutcome({ waiting: [{ ...read.action, [read.name]: 5 }] })
    expect(dials.valueOf(read)).toBe(5)
    dials.move(write, 1)
    vi.advanceTimersByTime(DEBOUNCE_MS)
    expect(acts).toMatchObject([{ [read.name]: 5, [write.name]: 1 }])
  })

  test('debounces a value, tracks it until the node applies it, then follows the node', async () => {
    const { acts, answers, hands, dials, read } = setUp()
    dials.move(read, 4)
    vi.advanceTimersByTime(DEBOUNCE_MS - 1)
    dials.move(read, 5)
    vi.advanceTimersByTime(DEBOUNCE_MS - 1)
    expect([acts, dials.valueOf(read), dials.state(read)]).toEqual([[], 5, 'moving'])
    expect(dials.metricsBeforeChange.value).toBeNull()
    vi.advanceTimersByTime(1)
    expect(acts).toEqual([{ kind: 'set-quorum', read: 5, write: 3 }])
    expect([dials.valueOf(read), dials.state(read), dials.metricsBeforeChange.value]).toEqual([
      5,
      'sending',
      { 'read-time': 5_400 },
    ])
    answers[0]?.({ ok: true })
    await settle()
    expect([dials.valueOf(read), dials.state(read)]).toEqual([5, 'under way'])
    hands.handleOutcome(acts[0] as ActionOutcome)
    expect([dials.valueOf({ ...read, value: 2 }), dials.state(read)]).toEqual([2, 'still'])
  })

  test("sends one action's values together and does not resend applied ones", async () => {
    const { acts, answers, hands, dials, read, write } = setUp()
    dials.move(read, 1)
    dials.move(write, 5)
    vi.advanceTimersByTime(DEBOUNCE_MS)
    expect(acts).toEqual([{ kind: 'set-quorum', read: 1, write: 5 }])
    answers[0]?.({ ok: true })
    await settle()
    hands.handleOutcome(acts[0] as ActionOutcome)
    dials.move({ ...write, action: { ...write.action, read: 2, write: 5 } }, 4)
    vi.advanceTimersByTime(DEBOUNCE_MS)
    expect(acts[1]).toEqual({ kind: 'set-quorum', read: 2, write: 4 })
  })

  test('holds a newer position while an earlier value is in progress', async () => {
    const { acts, answers, hands, dials, read } = setUp()
    dials.move(read, 4)
    vi.advanceTimersByTime(DEBOUNCE_MS)
    dials.move(read, 5)
    answers[0]?.({ ok: true })
    await settle()
    hands.handleOutcome(acts[0] as ActionOutcome)
    expect([dials.valueOf({ ...read, value: 4 }), dials.state(read)]).toEqual([5, 'moving'])
    vi.advanceTimersByTime(DEBOUNCE_MS)
    expect(acts).toHaveLength(2)
  })

  test("shows the server's refusal and resets the slider", async () => {
    const { warnings, answers, dials, read } = setUp()
    dials.move(read, 1)
    vi.advanceTimersByTime(DEBOUNCE_MS)
    answers[0]?.({ ok: false, reason: 'The round is over.' })
    await settle()
    expect([warnings, dials.valueOf(read), dials.state(read)]).toEqual([['The round is over.'], 3, 'still'])
  })

  test('returns control to the rule with one action per overridden value', () => {
    const { acts, dials } = setUp()
    const one = deskAt('heartbeat', 60_000, 'L3', null, self => {
      Object.assign(self.disk, { waitsMs: { C: 30_000, E: 20_000 } })
    }).sliders[0]
    if (one === undefined) throw new Error('a number')
    expect([one.id, one.value]).toEqual(['set-all timeoutMs', 30_000])
    dials.restoreRule(one)
    expect(acts).toMatchObject([
      { kind: 'tune', peer: 'C' },
      { kind: 'tune', peer: 'E' },
    ])
    expect([dials.valueOf(one), dials.state(one), dials.metricsBeforeChange.value]).toEqual([
      30_000,
      'still',
      { 'read-time': 5_400 },
    ])
  })

  test('warns and sends nothing when offline, also if the connection drops during the debounce', () => {
    const { acts, warnings, dials, read, state } = setUp()
    dials.move(read, 1)
    state.live = false
    vi.advanceTimersByTime(DEBOUNCE_MS)
    dials.move(read, 2)
    expect([acts, dials.valueOf(read), warnings]).toEqual([[], 3, ['Your network is gone.', 'Your network is gone.']])
  })
})

describe('choice field with few options', () => {
  /** Returns A's state when a client asks which of two operations came first. */
  function stateWithOrderingRequest(): Self {
    const mission = named('logical-clocks')
    const sim = startSimulation(
      { mission, faults, sink() {} },
      7,
      createSettings(mission, 7, 5, 300_000, 'L2', ['student', 'bot', 'bot', 'bot', 'bot']),
    )
    for (let atMs = 20_000; atMs < 280_000; atMs += 500) {
      sim.runUntil(atMs)
      const self = structuredClone(sim.self(0))
      if (
        buildActionPanel(mission, self, 'L2', none, null).tickets.some(({ buttons: choices }) => choices.length === 3)
      )
        return self
    }
    throw new Error('nobody asked')
  }
  const ticketOf = (self: Self) =>
    buildActionPanel(named('logical-clocks'), self, 'L2', none, null).tickets.find(
      ({ buttons: choices }) => choices.length === 3,
    )

  test('gets one numbered button per option', () => {
    const self = stateWithOrderingRequest()
    const ticket = ticketOf(self)
    const [first = '', second = ''] = /(\w+) or (\w+) first/.exec(ticket?.command ?? '')?.slice(1) ?? []
    expect(
      ticket?.buttons.map(({ label, consequence, openFields: asks, inRow, action }) => [
        label,
        consequence,
        asks.length,
        inRow,
        action['relation'],
      ]),
    ).toEqual([
      [`${first} first`, `${first} before ${second}`, 0, true, 'before'],
      [`${second} first`, `${first} after ${second}`, 0, true, 'after'],
      ['Neither', 'they are concurrent', 0, true, 'concurrent'],
    ])
    // Each event is on its own line with its timestamp.
    expect(ticket?.waitReason.split('\n').map(line => line.slice(0, line.indexOf(',')))).toEqual([first, second])
    expect(ticket?.waitReason).toMatch(/: \d+ \[[\d ]+\]\n.*: \d+ \[[\d ]+\]$/)
    const hot = buildActionPanel(
      named('logical-clocks'),
      self,
      'L2',
      { ...none, request: ticket?.request.n ?? null },
      null,
    )
    expect([4, 5, 6].map(number => buttonForShortcut(hot, number)?.action['relation'])).toEqual([
      'before',
      'after',
      'concurrent',
    ])
  })

  test('gets new button ids when the question is about other events', () => {
    const self = stateWithOrderingRequest()
    const later = structuredClone(self)
    const { log } = later.disk as { log: { name: string; node: string; stamp: number[] }[] }
    const last = log.at(-1)
    if (last === undefined) throw new Error('an empty book')
    log.push({ ...last, name: `${last.node}99`, stamp: last.stamp.map((one, at) => (at === 0 ? one + 9 : one)) })
    const ids = (ticketOf(self)?.buttons ?? []).map(({ id }) => id)
    const others = (ticketOf(later)?.buttons ?? []).map(({ id }) => id)
    expect([ids.length, others.length]).toEqual([3, 3])
    expect(others.filter(id => ids.includes(id))).toEqual([])
  })
})
