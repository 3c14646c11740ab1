// Checks the properties that the student's screen must have in every mission.

import { beforeAll, expect, test } from 'vitest'
import { faults } from '#shared/faults/index.ts'
import { createSettings } from '#shared/recording/header.ts'
import { cloneJson } from '#shared/util/json.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { Self } from '#shared/sim/model/types.ts'
import { startSimulation } from '#shared/sim/simulation.ts'
import { describeEachMission } from '../../../helpers/missions.ts'

const NODES = 5
const ROUND_MS = 240_000
const SNAPSHOT_INTERVAL_MS = 1_000

/** One node at one instant. `incarnation` identifies the node and its restart count. */
interface Snapshot {
  self: Self
  incarnation: string
}

/**
 * Plays a round and takes a snapshot of every running node each second. A's student never acts, the other nodes follow
 * the protocol, and two of them are partitioned in turn.
 */
function playSnapshots(mission: Mission): Snapshot[] {
  const snapshots: Snapshot[] = []
  const playedBy = ['student', 'bot', 'bot', 'bot', 'bot'] as const
  const sim = startSimulation(
    { mission, faults, sink: () => undefined },
    11,
    createSettings(mission, 11, NODES, ROUND_MS, 'L1', playedBy),
  )
  for (let atMs = SNAPSHOT_INTERVAL_MS; atMs < ROUND_MS; atMs += SNAPSHOT_INTERVAL_MS) {
    if (atMs === 60_000)
      sim.submit({ kind: 'fault', atMs, id: 'cut', type: 'partition', params: { side: ['C'] }, durationMs: 100_000 })
    if (atMs === 190_000)
      sim.submit({ kind: 'fault', atMs, id: 'cut 2', type: 'partition', params: { side: ['B'] }, durationMs: 40_000 })
    sim.runUntil(atMs)
    for (const [seat, node] of sim.world.nodes.entries()) {
      if (!node.isUp) continue
      const self = cloneJson(sim.self(seat))
      snapshots.push({ self, incarnation: `${seat} ${node.restartCount}` })
    }
  }
  return snapshots
}

describeEachMission(mission => {
  let snapshots: Snapshot[] = []
  beforeAll(() => {
    snapshots = playSnapshots(mission)
    return () => {
      snapshots = []
    }
  })

  test('the text of a handled message never changes', () => {
    const textsByCard = new Map<string, Set<string>>()
    for (const { self, incarnation } of snapshots) {
      for (const message of self.inbox.filter(({ handled }) => handled)) {
        const name = `${incarnation} ${message.n}`
        textsByCard.set(name, (textsByCard.get(name) ?? new Set()).add(mission.view.describeMessage(self, message)))
      }
    }
    const changed = [...textsByCard.values()].filter(cardTexts => cardTexts.size > 1)
    expect(changed.map(cardTexts => [...cardTexts])).toEqual([])
  })
})
