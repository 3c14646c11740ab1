import { deepStrictEqual } from 'node:assert/strict'
import { applyPatch } from 'fast-json-patch'
import { describe, expect, test } from 'vitest'
import { faults } from '#shared/faults/index.ts'
import { missions } from '#shared/missions/index.ts'
import { RECENT_FACTS_MAX, SeatView } from '#shared/seat/seat-view.ts'
import type { SeatUpdateSink } from '#shared/seat/seat-view.ts'
import { startSimulation } from '#shared/sim/simulation.ts'
import type { Simulation } from '#shared/sim/simulation.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { Self } from '#shared/sim/model/types.ts'
import type { MessagesToClient } from '#shared/wire/messages.ts'
import type { SelfSnapshot } from '#shared/seat/messages.ts'
import { createRandomInt, playFuzzed } from '../sim/fuzz.ts'
import { createHarness, probe, withOverrides } from '../sim/probe.ts'
import { tierOf } from '../../helpers/missions.ts'
import { CLOCK_START_MS } from '#shared/sim/model/limits.ts'
import { withoutHiddenFields } from '#shared/seat/visibility.ts'
import { sampleCases } from '../../helpers/sample-sizes.ts'

/**
 * Runs rounds of random actions, faults and seat changes, while pages connect, disconnect and are flushed at random.
 */
const SEEDS = sampleCases([1, 2, 3, 4], 2)

/** Returns the value as it arrives after serialisation. */
const overTheWire = <T>(value: T): T => JSON.parse(JSON.stringify(value)) as T
/** Zeroes the clock, which advances between steps. */
const withoutClock = (self: Self): Self => ({ ...overTheWire(self), clockMs: 0 })

class FakeConnection implements SeatUpdateSink {
  readonly view: SeatView
  isOpen = false
  isRecording = false
  self: Self | null = null
  /** Everything that the page received, as text. */
  frames = ''

  constructor(sim: Simulation, seat: number) {
    this.view = new SeatView(
      { header: { round: 1, missionId: sim.world.missionId }, mission: missions[sim.world.missionId]!, sim },
      seat,
    )
  }

  send(type: keyof MessagesToClient, body: unknown): void {
    if (this.isRecording) this.frames += JSON.stringify(body)
    if (type === 'self') this.self = overTheWire(body as SelfSnapshot).self
    if (type === 'step')
      this.self = applyPatch(this.self, overTheWire(body as MessagesToClient['step']).patch, true, false).newDocument
  }

  toggleConnection(): void {
    this.isOpen = !this.isOpen
    if (this.isOpen) this.view.sendSnapshot(this)
    else this.view.disconnect()
  }
}

for (const [id, mission] of Object.entries(missions)) {
  test(`${id}: a page that applies its patches always matches its node's state`, tierOf(mission), () => {
    let compared = 0
    for (const seed of SEEDS) {
      const { settings, inputs } = playFuzzed(mission, seed, {
        nodes: mission.setup.nodes.min + (seed % 3),
        durationMs: 120_000,
        gapMsMax: 2_000,
        actions: 'any',
        faults: true,
        level: 'L2',
      })
      const rng = createRandomInt(seed, 'pages')
      const sim = startSimulation(
        {
          mission,
          faults,
          sink: fact => {
            for (const { view } of seats) view.observe(fact)
          },
        },
        seed,
        settings,
      )
      const seats = sim.ids.map((_, seat) => new FakeConnection(sim, seat))
      const checkPages = (): void => {
        for (const [index, seat] of seats.entries()) {
          if (rng(0, 3) > 0) seat.view.flush(seat.isOpen ? seat : null)
          if (rng(0, 40) === 0) seat.toggleConnection()
          const node = sim.world.nodes[index]!
          if (!seat.isOpen || seat.view.hasUpdates || !node.isUp) continue
          // A paused node's page learns of changed cluster-wide parameters and secret roles only when the node resumes.
          const { timings, secretRole } = node.pausedAtMs === null ? node.self : seat.self!
          const { secretRole: _current, ...self } = node.self
          const expected = { ...self, timings, ...(secretRole !== undefined && { secretRole }) }
          // There are thousands of comparisons, and `expect` would take three times as long.
          deepStrictEqual(
            withoutClock(seat.self!),
            withoutHiddenFields(withoutClock(expected), mission.protocol.hiddenFields),
            `seed ${seed}, ${node.self.id} at ${sim.world.nowMs} ms`,
          )
          compared++
        }
      }
      for (const input of inputs) {
        for (let atMs = sim.nextAtMs(); atMs !== null && atMs < input.atMs; atMs = sim.nextAtMs()) {
          sim.runUntil(atMs)
          checkPages()
        }
        sim.submit(input)
        checkPages()
      }
    }
    expect(compared).toBeGreaterThan(250 * SEEDS.length)
  })
}

test.each([['exactly-once', 'purchase', 'amount']])('%s: no frame holds the field %s', (id, hidden, visible) => {
  const mission = missions[id]!
  const { settings } = playFuzzed(mission, 1, {
    nodes: 5,
    durationMs: 60_000,
    gapMsMax: 60_000,
    actions: 'any',
    faults: false,
    level: 'L3',
  })
  const pages: FakeConnection[] = []
  const sim = startSimulation(
    { mission, faults, sink: fact => pages.forEach(({ view }) => view.observe(fact)) },
    1,
    settings,
  )
  pages.push(...sim.ids.map((_, seat) => Object.assign(new FakeConnection(sim, seat), { isRecording: true })))
  for (let atMs = 0; atMs < 60_000; atMs += 500) {
    sim.runUntil(atMs)
    for (const page of pages) {
      if (atMs % 20_000 === 0) page.view.sendSnapshot(page)
      page.view.flush(page)
    }
  }
  const frames = pages.map(page => page.frames).join('')
  expect(frames).toContain(`"${visible}"`)
  expect(frames.match(new RegExp(`["/]${hidden}["/]`))?.[0]).toBeUndefined()
})

describe('the page of node A', () => {
  const nodes = ['A']

  /** Connects a page to the probe. `flush` runs until a time and returns what the page has received since the last. */
  function connect(options: Parameters<typeof createHarness>[0] = {}) {
    const harness = createHarness(options)
    const { sim, facts } = harness
    const mission = withOverrides(probe as unknown as Mission, options.mission ?? {})
    const view = new SeatView({ header: { round: 1, missionId: mission.id }, mission, sim }, 0)
    const received: [string, unknown][] = []
    const page: SeatUpdateSink = { send: (type, body) => void received.push([type, overTheWire(body)]) }
    view.sendSnapshot({ send: () => {} })
    const flush = (atMs: number, recipient: SeatUpdateSink | null = page) => {
      sim.runUntil(atMs)
      for (const fact of facts.splice(0)) view.observe(fact)
      view.flush(recipient)
      return received.splice(0)
    }
    return { ...harness, view, page, flush }
  }

  test('receives nothing when faults start and end, messages are lost or other nodes act', () => {
    const { act, fault, flush } = connect()
    fault(1_000, 'p', 'partition', { side: nodes }, 1_000)
    act(1_500, 1, { kind: 'say', to: 'A', text: 'x' })
    expect(flush(3_000)).toEqual([])
  })

  test('receives what the node did just before a pause, and then that it is frozen', () => {
    const { act, fault, flush } = connect()
    act(1_000, 0, { kind: 'mark' })
    fault(1_000, 'p', 'pause', { nodes }, 1_000)
    expect(flush(1_000)).toMatchObject([
      ['step', { visibleFacts: [{ kind: 'acted' }] }],
      ['frozen', { frozen: true }],
    ])
  })

  test('hears of a pause once, receives nothing during it, and hears of its end', () => {
    const { fault, flush } = connect()
    fault(1_000, 'p', 'pause', { nodes }, 2_000)
    expect(flush(1_000)).toEqual([['frozen', { frozen: true }]])
    fault(2_000, 'b', 'clock-bump', { nodes, byMs: 500 }, null)
    expect(flush(2_000)).toEqual([])
    expect(flush(3_000)).toMatchObject([
      ['step', { visibleFacts: [{ kind: 'resumed' }] }],
      ['frozen', { frozen: false }],
    ])
  })

  test("gets a snapshot of a paused node with its stopped clock and only the student's part of the backlog", () => {
    const { act, fault, flush, view } = connect()
    act(500, 1, { kind: 'say', to: 'A', text: 'x' })
    fault(1_000, 'p', 'pause', { nodes }, 5_000)
    act(1_500, 1, { kind: 'say', to: 'A', text: 'y' })
    act(2_000, 0, { kind: 'answer', message: 'B>A note x #1' })
    flush(3_000)
    const { frozen, pause, self } = view.snapshot()
    expect({ frozen, pause, clockMs: self.clockMs }).toEqual({
      frozen: true,
      pause: { forMs: 2_000, queuedActions: [{ kind: 'answer', message: 1 }] },
      clockMs: CLOCK_START_MS + 1_000,
    })
  })

  test('counts down to the end of the longest fault that keeps its own node down', () => {
    const { fault, flush } = connect()
    fault(1_000, 'long', 'power-cut', { nodes }, 9_000)
    fault(2_000, 'short', 'crash', { nodes }, 2_000)
    fault(2_000, 'other', 'crash', { nodes: ['B'] }, 20_000)
    fault(2_000, 'pause', 'pause', { nodes }, 20_000)
    expect(flush(3_000)).toEqual([['crashed', { restartInMs: 7_000 }]])
  })

  test('hears of a crash once, and of a second one that follows an unseen restart', () => {
    const { fault, flush } = connect()
    fault(1_000, 'c', 'crash', { nodes }, 1_000)
    flush(1_000)
    fault(1_500, 'b', 'clock-bump', { nodes, byMs: 500 }, null)
    expect(flush(1_500)).toEqual([])
    fault(2_500, 'd', 'crash', { nodes }, 4_000)
    expect(flush(2_500)).toEqual([['crashed', { restartInMs: 4_000 }]])
  })

  test('gets a snapshot after a restart, even if it never heard of the crash, and steps after that', () => {
    const { act, fault, flush } = connect()
    fault(1_000, 'c', 'crash', { nodes }, 100)
    expect(flush(2_000)).toMatchObject([['self', { crashed: null }]])
    act(3_000, 0, { kind: 'mark' })
    expect(flush(3_000)).toMatchObject([['step', { visibleFacts: [{ kind: 'acted' }] }]])
  })

  test('does not learn the random draws that its crashed node will make on restarting', () => {
    const initialState: Mission['protocol']['initialState'] = ({ rng }) => ({
      disk: {},
      memory: { timeoutMs: rng.between('timeout', '', 1_000, 900_000) },
    })
    const { fault, view } = connect({ mission: { protocol: { initialState } } })
    fault(1_000, 'c', 'crash', { nodes }, 1_000)
    expect(view.snapshot().self.memory).toEqual({ timeoutMs: 1_000 })
  })

  test('receives no patch after it has missed one', () => {
    const { act, flush } = connect()
    act(1_000, 0, { kind: 'mark' })
    flush(1_000, null)
    act(2_000, 0, { kind: 'mark' })
    expect(flush(2_000)).toEqual([])
  })

  test('does not receive the facts of a snapshot again in the next step', () => {
    const { act, facts, flush, page, view } = connect()
    act(1_000, 0, { kind: 'mark' })
    for (const fact of facts.splice(0)) view.observe(fact)
    view.sendSnapshot(page)
    act(2_000, 0, { kind: 'wind', inMs: 9_000 })
    expect(flush(2_000)[1]).toMatchObject(['step', { visibleFacts: [{ action: { kind: 'wind' } }] }])
  })

  test('gets the latest facts and the whole tally when it reconnects', () => {
    const { flush, view } = connect({ player: 'bot', hasClients: true, mission: { workload: { homeSeat: () => 0 } } })
    flush(70_000, null)
    const { visibleFacts, tally } = view.snapshot()
    expect(visibleFacts).toHaveLength(RECENT_FACTS_MAX)
    expect([visibleFacts.at(-1)?.atMs, tally.served]).toEqual([CLOCK_START_MS + 70_000, 70])
  })

  test.each([
    ['partition', { side: nodes }, ['step', { clockMs: CLOCK_START_MS + 4_000, visibleFacts: [] }]],
    ['crash', { nodes }, ['crashed', { restartInMs: 6_000 }]],
    ['pause', { nodes }, ['self', { self: { clockMs: CLOCK_START_MS + 1_000 }, pause: { forMs: 3_000 } }]],
  ])('is resynchronised after time has skipped ahead during a %s', (type, params, message) => {
    const { fault, flush, page, view } = connect()
    fault(1_000, 'f', type, params, 9_000)
    flush(4_000)
    view.resyncClock(page)
    expect(flush(4_000)).toMatchObject([message])
  })
})
