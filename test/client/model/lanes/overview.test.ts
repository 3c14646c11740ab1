import { beforeAll, describe, expect, test } from 'vitest'
import { buildOverview } from '#client/model/lanes/overview.ts'
import { buildReplayRound } from '#client/model/replay/replay.ts'
import { missions } from '#shared/missions/index.ts'
import type { ReplayResult } from '#shared/recording/replay.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import { requestCountOf } from '#shared/sim/model/availability.ts'
import { describeEachMission } from '../../../helpers/missions.ts'
import { asEarlierRound, replay } from '../../../helpers/recordings.ts'
import { playDecisionCards } from '../../../shared/missions/card-students.ts'
import { playWitnessedRound } from '../../../shared/review/moments/witnessed-round.ts'

function open(replayed: ReplayResult) {
  const round = runToCompletion(buildReplayRound(replayed))
  const { facts, violations, recording } = replayed
  return { round, ...buildOverview({ ...round, nodes: recording.header.nodes, facts, violations, mistakes: [] }) }
}

const playWith = (type: string, params: object) =>
  replay(
    playDecisionCards(missions['election']!, {
      seed: 1,
      untilMs: 9_000,
      extraSteps: [{ do: 'fault', id: 'x', atMs: 1_000, type, params: params as never, durationMs: 4_000 }],
    }),
  )

describe('a fault', () => {
  test.each([
    ['crash', { nodes: ['B'] }, 'B'],
    ['partition', { side: ['B', 'C', 'D'] }, 'AE'],
    ['duplicate', { from: ['C'], to: ['D'], share: 100 }, 'CD'],
    ['duplicate', { from: [...'ABCDE'], to: [...'ABCDE'], share: 100 }, ''],
  ])('%s %j marks the lanes %s', (type, params, nodes) => {
    expect(
      open(playWith(type, params))
        .faults.find(({ fromMs }) => fromMs === 1_000)
        ?.nodes.join(''),
    ).toBe(nodes)
  })
})

test('a crashed node is down until it restarts', () => {
  const { states } = open(playWith('crash', { nodes: ['B'] })).lanes[1]!
  expect(states.filter(({ fill }) => fill === 'down')).toMatchObject([{ fromMs: 1_000, toMs: 5_000, text: 'down' }])
})

describe('a messy round of Failure detection', () => {
  let overview: ReturnType<typeof open>
  beforeAll(() => void (overview = open(replay(playWitnessedRound(missions['heartbeat']!, 'class', 3).recording))))

  test('has a legend that names a shade by what its states have in common', () => {
    expect(overview.shades).toEqual([{ fill: 'third', text: 'suspects' }])
  })

  test('shortens a state to the rest', () => {
    expect(overview.lanes[0]!.states[1]).toMatchObject({ text: 'suspects C', shortText: 'C' })
  })

  test("marks the adversary's work, which no band shows, on the sender's lane", () => {
    const taken = overview.round.replayed.facts.find(fact => fact.kind === 'lost' && fact.reason === 'adversary')
    const marked = overview.lanes.filter(({ interceptedMs }) => interceptedMs.includes(taken!.atMs))
    expect(marked).toMatchObject([{ node: taken?.kind === 'lost' && taken.from }])
  })
})

test('an earlier round has its faults, but neither lanes nor a share served', () => {
  const { faults, lanes, requests } = open(asEarlierRound(playWith('crash', { nodes: ['B'] })))
  expect(faults.map(({ text }) => text)).toContain('Crash: B')
  expect([lanes, requests]).toEqual([[], []])
})

describeEachMission(mission => {
  test("the clients' row adds up to the share served", { tags: ['slow'] }, () => {
    const { round, requests } = open(replay(playWitnessedRound(mission, 'class', 3).recording))
    const { availability } = round.result!
    expect([requests.filter(({ isServed }) => isServed).length, requests.length]).toEqual([
      availability.served,
      requestCountOf(availability),
    ])
  })
})
