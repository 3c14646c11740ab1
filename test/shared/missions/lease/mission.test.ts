import { describe, expect, test } from 'vitest'
import { buildActionPanel } from '#client/model/student/actions.ts'
import { buildSliders } from '#client/model/student/sliders.ts'
import { watchEarned } from '#shared/analysis/earned.ts'
import { faults } from '#shared/faults/index.ts'
import { createSettings } from '#shared/recording/header.ts'
import { groundTruthOf } from '#shared/debrief/truth.ts'
import { missions } from '#shared/missions/index.ts'
import { COUNT_START, cast } from '#shared/missions/lease/state.ts'
import type { Message, Self } from '#shared/missions/lease/types.ts'
import { parseAction } from '#shared/seat/action.ts'
import { nodeIds, specialSeatOf } from '#shared/sim/create.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { CANVASES } from '#shared/sim/model/view/drawing.ts'
import type { Json } from '#shared/sim/model/types.ts'
import { startSimulation } from '#shared/sim/simulation.ts'
import { sampleSize, seedsUpTo } from '../../../sample-sizes.ts'
import { playWithStudents } from '../../debrief/students.ts'

const mission = missions['lease']!
const none = { message: null, request: null, pinnedMessage: null, lastColumn: null }
const IDS = nodeIds(4)

/** A is the lock, C the file, B and D work. Every message takes 1 s, and no clock shows what another does. */
function office(students: readonly string[]) {
  const facts: Fact[] = []
  const scenario: Mission = {
    ...mission,
    workload: {
      ...mission.workload,
      clientCount: () => 6,
      thinkTimeMs: () => [1_000, 1_000],
      firstRequestByMs: () => null,
    },
  }
  const playedBy = IDS.map(id => (students.includes(id) ? ('student' as const) : ('bot' as const)))
  const settings = {
    ...createSettings(scenario, 1, 4, 300_000, 'L2', playedBy),
    turn: 0,
    latency: { shape: 'constant', ms: 1_000 } as const,
    clockOffsetsMs: [5_000, -5_000, 0, 2_000],
  }
  const earned = watchEarned(scenario, { seed: 1, settings })
  const sink = (fact: Fact): void => {
    facts.push(fact)
    earned.onFact(fact)
  }
  const sim = startSimulation({ mission: scenario, faults, sink }, 1, settings)
  const self = (id: string) => sim.self(IDS.indexOf(id)) as Self
  const wait = (ms: number): void => sim.runUntil(sim.world.nowMs + ms)
  const keys = (id: string) => {
    const { dock, cards } = buildActionPanel(scenario, self(id), 'L2', none, null)
    return [...cards.flatMap(({ state, buttons }) => (state === 'hot' ? buttons : [])), ...dock]
  }
  function until(holds: () => boolean): void {
    for (let step = 0; !holds(); step++) {
      if (step > 400) throw new Error(`never: ${holds.toString()}`)
      wait(250)
    }
  }
  return {
    self,
    wait,
    until,
    labels: (id: string) => keys(id).map(({ label }) => label),
    /** Waits for a key, and presses it. */
    press(id: string, kind: string): void {
      const find = () => keys(id).find(({ action }) => action.kind === kind)
      until(() => find() !== undefined)
      const seat = IDS.indexOf(id)
      const read = parseAction({ mission: scenario, sim }, seat, find()!.action as never)
      if (read.ok) sim.submit({ kind: 'act', atMs: sim.world.nowMs, seat, action: read.action })
    },
    fault: (type: string, params: Json, durationMs: number) =>
      sim.submit({ kind: 'fault', atMs: sim.world.nowMs, id: `${type} ${sim.world.nowMs}`, type, params, durationMs }),
    heard: (id: string, kind: Message['kind']) => self(id).inbox.some(({ body }) => body.kind === kind),
    served: () => facts.filter(({ kind }) => kind === 'replied').length,
    broken: () => [...new Set(facts.flatMap(fact => (fact.kind === 'breached' ? fact.claim : [])))],
    headline: (id: string) => mission.debrief!.surprise(self(id), groundTruthOf(sim))?.headline.join(' '),
    wrongAt: (id: string) => earned.result(sim.world.nowMs).seats[IDS.indexOf(id)]! < 0,
  }
}
type Office = ReturnType<typeof office>

/** B gets the lock first, reads, and sleeps for 45 s in the midst of its work. */
function withSleeper(...others: string[]): Office {
  const at = office(['B', 'D', ...others])
  at.press('B', 'ask')
  at.until(() => (at.self('B').memory.held?.job ?? null) !== null)
  at.fault('pause', { nodes: ['B'] }, 45_000)
  return at
}
/** D gets the lock when B's lease is over, and its read reaches the file. */
function overtaken(at: Office): void {
  at.press('D', 'ask')
  at.until(() => at.self('C').disk.fence === 2)
}

describe('the holder that sleeps', () => {
  test('wakes sure of its lock, with its clock against it, and all three keys', () => {
    const at = withSleeper()
    at.wait(46_000)
    expect(mission.drawing!(at.self('B'), CANVASES[0], null).summary).toMatch(/the lock is yours.* 10 s past its end/)
    expect(mission.drawing!(at.self('B'), CANVASES[0], null).marks).toContainEqual(
      expect.objectContaining({ text: 'you were not there' }),
    )
    expect(at.labels('B')).toEqual([expect.stringMatching(/^Write \d/), 'Ask A again', 'Give it back'])
  })

  test('is stopped by a token that the file has only seen in a read, and pays alone', () => {
    const at = withSleeper()
    overtaken(at)
    at.press('B', 'write')
    at.until(() => at.heard('B', 'too-old'))
    expect([at.self('C').disk.count, at.broken(), at.wrongAt('B'), at.wrongAt('C')]).toEqual([
      COUNT_START,
      ['lease-kept'],
      true,
      false,
    ])
    expect(at.headline('B')).toMatch(/too late\. The token of the file stopped you\./)
  })

  test('is not stopped while nobody else has come, and nothing is lost', () => {
    const at = withSleeper()
    at.press('B', 'write')
    at.until(() => at.heard('B', 'stored'))
    expect([at.broken(), at.headline('B')]).toEqual([['lease-kept'], expect.stringContaining('Nothing stopped you.')])
  })

  test('loses an add where the file lets it in, and the file pays', () => {
    const at = withSleeper('C')
    overtaken(at)
    at.press('B', 'write')
    at.press('C', 'accept')
    at.press('D', 'write')
    at.press('C', 'accept')
    at.until(() => at.heard('D', 'stored'))
    expect([at.broken(), at.wrongAt('C')]).toEqual([['lease-kept', 'fencing-monotonic', 'no-lost-update'], true])
    expect(at.headline('C')).toBe('You accepted token 1. You had seen token 2.')
  })

  test('is stopped by a file that has lost its power meanwhile', () => {
    const at = withSleeper()
    overtaken(at)
    at.wait(250)
    at.fault('power-cut', { nodes: ['C'] }, 1_000)
    at.wait(1_500)
    at.press('B', 'write')
    at.until(() => at.heard('B', 'too-old'))
    expect(at.self('C').disk.count).toBe(COUNT_START)
  })
})

describe('a write without an answer', () => {
  test.each([
    ['its answer', { from: ['C'], to: ['B'] }],
    ['the write', { from: ['B'], to: ['C'] }],
  ])('adds once for each client where %s is lost', (_what, way) => {
    const at = office(['B', 'D'])
    at.press('B', 'ask')
    at.until(() => (at.self('B').memory.held?.job ?? null) !== null)
    at.fault('one-way', way, 38_000)
    at.press('B', 'write')
    at.press('B', 'ask')
    at.until(() => at.served() > 0 || at.labels('B').some(label => label.startsWith('Write')))
    if (at.served() === 0) at.press('B', 'write')
    at.until(() => at.served() > 0)
    expect([at.self('C').disk.count - COUNT_START, at.broken()]).toEqual([at.served(), []])
  })

  test('that left in time and arrives late is stopped by the token, and its worker is told so', () => {
    const at = office(['B', 'D'])
    at.press('B', 'ask')
    at.until(() => (at.self('B').memory.held?.job ?? null) !== null)
    const slow = { shape: 'constant', extraMs: 40_000, spreadMs: 0, share: 100, correlation: 0 }
    at.fault('latency', { from: ['B'], to: ['C'], ...slow }, 40_000)
    at.press('B', 'write')
    overtaken(at)
    at.until(() => at.heard('B', 'too-old'))
    expect([at.headline('B'), at.broken()]).toEqual([expect.stringContaining('in time, and it arrived late'), []])
  })
})

describe('the lock', () => {
  test('a second grant on a stale ask of the holder, handed back, does not end its first lease', () => {
    const at = office(['A', 'B', 'D'])
    const slow = { shape: 'constant', extraMs: 30_000, spreadMs: 0, share: 100, correlation: 0 }
    at.fault('latency', { from: ['B'], to: ['A'], ...slow }, 3_000)
    at.press('B', 'ask')
    at.press('A', 'grant')
    at.until(() => at.labels('B').includes('Ask A again'))
    at.press('B', 'ask')
    at.press('A', 'grant')
    at.press('A', 'grant')
    at.until(() => at.self('A').disk.grant?.backMs !== null)
    expect([at.self('A').disk.grant?.token, at.self('B').memory.held?.token]).toEqual([3, 2])
    at.press('D', 'ask')
    at.press('A', 'grant')
    at.wait(500)
    expect([at.broken(), at.wrongAt('A')]).toEqual([['one-holder'], true])
  })

  test('a worker counts from its ask, so it stops before the lock does, whose clock is 10 s ahead', () => {
    const at = withSleeper()
    const { fromMs, leaseMs } = at.self('A').disk.grant!
    const [lock, worker] = [at.self('A'), at.self('B')]
    expect(fromMs + leaseMs - lock.clockMs - (worker.memory.held!.endsMs - worker.clockMs)).toBe(1_000)
  })

  test('a lost grant is said again with its token, and a crash of the lock frees nothing', () => {
    const at = office(['B', 'D'])
    at.press('B', 'ask')
    at.fault('one-way', { from: ['A'], to: ['B'] }, 3_000)
    at.wait(2_000)
    at.fault('power-cut', { nodes: ['A'] }, 1_000)
    at.wait(1_500)
    at.press('D', 'ask')
    at.wait(8_000)
    expect([at.self('B').memory.held?.token, at.self('D').memory.place, at.broken()]).toEqual([1, 1, []])
  })

  test('to grant during a lease breaks a promise, and the late release of that lease frees nothing', () => {
    const at = office(['A', 'B', 'D'])
    at.press('B', 'ask')
    at.press('A', 'grant')
    at.press('D', 'ask')
    at.press('A', 'queue')
    at.press('A', 'next')
    at.press('B', 'release')
    at.wait(2_000)
    expect([at.broken(), at.wrongAt('A')]).toEqual([['one-holder'], true])
    expect(at.self('A').disk.grant).toMatchObject({ node: 'D', token: 2, backMs: null })
  })

  test('the key for the next in line, pressed twice at a slow lock, grants once', () => {
    const at = office(['A', 'B', 'D'])
    for (const id of ['B', 'D']) {
      at.press(id, 'ask')
      at.press('A', 'queue')
    }
    at.fault('slow-node', { nodes: ['A'], workMs: 2_000 }, 10_000)
    at.press('A', 'next')
    at.press('A', 'next')
    at.wait(12_000)
    expect([at.self('A').disk.grant?.token, at.broken()]).toEqual([1, []])
  })

  test.each([
    [1, true],
    [-1, false],
  ])('a holder whose ask is %i ms younger than that of its lease may have a new one: %s', (byMs, may) => {
    const at = office(['A', 'B', 'D'])
    at.press('B', 'ask')
    at.press('A', 'grant')
    const lock = at.self('A')
    const ask = lock.disk.grant!.ask + byMs
    const isAllowed = (from: string): boolean => {
      const message = { n: 9, from, body: { kind: 'ask', ask, askedMs: ask }, atMs: lock.clockMs, handled: false }
      return mission.allows({ ...lock, inbox: [message] }, { on: 'message', message }, { kind: 'grant', letter: 9 })
    }
    expect([isAllowed('B'), isAllowed('D')]).toEqual([may, false])
  })

  test('one who has fallen silent in line is passed over', () => {
    const at = withSleeper()
    at.press('D', 'ask')
    at.wait(3_000)
    at.fault('partition', { side: ['D'] }, 60_000)
    at.wait(40_000)
    expect(at.self('A').disk.grant?.token).toBe(1)
  })
})

test('as the turn goes round each seat has the lock and the file once, and each role has its slider', () => {
  for (let count = mission.nodes.min; count <= mission.nodes.max; count++) {
    const ids = nodeIds(count)
    for (const id of ids)
      expect(
        ids
          .map((_, turn) => cast(ids, turn)[id])
          .filter(role => role !== 'worker')
          .toSorted((a = '', b = '') => a.localeCompare(b)),
      ).toEqual(['file', 'lock'])
  }
  const at = office([])
  expect(['A', 'B', 'C'].map(id => buildSliders(mission, at.self(id), null).map(({ name }) => name))).toEqual([
    ['leaseMs'],
    ['marginMs'],
    ['slack'],
  ])
})

test('the plan puts a lone student to sleep at work, and brings the file a write that is too old', () => {
  for (const seed of seedsUpTo(sampleSize({ test: 3, soak: 100 }))) {
    const seat = (specialSeatOf({ seed, settings: { nodes: 5, level: 'L2' } }) + 1) % 5
    const seen = new Set<string>()
    playWithStudents(mission, {
      seed,
      seats: [seat],
      onFact(fact, sim) {
        const { id, memory, disk } = sim.self(Math.max(0, sim.ids.indexOf(fact.node ?? ''))) as Self
        if (fact.kind === 'paused' && id === sim.ids[seat] && memory.held?.job?.isSent === false) seen.add('asleep')
        const message = fact.kind === 'delivered' ? (fact.body as Message) : null
        if (message?.kind === 'write' && message.token < disk.fence) seen.add('too old')
      },
    })
    expect([seed, ...[...seen].toSorted()]).toEqual([seed, 'asleep', 'too old'])
  }
})
