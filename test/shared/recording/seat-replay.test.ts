import { describe, expect, test } from 'vitest'
import { recordInputs } from '#shared/recording/play-headless.ts'
import { replay } from '#shared/recording/replay.ts'
import { SeatReplay } from '#shared/recording/seat-replay.ts'
import type { PageState, TimedPage } from '#shared/recording/seat-replay.ts'
import { ReplaySeeker } from '#shared/recording/seek.ts'
import type { Input } from '#shared/sim/model/inputs.ts'
import { CLOCK_START_MS } from '#shared/sim/model/limits.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { createHarness, probe, withOverrides } from '../sim/probe.ts'

const mission = withOverrides(probe as unknown as Mission, {
  protocol: { hiddenFields: ['message.text'] },
})
const { settings } = createHarness().sim.world

const say = (atMs: number, seat = 0): Input => ({
  kind: 'act',
  atMs,
  seat,
  action: { kind: 'say', to: 'C', text: 'x' },
})
const fault = (atMs: number, type: string, params = {}): Input => ({
  kind: 'fault',
  atMs,
  id: type,
  type,
  params: { nodes: ['A'], ...params },
  durationMs: 30_000,
})
const replayOf = (...inputs: Input[]) =>
  replay(mission, recordInputs(mission, 1, settings, [...inputs, { kind: 'end', atMs: 60_000 }]))

/** Returns a function that moves A's page to a time, and returns the page's new state, if any, and what it received. */
function watch(...inputs: Input[]) {
  const seatReplay = new SeatReplay(replayOf(...inputs), 0)
  return (toMs: number) => {
    const seen: { state?: PageState; messages: string[] } = { messages: [] }
    let nowMs = 0
    const page: TimedPage = {
      setTime: ms => void (nowMs = ms),
      reset: state => void (seen.state = state),
      send: type => void seen.messages.push(`${type} at ${nowMs}`),
    }
    seatReplay.seek(toMs, page)
    return seen
  }
}

describe('SeatReplay', () => {
  test('plays forward with one message for each step of its own node', () => {
    const seek = watch(say(1_000), say(2_000), say(2_500, 1), say(3_000), say(3_001))
    seek(1_000)
    expect(seek(3_000)).toEqual({ messages: ['step at 2000', 'step at 3000'] })
  })

  test('starts again from a snapshot with only the earlier facts when it moves back', () => {
    const seek = watch(say(1_000), say(10_000), say(20_000), say(30_000))
    seek(40_000)
    const { state, messages } = seek(21_000)
    expect(state?.snapshot.visibleFacts.map(({ atMs }) => atMs - CLOCK_START_MS)).toEqual([1_000, 1_000])
    expect(messages).toEqual(['step at 10000', 'step at 20000'])
  })

  test('leaves hidden fields out of the earlier facts', () => {
    const facts = watch(say(1_000), say(10_000))(20_000).state?.snapshot.visibleFacts
    expect(facts?.flatMap(fact => (fact.kind === 'sent' ? fact.body : []))).toEqual([{ kind: 'note' }])
  })

  test('gives facts after a jump of the clock their new times, and does not let the displayed clock go back', () => {
    const seek = watch(say(1_000), fault(5_000, 'clock-bump', { byMs: -4_000 }), say(6_000), say(7_000))
    const { state } = seek(20_000)
    expect(state?.snapshot.visibleFacts.at(-1)?.atMs).toBe(CLOCK_START_MS + 2_000)
    expect(state?.clockMinMs).toBe(CLOCK_START_MS + 5_000)
  })

  test('replays the steps just before a pause when it seeks into the pause', () => {
    const seek = watch(say(5_000), say(9_000), fault(10_000, 'pause'))
    expect(seek(30_000).messages).toEqual(['step at 5000', 'step at 9000', 'frozen at 10000'])
  })
})

test('ReplaySeeker passes on the facts that it advances through, but not those that it seeks past', () => {
  const timesMs = new Set<number>()
  const seeker = new ReplaySeeker(replayOf(say(1_000), say(2_000), say(3_000)), ({ atMs }) => timesMs.add(atMs))
  seeker.seek(1_500)
  seeker.advanceTo(2_000)
  seeker.seek(4_000)
  expect([...timesMs]).toEqual([2_000])
})
