import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'
import type { RequestResult } from '#client/room/requests.ts'
import {
  SLIDER_DEBOUNCE_MS,
  buildSliders,
  createSliderController,
  tunableScope,
  formatValueWithUnit,
} from '#client/model/student/sliders.ts'
import type { Slider } from '#client/model/student/sliders.ts'
import { createActionQueue } from '#client/model/student/action-queue.ts'
import type { ActionOutcome } from '#client/model/student/student-round.ts'
import { faults } from '#shared/faults/index.ts'
import { createSettings } from '#shared/recording/header.ts'
import { missions } from '#shared/missions/index.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { startSimulation } from '#shared/sim/simulation.ts'
import type { Self } from '#shared/sim/model/types.ts'

const missionById = (id: string): Mission => missions[id] as Mission

/** Returns A's sliders at a time in a round with bots at the other nodes. */
function slidersAt(
  id: string,
  atMs: number,
  target: string | null = null,
  change: (self: Self) => void = () => {},
): Slider[] {
  const mission = missionById(id)
  const sim = startSimulation(
    { mission, faults, sink() {} },
    7,
    createSettings(mission, 7, 5, 300_000, 'L3', ['student', 'bot', 'bot', 'bot', 'bot']),
  )
  sim.runUntil(atMs)
  const self = structuredClone(sim.self(0))
  change(self)
  return buildSliders(mission, self, target)
}

describe('sliders at L3', () => {
  test('start at the current value and end at the highest allowed one', () => {
    expect(
      slidersAt('quorum-store', 5_000).map(({ id, label, min, max, value }) => [id, label, min, max, value]),
    ).toEqual([
      ['set-quorum-sizes readQuorum', 'R, read quorum', 1, 5, 3],
      ['set-quorum-sizes writeQuorum', 'W, write quorum', 1, 5, 3],
    ])
    const item = slidersAt('quorum-store', 5_000, null, self => {
      self.timings = { ...self.timings, readQuorum: 2 }
    })
    expect(item.map(({ value }) => value)).toEqual([2, 3])
    expect(item[1]?.action).toEqual({ kind: 'set-quorum-sizes', readQuorum: 2, writeQuorum: 3 })
    expect(slidersAt('election', 1_000).map(({ label, min, max }) => [label, min, max])).toEqual([
      ['Election timeout', 10_000, 80_000],
    ])
  })

  test.each(['follower', 'candidate', 'leader'])('a %s has a timeout slider', role => {
    const sliders = slidersAt('election', 1_000, null, self => {
      Object.assign(self.memory, { role })
    })
    expect(sliders.map(({ id }) => id)).toEqual(['set-timeout timeoutMs'])
  })

  test('include a per-peer slider once the peer is selected', () => {
    expect(slidersAt('heartbeat', 5_000).map(({ id }) => id)).toEqual([
      'set-all-timeouts timeoutMs',
      'set-interval intervalMs',
    ])
    const peerSliders = slidersAt('heartbeat', 5_000, 'C')
    expect(peerSliders.map(({ id, note }) => [id, note])).toEqual([
      ['set-timeout C timeoutMs', 'for C'],
      ['set-all-timeouts timeoutMs', 'for every peer'],
      ['set-interval intervalMs', null],
    ])
    expect(peerSliders[0]?.action).toMatchObject({ kind: 'set-timeout', peer: 'C' })
  })

  test('report what each mission can tune, and format values with units', () => {
    expect(Object.fromEntries(Object.keys(missions).map(id => [id, tunableScope(missionById(id))]))).toMatchObject({
      heartbeat: 'peers too',
      'quorum-store': 'numbers',
      election: 'numbers',
      'logical-clocks': 'numbers',
    })
    expect(
      tunableScope({ ...missionById('heartbeat'), protocol: { ...missionById('heartbeat').protocol, actions: {} } }),
    ).toBe('nothing')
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

  function setup(state = { live: true }) {
    const acts: unknown[] = []
    const warnings: string[] = []
    const resolvers: ((answer: RequestResult) => void)[] = []
    const dependencies = {
      isLive: () => state.live,
      warn: (text: string) => {
        warnings.push(text)
      },
    }
    const actions = createActionQueue({
      ...dependencies,
      act: action => {
        acts.push(action)
        return new Promise(resolve => {
          resolvers.push(resolve)
        })
      },
    })
    const sliders = createSliderController({ ...dependencies, actions, metrics: () => ({ 'read-time': 5_400 }) })
    const [read, write] = slidersAt('quorum-store', 5_000)
    if (read === undefined || write === undefined) throw new Error('two numbers')
    return { acts, warnings, resolvers, actions, sliders, read, write, state }
  }
  const settle = async (): Promise<void> => {
    await Promise.resolve()
    await Promise.resolve()
  }

  test('restores a value queued during a pause after a reload, and includes it in the next send', () => {
    const { acts, actions, sliders, read, write } = setup()
    actions.handleOutcome({ waiting: [{ ...read.action, [read.name]: 5 }] })
    expect(sliders.valueOf(read)).toBe(5)
    sliders.move(write, 1)
    vi.advanceTimersByTime(SLIDER_DEBOUNCE_MS)
    expect(acts).toMatchObject([{ [read.name]: 5, [write.name]: 1 }])
  })

  test('debounces a value, tracks it until the node applies it, then follows the node', async () => {
    const { acts, resolvers, actions, sliders, read } = setup()
    sliders.move(read, 4)
    vi.advanceTimersByTime(SLIDER_DEBOUNCE_MS - 1)
    sliders.move(read, 5)
    vi.advanceTimersByTime(SLIDER_DEBOUNCE_MS - 1)
    expect([acts, sliders.valueOf(read), sliders.state(read)]).toEqual([[], 5, 'moving'])
    expect(sliders.metricsBeforeChange.value).toBeNull()
    vi.advanceTimersByTime(1)
    expect(acts).toEqual([{ kind: 'set-quorum-sizes', readQuorum: 5, writeQuorum: 3 }])
    expect([sliders.valueOf(read), sliders.state(read), sliders.metricsBeforeChange.value]).toEqual([
      5,
      'sending',
      { 'read-time': 5_400 },
    ])
    resolvers[0]?.({ ok: true })
    await settle()
    expect([sliders.valueOf(read), sliders.state(read)]).toEqual([5, 'under way'])
    actions.handleOutcome(acts[0] as ActionOutcome)
    expect([sliders.valueOf({ ...read, value: 2 }), sliders.state(read)]).toEqual([2, 'still'])
  })

  test("sends one action's values together and does not resend applied ones", async () => {
    const { acts, resolvers, actions, sliders, read, write } = setup()
    sliders.move(read, 1)
    sliders.move(write, 5)
    vi.advanceTimersByTime(SLIDER_DEBOUNCE_MS)
    expect(acts).toEqual([{ kind: 'set-quorum-sizes', readQuorum: 1, writeQuorum: 5 }])
    resolvers[0]?.({ ok: true })
    await settle()
    actions.handleOutcome(acts[0] as ActionOutcome)
    sliders.move({ ...write, action: { ...write.action, readQuorum: 2, writeQuorum: 5 } }, 4)
    vi.advanceTimersByTime(SLIDER_DEBOUNCE_MS)
    expect(acts[1]).toEqual({ kind: 'set-quorum-sizes', readQuorum: 2, writeQuorum: 4 })
  })

  test('holds a newer position while an earlier value is in progress', async () => {
    const { acts, resolvers, actions, sliders, read } = setup()
    sliders.move(read, 4)
    vi.advanceTimersByTime(SLIDER_DEBOUNCE_MS)
    sliders.move(read, 5)
    resolvers[0]?.({ ok: true })
    await settle()
    actions.handleOutcome(acts[0] as ActionOutcome)
    expect([sliders.valueOf({ ...read, value: 4 }), sliders.state(read)]).toEqual([5, 'moving'])
    vi.advanceTimersByTime(SLIDER_DEBOUNCE_MS)
    expect(acts).toHaveLength(2)
  })

  test("shows the server's refusal and resets the slider", async () => {
    const { warnings, resolvers, sliders, read } = setup()
    sliders.move(read, 1)
    vi.advanceTimersByTime(SLIDER_DEBOUNCE_MS)
    resolvers[0]?.({ ok: false, reason: 'The round is over.' })
    await settle()
    expect([warnings, sliders.valueOf(read), sliders.state(read)]).toEqual([['The round is over.'], 3, 'still'])
  })

  test('returns control to the rule with one action per overridden value', () => {
    const { acts, sliders } = setup()
    const item = slidersAt('heartbeat', 60_000, null, self => {
      Object.assign(self.disk, { manualTimeoutsMs: { C: 30_000, E: 20_000 } })
    })[0]
    if (item === undefined) throw new Error('a number')
    expect([item.id, item.value]).toEqual(['set-all-timeouts timeoutMs', 30_000])
    sliders.restoreRule(item)
    expect(acts).toMatchObject([
      { kind: 'adapt-timeout', peer: 'C' },
      { kind: 'adapt-timeout', peer: 'E' },
    ])
    expect([sliders.valueOf(item), sliders.state(item), sliders.metricsBeforeChange.value]).toEqual([
      30_000,
      'still',
      { 'read-time': 5_400 },
    ])
  })

  test('warns and sends nothing when offline, also if the connection drops during the debounce', () => {
    const { acts, warnings, sliders, read, state } = setup()
    sliders.move(read, 1)
    state.live = false
    vi.advanceTimersByTime(SLIDER_DEBOUNCE_MS)
    sliders.move(read, 2)
    expect([acts, sliders.valueOf(read), warnings]).toEqual([[], 3, ['Your network is gone.', 'Your network is gone.']])
  })
})
