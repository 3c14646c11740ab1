import { afterEach, beforeEach, describe, expect, test, vi } from 'vitest'
import { missingFields } from '#client/model/student/card-controller.ts'
import { actionsOf, situationsOf } from '#shared/analysis/decisions/situations.ts'
import { formatSoloChoice } from '#client/solo/choice-url.ts'
import { deserializeRound, saveRound, resumeRound, serializeRound } from '#client/solo/saved-round.ts'
import { startSolo } from '#client/solo/solo-game.ts'
import type { SoloGame, SoloChoice } from '#client/solo/solo-game.ts'
import { buildDebriefInSteps } from '#shared/review/debrief/debrief.ts'
import { encodeRecording } from '#shared/recording/format.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import { missions } from '#shared/missions/index.ts'
import { faultBetween } from '#shared/missions/kit/stages.ts'
import { withPlan } from '../../shared/missions/test-rounds.ts'
import { sampleCases } from '../../helpers/sample-sizes.ts'
import { sampleMissions, tierOf } from '../../helpers/missions.ts'

let stored: string
beforeEach(() => {
  stored = ''
  vi.useFakeTimers()
  vi.stubGlobal('document', { documentElement: { dataset: {} } })
  vi.stubGlobal('sessionStorage', { getItem: () => stored, setItem: (_: string, text: string) => (stored = text) })
})
afterEach(() => {
  vi.useRealTimers()
})

/** The turns, out of ten, after which the page reloads. */
const SET_TIMEOUTS = { kind: 'set-all-timeouts', timeoutMs: 30_000 }
const RELOAD_TURNS = sampleCases([2, 8, 0, 1, 3, 4, 5, 6, 7, 9], 2)

const choiceOf = (id: string, seed: number): SoloChoice => ({
  mission: missions[id]!,
  level: 'L2',
  nodes: 5,
  minutes: 5,
  seed,
})

async function reload(solo: SoloGame): Promise<SoloGame> {
  solo.link.pause(true)
  saveRound(solo)
  solo.game.close()
  const next = resumeRound(formatSoloChoice(solo.choice), solo.choice.mission)!
  await vi.advanceTimersByTimeAsync(0)
  next.link.pause(false)
  return next
}

/** Performs the first action on a card that needs no form. */
function press({ game: { student, actions }, choice: { mission, level } }: SoloGame): void {
  if (student.round.crash.value !== null) return
  const self = { ...student.round.seat.value!.self, clockMs: student.round.clockMs() }
  const action = situationsOf(mission, level, self)
    .flatMap(({ options }) => actionsOf(options))
    .find(offered => missingFields(mission, level, self, offered).length === 0)
  if (action !== undefined) actions.perform(action.kind, action)
}

function changeTimeouts({ game: { student, cards } }: SoloGame): void {
  cards.update(student.round.seat.value!)
  cards.act(SET_TIMEOUTS)
}

// Between them, these have roles, secret roles and sliders.
for (const { id } of sampleMissions('election', 'heartbeat', 'lease', 'byzantine', 'latency-budget')) {
  test(`${id}: a reloaded round has the same debrief as its recording`, tierOf(id), async () => {
    let solo = startSolo(choiceOf(id, 3))
    for (let turn = 0; turn < 8; turn++) {
      await vi.advanceTimersByTimeAsync(15_000)
      press(solo)
      if (turn === 3) solo = await reload(solo)
    }
    solo.link.end()
    const round = [solo.choice.mission, solo.partialRecording(), solo.seat] as const
    const [live, replayed] = [solo.evaluation, undefined].map(evaluation => {
      const debrief = runToCompletion(buildDebriefInSteps(...round, evaluation))
      // Reviews and their ground truth hold functions.
      return JSON.stringify([debrief, debrief.firstReview?.getMoment()])
    })
    expect(live).toBe(replayed)
    solo.game.close()
  })

  test(`${id}: reloads do not change a round`, tierOf(id), async () => {
    const play = async (between: (solo: SoloGame) => Promise<SoloGame>) => {
      let solo = startSolo(choiceOf(id, 3))
      for (let turn = 0; turn < 10; turn++) {
        await vi.advanceTimersByTimeAsync(31_000)
        press(solo)
        if (RELOAD_TURNS.includes(turn)) solo = await between(solo)
      }
      expect(solo.isOver.value).toBe(true)
      expect(solo.link.inputs.some(({ kind }) => kind === 'act')).toBe(true)
      return [solo.link.inputs, solo.link.sim.digest(), solo.result()]
    }
    expect(await play(reload)).toEqual(await play(async solo => solo))
  })
}

test('a reload during a pause preserves its duration and the held button', { tags: 'slow' }, async () => {
  const mission = withPlan(missions['heartbeat']!, [faultBetween(2_000, 40_000, 'pause', { nodes: ['A'] })])
  let solo = startSolo({ ...choiceOf('heartbeat', 1), mission })
  await vi.advanceTimersByTimeAsync(20_000)
  const soFarMs = solo.game.student.round.pausedForMs()
  expect(soFarMs).toBeGreaterThanOrEqual(5_000)
  changeTimeouts(solo)
  solo = await reload(solo)
  changeTimeouts(solo)
  expect(solo.game.student.round.pausedForMs()).toBe(soFarMs)
  expect(solo.link.sim.world.nodes[0]?.backlog.filter(({ kind }) => kind === 'act')).toHaveLength(1)
  // Heartbeats are queued at the node too, but the page does not learn of them.
  expect(solo.game.actions.queuedActions()).toEqual([SET_TIMEOUTS])
})

test('does not resume for another URL, another version or damaged data', () => {
  const choice = choiceOf('election', 1)
  const solo = startSolo(choice)
  solo.game.close()
  saveRound(solo)
  expect(resumeRound(formatSoloChoice({ ...choice, seed: 2 }), choice.mission)).toBeNull()
  stored = stored.slice(0, -20)
  expect(resumeRound(formatSoloChoice(choice), choice.mission)).toBeNull()
  saveRound({
    ...solo,
    partialRecording: () => ({ entries: [], header: { ...solo.partialRecording().header, missionVersion: 1 } }),
  })
  expect(resumeRound(formatSoloChoice(choice), choice.mission)).toBeNull()
})

describe('a round that version 1.1 saved', () => {
  const choice: SoloChoice = { ...choiceOf('election', 1), level: 'L0', nodes: 3, minutes: 10 }

  /** Saves a round with a bet under a query string with `flags`, and resumes it. */
  async function saveAndResume(flags: string) {
    const saved = startSolo(choice)
    await vi.advanceTimersByTimeAsync(20_000)
    saved.link.submit({ kind: 'bet', seat: 0, bet: 'term', values: [0], answer: 1, agoMs: 0 })
    saved.game.close()
    const search = `?mission=election&level=L0&nodes=3&minutes=10&seed=1&${flags}`
    stored = `${search}\n${serializeRound(saved)}`
    const resumed = resumeRound(search, choice.mission)
    await vi.advanceTimersByTimeAsync(0)
    resumed?.game.close()
    return { saved, resumed }
  }

  test('resumes with its help level, size and length', async () => {
    const { saved, resumed } = await saveAndResume('chaos=yes&hidden=no')
    expect(resumed?.link.sim.world.settings).toEqual(saved.link.sim.world.settings)
    expect(resumed?.link.sim.digest()).toBe(saved.link.sim.digest())
  })

  test('resumes without its bets', async () => {
    const { resumed } = await saveAndResume('chaos=yes&hidden=no')
    expect(resumed?.link.inputs.filter(({ kind }) => kind === 'bet')).toEqual([])
  })

  test.each(['chaos=no&hidden=no', 'chaos=yes&hidden=yes'])('starts again if it had %s', async flags => {
    expect((await saveAndResume(flags)).resumed).toBeNull()
  })
})

test.each(['bank', 'till'])('practice as the %s assigns that role for any seed, also after a reload', async role => {
  for (const seed of [1, 2, 3]) {
    const solo = await reload(startSolo({ ...choiceOf('exactly-once', seed), role }))
    expect(solo.link.sim.self(0).role).toBe(role)
    solo.game.close()
  }
})

test.each([{ stage: 'challenge' }, { level: 'L3' }] as const)('a saved round with %j is dropped', changes => {
  const solo = startSolo(choiceOf('quorum-store', 1))
  solo.game.close()
  const { header, entries } = solo.partialRecording()
  const recording = { header: { ...header, settings: { ...header.settings, ...changes } }, entries }
  expect(deserializeRound(`0\n${encodeRecording(recording)}`, solo.choice)).toBeNull()
})
