// Checks that the screen reconstructed from a recording equals the one that the student had during the round.

import { describe, expect, test } from 'vitest'
import { createStudentModel } from '#client/model/student/student.ts'
import type { StudentModel } from '#client/model/student/known.ts'
import { faults } from '#shared/faults/index.ts'
import { inputsOf } from '#shared/recording/format.ts'
import type { Recording } from '#shared/recording/format.ts'
import { replay } from '#shared/recording/replay.ts'
import type { ReplayResult } from '#shared/recording/replay.ts'
import { scenarios } from '#shared/missions/index.ts'
import { SeatReplay } from '#shared/recording/seat-replay.ts'
import type { TimedPage } from '#shared/recording/seat-replay.ts'
import { SeatView } from '#shared/seat/seat-view.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { Input } from '#shared/sim/model/inputs.ts'
import type { Mission } from '#shared/sim/model/scenario.ts'
import { startSimulation } from '#shared/sim/simulation.ts'
import type { Simulation } from '#shared/sim/simulation.ts'
import type { Level, SimMs } from '#shared/sim/model/types.ts'
import { play } from '../../../shared/analysis/decisions.ts'
import { draws } from '../../../draws.ts'
import { engineMissions } from '../../../missions.ts'

interface Watched {
  page: TimedPage
  student: StudentModel
  gaps: number
}

function pageOf(mission: Mission): Watched {
  let nowMs = 0
  const made: Watched = {
    gaps: 0,
    student: createStudentModel(
      () => nowMs,
      () => {
        made.gaps++
      },
      () => undefined,
      () => undefined,
      () => mission,
    ),
    page: {
      setTime: ms => {
        nowMs = ms
        made.student.clockMs()
      },
      reset: moment => {
        made.student.showMoment(moment)
      },
      send: (type, body) => {
        ;(made.student.handlers[type] as (message: unknown) => void)(body)
      },
    },
  }
  made.student.setSpeed(1)
  return made
}

const unkeyed = <T extends { key: unknown }>(one: T): T => ({ ...one, key: null })

/**
 * Returns the comparable state of a student's page, without expired packets and without keys, which are only counters.
 */
function shown({ student }: Watched): unknown {
  const seat = student.seat.value
  const crash = student.crash.value
  const here = new Set(seat?.self.inbox.map(({ n }) => n))
  return {
    // Compare the displayed clock below, not the last one received.
    self: crash === null ? { ...seat?.self, clockMs: 0 } : null,
    level: seat?.level,
    clockMs: crash === null ? student.clockMs() : null,
    frozen: student.isPaused.value,
    crash: crash === null || crash.backInMs === null ? crash : { backAtMs: crash.receivedAtMs + crash.backInMs },
    outcomes: student.outcomes.value.map(unkeyed),
    answered: crash === null ? [...student.answerLabels].filter(([message]) => here.has(message)) : null,
    flights: crash === null ? student.packets().map(unkeyed) : null,
  }
}

/** Plays the round live and returns the student's screen at each of the times, which may be in any order. */
function live(
  recording: Recording,
  mission: Mission,
  seat: number,
  atMs: readonly SimMs[],
  facts: readonly Fact[],
): unknown[] {
  const { header } = recording
  const watched = pageOf(mission)
  const inputs = inputsOf(recording)
  const id = header.nodes[seat]
  const sim: Simulation = startSimulation(
    {
      mission,
      faults,
      sink: fact => {
        view.observe(fact)
      },
    },
    header.seed,
    header.settings,
  )
  const view = new SeatView({ header, mission, sim }, seat)
  view.sendSnapshot(watched.page)
  const times = [...new Set([...facts.flatMap(fact => (fact.node === id ? [fact.atMs] : [])), ...atMs])].toSorted(
    (a, b) => a - b,
  )
  const found = new Map<SimMs, unknown>()
  let next = 0
  for (const ms of times) {
    for (; inputs[next] !== undefined && inputs[next]!.atMs <= ms; next++) sim.submit(inputs[next]!)
    watched.page.setTime(ms)
    sim.runUntil(ms)
    view.flush(watched.page)
    if (atMs.includes(ms)) found.set(ms, shown(watched))
  }
  expect(watched.gaps).toBe(0)
  return atMs.map(ms => found.get(ms))
}

/** Returns the screens reconstructed from the replay. */
function again(
  replayed: ReplayResult,
  mission: Mission,
  seat: number,
  atMs: readonly SimMs[],
  tamper: (watched: Watched) => void = () => undefined,
): unknown[] {
  const eyes = new SeatReplay(replayed, seat)
  const watched = pageOf(mission)
  tamper(watched)
  return atMs.map(ms => {
    eyes.seek(ms, watched.page)
    return shown(watched)
  })
}

const DOWN: readonly Input[] = [
  {
    kind: 'fault',
    atMs: 40_000,
    id: 'x1',
    type: 'clock-bump',
    params: { nodes: ['A'], byMs: -7_000 },
    durationMs: 20_000,
  },
  { kind: 'fault', atMs: 70_000, id: 'x2', type: 'pause', params: { nodes: ['A'] }, durationMs: 12_000 },
  { kind: 'fault', atMs: 100_000, id: 'x3', type: 'crash', params: { nodes: ['A'] }, durationMs: 15_000 },
  {
    kind: 'fault',
    atMs: 130_000,
    id: 'x4',
    type: 'clock-drift',
    params: { nodes: ['A'], perMille: 100 },
    durationMs: 30_000,
  },
]
/** Random seek times per round. */
const TIMES = draws({ test: 4, soak: 24 })

/** Returns random times, each followed by two slightly later ones to mimic playback. */
function timesOf(seed: number, endMs: SimMs): SimMs[] {
  let state = seed
  const draw = (): number => {
    state = (state * 1_103_515_245 + 12_345) % 2_147_483_648
    return state / 2_147_483_648
  }
  return Array.from({ length: TIMES }, () => Math.floor(draw() * endMs)).flatMap(ms => [
    ms,
    Math.min(endMs, ms + 700),
    Math.min(endMs, ms + 1_900),
  ])
}

describe('replayed student screen', () => {
  for (const [id, mission] of Object.entries(engineMissions)) {
    for (const [seed, level] of [
      [3, 'L1'],
      [8, 'L2'],
      [21, 'L3'],
    ] as const satisfies readonly (readonly [number, Level])[]) {
      test(`${id}, seed ${seed}, ${level}: equals the live screen through pauses, crashes and clock skew`, () => {
        const { recording } = play(mission, { seed, level, who: 'good', minutes: 3, chaos: seed !== 8, more: DOWN })
        const replayed = replay(recording)
        const atMs = timesOf(seed, replayed.endMs)
        const was = live(recording, mission, 0, atMs, replayed.facts)
        const found = again(replayed, mission, 0, atMs)
        for (const [at, ms] of atMs.entries()) expect({ ms, shown: found[at] }).toEqual({ ms, shown: was[at] })
      })
    }
  }

  test('the comparison detects injected bugs', () => {
    const mission = scenarios['logical-clocks']!
    const { recording } = play(mission, { seed: 8, level: 'L2', who: 'good', minutes: 3, more: DOWN })
    const replayed = replay(recording)
    // Seek backwards so that each screen is rebuilt, and often enough to cover every answer.
    const atMs = [...Array.from({ length: 17 }, (_, n) => 170_000 - 10_000 * n), ...timesOf(8, replayed.endMs), 42_000]
    const was = live(recording, mission, 0, atMs, replayed.facts)
    expect(again(replayed, mission, 0, atMs)).toEqual(was)
    const bugs: Record<string, (watched: Watched) => void> = {
      'steps that are told late': ({ page }) => {
        const { setTime: at } = page
        page.setTime = ms => at(ms + 40)
      },
      'history that is left out': ({ page }) => {
        const { reset: anew } = page
        page.reset = moment => anew({ ...moment, snapshot: { ...moment.snapshot, visibleFacts: [] } })
      },
      'words of requests as they would be now': ({ page }) => {
        const { reset: anew } = page
        page.reset = moment => anew({ ...moment, selfAt: new Map() })
      },
      'a clock that follows when it is put back': ({ page }) => {
        const { reset: anew } = page
        page.reset = moment => anew({ ...moment, clockMinMs: 0 })
      },
      'a step that is lost': ({ page }) => {
        const { send } = page
        let n = 0
        page.send = (type, body) => {
          if (type !== 'step' || ++n % 5 !== 0) send(type, body)
        }
      },
    }
    for (const [name, plant] of Object.entries(bugs))
      expect({ name, shown: again(replayed, mission, 0, atMs, plant) }, `${name} is found`).not.toEqual({
        name,
        shown: was,
      })
  })
})
