import { deepStrictEqual } from 'node:assert/strict'
import { applyPatch } from 'fast-json-patch'
import { expect, test } from 'vitest'
import { faults } from '#shared/faults/index.ts'
import { missions } from '#shared/missions/index.ts'
import { SeatView } from '#shared/seat/seat-view.ts'
import type { SeatUpdateSink } from '#shared/seat/seat-view.ts'
import { startSimulation } from '#shared/sim/simulation.ts'
import type { Simulation } from '#shared/sim/simulation.ts'
import type { Self } from '#shared/sim/model/types.ts'
import type { MessagesToClient } from '#shared/wire/messages.ts'
import type { SelfSnapshot } from '#shared/seat/messages.ts'
import { createRandomInt, playFuzzed } from '../sim/fuzz.ts'
import { tierOf } from '../../missions.ts'
import { withoutHiddenFields } from '#shared/seat/visibility.ts'
import { sampleCases } from '../../sample-sizes.ts'

/**
 * Runs rounds of random actions, faults and seat changes, while pages connect, disconnect and are flushed at random.
 */
const SEEDS = sampleCases([1, 2, 3, 4], 2)

/** Returns the value as it arrives after serialisation. */
const overTheWire = <T>(value: T): T => JSON.parse(JSON.stringify(value)) as T
/** Zeroes the clock, which advances between steps. */
const withoutClock = (self: Self): Self => ({ ...overTheWire(self), clockMs: 0 })

class FakePage implements SeatUpdateSink {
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
      const seats = sim.ids.map((_, seat) => new FakePage(sim, seat))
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

test.each([
  ['exactly-once', 'purchase', 'amount'],
  ['lease', 'lateWrite', 'token'],
  ['paxos', 'prematureReply', 'ballot'],
])('%s: no frame holds the field %s', (id, hidden, visible) => {
  const mission = missions[id]!
  const { settings } = playFuzzed(mission, 1, {
    nodes: 5,
    durationMs: 60_000,
    gapMsMax: 60_000,
    actions: 'any',
    faults: false,
    level: 'L3',
  })
  const pages: FakePage[] = []
  const sim = startSimulation(
    { mission, faults, sink: fact => pages.forEach(({ view }) => view.observe(fact)) },
    1,
    settings,
  )
  pages.push(...sim.ids.map((_, seat) => Object.assign(new FakePage(sim, seat), { isRecording: true })))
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
