import { expect, test } from 'vitest'
import { KnownScene } from '#client/model/replay/known-scene.ts'
import { buildReplayRound } from '#client/model/replay/replay.ts'
import type { ReplayRound } from '#client/model/replay/replay.ts'
import { recordHeadlessRound } from '#shared/recording/play-headless.ts'
import { CausalHistory } from '#shared/analysis/causality/causal-past.ts'
import { createReplayCursor } from '#shared/recording/cursor.ts'
import { missions } from '#shared/missions/index.ts'
import { drawBetween } from '#shared/sim/engine/random.ts'
import type { FactNo } from '#shared/sim/model/types.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import { sampleSize } from '../../../helpers/sample-sizes.ts'
import { causalPast } from '../../../shared/sim/causal-past.ts'
import { sampleMissions } from '../../../helpers/missions.ts'
import { replay } from '../../../helpers/recordings.ts'

const createRound = (id: string, seed: number): ReplayRound =>
  runToCompletion(
    buildReplayRound(
      replay(
        recordHeadlessRound(missions[id]!, {
          seed,
          nodes: 5,
          durationMs: 180_000,
          rules: 'good',
          chaos: 'random',
          level: 'L2',
        }),
      ),
    ),
  )

/** Returns a node's causal past as of fact `until`, by searching the causal graph. */
function causalPastOf({ replayed: { facts } }: ReplayRound, node: string, until: FactNo): Set<FactNo> {
  const last = facts.slice(0, until + 1).findLast(fact => fact.node === node)
  return last === undefined ? new Set() : causalPast(facts, last.n)
}

const MOMENTS = sampleSize({ test: 15, soak: 30 })

test.each(sampleMissions('election'))(
  `$id: greys out exactly what lies outside the node's causal past, at ${MOMENTS} moments`,
  { tags: 'slow' },
  ({ id }) => {
    const round = createRound(id, 7)
    const {
      facts,
      recording: {
        header: { nodes },
      },
    } = round.replayed
    const knownScene = new KnownScene(round, new CausalHistory(facts, nodes))
    const cursor = createReplayCursor(round.replayed)
    const appearanceAt = (atMs: number, node: string): string => {
      const { fill, isLeader, badge, state } = round.observer
        .nodesAt(atMs, cursor.at(atMs).badges, {})
        .find(candidate => candidate.id === node)!
      return JSON.stringify([fill, isLeader, badge, state])
    }
    const counts = { lit: 0, grey: 0, litPackets: 0, greyPackets: 0 }
    for (let n = 0; n < MOMENTS; n++) {
      const until = drawBetween(1, 'moment', n, 0, 0, facts.length - 1)
      const viewer = nodes[n % nodes.length]!
      const atMs = facts[until]!.atMs
      const past = causalPastOf(round, viewer, until)
      const scene = knownScene.at(round.observer.sceneAt(atMs, cursor.at(atMs).badges, {}), viewer, until)
      for (const node of scene.nodes) {
        const latest = facts.findLast(fact => fact.node === node.id && past.has(fact.n))
        const isKnown =
          node.id === viewer ||
          (latest !== undefined && appearanceAt(latest.atMs, node.id) === appearanceAt(atMs, node.id))
        expect(node.unknown === true, `${viewer} of ${node.id} at fact ${until}`).toBe(!isKnown)
        counts[isKnown ? 'lit' : 'grey']++
      }
      for (const packet of scene.packets) {
        const isKnown = past.has(Number.parseInt(packet.key, 10))
        expect(packet.unknown === true, `${viewer} of packet ${packet.key} at fact ${until}`).toBe(!isKnown)
        counts[isKnown ? 'litPackets' : 'greyPackets']++
      }
      expect(scene.partitions.every(partition => partition.unknown === true)).toBe(true)
    }
    expect(Object.entries(counts).filter(([, count]) => count === 0)).toEqual([])
  },
)
