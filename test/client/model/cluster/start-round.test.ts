import { describe, expect, test } from 'vitest'
import { createDemoPlayer } from '#client/model/cluster/demo.ts'
import {
  momentOf,
  START_ROUND_FROM_MS,
  START_ROUND_MISSION,
  START_ROUND_PLAN,
} from '#client/model/cluster/start-round.ts'
import { missions } from '#shared/missions/index.ts'
import type { Mission } from '#shared/sim/model/mission.ts'

const createPlayer = () => createDemoPlayer(missions[START_ROUND_MISSION] as Mission, START_ROUND_PLAN)

describe("the start page's round", () => {
  test('opens on a replaced leader in the minority, with messages in flight', () => {
    const scene = createPlayer()(START_ROUND_FROM_MS)
    const minority = scene.partitions[0]?.sides.find(side => side.length === 2) ?? []
    const oldLeader = scene.nodes.find(({ id, isLeader }) => isLeader && minority.includes(id))
    expect(momentOf(scene)).toEqual({ kind: 'replaced', node: oldLeader?.id })
    expect(scene.packets.some(({ departMs, arriveMs }) => departMs < scene.nowMs && scene.nowMs < arriveMs)).toBe(true)
  })

  test('starts again after three minutes', () => {
    const sceneAt = createPlayer()
    const { nodes } = sceneAt(START_ROUND_FROM_MS)
    expect(sceneAt(180_000).nodes.filter(({ isLeader }) => isLeader)).toEqual([])
    expect(sceneAt(180_000 + START_ROUND_FROM_MS).nodes).toEqual(nodes)
  })

  test('has a caption that follows the election, the partition and the power failure', () => {
    const sceneAt = createPlayer()
    const kinds = Array.from({ length: 170 }, (_, second) => momentOf(sceneAt(second * 1_000)).kind)
    expect(kinds.filter((kind, index) => kind !== kinds[index - 1]).join(' ')).toBe(
      'leaderless candidate leading isolated replaced outdated leading crashed leaderless',
    )
  })
})
