// The coach of `sharding`: move a cold shard, wait for its acknowledgement, and recognise a duplicate.

import type { PlayText } from '#text/missions/sharding'
import type { CoachLesson, ScriptStep } from '../../../sim/model/view/play.ts'
import { PAUSE } from '../../kit/play.ts'
import { SHARD_IDS } from '../state.ts'
import type { ShardId, ShardingTypes } from '../state.ts'
import { drawPicture } from './board.ts'
import { knownPicture, withOwner, withPeer, withSlot } from './picture.ts'
import type { ShardPicture } from './picture.ts'

type Step = ScriptStep<ShardingTypes>
type Lesson = CoachLesson<ShardingTypes>

const HOT_SHARD = 1
const COLD_SHARD = 3
const INCOMING_SHARD = 6
/** The owner of each shard. Every peer has one, so the hot shard has nowhere to be alone. */
const OWNERS = ['A', 'A', 'A', 'A', 'B', 'B', 'B', 'C', 'D', 'E']
const ONE_REQUEST: Step = { afterMs: 3_000 }

/** Gives the node four shards, and the recent requests for them. */
const startWith = (recentShardIds: readonly ShardId[]): Step => ({
  set({ disk, memory, peers, clockMs }) {
    disk.map.owners = [...OWNERS]
    disk.highestEpochs = OWNERS.map(owner => (owner === 'A' ? 1 : 0))
    disk.shards = SHARD_IDS.filter(id => OWNERS[id] === 'A').map(shardId => ({ shardId, epoch: 1, values: {} }))
    memory.recentRequests = recentShardIds.map(shardId => ({ shardId, atMs: clockMs, redirectedTo: null }))
    memory.lastHeard = Object.fromEntries(peers.map(peer => [peer, clockMs]))
    memory.idleTimerStartedAtMs = clockMs
  },
})

const reads = (...shardIds: ShardId[]): Step[] => shardIds.map(id => ({ request: { kind: 'read', key: `${id}4` } }))

const overload: Step[] = [
  startWith([HOT_SHARD, HOT_SHARD, HOT_SHARD, 0, 0, 2]),
  ...reads(2, HOT_SHARD, HOT_SHARD, COLD_SHARD, HOT_SHARD, COLD_SHARD),
  ONE_REQUEST,
  { from: 'E', message: { kind: 'offer' } },
]
const acknowledgement: Step[] = [
  PAUSE,
  { from: 'E', message: { kind: 'move-ack', shardId: COLD_SHARD, epoch: 2 } },
  PAUSE,
  { act: { kind: 'delete-copy' } },
]
const incomingMove: Step = {
  from: 'B',
  message: { kind: 'move', shard: { shardId: INCOMING_SHARD, epoch: 2, values: { '64': 10 } } },
}

export function createCoachLessons(t: PlayText): Lesson[] {
  const riskOf =
    (change: (picture: ShardPicture, option: string) => ShardPicture): Lesson['drawRisk'] =>
    (self, context, option) =>
      drawPicture(change(knownPicture(self), option), context, t.board)
  const harmed = (picture: ShardPicture, shardId: ShardId, label: string) => ({ ...picture, harm: { shardId, label } })
  return [
    {
      script: overload,
      rightOption: 'move-coldest',
      sequel: [...acknowledgement, ONE_REQUEST, ONE_REQUEST],
      ...t.coach.rebalance,
      drawRisk: riskOf((picture, option) => {
        if (option === 'wait') {
          const later = [1, 2, 3].map(n => ({ request: -n, shardId: HOT_SHARD }))
          return harmed({ ...picture, queue: [...picture.queue, ...later] }, HOT_SHARD, t.harms.longQueue)
        }
        const moved = withPeer(withOwner(picture, HOT_SHARD, 'E'), 'E', { status: null, queueLength: 5 })
        return harmed(moved, HOT_SHARD, t.harms.movedQueue({ peer: 'E' }))
      }),
    },
    {
      script: [
        startWith([HOT_SHARD, HOT_SHARD, 0, 2]),
        { act: { kind: 'move-shard', shardId: String(COLD_SHARD), to: 'E' } },
        { request: { kind: 'write', key: `${COLD_SHARD}4`, value: 7 } },
      ],
      rightOption: 'wait',
      sequel: acknowledgement,
      ...t.coach.outgoing,
      drawRisk: riskOf((picture, option) =>
        option === 'keep-serving'
          ? harmed(
              withSlot(withOwner(picture, COLD_SHARD, 'E'), COLD_SHARD, { content: 'served-copy', load: 1 }),
              COLD_SHARD,
              t.harms.twoServers,
            )
          : harmed(withOwner(picture, COLD_SHARD, null), COLD_SHARD, t.harms.lostShard),
      ),
    },
    {
      script: [
        startWith([HOT_SHARD, 0, 2]),
        incomingMove,
        { act: { kind: 'install-shard', message: 1 } },
        { request: { kind: 'write', key: '64', value: 25 } },
        ONE_REQUEST,
        incomingMove,
      ],
      rightOption: 'ack-move',
      sequel: [PAUSE, ...reads(INCOMING_SHARD)],
      ...t.coach.duplicate,
      drawRisk: riskOf(picture => harmed(picture, INCOMING_SHARD, t.harms.lostWrite)),
    },
  ]
}
