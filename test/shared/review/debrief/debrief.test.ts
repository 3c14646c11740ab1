import { describe, expect, test } from 'vitest'
import { missions } from '#shared/missions/index.ts'
import { spanishMissions } from '../../missions/spanish-missions.ts'
import type { Input, PlacedBet } from '#shared/sim/model/inputs.ts'
import type { Json } from '#shared/util/json.ts'
import type { Recording } from '#shared/recording/format.ts'
import type { Debrief } from '#shared/review/debrief/debrief.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { encodeRecording, inputsOf } from '#shared/recording/format.ts'
import { idleGapsOf, playWithStudents } from './students.ts'
import { nodeIds } from '#shared/sim/create-world.ts'
import { recordInputs } from '#shared/recording/play-headless.ts'
import { buildDebriefInSteps } from '#shared/review/debrief/debrief.ts'
import { describeIsolation } from '#shared/review/debrief/isolation.ts'
import { playDecisionCards } from '../../missions/card-students.ts'
import { buildStoryInSteps } from '#shared/review/story/story.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import { createSettings } from '#shared/recording/header.ts'
import { describeEachMission, levelsOf, thresholds } from '../../../helpers/missions.ts'
import { parseReplayable } from '../../recording/parse-replayable.ts'
import { replay } from '../../../helpers/recordings.ts'

const heartbeat = missions['heartbeat']!
const election = missions['election']!

/** Records a round with a student at A, four bots and the given inputs. */
const recorded = (mission: Mission, endMs: number, ...inputs: Input[]): Recording =>
  recordInputs(mission, 1, createSettings(mission, 1, 5, 300_000, 'L2', ['student', 'bot', 'bot', 'bot', 'bot']), [
    ...inputs,
    { kind: 'end', atMs: endMs },
  ])
const debriefOf = (...round: Parameters<typeof recorded>): Debrief =>
  runToCompletion(buildDebriefInSteps(round[0], recorded(...round), 0))
const fault = (atMs: number, type: string, params: Json, durationMs = 30_000): Input => ({
  kind: 'fault',
  atMs,
  id: type,
  type,
  params,
  durationMs,
})
const crashB = fault(10_000, 'crash', { nodes: ['B'] })
const isolateA = fault(10_000, 'partition', { side: ['A'] })
const suspectB = (atMs: number): Input => ({ kind: 'act', atMs, seat: 0, action: { kind: 'suspect', peer: 'B' } })
const bet = (atMs: number, overrides: Partial<PlacedBet & { seat: number }> = {}): Input => ({
  kind: 'bet',
  atMs,
  seat: 0,
  bet: 'silence',
  values: [1, 9],
  answer: 0,
  agoMs: 0,
  ...overrides,
})

test('has no final state to draw if the round ends while the node is down', () => {
  expect(debriefOf(heartbeat, 20_000, crashB).finalSelf?.id).toBe('A')
  expect(debriefOf(heartbeat, 20_000, fault(10_000, 'crash', { nodes: ['A'] })).finalSelf).toBeNull()
})

describe('bets', () => {
  test.each([
    ['Crashed', crashB],
    ['Partitioned', isolateA],
    ['Slow', fault(10_000, 'pause', { nodes: ['B'] })],
    ['Slow', fault(10_000, 'hold', { from: ['B'], to: ['A'] })],
  ])('settles a silence as "%s" at the time of the question, even if answered late', (correctAnswer, cause) => {
    expect(debriefOf(heartbeat, 60_000, cause, bet(55_000, { agoMs: 35_000 })).bets).toMatchObject([
      { promptedAtMs: 20_000, outcome: { correctAnswer, isWon: correctAnswer === 'Crashed' } },
    ])
  })

  test('tells an isolated leader whether it had a rival at the instant of each bet', () => {
    const settings = createSettings(election, 1, 5, 300_000, 'L2', ['bot', 'bot', 'bot', 'bot', 'bot'])
    const record = (...inputs: Input[]) =>
      recordInputs(election, 1, settings, [...inputs, { kind: 'end', atMs: 180_000 }])
    const electionsOf = (recording: Recording) =>
      replay(recording).facts.filter(fact => fact.kind === 'acted' && fact.action.kind === 'become-leader')
    const first = electionsOf(record())[0]!
    const isolate = fault(first.atMs + 5_000, 'partition', { side: [first.node] }, 120_000)
    const { atMs, node } = electionsOf(record(isolate))[1]!
    const seat = nodeIds(5).indexOf(first.node!)
    const bets = [atMs - 1, atMs].map(betMs => bet(betMs, { seat, bet: 'leads', values: [] }))
    expect(runToCompletion(buildDebriefInSteps(election, record(isolate, ...bets), seat)).bets).toMatchObject([
      { outcome: { atMs: atMs - 1, correctAnswer: 'No', explanation: 'No other node led.' } },
      { outcome: { atMs, correctAnswer: 'Yes', explanation: expect.stringContaining(`${node} led term`) } },
    ])
  })

  test('dates the answer to a prediction at the instant that it predicts', () => {
    expect(debriefOf(election, 60_000, bet(10_000, { bet: 'follows' })).bets).toMatchObject([
      { promptedAtMs: 10_000, outcome: { atMs: 40_000 } },
    ])
  })

  test('do not affect facts; unknown ones are skipped and those past the end stay open', () => {
    const bets = [
      bet(1_000, { bet: 'constructor' }),
      bet(2_000, { bet: 'term', answer: 2 }),
      bet(40_000, { bet: 'follows' }),
    ]
    expect(debriefOf(election, 60_000, ...bets).bets).toMatchObject([{ promptedAtMs: 40_000, outcome: null }])
    expect(replay(parseReplayable(encodeRecording(recorded(election, 60_000, ...bets)))!).digest).toBe(
      replay(recorded(election, 60_000)).digest,
    )
  })
})

describe('a node that was cut off', () => {
  const isolationsOf = (...inputs: Input[]) => debriefOf(heartbeat, 60_000, ...inputs).isolations

  test('learns when, from whom, and how many requests that side served', () => {
    const split = fault(10_000, 'partition', { side: ['A', 'B'] })
    const served = replay(recorded(heartbeat, 40_000, split)).facts.filter(
      fact => fact.kind === 'replied' && fact.atMs >= 10_000 && 'CDE'.includes(fact.node),
    )
    expect(describeIsolation(heartbeat, isolationsOf(split))).toBe(
      `From 0:10 to 0:40, node A was cut off from C, D and E. Meanwhile, that side served ${served.length} requests.`,
    )
  })

  test.each([
    ['with the majority', fault(10_000, 'partition', { side: ['D', 'E'] })],
    ['beside crashed peers', fault(10_000, 'crash', { nodes: ['B', 'C', 'D'] })],
    ['in a brief partition', fault(10_000, 'partition', { side: ['A'] }, 5_000)],
  ])('is not one %s', (_, input) => expect(isolationsOf(input)).toEqual([]))

  test('learns who became the leader behind a split that the adversary made', () => {
    const recording = playDecisionCards(election, { seed: 1, isSolo: true, stage: 'guided', untilMs: 78_000 })
    const { isolations } = runToCompletion(buildDebriefInSteps(election, recording, 0))
    expect(inputsOf(recording)).not.toContainEqual(expect.objectContaining({ type: 'partition' }))
    expect(describeIsolation(election, isolations)).toMatch(/from B, C and E. Meanwhile, node E became the leader/)
  })
})

test.each(['C', 'D'])(
  'the story of a correct decision for node %s is its own, and does not call the round safe',
  ownNode => {
    const recording = recorded(heartbeat, 60_000, suspectB(9_000), crashB)
    expect(runToCompletion(buildStoryInSteps(heartbeat, recording, { incident: null, ownNode }))).toMatchObject({
      title: `A correct decision by node ${ownNode}`,
      decision: { node: ownNode },
    })
  },
)

describe('debrief', () => {
  test('rebuilds the state just before a wrong move, and links it to its violation', () => {
    const { atMs, decision } = debriefOf(
      heartbeat,
      60_000,
      fault(25_000, 'partition', { side: ['E'] }),
      suspectB(26_000),
    ).reviews[0]!
    expect([atMs, decision.action]).toMatchObject([26_000, { kind: 'suspect', peer: 'B' }])
    expect(decision.violation?.invariant).toBe('suspicion-earned')
    expect(decision.self.memory).toMatchObject({ peers: { B: { belief: 'alive' } } })
    expect([decision.truth.link('A', 'B'), decision.truth.link('A', 'E')]).toEqual(['open', 'cut'])
  })

  test("does not attribute the previous student's decisions or bets to a latecomer", () => {
    const { reviews, bets } = debriefOf(
      heartbeat,
      30_000,
      suspectB(15_000),
      bet(16_000),
      { kind: 'seat', atMs: 17_000, seat: 0, playedBy: 'bot' },
      { kind: 'seat', atMs: 25_000, seat: 0, playedBy: 'student', reason: 'latecomer' },
    )
    expect([reviews, bets]).toEqual([[], []])
  })

  test("mentions a classmate's incident, but does not review it", () => {
    const recording = recorded(
      heartbeat,
      30_000,
      { kind: 'seat', atMs: 25_000, seat: 2, playedBy: 'student' },
      suspectB(26_000),
    )
    expect(runToCompletion(buildDebriefInSteps(heartbeat, recording, 2))).toMatchObject({
      reviews: [],
      incidentOfOthers: { node: 'A' },
      unreviewed: { best: [{ node: 'A' }] },
    })
  })

  test("gives the cluster's result, the student's moves, and the student's move as the cause", () => {
    expect(debriefOf(heartbeat, 30_000, suspectB(26_000))).toMatchObject({
      result: { safety: { causes: 1, violations: 1 } },
      moves: { wrong: 1 },
      reviews: [{ incident: { node: 'A', decision: { atMs: 26_000 } } }],
      incidentOfOthers: null,
    })
  })
})

describeEachMission(mission => {
  const { id } = mission
  test.each(levelsOf(mission).filter(level => level !== 'L0'))(
    'at %s, no seat is idle for more than 40 s, or 20 s at the start',
    level => {
      for (const events of playWithStudents(mission, { seed: 1, level, seats: [0, 1, 2, 3, 4] }).events) {
        const gaps = idleGapsOf(events, 300_000)
        expect(gaps[0]).toBeLessThanOrEqual(20_000)
        expect(Math.max(...gaps)).toBeLessThanOrEqual(40_000)
      }
    },
  )

  test('a mistake is reviewed and explained, and one that caused a violation says so', async () => {
    const { recording } = playWithStudents(mission, {
      seed: 4,
      seats: [4],
      mistakePercent: thresholds.mistakePercent(id),
    })
    const spanish = spanishMissions[id]!
    const { reviews, result, bets } = runToCompletion(buildDebriefInSteps(spanish, recording, 4))
    expect(reviews[0]?.decision.mistake).toHaveProperty('code')
    expect(result.safety.causes === 0 || reviews.some(({ decision }) => decision.violation !== null)).toBe(true)
    const explanations = reviews.map(({ decision }) => spanish.play.explain(decision, {}))
    expect(JSON.stringify([bets, explanations])).not.toMatch(/undefined|NaN/)
  })

  test('settles bets with any values after all nodes crash, and handles an empty round', () => {
    const all = Object.keys(mission.play.bets).flatMap(name =>
      [[], [99, 2 ** 50, 0]].map(values => bet(15_000, { bet: name, values })),
    )
    const { bets } = debriefOf(mission, 50_000, fault(10_000, 'crash', { nodes: nodeIds(5) }), ...all)
    expect(bets.map(({ outcome }) => outcome !== null && outcome.correctAnswer !== '')).toEqual(all.map(() => true))
    expect(debriefOf(mission, 0).reviews).toEqual([])
  })
})

test('debriefs a round whose watermark is beyond its end', () => {
  const exact = recorded(election, 61_234)
  const ahead: Recording = { ...exact, entries: [{ t: 'watermark', toMs: 63_000 }, ...exact.entries] }
  const [fromAhead, fromExact] = [ahead, exact].map(round => runToCompletion(buildDebriefInSteps(election, round, 0)))
  expect(JSON.stringify(fromAhead)).toBe(JSON.stringify(fromExact))
})
