import { expect, test } from 'vitest'
import { buildActionPanel } from '#client/model/student/actions.ts'
import { computeHints } from '#client/model/student/hint.ts'
import { createPracticeRound } from '#client/solo/solo-game.ts'
import { groundTruthOf } from '#shared/debrief/truth.ts'
import { queueOf, pendingRequestCount } from '#shared/missions/sharding/protocol.ts'
import { CANVASES } from '#shared/sim/model/view/drawing.ts'
import { A, B, E, NO_SELECTION, sharding, startCluster } from './students.ts'

type Cluster = ReturnType<typeof startCluster>

const SHARD_0_HOT_SEED = 21

/** Returns the text on the screen of the student at `seat`. */
function screenOf({ self }: Cluster, seat: number): { prompt: string | null; drawing: string; hints: string[] } {
  const node = self(seat)
  const panel = buildActionPanel(sharding, node, 'L2', NO_SELECTION, null)
  return {
    prompt: panel.view.prompt,
    drawing: sharding.view.drawing!(node, CANVASES[0], null).summary,
    hints: computeHints(sharding, 'L2', node, panel),
  }
}

function waitUntil({ wait }: Cluster, condition: () => boolean): void {
  for (let seconds = 0; seconds < 200 && !condition(); seconds++) wait(1_000)
  expect(condition()).toBe(true)
}

test('the prompt, the hint and the debrief say that moving a single hot shard does not help', () => {
  const cluster = startCluster(5, SHARD_0_HOT_SEED, 'bot')
  const { sim, self, act } = cluster
  waitUntil(cluster, () =>
    [1, 2, 3, 4].every(seat => queueOf(self(A)).length > Math.max(2, queueOf(self(seat)).length)),
  )
  expect(screenOf(cluster, A)).toEqual({
    prompt: expect.stringContaining('only moves the queue'),
    drawing: expect.stringContaining('a replica or smaller shards'),
    hints: [expect.stringMatching(/^Keep your only shard/)],
  })
  expect(sharding.debrief.reviewer!.surprise(self(A), groundTruthOf(sim))?.headline[1]).toBe(
    'It needed a replica or a split.',
  )

  act(A, { kind: 'pick-shard', shardId: '0' })
  expect(screenOf(cluster, A).hints).toEqual([expect.stringMatching(/^Go back/)])
  for (const to of self(A).peers) {
    const moveShard = { kind: 'move-shard', to }
    expect(sharding.protocol.allows(self(A), { on: 'timer', name: 'move-draft', dueMs: 0 }, moveShard)).toBe(false)
    expect(sharding.debrief.reviewer!.review(self(A), moveShard, groundTruthOf(sim))).toMatchObject({
      actual: `It was your only shard: the queue only moved to ${to}.`,
      suitedActual: false,
    })
  }
})

test('the screen confirms an offer, reports its outcome and counts the requests for the incoming shard', () => {
  const cluster = startCluster()
  const { self, act, wait, moveShard } = cluster
  act(E, { kind: 'start-offer' })
  act(E, { kind: 'send-offer', to: 'B' })
  expect(screenOf(cluster, E).prompt).toBe('You offered help to B. It may send a shard.')
  wait(6_000)
  expect(screenOf(cluster, E).prompt).toBe('You offered help to B. No shard has arrived yet.')
  moveShard(3)
  waitUntil(cluster, () => self(E).requests.length > 0)
  expect(screenOf(cluster, E)).toMatchObject({
    prompt: 'Shard 3 is on its way to you.',
    drawing: expect.stringMatching(/shards\. \d waits? for a shard that you do not serve\.$/),
  })
})

test('the prompt describes an overload as past once the queue has shrunk', () => {
  const cluster = startCluster()
  const { self } = cluster
  waitUntil(cluster, () => self(B).memory.overloadedAtMs !== null && queueOf(self(B)).length === 1)
  expect(screenOf(cluster, B).prompt).toBe('Your queue was long a moment ago.')
})

test('a review gives both shard counts if the map of the node was stale', () => {
  const { sim, self, moveShard } = startCluster()
  const offer = { kind: 'send-offer', to: 'B' }
  moveShard(3)
  expect(sharding.debrief.reviewer!.review(self(A), offer, groundTruthOf(sim))?.actual).toContain(
    'B owned 4 shards (your map said 5)',
  )
})

test('the prompt and the review state the effect of a move on the queue, and that moves go one at a time', () => {
  const cluster = startCluster()
  const { sim, self, act } = cluster
  const shardIds = [1, 2, 3, 4, 5]
  const toE = { kind: 'move-shard', to: 'E' }
  waitUntil(cluster, () => queueOf(self(B)).length === 4)
  const coldShardId = shardIds.find(shardId => pendingRequestCount(self(B), shardId) === 0)!
  const queuedShardId = shardIds.find(shardId => pendingRequestCount(self(B), shardId) === 1)!
  act(B, { kind: 'pick-shard', shardId: String(queuedShardId) })
  expect(screenOf(cluster, B).prompt).toBe(`Move shard ${queuedShardId} to whom? Queue drops to 3.`)
  const relief = sharding.debrief.reviewer!.review(self(B), toE, groundTruthOf(sim))!

  act(B, { kind: 'cancel-draft' })
  act(B, { kind: 'pick-shard', shardId: String(coldShardId) })
  expect(screenOf(cluster, B)).toMatchObject({
    prompt: `Move shard ${coldShardId} to whom? Queue stays at 4.`,
    drawing: expect.stringContaining('helps only later'),
  })
  const noRelief = sharding.debrief.reviewer!.review(self(B), toE, groundTruthOf(sim))!
  expect(noRelief.actual).toContain('your queue stayed')
  expect(noRelief.weight).toBeLessThan(relief.weight)

  act(B, toE)
  expect(screenOf(cluster, B).prompt).toContain('One move at a time')
})

test('the student in solo practice starts with the most shards, in a cluster of any size', () => {
  for (let nodes = sharding.setup.nodes.min; nodes <= sharding.setup.nodes.max; nodes++) {
    const { settings } = createPracticeRound({
      mission: sharding,
      level: 'L2',
      nodes,
      minutes: 2,
      seed: 1,
      chaos: false,
      hidden: false,
    })
    const { self } = startCluster(nodes)
    const counts = settings.playedBy.map((_, seat) => self(seat).disk.shards.length)
    expect(counts[settings.playedBy.indexOf('student')]).toBe(Math.max(...counts))
  }
})
