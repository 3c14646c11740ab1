import { afterEach, beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest'
import { startRetry } from '#client/solo/retry-game.ts'
import { missions } from '#shared/missions/index.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import { openDebriefInSteps } from '#shared/review/debrief/debrief.ts'
import { createRetryScript } from '#shared/review/debrief/retry.ts'
import { answerCorrectly, judgeOption, playDecisionCards } from '../../shared/missions/card-students.ts'
import type { Turn } from '../../shared/missions/card-students.ts'

const mission = missions['quorum-store']!
/** Longer than the lead-in, and than the sequel. */
const WAIT_MS = 30_000

beforeEach(() => {
  vi.useFakeTimers()
  vi.stubGlobal('document', { documentElement: { dataset: {} } })
})
afterEach(() => {
  vi.useRealTimers()
})

const findAnswer = ({ self, situation }: Pick<Turn, 'self' | 'situation'>, isSound: boolean) =>
  situation.options
    .flatMap(option => judgeOption({ mission, self, situation }, option))
    .find(({ mistake }) => (mistake === null) === isSound)?.answer

/** Plays a self-paced round with one mistake, the first possible from `fromMs` on, and watches its retry's lead-in. */
async function retryMistake(fromMs: number) {
  let hasErred = false
  const recording = playDecisionCards(mission, {
    seed: 4,
    stage: 'unguided',
    isSolo: true,
    isSelfPaced: true,
    strategy(turn) {
      const wrong = hasErred || turn.atMs < fromMs ? undefined : findAnswer(turn, false)
      hasErred ||= wrong !== undefined
      return wrong ?? answerCorrectly(turn)
    },
  })
  const seat = recording.header.settings.playedBy.indexOf('student')
  const review = runToCompletion(openDebriefInSteps(mission, recording, seat)).debrief.reviews[0]!
  const script = createRetryScript(recording, seat, review)!
  const retry = startRetry({ mission, recording, seat, script })
  onTestFinished(() => retry.game.close())
  await vi.advanceTimersByTimeAsync(WAIT_MS)
  return { retry, review, script, self: retry.link.sim.self(seat) }
}

describe.each([
  { card: 'that appears during the lead-in', fromMs: 0 },
  { card: 'that is pending throughout the lead-in', fromMs: 130_000 },
])('the retry of a self-paced card $card', ({ fromMs }) => {
  test('stops at the moment of the decision', async () => {
    const { retry, review, self } = await retryMistake(fromMs)
    expect([retry.link.sim.world.nowMs, self]).toEqual([review.atMs, review.decision.self])
  })

  test.each([true, false])('accepts an answer (sound: %s) and runs to its end', async isSound => {
    const { retry, script, self } = await retryMistake(fromMs)
    const action = findAnswer({ self, situation: script.situation }, isSound)!
    expect(await retry.link.request('act', { round: 1, action })).toEqual({ ok: true })
    await vi.advanceTimersByTimeAsync(WAIT_MS)
    expect(retry.isSound.value).toBe(isSound)
    expect(retry.link.lobby.value).toMatchObject({ phase: 'debrief', elapsedMs: script.endMs })
  })
})
