import { describe, expect, test } from 'vitest'
import { DELAY, NEEDLESS, unsafe } from '#shared/sim/model/mistake.ts'
import type { NodeDecision } from '#shared/analysis/decisions/decision.ts'
import { RecentStates } from '#shared/analysis/decisions/recent-states.ts'
import { GRACE_MS } from '#shared/sim/model/limits.ts'
import type { RootCause } from '#shared/analysis/root-cause.ts'
import { computeResultInSteps, resultOf } from '#shared/analysis/round-result.ts'
import { formatSafety, shortfallKeyOf } from '#shared/describe/results.ts'
import { missions } from '#shared/missions/index.ts'
import { inputsOf } from '#shared/recording/format.ts'
import { recordInputs } from '#shared/recording/play-headless.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { Input } from '#shared/sim/model/inputs.ts'
import type { Self } from '#shared/sim/model/types.ts'
import { texts } from '#text/results'
import { playPacedClass } from './paced-class.ts'

const quorumStore = missions['quorum-store']!

const RIGHT = { kind: 'move', isCounted: true, mistake: null } as NodeDecision
const WRONG: NodeDecision = { ...RIGHT, mistake: unsafe('wrong', {}) }
const LATE: NodeDecision = { ...RIGHT, kind: 'late', isCounted: false, mistake: DELAY }
const answers = (right: number, wrong: number) => ({
  decisions: Array.from({ length: right + wrong }, (_, index) => (index < right ? RIGHT : WRONG)),
})
const causeOf = (...violations: object[]) =>
  ({ violations: violations.map(fields => ({ severity: 'severe', values: {}, ...fields })) }) as unknown as RootCause

type Inputs = Parameters<typeof resultOf>[0]
const resultWith = (inputs: Partial<Inputs>) =>
  resultOf({
    attendance: { seatedMs: 100, awayMs: 0 },
    availability: { served: 25, ended: 100 },
    decisions: [RIGHT, RIGHT],
    causes: [],
    isExercised: true,
    ...inputs,
  })

describe('the rule for stars', () => {
  test.each<[string, Partial<Inputs>, number]>([
    ['right answers that served nobody', { availability: { served: 0, ended: 100 } }, 3],
    ['no answers', answers(0, 0), 0],
    ['just under half right', answers(99, 100), 0],
    ['half right', answers(1, 1), 1],
    ['just under four in five right', answers(399, 100), 1],
    ['four in five right', answers(4, 1), 2],
    ['one wrong answer in 300', answers(299, 1), 2],
    ['mostly late answers', { decisions: [RIGHT, LATE, LATE] }, 3],
    ['a fifth of the time away', { attendance: { seatedMs: 100, awayMs: 20 } }, 3],
    ['more time away', { attendance: { seatedMs: 100, awayMs: 21 } }, 0],
    ['a safe round of bots', { attendance: null, decisions: [] }, 3],
    ['bots that served nobody', { attendance: null, decisions: [], availability: { served: 0, ended: 100 } }, 0],
    ['bots with a violation', { attendance: null, decisions: [], causes: [causeOf({})] }, 1],
    ['a whole round that exercised nothing', { isExercised: false }, 3],
    ['a round ended before it exercised anything', { endedEarlyAtMs: 90_000, isExercised: false }, 0],
    ['a round ended in its first minute', { endedEarlyAtMs: 59_999 }, 0],
    ['a round ended after its first minute', { endedEarlyAtMs: 60_000 }, 3],
    ['a minor violation', { causes: [causeOf({ severity: 'minor' })] }, 2],
    ['a violation of liveness', { causes: [causeOf({ severity: 'liveness' })] }, 3],
    ['a violation after a broken assumption', { causes: [causeOf({ values: { assumption: 'clock-drift' } })] }, 3],
  ])('gives its stars to %s', (_title, inputs, stars) => expect(resultWith(inputs).stars).toBe(stars))

  test.each<[string, Partial<Inputs>, boolean]>([
    ['an unsafe move', { decisions: [WRONG] }, true],
    ['a wasteful move', { decisions: [{ ...WRONG, mistake: NEEDLESS }] }, false],
    ['a press that a warning stopped', { decisions: [{ ...WRONG, kind: 'warned' }] }, false],
    ['a violation', { decisions: [WRONG], causes: [causeOf({})] }, false],
  ])('tells whether a round with %s was safe by luck', (_title, inputs, isLucky) =>
    expect(resultWith(inputs).safety.isLucky === true).toBe(isLucky),
  )

  test('keeps the wording of a result that version 1.0 stored', () => {
    expect(shortfallKeyOf({ shortfall: null, safety: resultWith({}).safety })).toBe('none')
  })

  test('records the first broken assumption', () => {
    const causes = [causeOf({}), causeOf({ values: { assumption: 'clock-drift' } })]
    expect(resultWith({ causes }).safety).toMatchObject({ causes: 1, brokenAssumption: 'clock-drift' })
    expect(resultWith({ causes: causes.slice(0, 1) }).safety).not.toHaveProperty('brokenAssumption')
  })

  test.each([[RIGHT], [WRONG], [{ ...WRONG, mistake: NEEDLESS }]])(
    'never calls a round with a broken assumption safe',
    move => {
      const result = resultWith({ causes: [causeOf({ values: { assumption: 'clock-drift' } })], decisions: [move] })
      expect(texts.shortfall[shortfallKeyOf(result)]).not.toMatch(/safe/i)
      expect(formatSafety(result.safety)).toBe('broken assumption')
    },
  )

  test('counts only the causes and violations that cost a star', () => {
    const causes = [causeOf({}, {}, { severity: 'liveness' }), causeOf({ severity: 'liveness' })]
    expect(resultWith({ causes }).safety).toMatchObject({ causes: 1, violations: 2 })
  })
})

describe('a round that was too short', () => {
  const endedEarlyAtMs = 20_000

  test.each([[RIGHT], [WRONG]])('is called neither safe nor lucky', move => {
    expect(formatSafety(resultWith({ endedEarlyAtMs, decisions: [move] }).safety)).toBe(texts.safety.tooShort)
  })

  test('still shows its violations', () => {
    const { safety } = resultWith({ endedEarlyAtMs, causes: [causeOf({})] })
    expect(formatSafety(safety)).toBe(texts.safety.violated({ violations: 1 }))
  })

  test('takes the stars of the cluster and of its students, unless it was planned to be so short', () => {
    const { recording } = playPacedClass(quorumStore, { seed: 1, paceMs: 3_000, minutes: 0.5 })
    const starsIfPlannedFor = (durationMs: number) => {
      const header = { ...recording.header, settings: { ...recording.header.settings, durationMs } }
      const watcher = runToCompletion(computeResultInSteps({ ...recording, header }, quorumStore))
      return [watcher.result().stars, watcher.studentScore(0)?.stars]
    }
    expect(starsIfPlannedFor(recording.header.settings.durationMs)).toEqual([3, 3])
    expect(starsIfPlannedFor(300_000)).toEqual([0, 0])
  })
})

describe('the grace period', () => {
  const stateOf = (step: number, clockMs: number) =>
    ({ clockMs, disk: {}, memory: { step }, inbox: [], requests: [] }) as unknown as Self
  const stepsOf = (states: readonly Self[]) => [...new Set(states.map(({ memory }) => JSON.stringify(memory)))]
  const factAt = (atMs: number, fields: object) => ({ atMs, ...fields }) as Fact

  test('covers a state that ended two seconds before the press, and no earlier one', () => {
    const states = new RecentStates()
    states.onFact(factAt(1_000, { kind: 'timer' }), () => stateOf(1, 1_000))
    const stepsAt = (nowMs: number) => stepsOf(states.before(nowMs, stateOf(2, nowMs))).length
    expect([stepsAt(1_000 + GRACE_MS), stepsAt(1_001 + GRACE_MS)]).toEqual([2, 1])
  })

  test("does not reach back beyond the student's own last action", () => {
    const states = new RecentStates()
    states.onFact(factAt(1_000, { kind: 'timer' }), () => stateOf(1, 1_000))
    states.onFact(factAt(1_500, { kind: 'acted', rule: null }), () => stateOf(2, 1_500))
    expect(states.before(2_000, stateOf(3, 2_000)).map(({ clockMs }) => clockMs)).toEqual([1_500, 2_000])
  })

  test('excuses students who press a second after they have chosen', { tags: 'slow' }, () => {
    for (const id of ['cap', 'quorum-store', 'replicated-log'])
      for (let seed = 1; seed <= 2; seed++) {
        const { watcher } = playPacedClass(missions[id]!, { seed, paceMs: 2_000, lagMs: 1_000 })
        expect({ id, seed, wrong: watcher.result().moves.wrong }).toEqual({ id, seed, wrong: 0 })
      }
  })
})

test('a recording gives the same result and causes as the live round', { tags: 'slow' }, () => {
  const { watcher, recording } = playPacedClass(quorumStore, { seed: 1, paceMs: 1_000, strategyOf: () => 'no-overlap' })
  const replayed = runToCompletion(computeResultInSteps(recording, quorumStore))
  expect(watcher.causes()).not.toEqual([])
  expect([replayed.result(), replayed.causes()]).toEqual([watcher.result(), watcher.causes()])
})

test.each([
  [185_000, 'away'],
  [200_000, null],
])('students who leave a round of four minutes after %i ms lack: %s', { tags: 'slow' }, (atMs, shortfall) => {
  const { recording } = playPacedClass(quorumStore, { seed: 1, paceMs: 3_000 })
  const leaving = [0, 1, 2, 3, 4].map((seat): Input => ({
    kind: 'seat',
    atMs,
    seat,
    playedBy: 'bot',
    reason: 'absent',
  }))
  const inputs = [...inputsOf(recording).filter(input => input.kind !== 'act' || input.atMs < atMs), ...leaving]
  const { seed, settings } = recording.header
  const left = recordInputs(
    quorumStore,
    seed,
    settings,
    inputs.toSorted((a, b) => a.atMs - b.atMs),
  )
  expect(runToCompletion(computeResultInSteps(left, quorumStore)).result().shortfall).toBe(shortfall)
})
