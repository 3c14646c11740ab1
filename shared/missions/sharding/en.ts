// The English text of the mission. Its shape defines `ShardingText`, which every translation must match.

import { formatSecondsWithUnit } from '../../i18n/format.ts'
import type { InvariantText } from '../../sim/model/invariant.ts'
import type { MissionRefusalFormatters } from '../../sim/model/mission.ts'
import type { ReplyCounts } from '../../sim/model/view/counterfactual.ts'
import type { DurationFormatter, Lesson } from '../../sim/model/view/screen.ts'
import type { TranslatedText } from '../kit/define-mission.ts'
import type { FactText } from '../kit/view.ts'
import { GRACE_MS, invariants } from './invariants.ts'
import type { InvariantId } from './invariants.ts'
import type { Message, Operation, Reply, Sharding } from './state.ts'

const formatTimes = (count: number): string => (count === 1 ? 'once' : count === 2 ? 'twice' : `${count} times`)
const formatReplyCounts = ({ right, wrong }: ReplyCounts): string =>
  `${right} served right, ${wrong === 0 ? 'none' : wrong} wrong`
const formatShardCount = (count: number): string => (count === 1 ? '1 range' : `${count} ranges`)
const formatWaiting = (count: number): string => (count === 0 ? 'nobody waited' : `${count} waited`)
const formatOwnership = (highestEpoch: number): string =>
  highestEpoch === 0 ? 'never had it' : `had epoch ${highestEpoch}`

const lesson: Lesson = {
  brief:
    'The keys 00 to 99 are split into ten ranges. Each range has one owner, and its desk serves one client at a time. Some nodes own too much, and one range turns hot. Is your line long? Give a range away. Is your desk free? Offer help. But a range that moves is served by nobody.',
  ruleCard: {
    title: 'Rules of the ranges',
    rules: [
      { strong: 'Long line? Give a cool range', rest: 'to a peer with room. A hot range only moves the crowd.' },
      { strong: 'Free desk? Offer help', rest: 'to the peer that seems busiest.' },
      { strong: 'Take over only a new epoch.', rest: 'To an old copy just say “have”.' },
      { strong: 'Each range has one owner.', rest: 'Do not serve a range that you gave away.' },
      { strong: 'A desk serves one', rest: time => `customer in ${time('serviceTimeMs')}.` },
    ],
  },
  runbook: [
    {
      atMs: 0,
      cue: 'Copying repeats the same keys; splitting divides them. Here they are split, and badly: B has most, the last node none.',
      question: 'One range is hot, and its owner has others too. Which one should it give away?',
      answers: ['The hot one', 'A cool one', 'None: moving costs too much'],
    },
    {
      atMs: 10_000,
      cue: 'Lose one letter in five. A range that is sent again arrives twice, and nobody serves it while it travels.',
      faultType: 'loss',
      question: 'A range that you took over comes a second time. What do you do?',
      answers: ['Take it over again', 'Only say “have”', 'Nothing'],
    },
    {
      atMs: 140_000,
      cue: 'Crash one node. Splitting gives room, not safety: there is no copy to ask.',
      faultType: 'crash',
      question: 'What happens to the ranges of a node that is down?',
      answers: ['They are lost', 'They are away until it is back', 'The others serve them'],
    },
    {
      atMs: 200_000,
      cue: 'Lose letters again. The heat has moved on: a split that was good a minute ago is not good now.',
      faultType: 'loss',
    },
  ],
  questions: [
    {
      question:
        'Copying repeats the same keys; splitting divides them. What would a copy of the hot range have spared its owner?',
      facts: 'busiest',
      answers: ['Reads', 'Writes', 'Both', 'Nothing'],
    },
    {
      question: 'Who paid for a move, and with what?',
      facts: 'p95',
      answers: ['Its clients, who waited', 'All clients alike', 'Nobody: the old owner serves on'],
    },
    {
      question:
        'Kafka splits a topic into partitions, each with one leader, whose epoch grows with every change. What is the epoch for?',
      facts: 'no-old-owner',
      answers: ['To tell an old owner from the new', 'To count the requests', 'To find the hot range'],
    },
    {
      question:
        'Dynamo spreads keys over a ring by their hash, and copies each to the next few nodes. What does the hash not help against?',
      facts: 'hops',
      answers: ['Many popular keys side by side', 'One very popular key', 'An uneven first split'],
    },
  ],
  glossary: {
    range: 'Keys that lie side by side, and have one owner. Also called a shard or a partition.',
    sharding: 'Splitting: each node has other keys. It gives room, not safety.',
    replication:
      'Copying: several nodes have the same keys. It survives a crash, but each write is done several times.',
    epoch: 'A number that grows each time a range moves. The higher one is right.',
    hot: 'Asked for far more often than the rest. One hot range can fill a whole node.',
    map: 'Who owns which range, as far as a node has heard.',
    rebalancing: 'Moving ranges so that all nodes have about as much to do.',
  },
}

const view = {
  role: (shards: number): string => `owns ${formatShardCount(shards)}`,
  shardList: (shards: readonly number[]): string =>
    shards.length === 0 ? 'no range' : `${shards.length === 1 ? 'range' : 'ranges'} ${shards.join(' ')}`,
  statePanel: { shards: 'Your ranges', queue: 'In line' },
  chooseRecipient: (shard: number): string => `Give range ${shard} to whom?`,
  queueUnchanged: (queueLength: number): string => `Line stays at ${queueLength}.`,
  queueShrinks: (queueLength: number): string => `Line drops to ${queueLength}.`,
  confirmOnlyShard: (shard: number): string => `Range ${shard} is all you have. Give it, or go back?`,
  hotSpot: 'Your only range is hot. A move only moves the line.',
  keepOnlyShard:
    'Keep your only range: at any desk its line is as long, and nobody serves it on the way. Only a copy or a finer split would help, and you have neither here.',
  goBack: 'Go back.',
  offerSent: (peer: string): string => `You offered help to ${peer}. It may send a range.`,
  offerUnanswered: (peer: string): string => `You offered help to ${peer}. No range has come yet.`,
  chooseOfferRecipient: 'Offer help to whom? Who seems busiest?',
  moveInProgress: (shard: number, to: string): string => `Range ${shard} is on its way to ${to}. One move at a time.`,
  hotShard: (shard: number, load: number, totalLoad: number): string =>
    `Range ${shard} is hot: ${load} of ${totalLoad} clients.`,
  overloaded: 'Your desk does not keep up.',
  recentlyOverloaded: 'Your line was long a moment ago.',
  offerReceived: (peer: string): string => `${peer} offers help.`,
  noShards: 'You own no range, so your desk is free.',
  idle: 'Your desk has room.',
  keepingUp: 'Your desk keeps up.',
  moveCard: (peer: string, shard: number, epoch: number): string => `${peer} sends range ${shard}, epoch ${epoch}`,
  highestEpoch: (epoch: number): string => (epoch === 0 ? 'You never had it.' : `You took it over in epoch ${epoch}.`),
  finishDraftFirst: 'First choose a peer below, or go back.',
  ackCard: (peer: string, shard: number): string => `${peer} has range ${shard}`,
  mapCard: (peer: string): string => `${peer} sends its map`,
  offerCard: (peer: string): string => `${peer} has room for a range`,
  operation: (operation: Operation): string =>
    operation.kind === 'write' ? `write ${operation.key} = ${operation.value}` : `read ${operation.key}`,
  queuePosition: (shard: number, position: number): string => `Range ${shard}. Place ${position} in your line.`,
  ownedElsewhere: (shard: number, owner: string): string => `Your map has range ${shard} at ${owner}.`,
  outgoing: (shard: number, to: string): string => `Range ${shard} has left. ${to} may have it, or not yet.`,
  incoming: (shard: number): string => `Range ${shard} is on its way to you.`,
  reply: (reply: Reply): string => (reply.kind === 'stored' ? `stored ${reply.key}` : `${reply.key} is ${reply.value}`),
}

const drawing = {
  title: 'Keys 00 to 99, ten ranges',
  legend: (ms: number): string => `stacks: clients in ${formatSecondsWithUnit(ms)}`,
  owned: 'yours',
  picked: 'to ?',
  outgoing: 'sent',
  incoming: 'comes',
  awaitingAck: (to: string, count: number): string => `sent to ${to} ${formatTimes(count)}, no word yet`,
  queue: (queueLength: number, ms: number): string => `Your desk: ${queueLength} in line, ${formatSecondsWithUnit(ms)}`,
  emptyQueue: 'Nobody waits at your desk',
  unservable: (count: number): string => `${count} ${count === 1 ? 'waits' : 'wait'} for a range that you do not serve`,
  helpsLater: (shard: number): string => `Nobody waits for range ${shard}: giving it helps only later`,
  delaysClients: (shard: number): string => `Customers of range ${shard} wait until it has arrived`,
  movesHotShard: (shard: number): string => `Range ${shard} is hot: it may fill the next desk too`,
  hotSpotRemedy: 'Only a copy or a finer split would help',
  summary: (loads: readonly { shard: number; load: number }[]): string =>
    loads.length === 0
      ? 'You own none of the ten ranges.'
      : `You own ${loads.map(({ shard, load }) => `range ${shard}, asked ${formatTimes(load)}`).join('; ')}.`,
}

const buttons = {
  shardField: 'Range',
  pickShard: 'Give a range',
  shardOption: (shard: number): string => `Give ${shard}`,
  onlyShard: 'your only one',
  queued: (count: number): string => `${count} in line`,
  sendShard: 'Hand it over',
  to: (peer: string): string => `to ${peer}`,
  peerLoad: (shards: number, hasOffered: boolean): string => (hasOffered ? 'offers help' : formatShardCount(shards)),
  redirected: (count: number): string => `${count} sent there`,
  silent: 'silent',
  offerHelp: 'Offer help',
  requestsShard: 'ask for a range',
  sendOffer: 'Send the offer',
  cancel: 'Back',
  keepServing: (shard: number): string => `Still serve ${shard}`,
  fromOldCopy: 'from old copy',
  warnTwoOwners: (to: string): string => `${to} will never see these writes. Press again to serve anyway.`,
  takeOver: 'Take over',
  andServe: 'and serve it',
  warnStaleCopy: 'You had this epoch already: newer writes would be lost. Press again to take it anyway.',
  acknowledgeOnly: 'Only say “have”',
  installsNothing: 'take nothing',
  warnLastCopy: 'You do not have it, and the sender will throw its copy away. Press again to say it anyway.',
  deleteCopy: 'Drop your copy',
  endsMove: 'the move is over',
  serve: 'Serve',
  serviceTime: (ms: number): string => `takes ${formatSecondsWithUnit(ms)}`,
  redirect: 'Send on',
  mergeMap: 'Update your map',
  higherEpochWins: 'the higher epoch wins',
  resend: 'Send it again',
  sendMap: 'Send your map',
  toAll: 'to all',
  overloadThreshold: 'Give at a line of',
}

const refusals: MissionRefusalFormatters<Sharding['refusal']> = {
  'desk-busy': () => 'Your desk is still busy.',
  'not-here': () => 'You do not have this range.',
  'no-other-owner': () => 'No other node is known to serve this range.',
  'one-at-a-time': () => 'One range is still on its way.',
  'nothing-in-hand': () => 'First say what you want to give or offer.',
  'nothing-leaves': () => 'No such range is on its way.',
}

const invariantText: Record<InvariantId, InvariantText> = {
  // The shared invariant brings its English text.
  linearizable: invariants.linearizable,
  'one-owner': {
    statement: 'A range has one owner in each epoch.',
    prevention: 'Give away only what you own, and take over only an epoch that you never had.',
    sentence: values =>
      `${values['first']} and ${values['second']} both owned range ${values['range']} in epoch ${values['epoch']}.`,
  },
  'no-old-owner': {
    statement: 'Once the new owner of a range has answered, no earlier owner does.',
    prevention: 'Stop serving a range before you send it, and never take an old copy over.',
    sentence: values =>
      `${values['node']} answered for range ${values['range']} in epoch ${values['epoch']}, after ${values['newer']} had answered for it in epoch ${values['newerEpoch']}.`,
  },
  'no-lost-range': {
    statement: 'No range is lost in a move: some disk has it.',
    prevention: 'Keep your copy until the new owner has it, and say that you have it only when you do.',
    sentence: values =>
      `${values['node']} threw its copy of range ${values['range']} away. ${formatSecondsWithUnit(GRACE_MS)} later no other node had taken it over.`,
  },
}

function describeMessage(message: Message): string {
  switch (message.kind) {
    case 'move':
      return `range ${message.shard.range}, epoch ${message.shard.epoch}`
    case 'have':
      return `word that range ${message.range} has arrived, epoch ${message.epoch}`
    case 'map':
      return 'a map'
    case 'help':
      return 'an offer of help'
  }
}

const facts: FactText<Sharding> = {
  acted(node, action) {
    switch (action.kind) {
      case 'serve':
        return `${node} serves a client.`
      case 'redirect':
        return `${node} looks the owner up in its map.`
      case 'pick':
        return `${node} picks range ${action.range} to give away.`
      case 'give':
        return `${node} stops serving the range, and gives it to ${action.to}.`
      case 'volunteer':
        return `${node} wants to help somebody.`
      case 'offer':
        return `${node} offers help to ${action.to}.`
      case 'put-back':
        return `${node} changes its mind.`
      case 'serve-on':
        return `${node} goes on serving the range that has left.`
      case 'take':
        return `${node} takes the range over.`
      case 'confirm':
        return `${node} says that it has the range, and takes nothing.`
      case 'forget':
        return `${node} throws its old copy away.`
      case 'forget-early':
        return `${node} throws its copy away without waiting for a word.`
      case 'learn':
        return `${node} updates its map.`
      case 'repeat':
        return `${node} sends the range once more.`
      case 'tell':
        return `${node} sends its map to all.`
      case 'set-line':
        return `${node} gives a range away when ${action.crowdedFrom} wait, from now on.`
    }
  },
  sent: (from, to, message) => `${from} sends ${to} ${describeMessage(message)}.`,
  delivered: (to, from, message) => `${to} gets from ${from} ${describeMessage(message)}.`,
  timerFired: (node, timer) =>
    ({
      desk: `The desk of ${node} is free.`,
      picked: `${node} has to say who gets the range.`,
      volunteered: `${node} has to say whom it helps.`,
      surplus: `${node} has more than its share.`,
      calm: `${node} has room at its desk.`,
      repeat: `${node} has no word of the range that it sent.`,
      tell: `It is time for the map of ${node}.`,
    })[timer] ?? null,
}

const debrief = {
  bets: {
    noYes: ['No', 'Yes'],
    arrived: (peer: string, shard: number): string => `Has ${peer} taken range ${shard} over yet?`,
    queueLength: (peer: string): string => `How many clients wait at the desk of ${peer}?`,
    queueLengthAnswers: ['None', '1 or 2', 'More'],
    map: 'Is your map right about all ten ranges?',
  },
  decision: {
    moved: (shard: number, to: string, queueLength: number): string =>
      `You gave range ${shard} to ${to} while ${formatWaiting(queueLength)} at your desk.`,
    offered: (to: string): string => `You offered help to ${to}.`,
    take: (shard: number, epoch: number, highestEpoch: number): string =>
      `You took range ${shard} over in epoch ${epoch}. You ${formatOwnership(highestEpoch)}.`,
    confirm: (shard: number, epoch: number, highestEpoch: number): string =>
      `You only said “have” to range ${shard} in epoch ${epoch}. You ${formatOwnership(highestEpoch)}.`,
    keptServing: (shard: number): string => `You went on serving range ${shard} after it had left.`,
  },
  believed: {
    serving: (shard: number): string => `You served range ${shard}.`,
    owner: (shard: number, owner: string): string => `Your map had range ${shard} at ${owner}.`,
    sent: (shard: number, to: string): string => `You sent range ${shard} to ${to}.`,
    idle: 'Nobody waited at your desk.',
    queue: (count: number): string => `${count} waited at your desk.`,
    hotSpot: (count: number): string => `${count} waited for your only range.`,
  },
  actual: {
    down: (node: string): string => `${node} was not running.`,
    load: (node: string, queueLength: number, shards: number, shardsOnMap: number): string =>
      `${node} owned ${formatShardCount(shards)}${shardsOnMap === shards ? '' : ` (your map said ${shardsOnMap})`}, and ${formatWaiting(queueLength)} there.`,
    movedOnlyShard: (to: string): string => `It was your only range: the work only moved to ${to}.`,
    movedHotSpot: (to: string): string => `It was your only range: the line only moved to ${to}.`,
    movedHotShard: (to: string): string => `It was hot, and took its line to ${to}. Give a cool one.`,
    helpedLater: (to: string): string =>
      `Nobody waited for that range, so your line stayed. ${to} had room for later clients.`,
    hotSpotRemedy: 'It needed a copy or a split.',
    queue: (node: string, count: number): string => `At ${node}, ${formatWaiting(count)}.`,
    idle: (node: string): string => `The desk of ${node} was free.`,
    newestCopy: 'It was the newest copy.',
    staleCopy: 'It was an old copy, without the writes since then.',
    alsoServedBy: (node: string): string => `${node} served it too.`,
    notArrived: (node: string): string => `${node} did not have it yet.`,
    onNoDisk: 'It was on no disk.',
    heldBy: (node: string): string => `${node} had it.`,
    mapCorrect: 'No range was with another owner.',
    mapStale: (shard: number, ownerOnMap: string, owner: string): string =>
      `Range ${shard} was at ${owner}, not at ${ownerOnMap}.`,
    peer: (shards: number, queueLength: number): string =>
      `It had ${formatShardCount(shards)}; ${formatWaiting(queueLength)}.`,
  },
  botLog: {
    move: (shard: number, to: string): string => `I give range ${shard} to ${to}.`,
    keepServing: (shard: number): string => `Range ${shard} is on its way. I serve it meanwhile.`,
    deleteCopy: (shard: number, hasArrived: boolean): string =>
      `Range ${shard} ${hasArrived ? 'has arrived' : 'is sent'}. I throw my copy away.`,
    take: (shard: number, epoch: number, highestEpoch: number): string =>
      `Range ${shard} comes in epoch ${epoch}. I ${formatOwnership(highestEpoch)}. I take it over.`,
    confirm: (shard: number, epoch: number, highestEpoch: number): string =>
      `Range ${shard} comes in epoch ${epoch}. I ${formatOwnership(highestEpoch)}. I only say “have”.`,
    keepAll: (shards: number): string => `My line is long. I keep my ${shards} ranges.`,
  },
}

export const english = {
  title: 'Split it or copy it?',
  lesson,
  view,
  drawing,
  buttons,
  refusals,
  counterfactual: {
    question: 'What would a copy have changed?',
    answer: (round: ReplyCounts, fork: ReplyCounts): string =>
      `As played: ${formatReplyCounts(round)}. Played again by bots that copy the hot range instead of moving any: ${formatReplyCounts(fork)}. ${
        fork.wrong > 0
          ? 'A copy shares the reads, but it lags, and each write is done twice.'
          : 'A copy shares the reads, but each write is done twice.'
      }`,
  },
  misconceptions: {
    'copy-then-stop': 'I serve the range until the new owner has it. Then nobody has to wait.',
    'take-again': 'The same range twice? Taking it again can do no harm.',
    'old-copy-will-do': 'I do not have this range, so any copy of it is better than none.',
    'send-once': 'I have sent it, so I need my copy no more.',
    'keeps-all': 'Moving costs time. I keep what I have.',
  },
  rules: {
    learn: 'Of two maps the higher epoch wins, range by range.',
    take: 'Take a range over if its epoch is higher than any you had.',
    confirm: 'To an epoch that you had already, only say “have”.',
    forget: 'Throw your copy away when the new owner has the range.',
    serve: (time: DurationFormatter) => `Serve the first in line, one in ${time('serviceTimeMs')}.`,
    redirect: 'Send clients on to the owner of their range.',
    pick: 'If your line is long, or a peer with much less offers help, give a cool range away. If nobody waits for that range, it helps only later.',
    give: 'Give it to a peer that offered help, or else to the one that has least to do.',
    volunteer: (time: DurationFormatter) =>
      `If nobody had to wait at your desk for ${time('idleAfterMs')}, offer help.`,
    offer: 'Help the peer that owns most, and to which you send most clients.',
    repeat: (time: DurationFormatter) => `Send a range again every ${time('moveRetryMs')}, until its new owner has it.`,
    tell: (time: DurationFormatter) => `Send your map to all every ${time('gossipIntervalMs')}.`,
  },
  invariants: invariantText,
  facts,
  debrief,
  metrics: {
    p95: 'Wait of the slowest 5% (p95)',
    busiest: 'Busiest desk',
    hops: 'Hops a client',
    recovery: 'Until all ranges answer',
  },
}

/** The text of the mission in any language. */
export type ShardingText = TranslatedText<typeof english>
