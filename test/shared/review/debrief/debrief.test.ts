import { describe, expect, test } from 'vitest'
import { missions } from '#shared/missions/index.ts'
import { spanishMissions } from '../../missions/spanish-missions.ts'
import type { Input } from '#shared/sim/model/inputs.ts'
import type { Json } from '#shared/util/json.ts'
import type { Recording } from '#shared/recording/format.ts'
import type { Debrief } from '#shared/review/debrief/debrief.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { encodeRecording, inputsOf, recordingEndMs } from '#shared/recording/format.ts'
import { playWithStudents } from './students.ts'
import { recordInputs } from '#shared/recording/play-headless.ts'
import { buildDebriefInSteps } from '#shared/review/debrief/debrief.ts'
import { describeIsolation, isolationsAt } from '#shared/review/debrief/isolation.ts'
import { playMessyRound } from '../story/messy-round.ts'
import { playCardClass } from '../../missions/cause-samples.ts'
import { playDecisionCards } from '../../missions/card-students.ts'
import { buildStoryInSteps } from '#shared/review/story/story.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import { createSettings } from '#shared/recording/header.ts'
import { describeEachMission, thresholds } from '../../../helpers/missions.ts'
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
const suspectB = (atMs: number): Input => ({ kind: 'act', atMs, seat: 0, action: { kind: 'suspect', peer: 'B' } })

test('has no final state to draw if the round ends while the node is down', () => {
  expect(debriefOf(heartbeat, 20_000, crashB).finalSelf?.id).toBe('A')
  expect(debriefOf(heartbeat, 20_000, fault(10_000, 'crash', { nodes: ['A'] })).finalSelf).toBeNull()
})

test('a recording with a bet of an earlier version opens, and replays as it does without the bet', () => {
  const bet: Input = { kind: 'bet', atMs: 1_000, seat: 0, bet: 'term', values: [0], answer: 1, agoMs: 0 }
  const recording = parseReplayable(encodeRecording(recorded(election, 60_000, bet)))!
  expect(inputsOf(recording)).toContainEqual(bet)
  expect(replay(recording)).toMatchObject({ digestOk: true, digest: replay(recorded(election, 60_000)).digest })
})

describe('a node that was cut off', () => {
  const isolationsOf = (...inputs: Input[]) => debriefOf(heartbeat, 60_000, ...inputs).isolations

  test('learns when, from whom, and how many requests those nodes answered', () => {
    const split = fault(10_000, 'partition', { side: ['A', 'B'] })
    const replies = replay(recorded(heartbeat, 40_000, split)).facts.filter(
      fact => fact.kind === 'replied' && fact.atMs >= 10_000 && 'CDE'.includes(fact.node),
    )
    expect(describeIsolation(heartbeat, isolationsOf(split))).toBe(
      `From 0:10 to 0:40, node A was cut off from C, D and E. Meanwhile, C, D and E answered ${replies.length} requests.`,
    )
  })

  test('hears of it only beside a decision that it made meanwhile', () => {
    const isolations = isolationsOf(fault(10_000, 'partition', { side: ['A'] }))
    expect([5_000, 20_000, 50_000].map(atMs => isolationsAt(isolations, atMs).length)).toEqual([0, 1, 0])
  })

  test.each([
    ['with the majority', fault(10_000, 'partition', { side: ['D', 'E'] })],
    ['beside crashed peers', fault(10_000, 'crash', { nodes: ['B', 'C', 'D'] })],
    ['if its messages still get out', fault(10_000, 'one-way', { from: [...'BCDE'], to: ['A'] })],
    ['behind a bridge', fault(10_000, 'bridge', { bridge: 'B', side: ['A'] })],
    ['if its messages are only held', fault(10_000, 'hold', { from: [...'ABCDE'], to: [...'ABCDE'] })],
    ['in a brief partition', fault(10_000, 'partition', { side: ['A'] }, 5_000)],
  ])('is not one %s', (_, input) => expect(isolationsOf(input)).toEqual([]))

  test('is not one if the adversary stopped its messages', () => {
    const recording = playDecisionCards(election, { seed: 1, isSolo: true, stage: 'guided', untilMs: 78_000 })
    expect(inputsOf(recording)).not.toContainEqual(expect.objectContaining({ type: 'partition' }))
    expect(runToCompletion(buildDebriefInSteps(election, recording, 0)).isolations).toEqual([])
  })

  test('learns who began to act as the leader beyond the partition', () => {
    const { isolations } = debriefOf(election, 60_000, fault(0, 'partition', { side: ['A'] }, 60_000))
    expect(describeIsolation(election, isolations)).toMatch(/node [B-E] began to act as the leader\.$/)
  })
})

test.each(['C', 'D'])(
  'the story of a correct decision for node %s is its own, and does not call the round safe',
  ownNode => {
    const recording = recorded(heartbeat, 60_000, suspectB(9_000), crashB)
    expect(runToCompletion(buildStoryInSteps(heartbeat, recording, { incident: null, ownNode }))).toMatchObject({
      title: `Node ${ownNode} followed a rule`,
      decision: { node: ownNode },
    })
  },
)

describe('debrief', () => {
  test('rebuilds the state just before a wrong move, and links it to its violation', () => {
    const { atMs, getMoment } = debriefOf(
      heartbeat,
      60_000,
      fault(25_000, 'partition', { side: ['E'] }),
      suspectB(26_000),
    ).firstReview!
    const { decision } = getMoment()
    expect([atMs, decision.action]).toMatchObject([26_000, { kind: 'suspect', peer: 'B' }])
    expect(decision.violation?.invariant).toBe('suspicion-earned')
    expect(decision.self.memory).toMatchObject({ peers: { B: { belief: 'alive' } } })
    expect([decision.truth.link('A', 'B'), decision.truth.link('A', 'E')]).toEqual(['open', 'cut'])
  })

  test("does not attribute the previous student's decisions to a latecomer", () => {
    const { reviews } = debriefOf(
      heartbeat,
      30_000,
      suspectB(15_000),
      { kind: 'seat', atMs: 17_000, seat: 0, playedBy: 'bot' },
      { kind: 'seat', atMs: 25_000, seat: 0, playedBy: 'student', reason: 'latecomer' },
    )
    expect(reviews).toEqual([])
  })

  test("mentions a classmate's violation, but does not review it", () => {
    const recording = recorded(
      heartbeat,
      30_000,
      { kind: 'seat', atMs: 25_000, seat: 2, playedBy: 'student' },
      suspectB(26_000),
    )
    expect(runToCompletion(buildDebriefInSteps(heartbeat, recording, 2))).toMatchObject({
      reviews: [],
      safetyViolations: [{ atMs: 26_000 }],
    })
  })

  test("gives the cluster's result, the student's moves, and the student's move as the cause", () => {
    expect(debriefOf(heartbeat, 30_000, suspectB(26_000))).toMatchObject({
      result: { safety: { causes: 1, violations: 1 } },
      score: { moves: { wrong: 1 } },
      firstReview: { atMs: 26_000, kind: 'mistake', isHarmful: true },
    })
  })
})

test('lists only the complaints that reached the node while the student had it', { tags: 'slow' }, () => {
  const mission = missions['quorum-store']!
  const { recording } = playMessyRound(mission, 2)
  const { node, atMs } = replay(recording).facts.find(fact => fact.kind === 'complaint-received')!
  const seat = recording.header.nodes.indexOf(node)
  const handOver = (seatedAtMs: number): Debrief => {
    const handover: Input = { kind: 'seat', atMs: seatedAtMs, seat, playedBy: 'student', handover: 0 }
    const inputs = [...inputsOf(recording), handover].toSorted((a, b) => a.atMs - b.atMs)
    return runToCompletion(
      buildDebriefInSteps(mission, recordInputs(mission, 2, recording.header.settings, inputs), seat),
    )
  }
  expect(handOver(0).complaints).toContainEqual(expect.objectContaining({ node, atMs }))
  const { complaints, periods } = handOver(atMs + 1)
  expect(periods).toEqual([{ fromMs: atMs + 1, toMs: recordingEndMs(recording) }])
  expect(complaints).not.toContainEqual(expect.objectContaining({ atMs }))
})

describeEachMission(mission => {
  const { id } = mission
  test('a mistake is reviewed and explained, and one that caused a violation says so', async () => {
    const { recording } = playWithStudents(mission, {
      seed: 4,
      seats: [4],
      mistakePercent: thresholds.mistakePercent(id),
    })
    const spanish = spanishMissions[id]!
    const { firstReview, reviews, result } = runToCompletion(buildDebriefInSteps(spanish, recording, 4))
    expect(firstReview?.source?.mistake).toHaveProperty('code')
    const decisions = reviews.map(({ getMoment }) => getMoment().decision)
    expect(result.safety.causes === 0 || decisions.some(({ violation }) => violation !== null)).toBe(true)
    const explanations = decisions.map(decision => spanish.play.explain(decision, {}))
    expect(JSON.stringify(explanations)).not.toMatch(/undefined|NaN/)
  })

  test('has no review of an empty round', () => {
    expect(debriefOf(mission, 0).reviews).toEqual([])
  })
})

test("counts the bank's answer to a card without a wrong option, which has no review", () => {
  const mission = missions['exactly-once']!
  const { recording } = playCardClass(mission, { seed: 2, seats: [0], durationMs: 120_000, paceMs: 10_000 })
  const presses = inputsOf(recording).filter(input => input.kind === 'act' && !input.isAutomatic)
  const { reviews, omittedAnswerCount } = runToCompletion(buildDebriefInSteps(mission, recording, 0))
  expect([reviews.length, omittedAnswerCount]).toEqual([presses.length - 1, 1])
})

test('debriefs a round whose watermark is beyond its end', () => {
  const exact = recorded(election, 61_234)
  const ahead: Recording = { ...exact, entries: [{ t: 'watermark', toMs: 63_000 }, ...exact.entries] }
  const [fromAhead, fromExact] = [ahead, exact].map(round => runToCompletion(buildDebriefInSteps(election, round, 0)))
  expect(JSON.stringify(fromAhead)).toBe(JSON.stringify(fromExact))
})
