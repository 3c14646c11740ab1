// Checks that the screen reconstructed from a recording equals the one that the student had during the round.

import { describe, expect, test } from 'vitest'
import { createStudentModel } from '#client/model/student/student.ts'
import type { StudentModel } from '#client/model/student/student.ts'
import { faults } from '#shared/faults/index.ts'
import { inputsOf } from '#shared/recording/format.ts'
import type { Recording } from '#shared/recording/format.ts'
import type { ReplayResult } from '#shared/recording/replay.ts'
import { missions } from '#shared/missions/index.ts'
import { SeatReplay } from '#shared/recording/seat-replay.ts'
import type { TimedPage } from '#shared/recording/seat-replay.ts'
import { SeatView } from '#shared/seat/seat-view.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { Input } from '#shared/sim/model/inputs.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { startSimulation } from '#shared/sim/simulation.ts'
import type { Simulation } from '#shared/sim/simulation.ts'
import type { Level, SimMs } from '#shared/sim/model/types.ts'
import { play } from '../../../shared/analysis/scripted-students.ts'
import { sampleSize } from '../../../helpers/sample-sizes.ts'
import { sampleMissions, tierOf } from '../../../helpers/missions.ts'
import { replay } from '../../../helpers/recordings.ts'

interface TestPage {
  page: TimedPage
  student: StudentModel
  gaps: number
}

function createTestPage(mission: Mission): TestPage {
  let nowMs = 0
  const created: TestPage = {
    gaps: 0,
    student: createStudentModel(
      () => nowMs,
      () => {
        created.gaps++
      },
      () => undefined,
      () => undefined,
      () => mission,
    ),
    page: {
      setTime: ms => {
        nowMs = ms
        created.student.round.clockMs()
      },
      reset: moment => {
        created.student.showMoment(moment)
      },
      send: (type, body) => {
        ;(created.student.handlers[type] as (message: unknown) => void)(body)
      },
    },
  }
  created.student.setSpeed(1)
  return created
}

const withoutKey = <T extends { key: unknown }>(item: T): T => ({ ...item, key: null })

/**
 * Returns the comparable state of a student's page, without expired packets and without keys, which are only counters.
 */
function screenState({ student }: TestPage): unknown {
  const seat = student.round.seat.value
  const crash = student.round.crash.value
  const inboxIds = new Set(seat?.self.inbox.map(({ n }) => n))
  return {
    // Compare the displayed clock below, not the last one received.
    self: crash === null ? { ...seat?.self, clockMs: 0 } : null,
    level: seat?.level,
    clockMs: crash === null ? student.round.clockMs() : null,
    frozen: student.round.isPaused.value,
    crash: crash === null || crash.backInMs === null ? crash : { backAtMs: crash.receivedAtMs + crash.backInMs },
    outcomes: student.round.outcomes.value.map(withoutKey),
    answered: crash === null ? [...student.round.answerLabels].filter(([message]) => inboxIds.has(message)) : null,
    flights: crash === null ? student.round.packets().map(withoutKey) : null,
  }
}

/** Plays the round live and returns the student's screen at each of the times, which may be in any order. */
function liveScreens(
  recording: Recording,
  mission: Mission,
  seat: number,
  atMs: readonly SimMs[],
  facts: readonly Fact[],
): unknown[] {
  const { header } = recording
  const testPage = createTestPage(mission)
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
  view.sendSnapshot(testPage.page)
  const times = [...new Set([...facts.flatMap(fact => (fact.node === id ? [fact.atMs] : [])), ...atMs])].toSorted(
    (a, b) => a - b,
  )
  const screens = new Map<SimMs, unknown>()
  let next = 0
  for (const ms of times) {
    for (; inputs[next] !== undefined && inputs[next]!.atMs <= ms; next++) sim.submit(inputs[next]!)
    testPage.page.setTime(ms)
    sim.runUntil(ms)
    view.flush(testPage.page)
    if (atMs.includes(ms)) screens.set(ms, screenState(testPage))
  }
  expect(testPage.gaps).toBe(0)
  return atMs.map(ms => screens.get(ms))
}

/** Returns the screens reconstructed from the replay. */
function replayedScreens(
  replayed: ReplayResult,
  mission: Mission,
  seat: number,
  atMs: readonly SimMs[],
  tamper: (testPage: TestPage) => void = () => undefined,
): unknown[] {
  const seatReplay = new SeatReplay(replayed, seat)
  const testPage = createTestPage(mission)
  tamper(testPage)
  return atMs.map(ms => {
    seatReplay.seek(ms, testPage.page)
    return screenState(testPage)
  })
}

const NODE_FAULTS: readonly Input[] = [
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
const SAMPLE_COUNT = sampleSize({ test: 4, soak: 8 })

/** Returns random times, each followed by two slightly later ones to mimic playback. */
function sampleTimes(seed: number, endMs: SimMs): SimMs[] {
  let state = seed
  const random = (): number => {
    state = (state * 1_103_515_245 + 12_345) % 2_147_483_648
    return state / 2_147_483_648
  }
  return Array.from({ length: SAMPLE_COUNT }, () => Math.floor(random() * endMs)).flatMap(ms => [
    ms,
    Math.min(endMs, ms + 700),
    Math.min(endMs, ms + 1_900),
  ])
}

describe('replayed student screen', () => {
  for (const mission of sampleMissions('election', 'lease', 'byzantine', 'quorum-store')) {
    for (const [seed, level] of [
      [3, 'L1'],
      [8, 'L2'],
      [21, 'L3'],
    ] as const satisfies readonly (readonly [number, Level])[]) {
      test(
        `${mission.id}, seed ${seed}, ${level}: equals the live screen through pauses, crashes and clock skew`,
        tierOf(mission),
        () => {
          const { recording } = play(mission, {
            seed,
            level,
            strategy: 'good',
            minutes: 3,
            chaos: seed !== 8,
            extraInputs: NODE_FAULTS,
          })
          const replayed = replay(recording)
          const atMs = sampleTimes(seed, replayed.endMs)
          const expected = liveScreens(recording, mission, 0, atMs, replayed.facts)
          const screens = replayedScreens(replayed, mission, 0, atMs)
          for (const [at, ms] of atMs.entries())
            expect({ ms, screen: screens[at] }).toEqual({ ms, screen: expected[at] })
        },
      )
    }
  }

  test('the comparison detects injected bugs', { tags: 'slow' }, () => {
    const mission = missions['logical-clocks']!
    const { recording } = play(mission, {
      seed: 8,
      level: 'L2',
      strategy: 'good',
      minutes: 3,
      extraInputs: NODE_FAULTS,
    })
    const replayed = replay(recording)
    // Seek backwards so that each screen is rebuilt, and often enough to cover every answer.
    const atMs = [
      ...Array.from({ length: 17 }, (_, n) => 170_000 - 10_000 * n),
      ...sampleTimes(8, replayed.endMs),
      42_000,
    ]
    const expected = liveScreens(recording, mission, 0, atMs, replayed.facts)
    expect(replayedScreens(replayed, mission, 0, atMs)).toEqual(expected)
    const bugs: Record<string, (testPage: TestPage) => void> = {
      'steps that are told late': ({ page }) => {
        const { setTime } = page
        page.setTime = ms => setTime(ms + 40)
      },
      'history that is left out': ({ page }) => {
        const { reset } = page
        page.reset = moment => reset({ ...moment, snapshot: { ...moment.snapshot, visibleFacts: [] } })
      },
      'words of requests as they would be now': ({ page }) => {
        const { reset } = page
        page.reset = moment => reset({ ...moment, selfAt: new Map() })
      },
      'a clock that follows when it is put back': ({ page }) => {
        const { reset } = page
        page.reset = moment => reset({ ...moment, clockMinMs: 0 })
      },
      'a step that is lost': ({ page }) => {
        const { send } = page
        let n = 0
        page.send = (type, body) => {
          if (type !== 'step' || ++n % 5 !== 0) send(type, body)
        }
      },
    }
    for (const [name, injectBug] of Object.entries(bugs))
      expect({ name, screen: replayedScreens(replayed, mission, 0, atMs, injectBug) }, `${name} is found`).not.toEqual({
        name,
        screen: expected,
      })
  })
})
