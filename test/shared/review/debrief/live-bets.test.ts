import { describe, expect, test } from 'vitest'
import { createBetScheduler } from '#client/model/student/bets.ts'
import { missionSteps } from '#shared/chaos/mission-plan.ts'
import { watchLeaders } from '#shared/chaos/leaders.ts'
import { RunningPlan } from '#shared/chaos/plan-runner.ts'
import { runPlanUntil } from '#shared/chaos/run-plan.ts'
import { replayWithObservers } from '#shared/review/debrief/observed-replay.ts'
import { watchBets } from '#shared/review/debrief/settled-bets.ts'
import { faults } from '#shared/faults/index.ts'
import { missionOf, missions } from '#shared/missions/index.ts'
import { createSettings } from '#shared/recording/header.ts'
import { recordInputs } from '#shared/recording/play-headless.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import { findBet } from '#shared/seat/bet.ts'
import { LiveBets } from '#shared/review/debrief/live-bets.ts'
import { SeatView } from '#shared/seat/seat-view.ts'
import { nodeCountOf, nodeIds } from '#shared/sim/create-world.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { Input } from '#shared/sim/model/inputs.ts'
import { startSimulation } from '#shared/sim/simulation.ts'

const SEED = 1
const END_MS = 90_000

/** Starts a round of bots, and collects what the page at seat 0 is sent. */
function startRound(missionId: string) {
  const mission = missionOf({ missionId })
  const nodes = nodeIds(nodeCountOf(mission, 5))
  const settings = createSettings(
    mission,
    SEED,
    nodes.length,
    END_MS,
    'L2',
    nodes.map(() => 'bot'),
  )
  const bets = new LiveBets(mission, nodes)
  const leaders = watchLeaders(mission)
  const sink = (fact: Fact): void => {
    leaders.onFact(fact)
    bets.onFact(fact)
    view.observe(fact)
  }
  const sim = bets.attach(startSimulation({ mission, faults, sink }, SEED, settings))
  const view = new SeatView({ header: { round: 1, missionId }, mission, sim, bets }, 0)
  const sent: object[] = []
  const page = { send: (_type: string, body: object) => void sent.push(body) }
  view.sendSnapshot(page)
  return {
    mission,
    sim,
    bets,
    view,
    leaders,
    bet: (atMs: number, bet: string, values: number[]) =>
      sim.submit({ kind: 'bet', atMs, seat: 0, bet, values, answer: 0, agoMs: 0 }),
    isolate: (node: string, atMs: number, durationMs: number) =>
      sim.submit({ kind: 'fault', atMs, id: node, type: 'partition', params: { side: [node] }, durationMs }),
    sentUntil(atMs: number) {
      sim.runUntil(atMs)
      view.flush(page)
      return [...sent]
    },
  }
}

describe('the result of a bet', () => {
  test('changes nothing that a page is sent until the partition heals', () => {
    const [betting, other] = [startRound('heartbeat'), startRound('heartbeat')]
    for (const round of [betting, other]) round.isolate('B', 10_000, 40_000)
    betting.bet(30_000, 'silence', [1, 20])
    expect(betting.sentUntil(49_999)).toEqual(other.sentUntil(49_999))
    expect(betting.view.snapshot()).toEqual(other.view.snapshot())
    expect(betting.sentUntil(70_000).at(-1)).toMatchObject({ bets: [{ bet: 'silence', answerIndex: 2 }] })
    expect(betting.view.snapshot().bets).toHaveLength(1)
    expect(betting.bets.knownAt(2)).toEqual([])
  })

  test('waits only for the nodes that it depends on', () => {
    const round = startRound('heartbeat')
    round.isolate('E', 0, END_MS)
    round.bet(10_000, 'suspected', [])
    round.bet(10_000, 'silence', [1, 2])
    expect(round.sentUntil(60_000).at(-1)).toMatchObject({ bets: [{ bet: 'silence' }] })
  })

  test('reaches an isolated node if it is about that node, but not before its instant', () => {
    const round = startRound('replicated-log')
    round.isolate('A', 0, END_MS)
    round.bet(1_000, 'fate', [1, 1])
    expect(round.sentUntil(10_000).at(-1)).not.toHaveProperty('bets')
    expect(round.sentUntil(END_MS - 1).at(-1)).toMatchObject({ bets: [{ bet: 'fate' }] })
  })

  test.each([
    ['byzantine', 'commander'],
    ['truetime', 'middle'],
  ])('is withheld if no message could tell it: %s, %s', (missionId, bet) => {
    const round = startRound(missionId)
    round.bet(1_000, bet, [1, 1])
    expect(round.sentUntil(END_MS).at(-1)).not.toHaveProperty('bets')
  })

  test.each(Object.keys(missions))('is the one that the debrief gives, in words: %s', missionId => {
    const { mission, sim, bets, leaders } = startRound(missionId)
    const plan = new RunningPlan(missionSteps(mission, SEED, END_MS))
    const inputs: Input[] = []
    const submit = (input: Input): void => {
      inputs.push(input)
      sim.submit(input)
      plan.markApplied(input)
    }
    for (let atMs = 3_000; atMs < END_MS; atMs += 3_000) {
      runPlanUntil(sim, leaders, plan, atMs + 1, submit)
      sim.runUntil(atMs)
      for (const [bet, spec] of Object.entries(mission.debrief.bets ?? {})) {
        const values = sim.world.nodes[0]?.isUp === true ? spec.values(sim.self(0)) : null
        if (values !== null) submit({ kind: 'bet', atMs, seat: 0, bet, values, answer: 0, agoMs: 0 })
      }
    }
    submit({ kind: 'end', atMs: END_MS })
    const debrief = watchBets(mission, inputs, 0)
    runToCompletion(replayWithObservers(mission, recordInputs(mission, SEED, sim.world.settings, inputs), [debrief]))
    const expected = debrief.result().map(({ question, outcome }) => `${question} ${outcome?.explanation ?? ''}`)
    expect(expected.join()).not.toMatch(/\[\[|undefined/)
    for (const result of bets.knownAt(0)) {
      const bet = findBet(mission, result)!
      expect(expected).toContain(`${bet.question(result.values)} ${bet.describeActual(result.actual)}`)
    }
  })
})

test('a student who waits on every card is offered a bet within seconds, and the next one 15 s later', () => {
  const { mission, sim } = startRound('heartbeat')
  sim.runUntil(0)
  const scheduler = createBetScheduler(mission, 0, () => END_MS)
  const seconds = Array.from({ length: 20 }, (_, second) => second)
  expect(seconds.filter(second => scheduler.update('L2', sim.self(0), 1_000 * second, true) === 'bet')).toEqual([4, 19])
})
