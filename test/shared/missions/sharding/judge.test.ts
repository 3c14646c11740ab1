import { describe, expect, test } from 'vitest'
import { judge } from '#shared/missions/sharding/protocol.ts'
import { initialState, timings } from '#shared/missions/sharding/state.ts'
import type { Action, Self } from '#shared/missions/sharding/state.ts'

/** Returns a node with requests queued for `keys`. A owns shard 0, B 1 to 5, C 6 and 7, and silent D the rest. */
function node(id: string, keys: string[] = []): Self {
  const peers = [...'ABCDE'].filter(peer => peer !== id)
  const { disk, memory } = initialState({
    id,
    peers,
    clockMs: 0,
    timings: timings('L2'),
    restarted: false,
    rng: { between: () => 0 },
  })
  memory.lastHeard = { A: 0, B: 0, C: 0, E: 0 }
  memory.overloadedAtMs = keys.length >= disk.overloadThreshold ? 0 : null
  const requests = keys.map((key, n) => ({
    n,
    operation: { kind: 'read' as const, key },
    atMs: 0,
    deadlineAtMs: 20_000,
  }))
  return { id, peers, clockMs: 10_000, disk, memory, inbox: [], requests, timings: timings('L2') }
}

/** Returns node C, which is sending shard 7 to E and has a MOVE of `shardId` in its inbox. */
function migrating(shardId: number, epoch: number): Self {
  const self = node('C')
  self.disk.outgoingMove = { shard: self.disk.shards.pop()!, to: 'E', isServed: false }
  const shard = { shardId, epoch, values: {} }
  self.inbox.push({ n: 1, from: 'B', body: { kind: 'move', shard }, atMs: 0, handled: false })
  return self
}

/** Returns node C, whose map shows two shards at every node. */
function balanced(): Self {
  const self = node('C')
  self.disk.map.owners = [...'AABBEECCDD']
  return self
}

const overloaded = node('B', ['10', '11', '12', '13', '30', '31'])
const move = (shardId: string, to: string): Action => ({ kind: 'move-shard', shardId, to })
const offer = (to: string): Action => ({ kind: 'send-offer', to })
const judgeAt = (self: Self, action: Action | 'nothing', name = 'rebalance') =>
  judge(self, { on: 'timer', name, dueMs: 0 }, action)

describe('judge', () => {
  test('finds no mistake in moving a cold shard, installing a new epoch or acknowledging an old one', () => {
    expect(judgeAt(overloaded, move('3', 'E'))).toBeNull()
    expect(judgeAt(migrating(3, 2), { kind: 'install-shard', message: 1 })).toBeNull()
    expect(judgeAt(migrating(6, 1), { kind: 'ack-move', message: 1 })).toBeNull()
  })

  test.each([
    ['servedAfterMove', migrating(3, 2), { kind: 'keep-serving' }, { shardId: 7, peer: 'E' }],
    ['earlyDelete', migrating(3, 2), { kind: 'delete-copy' }, { shardId: 7, peer: 'E' }],
    ['staleInstall', migrating(6, 1), { kind: 'install-shard', message: 1 }, { ownedEpoch: 1, isUnchanged: true }],
    ['ackWithoutInstall', migrating(3, 2), { kind: 'ack-move', message: 1 }, { shardId: 3, peer: 'B', epoch: 2 }],
  ] as const)('finds the unsafe mistake %s', (code, self, action, values) => {
    expect(judgeAt(self, action)).toMatchObject({ code, severity: 'unsafe', values })
  })

  test.each([
    ['movedOnlyShard', node('A'), move('0', 'E')],
    ['needlessMove', balanced(), move('6', 'E')],
    ['movedHotShard', overloaded, move('1', 'A')],
    ['moveToSilentPeer', overloaded, move('3', 'D')],
    ['moveToBusyPeer', node('C'), move('6', 'B')],
    ['offerWhileOverloaded', overloaded, offer('C')],
    ['offerToSilentPeer', node('E'), offer('D')],
    ['needlessOffer', node('E'), offer('A')],
    ['needless', node('E'), { kind: 'keep-serving' }],
    ['needless', node('E'), { kind: 'ack-move', message: 1 }],
  ] as const)('finds the wasteful mistake %s', (code, self, action) => {
    expect(judgeAt(self, action)).toMatchObject({ code, severity: 'wasteful' })
  })

  test('names what a waiting node should have done', () => {
    const recipient = migrating(3, 2)
    expect(judgeAt(overloaded, 'nothing')?.code).toBe('missedRebalance')
    expect(judgeAt(node('E'), 'nothing', 'idle')?.code).toBe('missedOffer')
    expect(judge(recipient, { on: 'message', message: recipient.inbox[0]! }, 'nothing')?.code).toBe('delay')
  })
})
