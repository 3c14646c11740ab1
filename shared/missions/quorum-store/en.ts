import { formatList } from '../../i18n/format.ts'
import type { InvariantText } from '../../sim/model/invariant.ts'
import type { MissionRefusalFormatters } from '../../sim/model/mission.ts'
import type { DurationFormatter, Lesson } from '../../sim/model/view/screen.ts'
import type { TranslatedText } from '../kit/define-mission.ts'
import type { MissionFactText } from '../kit/view.ts'
import { invariants } from './invariants.ts'
import type { InvariantId } from './invariants.ts'
import { LATENCY_BY_QUORUM_SIZES } from './metrics.ts'
import { english as play } from './play/en.ts'
import type { Operation, Progress, QuorumStoreTypes, Refusal, Reply, VersionedValue } from './state.ts'

const lesson: Lesson = {
  brief:
    'Every node keeps a copy of the data, called a replica, and some copies are out of date. Serve your clients without ever giving them an old value. A read must hear from R replicas, and a write must reach W.',
  ruleCard: {
    title: 'Quorum rules',
    rules: [
      {
        strong: 'Query the replicas first,',
        rest: 'for reads and writes alike. Wait for R responses, including your own.',
      },
      { strong: 'To write,', rest: 'store the value with the next version: the highest reported, plus one.' },
      { strong: 'To read,', rest: 'take the newest value. If fewer than W replicas have it, write it back first.' },
      { strong: 'Reply to the client', rest: 'only when W replicas have the value.' },
      {
        strong: 'R + W must exceed N,',
        rest: 'so that every read quorum overlaps every write quorum. All nodes use the same R and W.',
      },
      {
        strong: 'Persist before you acknowledge.',
        rest: 'A replica counts only when the value is on its disk, yours too.',
      },
      {
        strong: 'No quorum in half the client’s time?',
        rest: 'You may report a failure. A failed write may still take effect.',
      },
    ],
  },
  runbook: [
    {
      atMs: 0,
      cue: 'Let everyone coordinate a read and a write without faults, counting the responses aloud.',
      question: 'With N = 5, R = 3 and W = 3, what is the largest number of replicas that you can afford to lose?',
      answers: ['None', '1', '2', '3'],
    },
    {
      atMs: 55_000,
      cue: 'Partition the cluster in two. The majority keeps serving clients, and the minority waits.',
      faultType: 'partition',
      question: 'A client reads at a node of the minority. Which response is unsafe?',
      answers: ['Returning the newest value on its side', 'Reporting a failure', 'Waiting for the partition to heal'],
    },
    {
      atMs: 120_000,
      cue: 'Delay one node’s messages. Does that slow down only its own requests, or everyone’s?',
      faultType: 'latency',
    },
    {
      atMs: 195_000,
      cue: 'Cause a power failure on all nodes. Every acknowledged write must survive the restart.',
      faultType: 'power-cut',
      question: 'Which writes may be lost?',
      answers: ['None', 'Only those not yet acknowledged', 'Acknowledged ones too'],
    },
    {
      atMs: 240_000,
      cue: 'Median and 99th percentile latency, in seconds. R = 1 is slow: a read must know that W replicas have the value. With R or W at 5, one crash stops the store.',
      table: { head: ['R, W', 'read 50%', '99%', 'write 50%', '99%'], rows: LATENCY_BY_QUORUM_SIZES },
    },
  ],
  questions: [
    {
      question:
        'Find the first read that returned an older value than an earlier read. How many replicas had responded?',
      facts: 'linearizable',
      answers: ['Fewer than R', 'R or more', 'There was no such read'],
    },
    {
      question: 'If a write is acknowledged too early, what can happen to it?',
      facts: 'quorum-before-ack',
      answers: [
        'It can be lost, or a later read can miss it',
        'It is safe, but slower',
        'It is safe, and just as fast',
      ],
    },
    {
      question: 'How long did reads and writes take? How would you change R and W for a workload of mostly reads?',
      facts: 'read-time',
      answers: ['A lower R and a higher W', 'A higher R and a lower W', 'Change neither'],
    },
    {
      question: 'Which of its writes does a node lose in a power failure?',
      facts: 'no-lost-write',
      answers: ['None', 'Only those not yet persisted', 'All, even those already persisted'],
    },
  ],
  glossary: {
    replica: 'One node’s copy of the data. There are N replicas, one on each node.',
    quorum: 'The number of replicas that must respond: R to a query, and W to a store.',
    overlap: 'If R + W > N, every read quorum shares at least one replica with every write quorum.',
    key: 'The name of a stored value, such as x or y.',
    version: 'A counter that orders the writes to a key. The id of the request breaks ties.',
    coordinator: 'The node that a client contacted. It queries and updates the replicas for that client.',
    query: 'The first phase of a read or a write: the coordinator asks the replicas for their versions.',
    store: 'The second phase: the coordinator sends a value to the replicas and waits for acknowledgements.',
    'write-back': 'Storing the value that a read found on W replicas, so that no later read returns an older one.',
    acknowledge: 'To confirm to the sender that a write has been stored.',
    persist: 'To write to disk and wait for the fsync, so that the data is durable: it survives a power failure.',
    retransmit: 'To send a message again because no response has arrived.',
    linearizable: 'Each operation appears to take effect at one instant between its request and its reply.',
    session: 'The operations of one client, in order.',
    epoch: 'A period in which R and W do not change. Each epoch uses new keys.',
    partition: 'A network fault that splits the nodes into groups that cannot reach each other.',
    latency: 'The time from a client’s request to the reply.',
  },
}

const view = {
  holds: (key: string, value: VersionedValue['value'], version: number): string =>
    version === 0 ? `${key} is empty` : `${key} = ${value}, v${version}`,
  statePanel: {
    readQuorum: 'R, to read',
    writeQuorum: 'W, to write',
    localValue: (key: string): string => `Your ${key}`,
  },
  outOf: (count: number, total: number): string => `${count} of ${total}`,
  overlap: 'overlap',
  noOverlap: 'do not overlap',
  command: (operation: Operation): string =>
    operation.kind === 'write' ? `write ${operation.key} = ${operation.value}` : `read ${operation.key}`,
  queryMessage: (peer: string, key: string): string => `${peer} queries your replica of ${key}`,
  storeMessage: (peer: string, key: string, value: string, version: number): string =>
    `${peer} sends ${key} = ${value}, version ${version}`,
  valueMessage: (peer: string, key: string, value: string, version: number): string =>
    `${peer} holds ${key} = ${value}, version ${version}`,
  storedMessage: (peer: string, key: string, version: number): string =>
    `${peer} has stored version ${version} of ${key}`,
  reply: (reply: Reply): string =>
    reply.kind === 'stored'
      ? `stored ${reply.key}`
      : reply.kind === 'value'
        ? `${reply.key} is ${reply.value}`
        : reply.hadNoEffect
          ? 'failed, with no effect'
          : 'failed, but may take effect',
}

const buttons = {
  query: 'Query replicas',
  store: 'Store',
  storeWithTimestamp: 'Store by clock',
  writeBack: 'Write back',
  replyValue: 'Reply',
  replyOk: 'Reply: stored',
  replyFail: 'Reply: failed',
  respond: 'Send your value',
  storeLocally: 'Store it',
  count: 'Count it',
  retransmit: 'Retransmit',
  setQuorums: 'Set R and W',
  readQuorumField: 'R, read quorum',
  writeQuorumField: 'W, write quorum',
  warnTooFewResponses: (count: number, needed: number): string =>
    `You need ${needed} replies and have ${count}: a newer version may exist. Press again to go on anyway.`,
  warnTooFewAcks: (count: number, needed: number): string =>
    `It must be on ${needed} replicas, and is on ${count}. Press again to reply anyway.`,
  warnNeedsWriteBack: (count: number, needed: number): string =>
    `It must be on ${needed} replicas, not ${count}, or a later read may miss it. Press again to reply anyway.`,
  warnClockSkew: 'Clocks differ: a later write may look older. Press again to do it anyway.',
}

const refusals: MissionRefusalFormatters<Refusal> = {
  'query-first': () => 'Query the replicas first.',
  'store-first': () => 'Store it first.',
  'already-queried': () => 'The replicas have already been queried.',
  'not-a-write': () => 'This client wants to read.',
  'not-a-read': () => 'This client wants to write.',
  'quorum-too-large': ({ count }) => `There are only ${count} replicas.`,
}

const safeRead = 'Wait for R responses, with R + W > N, and return the newest value only when W replicas have it.'
const safeWrite = 'Wait for R responses, with R + W > N, and give the write the highest reported version plus one.'

const invariantText: Record<InvariantId, InvariantText> = {
  // The shared invariants bring their English text, but their advice assumes other protocols.
  linearizable: {
    ...invariants.linearizable,
    prevention:
      'Keep R + W > N. Wait for R responses before you choose a value or a version, and reply only when W replicas have persisted it.',
  },
  'read-your-writes': { ...invariants['read-your-writes'], prevention: safeRead },
  'monotonic-reads': { ...invariants['monotonic-reads'], prevention: safeRead },
  'monotonic-writes': { ...invariants['monotonic-writes'], prevention: safeWrite },
  'writes-follow-reads': { ...invariants['writes-follow-reads'], prevention: safeWrite },
  'no-lost-write': {
    name: 'Durability',
    statement: 'A write that was acknowledged to a client is still stored after all faults have ended.',
    prevention: 'Persist a write before you acknowledge it, and reply only when W replicas have it.',
    sentence: v =>
      `${v['node']} acknowledged version ${v['version']} of ${v['key']} to a client. After all faults had ended, no replica had it.`,
  },
  'quorum-before-ack': {
    name: 'Quorum before acknowledging',
    statement: 'A write is acknowledged to its client only after W replicas have persisted it.',
    prevention: 'Count the acknowledgements, including your own, and reply only when you have W.',
    sentence: v =>
      `${v['node']} acknowledged version ${v['version']} of ${v['key']} to a client when ${v['count']} of ${v['nodes']} replicas had persisted it. W was ${v['writeQuorum']}.`,
  },
}

const facts: MissionFactText<QuorumStoreTypes> = {
  acted(node, action) {
    switch (action.kind) {
      case 'query':
        return `${node} queries the replicas.`
      case 'store':
        return `${node} stores the next version.`
      case 'store-with-timestamp':
        return `${node} stores the value with its clock’s timestamp as the version.`
      case 'write-back':
        return `${node} writes back the newest value.`
      case 'reply-ok':
        return `${node} acknowledges the write to the client.`
      case 'reply-value':
        return `${node} replies with the newest value that it knows.`
      case 'reply-fail':
        return `${node} replies that the request failed.`
      case 'respond':
        return `${node} responds with the value of its replica.`
      case 'ack':
        return `${node} stores the value if it is newer, and acknowledges it.`
      case 'count-response':
        return `${node} counts the response.`
      case 'retransmit':
        return `${node} retransmits to the replicas that have not responded.`
      case 'set-quorum-sizes':
        return `${node} sets R = ${action.readQuorum} and W = ${action.writeQuorum} for the whole cluster.`
    }
  },
  sent(from, to, message) {
    switch (message.kind) {
      case 'query':
        return `${from} queries ${to} for ${message.key}.`
      case 'query-response':
        return `${from} reports to ${to} that ${message.key} is ${message.versionedValue.value}, version ${message.versionedValue.version[0]}.`
      case 'store':
        return `${from} asks ${to} to store ${message.key} as ${message.versionedValue.value}, version ${message.versionedValue.version[0]}.`
      case 'store-ack':
        return `${from} confirms to ${to} that it has stored version ${message.version[0]} of ${message.key}.`
    }
  },
  delivered(to, from, message) {
    switch (message.kind) {
      case 'query':
        return `${to} receives ${from}’s query for ${message.key}.`
      case 'query-response':
        return `${to} learns that ${from} holds ${message.versionedValue.value} for ${message.key}, version ${message.versionedValue.version[0]}.`
      case 'store':
        return `${to} receives ${message.key} from ${from} to store: ${message.versionedValue.value}, version ${message.versionedValue.version[0]}.`
      case 'store-ack':
        return `${to} learns that ${from} has stored version ${message.version[0]} of ${message.key}.`
    }
  },
  timerFired: node => `${node}’s retransmission timer fires.`,
}

/** The steps of a witness. `client` is numbered from 1. */
const evidence = {
  stored: (node: string, registers: readonly (readonly [string, VersionedValue])[]): string =>
    registers.length === 0
      ? `${node}’s replica on disk is empty.`
      : `${node} has persisted ${formatList(registers.map(([key, { value, version }]) => `${key} = ${value} (version ${version[0]})`))}.`,
  acknowledged: (node: string, client: number, key: string, version: number): string =>
    `${node} tells client ${client} that its write of ${key} is stored, as version ${version}.`,
  returned: (node: string, client: number, key: string, value: string, version: number): string =>
    `${node} tells client ${client} that ${key} is ${value} (version ${version}).`,
}

const wrongMoves = {
  store: (node: string, { key, responses, readQuorum }: Progress): string =>
    `${node} chose a version for a write of ${key} with ${responses} of the ${readQuorum} responses that it needed.`,
  'write-back': (node: string, { key, responses, readQuorum }: Progress): string =>
    `${node} chose the result of a read of ${key} with ${responses} of the ${readQuorum} responses that it needed.`,
  needlessWriteBack: (node: string, { key, upToDate }: Progress): string =>
    `${node} wrote ${key} back although enough replicas (${upToDate}) already had the value.`,
  countedUnpersisted: (node: string, { key }: Progress): string =>
    `${node} counted its own replica of ${key} towards W without persisting the value.`,
  storeWithTimestamp: (node: string, { key }: Progress): string =>
    `${node} took the version for a write of ${key} from its clock, although clocks do not show which write is later.`,
  replyOk: (node: string, { key, upToDate, writeQuorum }: Progress): string =>
    `${node} acknowledged a write of ${key} with ${upToDate} of the ${writeQuorum} replicas that it needed.`,
  replyEarly: (node: string, { key, responses, readQuorum }: Progress): string =>
    `${node} answered a read of ${key} with ${responses} of the ${readQuorum} responses that it needed.`,
  replyUnreplicated: (node: string, { key, upToDate, writeQuorum }: Progress): string =>
    `${node} answered a read of ${key} before a write-back, with the value confirmed on ${upToDate} of the ${writeQuorum} replicas that it needed.`,
  ack: (node: string): string => `${node} acknowledged a value that it had not persisted.`,
  respond: (node: string): string => `${node} responded to a query without persisting its replica first.`,
  setQuorums: (node: string, readQuorum: number, writeQuorum: number, replicas: number): string =>
    `${node} set R = ${readQuorum} and W = ${writeQuorum} for ${replicas} replicas, so a read quorum could miss a write quorum.`,
}

const debrief = {
  bets: {
    noYes: ['No', 'Yes'],
    canReachQuorum: (needed: number): string =>
      `You need ${needed} replicas. Can you reach that many, including your own?`,
    newerExists: (key: string, version: number): string =>
      `Your replica of ${key} has version ${version}. Does any node have a higher one?`,
    howManyReplicas: (key: string, version: number): string =>
      `How many replicas have version ${version} of ${key}, or a higher one?`,
    howManyAnswers: ['Half at most', 'Most, not all', 'All'],
  },
  actual: {
    highestVersion: (version: number): string => `The highest version was ${version}.`,
    replicatedOn: (count: number, nodes: number, version: number): string =>
      `${count} of ${nodes} replicas had version ${version} or higher.`,
    reachable: (count: number, nodes: number): string => `You could reach ${count} of ${nodes} replicas.`,
  },
  botLog: {
    store: (version: number): string => `The newest version is ${version}. I store the next one.`,
    storeWithTimestamp: (version: number): string => `My clock shows ${version}. I store that version.`,
    replyValue: (upToDate: number, nodes: number): string =>
      `The newest value is confirmed on ${upToDate} of ${nodes} replicas. I reply with it.`,
    ack: (isDurable: boolean): string =>
      `A new value is ${isDurable ? 'on my disk' : 'in my memory'}. I acknowledge it.`,
  },
}

export const english = {
  title: 'How many replicas are enough?',
  lesson,
  view,
  buttons,
  refusals,
  progressUnit: 'versions',
  misconceptions: {
    'write-one': 'Once one replica has a write, it is safe to acknowledge it.',
    'no-overlap': 'Two replicas for a read and two for a write are plenty.',
    'no-write-back': 'I read the newest value in a quorum, so there is nothing more to do.',
    'last-clock-wins': 'The later write wins, and my clock shows which is later.',
    'ack-volatile': 'It is in memory. The disk will have it any moment.',
  },
  rules: {
    query: 'When a client’s request arrives, query all replicas.',
    'count-response': 'Count each replica’s response once.',
    store: 'To write: when R replicas have responded, persist the next version and send it to all.',
    'write-back':
      'To read: when R replicas have responded and fewer than W have the newest value, persist it and write it back.',
    'reply-value': 'To read: reply when R replicas have responded and W have the newest value.',
    'reply-ok': 'To write: reply when W replicas have acknowledged the value.',
    respond: 'On a query, persist your replica and then respond with its value.',
    ack: 'On a store, accept the value if it is newer, persist it, and then acknowledge.',
    retransmit: (time: DurationFormatter) =>
      `Every ${time('retransmitIntervalMs')}, retransmit to the replicas that have not responded.`,
  },
  messageLabels: { query: 'read request', 'query-response': 'reply', store: 'write', 'store-ack': 'ack' },
  invariants: invariantText,
  facts,
  evidence,
  wrongMoves,
  play,
  debrief,
  metrics: {
    'read-time': 'Read latency',
    'write-time': 'Write latency',
    messages: 'Messages per request',
    recovery: 'Recovery time',
  },
}

/** The text of the mission in any language. */
export type QuorumStoreText = TranslatedText<typeof english>
