import { afterEach, assert, beforeEach, describe, expect, test, vi } from 'vitest'
import { kindOfDecision } from '#shared/analysis/decisions/mastery.ts'
import { parseSoloChoice } from '#client/solo/choice-url.ts'
import { deserializeRound, serializeRound } from '#client/solo/saved-round.ts'
import { startSolo } from '#client/solo/solo-game.ts'
import type { SoloGame } from '#client/solo/solo-game.ts'
import { correctAnswerTo } from '#shared/analysis/decisions/correct-answer.ts'
import { situationsOf } from '#shared/analysis/decisions/situations.ts'
import { computeResultInSteps } from '#shared/analysis/round-result.ts'
import { extractMoves, replayAttemptInSteps } from '#shared/lesson/homework/play.ts'
import { homeworkRoundOf } from '#shared/lesson/homework/round.ts'
import { topics } from '#shared/lesson/topics.ts'
import { missions } from '#shared/missions/index.ts'
import { encodeRecording } from '#shared/recording/format.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import { parseRecording } from '#shared/recording/replay.ts'
import { judgeOption } from '../../shared/missions/card-students.ts'
import { BLIND_STUDENTS, gradeHomework } from '../../shared/missions/scored-students.ts'

const quorumStore = missions['quorum-store']!
/** Waiting for acknowledgements, on a card that also offers to confirm the write. */
const SERIOUS_KIND = 'wait earlyAck'

beforeEach(() => {
  vi.useFakeTimers()
  vi.stubGlobal('document', { documentElement: { dataset: {} } })
})
afterEach(() => {
  vi.useRealTimers()
})

async function reload(solo: SoloGame): Promise<SoloGame> {
  const saved = serializeRound(solo)
  solo.game.close()
  const resumed = deserializeRound(saved, solo.choice)!
  await vi.advanceTimersByTimeAsync(0)
  resumed.link.pause(false)
  return resumed
}

interface Student {
  thinkMs?: number
  /** The number of the card of `SERIOUS_KIND` that gets a wrong answer, from 1. */
  errsOn?: number
  /** The number of answers after which the page reloads, while the next card is open. */
  reloadsAfter?: number
}

/** Plays a round to its end. Returns the cards that were asked, and the wall-clock time for which none was. */
async function play(
  { thinkMs = 0, errsOn, reloadsAfter }: Student = {},
  choice = parseSoloChoice('?seed=3', quorumStore),
) {
  const { mission } = choice
  let solo = startSolo(choice)
  const cards: { kind: string; atMs: number; showsRule: boolean; isSpotCheck: boolean }[] = []
  let runningMs = 0
  for (; !solo.isOver.value; runningMs += 250) {
    await vi.advanceTimersByTimeAsync(250)
    if (solo.link.pacing.value?.question === null) continue
    if (cards.length === reloadsAfter) solo = await reload(solo)
    await vi.advanceTimersByTimeAsync(thinkMs)
    const { sim, pacing } = solo.link
    const self = sim.self(solo.seat)
    const situation = situationsOf(mission, 'L2', self).find(({ key }) => key === pacing.value!.key)!
    const right = correctAnswerTo(mission, 'L2', self, situation)!
    const kind = kindOfDecision(mission, 'L2', self, situation, right).id
    cards.push({ kind, atMs: sim.world.nowMs, ...pacing.value!.question! })
    const errs = kind === SERIOUS_KIND && cards.filter(card => card.kind === kind).length === errsOn
    const action = errs ? judgeOption({ mission, self, situation }, situation.options[0]!)[0]!.answer : right
    await solo.link.request('act', { round: 1, action })
    solo.link.dismissVerdict()
  }
  const help = cards
    .filter(({ kind, isSpotCheck }) => kind === SERIOUS_KIND && !isSpotCheck)
    .map(({ showsRule }) => (showsRule ? 'rule' : 'no rule'))
  return { solo, inputs: solo.link.inputs, cards, help, runningMs }
}

describe('a self-paced round', () => {
  test('is the same however long the student thinks', async () => {
    expect((await play({ thinkMs: 120_000 })).inputs).toEqual((await play()).inputs)
  })

  test('runs for less than three fifths of its length on the wall clock', async () => {
    const { solo, runningMs } = await play()
    expect(runningMs).toBeLessThan(solo.link.sim.world.settings.durationMs * 0.6)
  })

  test('slows down for a new status, but only while it is true', async () => {
    const { link } = startSolo(parseSoloChoice('?seed=3', quorumStore))
    const speeds: number[] = []
    // The node awaits its first client for one simulated second.
    for (const ms of [300, 600]) {
      await vi.advanceTimersByTimeAsync(ms)
      speeds.push(link.lobby.value.speed)
    }
    expect(speeds).toEqual([1, 3])
  })

  test('asks a kind with its rule and then without, before the node takes over', async () => {
    expect((await play()).help).toEqual(['rule', 'no rule'])
  })

  test('starts a kind over after a mistake', async () => {
    const { help } = await play({ errsOn: 2 }, parseSoloChoice('?seed=4', quorumStore))
    expect(help).toEqual(['rule', 'no rule', 'rule', 'no rule'])
  })

  test('still makes spot checks in its last minute', async () => {
    const { cards } = await play()
    expect(cards.filter(({ atMs, isSpotCheck }) => isSpotCheck && atMs > 120_000)).not.toEqual([])
  })

  test('continues after a reload with the same card and the same mastery', async () => {
    expect((await play({ reloadsAfter: 12 })).inputs).toEqual((await play()).inputs)
  })

  test('counts a right Wait as a right answer', async () => {
    const { solo, cards } = await play()
    // A card on which every option is right is not scored.
    const scored = cards.filter(({ kind }) => !kind.endsWith(' none'))
    expect(solo.result().moves).toEqual({ right: scored.length, wrong: 0, unsafe: 0, late: 0 })
  })

  test('counts only the student’s answers, also when its recording is replayed', async () => {
    const { solo, cards, inputs } = await play()
    const parsed = parseRecording(missions, encodeRecording(solo.recording()))
    assert(parsed.ok)
    const { quality } = runToCompletion(computeResultInSteps(parsed.recording, quorumStore))
    expect(inputs.filter(({ kind }) => kind === 'act').length).toBeGreaterThan(cards.length)
    expect(quality.decisions().map(({ atMs }) => atMs)).toEqual(cards.map(({ atMs }) => atMs))
  })
})

test.each(topics.filter(topic => topic.finalPosition))(
  'the final round of $id waits for a slow student, survives a reload, and ends with three stars',
  { tags: 'slow' },
  async ({ id, finalPosition }) => {
    const choice = parseSoloChoice(`?position=${finalPosition}&seed=3`, missions[id]!)
    const { solo, inputs } = await play({ thinkMs: 15_000, reloadsAfter: 2 }, choice)
    expect(inputs).toEqual((await play({}, choice)).inputs)
    expect(solo.link.sim.world.nowMs).toBe(solo.link.sim.world.settings.durationMs)
    expect(solo.evaluation.results.studentScore(solo.seat)?.stars).toBe(3)
  },
)

describe('homework', () => {
  const choice = { ...homeworkRoundOf(quorumStore, { level: 'L2', nodes: 5 }, 3), mission: quorumStore }

  test('asks the student every card, without its rule', async () => {
    const { cards, inputs } = await play({}, choice)
    expect(cards.filter(({ showsRule, isSpotCheck }) => showsRule || isSpotCheck)).toEqual([])
    expect(inputs.filter(({ kind }) => kind === 'act')).toHaveLength(cards.length)
  })

  test('replays as the page played it, despite a mistake and a reload', async () => {
    const { solo } = await play({ thinkMs: 7_000, errsOn: 1, reloadsAfter: 3 }, choice)
    const moves = extractMoves(quorumStore, solo.partialRecording())
    expect(runToCompletion(replayAttemptInSteps(quorumStore, choice, moves))).toMatchObject({
      outcome: { digest: solo.link.sim.digest(), result: { moves: { wrong: 1, unsafe: 1 } } },
    })
  })

  test('asks a card again after a wrong Wait, and counts each asking', () => {
    const wrongly: string[] = []
    const { moves } = gradeHomework(quorumStore, undefined, 3, {
      ...BLIND_STUDENTS['Always Wait, else the last key'],
      onVerdict: ({ mistake, situation }) => void (mistake && wrongly.push(`${situation.key} ${situation.revision}`)),
    })
    expect(new Set(wrongly).size).toBeLessThan(wrongly.length)
    expect(moves.wrong).toBe(wrongly.length)
  })

  test('refuses a move that no card offers', async () => {
    const { link } = startSolo(choice)
    await vi.advanceTimersByTimeAsync(60_000)
    expect(await link.request('act', { round: 1, action: { kind: 'retransmit' } })).toEqual({
      ok: false,
      reason: 'In homework, you can only answer the questions.',
    })
  })

  test('does not resume a round that had a running clock', () => {
    const earlier = startSolo({ ...choice, isSelfPaced: false, isHomework: false })
    expect(deserializeRound(serializeRound(earlier), choice)).toBeNull()
  })
})
