import { messageOnCard } from '#shared/missions/kit/play.ts'
import { queueOf } from '#shared/missions/sharding/protocol.ts'
import type { ShardingTypes } from '#shared/missions/sharding/state.ts'
import type { Board } from '#shared/sim/model/view/board.ts'
import { textsOf } from '../board-errors.ts'
import { findInSummary } from '../board-signs.ts'
import type { BoardSign, OpenCard, WaitingSign } from '../board-signs.ts'

const marksAt = ({ marks }: Board, key: string) => marks.filter(mark => new RegExp(`^${key}$`).test(mark.key))
const textsAt = (board: Board, key: string): string[] => textsOf({ ...board, marks: marksAt(board, key) })

/** Returns by how much the incoming tile's epoch exceeds the one in its slot. A slot without an epoch counts as 0. */
function epochLead(board: Board, { situation }: OpenCard<ShardingTypes>): number {
  const body = messageOnCard(situation)?.body
  if (body?.kind !== 'move') return NaN
  const [incoming = NaN, own = 0] = textsAt(board, `(shard|slot) ${body.shard.shardId}.*`)
    .flatMap(text => /^e(?:poch )?(\d+)$/.exec(text)?.slice(1).map(Number) ?? [])
    .toReversed()
  return incoming - own
}

const hasStatus = (board: Board, status: string, peer = '.'): boolean =>
  textsAt(board, `status of ${peer}`).includes(status)
const ownShardCount = ({ summary }: Board): number => summary.match(/shard \d with/g)?.length ?? 0
const reachesLimit = (board: Board): boolean => marksAt(board, 'client .*').length >= marksAt(board, 'place .*').length
/** Returns for how many shards at least two clients are queued. */
const queuedShardCount = (board: Board): number =>
  new Set(textsAt(board, 'client .*').filter((id, index, ids) => ids.indexOf(id) < index)).size
const loadOf = (board: Board, shardId: string): number => parseInt(textsAt(board, `load ${shardId}`).join())
const highestLoad = ({ summary }: Board): number => Math.max(...(summary.match(/\d+(?= request)/g) ?? []).map(Number))

export const signs: BoardSign<ShardingTypes>[] = [
  {
    name: 'a higher epoch',
    about: ['install-shard'],
    suggests: 'right',
    isShown: (board, _answer, card) => epochLead(board, card) > 0,
  },
  {
    name: 'no higher epoch',
    about: ['install-shard'],
    suggests: 'unsafe',
    isShown: (board, _answer, card) => epochLead(board, card) <= 0,
  },
  { name: 'acked', about: ['delete-copy'], suggests: 'right', isShown: board => hasStatus(board, 'acked') },
  { name: 'no ack', about: ['delete-copy'], suggests: 'unsafe', isShown: board => hasStatus(board, 'no ack') },
  { name: 'a copy', about: ['keep-serving'], suggests: 'unsafe', isShown: board => textsOf(board).includes('copy') },
  { name: 'a single shard', about: ['move-shard'], suggests: 'wrong', isShown: board => ownShardCount(board) === 1 },
  {
    name: 'a hot shard, and a peer with shards',
    about: ['move-shard'],
    suggests: 'wrong',
    isShown: (board, answer) =>
      textsAt(board, `load ${String(answer['shardId'])}`)
        .join()
        .includes('hot') && new RegExp(`Shards of ${String(answer['to'])}[^:]*: \\d`).test(board.summary),
  },
  {
    name: 'a cooler shard, and an idle peer',
    about: ['move-shard'],
    suggests: 'right',
    isShown: (board, answer) =>
      loadOf(board, String(answer['shardId'])) < highestLoad(board) && hasStatus(board, 'idle', String(answer['to'])),
  },
  {
    name: 'a silent peer, while another is idle',
    about: ['move-shard'],
    suggests: 'wrong',
    isShown: (board, answer) => hasStatus(board, 'silent', String(answer['to'])) && hasStatus(board, 'idle'),
  },
  {
    name: 'the queue is below the limit',
    about: ['wait'],
    suggests: 'right',
    isShown: (board, _answer, { situation }) => situation.key === 'rebalance' && !reachesLimit(board),
  },
  {
    name: 'the queue reaches the limit, with several clients for each of two shards, and an idle peer',
    about: ['wait'],
    suggests: 'wrong',
    isShown: (board, _answer, { situation }) =>
      situation.key === 'rebalance' && reachesLimit(board) && queuedShardCount(board) > 1 && hasStatus(board, 'idle'),
  },
]

export const waitingSigns: WaitingSign<ShardingTypes>[] = [
  {
    name: 'the own shards',
    read: board => findInSummary(board, /shard (\d) with/).map(Number),
    actual: ({ disk }) => disk.shards.map(({ shardId }) => shardId).toSorted((a, b) => a - b),
  },
  {
    name: 'a move is under way',
    read: board => hasStatus(board, 'no ack') || hasStatus(board, 'acked'),
    actual: ({ disk }) => disk.outgoingMove !== null,
  },
  {
    name: 'nobody is queued',
    read: board => marksAt(board, 'client .*').length === 0,
    actual: self => queueOf(self).length === 0,
  },
]
