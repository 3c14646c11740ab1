import { deepStrictEqual } from 'node:assert/strict'
import { beforeAll, describe, expect, test } from 'vitest'
import { situationsOf } from '#shared/analysis/decisions/situations.ts'
import { missions } from '#shared/missions/index.ts'
import { SeatView } from '#shared/seat/seat-view.ts'
import { visibleTo, withoutHiddenFields } from '#shared/seat/visibility.ts'
import type { VisibleFact } from '#shared/seat/visibility.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { PlayedBy, Self } from '#shared/sim/model/types.ts'
import { COMPACT_BOARD } from '#shared/sim/model/view/board.ts'
import { playHeadlessRound } from '#shared/recording/play-headless.ts'
import { faults } from '#shared/faults/index.ts'
import { startSimulation } from '#shared/sim/simulation.ts'
import type { Fact } from '#shared/sim/model/facts.ts'

/** The fields that no node may know, wherever they occur. Only a complaint may use these names. */
const SECRET_NAMES: { readonly [mission: string]: readonly string[] } = {
  crdt: ['observedByRemoves'],
  'exactly-once': ['purchase'],
  paxos: ['claim'],
}
const STATE_INTERVAL_MS = 17_000

type Observation = VisibleFact | Self

/** Plays a round. Returns its facts and some of its states, in full and as a student would receive them. */
function observeRound(mission: Mission, rules: string, player: PlayedBy = 'bot') {
  const options = { seed: 1, nodes: 5, durationMs: 120_000, rules, chaos: 'default', stage: 'guided' } as const
  const { sim: played, inputs } = playHeadlessRound(mission, { ...options, skipDigest: true }, () => {})
  const observations: { full: Observation; received: Observation }[] = []
  const unfiltered = { ...mission, protocol: { ...mission.protocol, hiddenFields: [] } }
  const observe = (read: (variant: Mission) => Observation | null): void => {
    const [full, received] = [unfiltered, mission].map(read)
    if (full && received) observations.push({ full, received })
  }
  const sink = (fact: Fact): void => {
    const viewer = { node: fact.node ?? '', clock: played.world.nodes[0]!.clock } as const
    observe(({ protocol: { hiddenFields } }) => visibleTo(fact, { ...viewer, hiddenFields }))
  }
  const settings = { ...played.world.settings, playedBy: played.ids.map(() => player) }
  const sim = startSimulation({ mission, faults, sink, skipDigest: true }, options.seed, settings)
  const header = { round: 1, missionId: mission.id }
  for (const input of inputs) {
    while (sim.world.nowMs + STATE_INTERVAL_MS < input.atMs) {
      sim.runUntil(sim.world.nowMs + STATE_INTERVAL_MS)
      for (const seat of sim.ids.keys())
        observe(variant => new SeatView({ header, mission: variant, sim }, seat).snapshot().self)
    }
    sim.submit(input)
  }
  return observations
}

/** Returns what a student's page shows of an observation. */
function describeObservation(mission: Mission, observation: Observation): unknown {
  const { view, play } = mission
  if ('complaint' in observation) return view.describeComplaint(observation.complaint)
  if ('kind' in observation) return observation.kind === 'replied' && view.describeReply(observation.reply)
  const self = observation
  const situations = situationsOf(mission, 'L2', self)
  return JSON.stringify([
    self.inbox.map(message => view.describeMessage(self, message)),
    self.requests.map(request => view.describeRequest(self, request)),
    situations.map(situation => ({ ...situation, event: null })),
    play.board(self, { size: COMPACT_BOARD, situation: situations[0] ?? null, explored: {}, names: {} }),
  ])
}

test('every mission with hidden fields is tested', () => {
  const hiding = Object.values(missions).filter(({ protocol }) => protocol.hiddenFields !== undefined)
  expect(hiding.map(({ id }) => id).toSorted()).toEqual(Object.keys(SECRET_NAMES))
})

describe.each(Object.entries(SECRET_NAMES))('the hidden fields of %s', (id, names) => {
  const mission = missions[id]!
  let observations: ReturnType<typeof observeRound>
  beforeAll(() => {
    observations = Object.keys(mission.protocol.misconceptions).flatMap(rules => observeRound(mission, rules))
    // Idle students leave work in the queues, which bots empty at once.
    observations.push(...observeRound(mission, 'good', 'student'))
  })

  test('are removed wherever they occur, and nothing else is', () => {
    for (const { full, received } of observations) {
      const complaint = 'complaint' in full ? full.complaint.values : null
      const expected = JSON.stringify(full, function (this: unknown, key, value: unknown) {
        return names.includes(key) && this !== complaint ? undefined : value
      })
      deepStrictEqual(JSON.stringify(received), expected)
    }
  })

  test('each name a field that exists', () => {
    const unused = mission.protocol.hiddenFields?.filter(path =>
      observations.every(({ full }) => withoutHiddenFields(full, [path]) === full),
    )
    expect(unused).toEqual([])
  })

  test('are not needed by any text that a student reads', () => {
    expect(observations.some(({ full }) => 'complaint' in full)).toBe(true)
    for (const { full, received } of observations)
      deepStrictEqual(describeObservation(mission, received), describeObservation(mission, full))
  })
})

describe('withoutHiddenFields', () => {
  const stateWith = (disk: object) => ({ disk }) as Self

  test('leaves a field of the same name at another path', () => {
    const self = stateWith({ id: 1, log: [{ id: 2, entry: { id: 3 } }] })
    expect(withoutHiddenFields(self, ['disk.log.*.id']).disk).toEqual({ id: 1, log: [{ entry: { id: 3 } }] })
  })

  test('applies a wildcard also to a key that another path names', () => {
    const self = stateWith({ a: { x: 1, y: 2 }, b: { x: 3, y: 4 } })
    expect(withoutHiddenFields(self, ['disk.*.x', 'disk.a.y']).disk).toEqual({ a: {}, b: { y: 4 } })
  })

  test('returns the same object for a part that two states share', () => {
    const disk = { id: 1 }
    const paths = ['disk.id'] as const
    expect(withoutHiddenFields(stateWith(disk), paths).disk).toBe(withoutHiddenFields(stateWith(disk), paths).disk)
  })
})
