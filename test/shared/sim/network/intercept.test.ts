import { describe, expect, test } from 'vitest'
import { faults } from '#shared/faults/index.ts'
import { createSettings } from '#shared/recording/header.ts'
import { missions } from '#shared/missions/index.ts'
import type { Fact, FactOf } from '#shared/sim/model/facts.ts'
import { INTERCEPT_MODES } from '#shared/sim/model/inputs.ts'
import type { InterceptMode } from '#shared/sim/model/inputs.ts'
import { HOLD_MS_DEFAULT } from '#shared/sim/model/limits.ts'
import { canDuplicate, findInFlight } from '#shared/sim/network/intercept.ts'
import { startSimulation } from '#shared/sim/simulation.ts'
import type { Simulation } from '#shared/sim/simulation.ts'
import { createHarness } from '../probe.ts'

/** Tests the manual interception of a message in flight. */

const heartbeat = missions['heartbeat']!

/** Runs a round of bots until one second after a message was sent that has more than two seconds left to travel. */
function runUntilInFlight(): { sim: Simulation; facts: Fact[]; sent: FactOf<'sent'>; dueMs: number } {
  const facts: Fact[] = []
  const bots = ['bot', 'bot', 'bot'] as const
  const sim = startSimulation(
    { mission: heartbeat, faults, sink: fact => facts.push(fact) },
    5,
    createSettings(heartbeat, 5, 3, 300_000, 'L2', bots),
  )
  const isSlow = (fact: Fact): fact is FactOf<'sent'> => fact.kind === 'sent' && (fact.arrivals[0] ?? 0) > 3_000
  for (let atMs = 10_000; ; atMs += 100) {
    sim.runUntil(atMs)
    const sent = facts.findLast(isSlow)
    if (sent !== undefined && sent.atMs + 1_000 <= atMs && sent.atMs + 1_100 > atMs)
      return { sim, facts, sent, dueMs: sent.atMs + (sent.arrivals[0] ?? 0) }
  }
}
const intercept = (how: InterceptMode) => {
  const round = runUntilInFlight()
  const { sim, facts, sent } = round
  const atMs = sim.world.nowMs
  sim.submit({ kind: 'catch', atMs, message: sent.message, copy: 0, how })
  sim.runUntil(atMs + 60_000)
  const arrivedMs = facts.flatMap(fact =>
    fact.kind === 'delivered' && fact.message === sent.message ? [fact.atMs] : [],
  )
  return { ...round, atMs, arrivedMs }
}

describe('an intercepted message', () => {
  test('is dropped, delayed, sped up or duplicated', () => {
    const lost = intercept('lose')
    expect(lost.arrivedMs).toEqual([])
    expect(lost.facts.find(fact => fact.kind === 'lost')).toMatchObject({
      reason: 'caught',
      message: lost.sent.message,
    })
    const held = intercept('hold')
    expect(held.arrivedMs).toEqual([held.dueMs + HOLD_MS_DEFAULT])
    const hurried = intercept('hurry')
    expect(hurried.arrivedMs).toEqual([hurried.atMs + 300])
    const doubled = intercept('double')
    expect(doubled.arrivedMs).toEqual([doubled.dueMs, doubled.dueMs + 2_000])
  })

  test('cannot be intercepted after it has arrived, or duplicated twice', () => {
    const { sim, facts, sent, arrivedMs } = intercept('double')
    const before = facts.length
    expect(findInFlight(sim.world, sent.message, 0)).toBeUndefined()
    for (const how of INTERCEPT_MODES)
      sim.submit({ kind: 'catch', atMs: sim.world.nowMs, message: sent.message, copy: 0, how })
    expect(facts.slice(before).filter(({ kind }) => kind === 'caught')).toEqual([])
    expect(arrivedMs).toHaveLength(2)

    const again = runUntilInFlight()
    const duplicate = (copy: number): void =>
      again.sim.submit({
        kind: 'catch',
        atMs: again.sim.world.nowMs,
        message: again.sent.message,
        copy,
        how: 'double',
      })
    duplicate(0)
    const copies = again.sim.world.queue.flatMap(({ event }) =>
      event.kind === 'deliver' && event.packet.message === again.sent.message ? [event] : [],
    )
    expect(copies.map(canDuplicate)).toEqual([false, false])
    for (const { packet } of copies) duplicate(packet.copy)
    expect(again.facts.filter(({ kind }) => kind === 'caught')).toHaveLength(1)
  })

  test.each([
    ['is delayed by the time that the input gives', { how: 'hold', delayMs: 700 }, 1_800],
    ['is not delayed by speeding it up when it is almost there', { how: 'hurry' }, 1_100],
  ] as const)('%s', (_, interception, atMs) => {
    const { sim, act, factsOfKind } = createHarness()
    act(1_000, 0, { kind: 'say', to: 'B', text: 'x' })
    sim.submit({ kind: 'catch', atMs: 1_050, message: 'A>B note x #1', copy: 0, ...interception })
    sim.runUntil(60_000)
    expect(factsOfKind('delivered')).toMatchObject([{ atMs }])
  })

  test('produces a fact that no node observes', () => {
    const { facts } = intercept('hold')
    expect(facts.filter(({ kind }) => kind === 'caught').map(({ node }) => node)).toEqual([null])
  })
})
