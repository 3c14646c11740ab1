// Real scenes of every mission, for the tests and the pictures of the stage.

import { createClusterObserver } from '#client/model/cluster/observer.ts'
import type { StageScene } from '#client/phaser/scene.ts'
import { faults } from '#shared/faults/index.ts'
import { playHeadlessRound } from '#shared/recording/play-headless.ts'
import { nodeIds } from '#shared/sim/create-world.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { startSimulation } from '#shared/sim/simulation.ts'

const NAMES = ['Ana', 'Maximiliano de la Cruz Fernández', 'Olumide', 'Chen', 'Wolfeschlegelsteinhausen', 'Eva', 'Kai']

interface SampleOptions {
  nodes: number
  /** How many nodes are partitioned from the rest after a minute. */
  isolated: number
  hasNames: boolean
}

/** Plays bots for a minute and a half, and returns the scene with the most messages of the next ten seconds. */
export function sampleMissionScene(mission: Mission, { nodes, isolated, hasNames }: SampleOptions): StageScene {
  const { min, max } = mission.setup.nodes
  const round = { seed: 1, nodes: Math.min(max, Math.max(min, nodes)), durationMs: 1_000, rules: 'good' } as const
  const { settings } = playHeadlessRound(mission, { ...round, chaos: 'none' }, () => {})
  const ids = nodeIds(settings.nodes)
  const observer = createClusterObserver(ids, mission)
  const sim = startSimulation({ mission, faults, sink: fact => observer.add([fact]) }, round.seed, settings)
  const params = { side: ids.slice(0, isolated) }
  if (isolated > 0) sim.submit({ kind: 'fault', atMs: 60_000, id: 'p', type: 'partition', params, durationMs: null })
  const scenes = Array.from({ length: 40 }, (_, index) => {
    const nowMs = 90_000 + index * 250
    sim.runUntil(nowMs)
    const badges = sim.world.nodes.map(({ self }) => mission.view.badge(self))
    const scene = observer.sceneAt(nowMs, badges, hasNames ? { nameOf: seat => NAMES[seat] ?? null } : {})
    return {
      ...scene,
      packets: scene.packets.filter(({ departMs, arriveMs }) => departMs <= nowMs && nowMs < arriveMs),
    }
  })
  return scenes.reduce((best, scene) => (scene.packets.length > best.packets.length ? scene : best))
}
