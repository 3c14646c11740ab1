// The English text of the mission. Its shape defines `ShardingText`, which every translation must match.

import { formatSecondsWithUnit } from '../../i18n/format.ts'
import type { InvariantText } from '../../sim/model/invariant.ts'
import type { MissionRefusalFormatters } from '../../sim/model/mission.ts'
import type { ReplyCounts } from '../../sim/model/view/counterfactual.ts'
import type { DurationFormatter, Lesson } from '../../sim/model/view/screen.ts'
import type { TranslatedText } from '../kit/define-mission.ts'
import type { MissionFactText } from '../kit/view.ts'
import { LOST_SHARD_GRACE_MS, invariants } from './invariants.ts'
import type { InvariantId } from './invariants.ts'
import { english as play } from './play/en.ts'
import type { Message, Operation, Reply, ShardingFactTypes, ShardingTypes } from './state.ts'

const formatReplyCounts = ({ right, wrong }: ReplyCounts): string =>
  `${right} served right, ${wrong === 0 ? 'none' : wrong} wrong`
const formatWaiting = (count: number): string => (count === 0 ? 'nobody waited' : `${count} waited`)
const formatOwnership = (highestEpoch: number): string =>
  highestEpoch === 0 ? 'never had it' : `had epoch ${highestEpoch}`

const lesson: Lesson = {
  brief:
    'The data is cut into ten pieces, called shards. Each has one owner. A popular shard is hot: clients queue for it. Keep your queue short by moving shards to other nodes, and never lose one on the way.',
  ruleCard: {
    title: 'Sharding rules',
    rules: [
      {
        strong: 'Long queue? In this game, move a cold shard',
        rest: 'to a peer that asks for one or has fewer. Keep your last shard.',
      },
      { strong: 'Idle? Ask for a shard', rest: 'from the peer that seems busiest.' },
      {
        strong: 'Take over a shard',
        rest: 'if its epoch (move number) is higher than any you had. Otherwise only acknowledge it.',
      },
      { strong: 'Do not serve a shard that you have sent.', rest: 'The new owner’s copy would miss new writes.' },
      { strong: 'Reads and writes must stay linearizable', rest: 'across every migration.' },
      { strong: 'A node serves one request', rest: time => `every ${time('serviceTimeMs')}.` },
    ],
  },
  runbook: [
    {
      atMs: 0,
      cue: 'Replication puts the same keys on several nodes; sharding puts different keys on each. These shards are unbalanced: B has the most, and the last node has none.',
      question:
        'In this game, shards cannot be split. An overloaded node owns one hot shard and several cold ones. Which should it move to a peer?',
      answers: ['The hot shard', 'A cold shard', 'None: a move costs too much'],
    },
    {
      atMs: 10_000,
      cue: 'Drop one message in five. A retransmitted shard may arrive twice, and no node serves it while it moves. A real store would serve from the old owner, forward the later writes, and pause only to switch.',
      faultType: 'loss',
      question: 'A shard that you have already taken over arrives a second time. What do you do?',
      answers: ['Take it over again', 'Only acknowledge it', 'Ignore it'],
    },
    {
      atMs: 140_000,
      cue: 'Crash one node. Sharding adds capacity but no redundancy, so no replica can take over.',
      faultType: 'crash',
      question: 'What happens to the shards of a node that is down?',
      answers: ['They are lost', 'They are unavailable until it restarts', 'The other nodes serve them'],
    },
    {
      atMs: 200_000,
      cue: 'Drop messages again. The hot spot has moved, so a distribution that was balanced a minute ago may no longer be. Real balancers split or move hot key ranges.',
      faultType: 'loss',
    },
  ],
  questions: [
    {
      question:
        'Replication puts the same keys on several nodes. Which requests could a replica of the hot shard have taken off its owner?',
      facts: 'busiest',
      answers: ['Only reads', 'Only writes', 'Both', 'Neither'],
    },
    {
      question: 'In this game, who bears the cost of moving a shard?',
      facts: 'p95',
      answers: ['The clients of that shard, who wait', 'All clients equally', 'Nobody: the old owner keeps serving'],
    },
    {
      question:
        'Kafka divides a topic into partitions. Each has one leader, and an epoch that increases whenever the leader changes. What is the epoch for?',
      facts: 'no-old-owner',
      answers: ['To distinguish an old owner from the new one', 'To count requests', 'To find the hot shard'],
    },
    {
      question:
        'Dynamo uses consistent hashing: it places keys on a ring by their hash, and replicates each on the next few nodes. Which problem does that not solve?',
      facts: 'hops',
      answers: ['Many popular keys that are adjacent', 'One very popular key', 'An uneven initial distribution'],
    },
  ],
  glossary: {
    shard: 'A subset of the keys that has one owner. Here, it is all keys with the same first digit.',
    range: 'A run of adjacent keys, such as 30 to 39. Here, each shard is one key range.',
    sharding: 'Storing different keys on different nodes. It adds capacity but no redundancy.',
    owner: 'The only node that may serve a shard.',
    replica: 'A copy of a shard that another node keeps up to date.',
    replication:
      'Storing the same keys on several nodes. The data survives the loss of a node, but every replica must apply every write.',
    epoch: 'A number that increases each time a shard moves. The higher epoch identifies the more recent owner.',
    hot: 'Requested far more often than the rest. One hot shard can overload a node.',
    'hot spot':
      'A shard or node that gets far more than its share of the requests. Real balancers split or move hot key ranges.',
    cold: 'Rarely requested. This game moves cold shards, because it cannot split a hot one and every move stops its shard.',
    migration:
      'Moving a shard to a new owner. Real stores serve from the old owner during the copy, forward the later writes, and pause only to switch.',
    routing: 'Getting a request to the owner of its key. Here, a client asks any node, which redirects it by its map.',
    map: 'A node’s record of the owner and epoch of each shard. It may be out of date.',
    queue: 'The requests that are waiting for a node to serve them, in order of arrival.',
    redirect: 'To send a client to the node that owns its shard, according to your map.',
    acknowledge: 'To confirm with a MOVE_ACK message that a shard is on your disk. The sender then deletes its copy.',
    rebalancing: 'Moving shards so that all nodes have a similar load.',
    p95: 'The 95th percentile of latency: 95% of requests take at most this long.',
  },
}

const view = {
  shardList: (shards: readonly number[]): string =>
    shards.length === 0 ? 'no shard' : `${shards.length === 1 ? 'shard' : 'shards'} ${shards.join(' ')}`,
  statePanel: { shards: 'Your shards', queue: 'Queue' },
  moveCard: (peer: string, shard: number, epoch: number): string => `${peer} sends shard ${shard}, epoch ${epoch}`,
  ackCard: (peer: string, shard: number): string => `${peer} has shard ${shard}`,
  mapCard: (peer: string): string => `${peer} sends its map`,
  offerCard: (peer: string): string => `${peer} has room for a shard`,
  operation: (operation: Operation): string =>
    operation.kind === 'write' ? `write ${operation.key} = ${operation.value}` : `read ${operation.key}`,
  reply: (reply: Reply): string => (reply.kind === 'stored' ? `stored ${reply.key}` : `${reply.key} is ${reply.value}`),
}

const buttons = {
  shardField: 'Shard',
  moveShard: 'Move a shard',
  offerHelp: 'Ask for a shard',
  keepServing: (shard: number): string => `Still serve ${shard}`,
  warnTwoOwners: (to: string): string => `New writes would be missing from ${to}’s copy. Press again to serve anyway.`,
  takeOver: 'Take over',
  warnStaleCopy: 'You had this epoch already: newer writes would be lost. Press again to take it anyway.',
  acknowledgeOnly: 'Acknowledge only',
  warnLastCopy: 'You do not have it, and the sender will delete its copy. Press again to acknowledge anyway.',
  deleteCopy: 'Delete your copy',
  warnOnlyCopy: 'Yours may be the only copy. Press again to delete it anyway.',
  serve: 'Serve',
  redirect: 'Redirect',
  mergeMap: 'Update your map',
  resend: 'Send it again',
  sendMap: 'Send your map',
  overloadThreshold: 'Move at queue length',
}

const refusals: MissionRefusalFormatters<ShardingTypes['refusal']> = {
  busy: () => 'You are still serving a request.',
  'shard-not-owned': () => 'You do not have this shard.',
  'no-other-owner': () => 'No other node is known to serve this shard.',
  'move-in-progress': () => 'Another shard is still moving.',
  'no-such-move': () => 'No such move is in progress.',
}

const invariantText: Record<InvariantId, InvariantText> = {
  // The shared text recommends majority quorums, which this protocol does not have.
  linearizable: {
    ...invariants.linearizable,
    prevention: 'Accept no write that the next owner will not receive, and never replace a shard with an older copy.',
  },
  'one-owner': {
    name: 'One owner per epoch',
    statement: 'A shard has one owner in each epoch.',
    prevention: 'Move only a shard that you own, and take one over only in a higher epoch than you have owned it in.',
    sentence: values =>
      `${values['first']} and ${values['second']} both owned shard ${values['shardId']} in epoch ${values['epoch']}.`,
  },
  'no-old-owner': {
    name: 'No stale owner',
    statement: 'Once the new owner of a shard has answered, no earlier owner does.',
    prevention: 'Stop serving a shard before you send it, and never take over an old copy.',
    sentence: values =>
      `A client got an answer from ${values['node']}’s old copy of shard ${values['shardId']} (epoch ${values['epoch']}), after ${values['newerOwner']} had answered in epoch ${values['newerEpoch']}.`,
  },
  'no-lost-range': {
    name: 'No lost shard',
    statement: 'No shard is lost in a move: it is always on some disk.',
    prevention: 'Keep your copy until the new owner acknowledges it, and persist a shard before you acknowledge it.',
    sentence: values =>
      `Clients lost access to shard ${values['shardId']}: ${formatSecondsWithUnit(LOST_SHARD_GRACE_MS)} after ${values['node']} deleted its copy, no other node had taken it over.`,
  },
}

function describeMessage(message: Message): string {
  switch (message.kind) {
    case 'move':
      return `shard ${message.shard.shardId} (epoch ${message.shard.epoch})`
    case 'move-ack':
      return `an acknowledgement of shard ${message.shardId} (epoch ${message.epoch})`
    case 'shard-map':
      return 'a shard map'
    case 'offer':
      return 'an offer of help'
  }
}

const facts: MissionFactText<ShardingFactTypes> = {
  acted(node, action) {
    switch (action.kind) {
      case 'serve':
        return `${node} serves a client.`
      case 'redirect':
        return `${node} redirects a client to the owner on its map.`
      case 'move-shard':
        return `${node} stops serving shard ${action.shardId} and moves it to ${action.to}.`
      case 'send-offer':
        return `${node} offers help to ${action.to}.`
      case 'keep-serving':
        return `${node} keeps serving shard ${action.shardId} without forwarding its writes to ${action.to}.`
      case 'install-shard':
        return `${node} takes over shard ${action.shardId} in epoch ${action.epoch}.`
      case 'ack-move':
        return `${node} acknowledges shard ${action.shardId} in epoch ${action.epoch} without installing it.`
      case 'delete-copy':
        return `${node} deletes its old copy.`
      case 'delete-copy-early':
        return `${node} deletes its copy of shard ${action.shardId} without waiting for an acknowledgement.`
      case 'merge-map':
        return `${node} updates its map.`
      case 'resend-move':
        return `${node} retransmits the shard.`
      case 'gossip-map':
        return `${node} sends its map to all peers.`
      case 'set-overload-threshold':
        return `${node} will now move a shard when its queue length reaches ${action.overloadThreshold}.`
    }
  },
  sent: (from, to, message) => `${from} sends ${to} ${describeMessage(message)}.`,
  delivered: (to, from, message) => `${to} receives ${describeMessage(message)} from ${from}.`,
  timerFired: (node, timer) =>
    ({
      service: `${node} is ready for the next request.`,
      rebalance: `${node} may have more than its share of the load.`,
      idle: `${node} has spare capacity.`,
      'resend-move': `${node} has no acknowledgement of the shard that it sent.`,
      gossip: `${node} is due to send its map.`,
    })[timer] ?? null,
}

const evidence = {
  stored: (node: string, shardList: string): string => `${node} persists that it owns ${shardList}.`,
  owns: (node: string, shard: number, epoch: number): string =>
    `${node}’s disk says that ${node} owns shard ${shard} in epoch ${epoch}.`,
  lacks: (node: string, shard: number): string => `${node}’s disk no longer holds any copy of shard ${shard}.`,
  replied: (node: string, client: number, shard: number, epoch: number, reply: string): string =>
    `${node} answers client ${client} from its copy of shard ${shard} in epoch ${epoch}: ${reply}.`,
}

const wrongMoves = {
  'keep-serving': (node: string, shard: number, to: string): string =>
    `${node} kept serving shard ${shard} after sending it to ${to}, without forwarding the later writes.`,
  'delete-copy-early': (node: string, shard: number, to: string): string =>
    `${node} deleted its copy of shard ${shard} before ${to} had acknowledged it.`,
  'install-shard': (node: string, shard: number, epoch: number, ownedEpoch: number): string =>
    `${node} installed an old copy of shard ${shard} from epoch ${epoch}, although it had already owned the shard in ${ownedEpoch === epoch ? 'that epoch' : `epoch ${ownedEpoch}`}.`,
  'ack-move': (node: string, shard: number, epoch: number): string =>
    `${node} acknowledged shard ${shard} in epoch ${epoch} without storing it, which told the sender to delete the only copy.`,
}

const debrief = {
  bets: {
    noYes: ['No', 'Yes'],
    arrived: (peer: string, shard: number): string => `Has ${peer} taken shard ${shard} over yet?`,
    queueLength: (peer: string): string => `How many clients are in the queue of ${peer}?`,
    queueLengthAnswers: ['None', '1 or 2', '3 or more'],
    map: 'Is your map right about all ten shards?',
  },
  actual: {
    queue: (node: string, count: number): string => `At ${node}, ${formatWaiting(count)}.`,
    notArrived: (node: string): string => `${node} did not have it yet.`,
    heldBy: (node: string): string => `${node} had it.`,
    mapCorrect: 'No shard was with another owner.',
    mapStale: (shard: number, ownerOnMap: string, owner: string): string =>
      `Shard ${shard} was at ${owner}, not at ${ownerOnMap}.`,
  },
  botLog: {
    move: (shard: number, to: string): string => `I move shard ${shard} to ${to}.`,
    keepServing: (shard: number): string => `Shard ${shard} is on its way. I serve it, and forward no writes.`,
    deleteCopy: (shard: number, hasArrived: boolean): string =>
      `Shard ${shard} ${hasArrived ? 'has arrived' : 'is sent'}. I delete my copy.`,
    'install-shard': (shard: number, epoch: number, highestEpoch: number): string =>
      `Shard ${shard} comes in epoch ${epoch}. I ${formatOwnership(highestEpoch)}. I take it over.`,
    'ack-move': (shard: number, epoch: number, highestEpoch: number): string =>
      `Shard ${shard} comes in epoch ${epoch}. I ${formatOwnership(highestEpoch)}. I only acknowledge it.`,
    keepAll: (shards: number): string => `My queue is long. I keep my ${shards} shards.`,
  },
}

export const english = {
  title: 'Shard or replicate?',
  lesson,
  view,
  play,
  buttons,
  refusals,
  counterfactual: {
    question: 'What would replication have changed?',
    answer: (round: ReplyCounts, fork: ReplyCounts): string =>
      `As played: ${formatReplyCounts(round)}. Played again by bots that replicate the hot shard instead of moving any: ${formatReplyCounts(fork)}. ${
        fork.wrong > 0
          ? 'A replica shares the reads, but it lags, and each write is done twice.'
          : 'A replica shares the reads, but each write is done twice.'
      }`,
  },
  misconceptions: {
    'no-forwarding': 'I keep serving a shard while it moves. I have sent a copy, so I need not forward later writes.',
    'take-again': 'The same shard twice? Taking it again can do no harm.',
    'old-copy-will-do': 'I do not have this shard, so any copy of it is better than none.',
    'send-once': 'I have sent the shard, so I no longer need my copy.',
    'keeps-all': 'Moving costs time. I keep what I have.',
  },
  rules: {
    'merge-map': 'Merge each map that you receive: for every shard, the higher epoch wins.',
    'install-shard': 'Take over a shard if its epoch is higher than any in which you have owned it.',
    'ack-move': 'If you have already owned a shard in its epoch or a later one, acknowledge it without installing it.',
    'delete-copy': 'Delete your copy when the new owner acknowledges the shard.',
    serve: (time: DurationFormatter) => `Serve your queue in order, one request every ${time('serviceTimeMs')}.`,
    redirect: 'Redirect clients to the owner of their shard.',
    'move-shard':
      'If your queue is long, or a peer with far fewer shards offers help, move a cold shard, but never your last one. Send it to a peer that offered help, or else to the least busy one.',
    'send-offer': (time: DurationFormatter) =>
      `If no request has had to queue for ${time('idleAfterMs')}, offer help to the peer that seems busiest.`,
    'resend-move': (time: DurationFormatter) =>
      `Retransmit a shard every ${time('moveRetryMs')} until its new owner acknowledges it.`,
    'gossip-map': (time: DurationFormatter) => `Send your map to all peers every ${time('gossipIntervalMs')}.`,
  },
  messageLabels: { move: 'shard', 'move-ack': 'ack', 'shard-map': 'shard map', offer: 'offer' },
  invariants: invariantText,
  facts,
  evidence,
  wrongMoves,
  debrief,
  metrics: {
    p95: 'Latency (p95)',
    busiest: 'Busiest node’s share',
    hops: 'Redirects per request',
    recovery: 'Shard recovery time',
  },
}

/** The text of the mission in any language. */
export type ShardingText = TranslatedText<typeof english>
