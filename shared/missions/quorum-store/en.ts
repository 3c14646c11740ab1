import { formatProgress } from '../../i18n/format.ts'
import type { InvariantText } from '../../sim/model/invariant.ts'
import type { MissionRefusalFormatters } from '../../sim/model/mission.ts'
import type { DurationFormatter, Lesson } from '../../sim/model/view/screen.ts'
import type { TranslatedText } from '../kit/define-mission.ts'
import type { FactText } from '../kit/view.ts'
import { invariants } from './invariants.ts'
import type { InvariantId } from './invariants.ts'
import { LATENCY_BY_QUORUM_SIZES } from './metrics.ts'
import type { Operation, QuorumStore, Refusal, Reply } from './state.ts'

const lesson: Lesson = {
  brief:
    'Every node keeps a copy of x and y. A client asks one of you to read or write. You ask the others: R copies before you answer, W disks before you say it is stored. Some copies are old, some nodes are silent. Nobody may read anything older than what was finished before their read began.',
  ruleCard: {
    title: 'Rules of the quorum',
    rules: [
      { strong: 'Ask for copies first,', rest: 'for a read and for a write alike. Wait for R, your own among them.' },
      { strong: 'To write,', rest: 'store it with the next version: one more than the newest you heard of.' },
      { strong: 'To read,', rest: 'take the newest copy. If fewer than W hold it, write it back first.' },
      { strong: 'Answer at W:', rest: 'when so many disks have it, and not before.' },
      {
        strong: 'R + W must be more than N:',
        rest: 'then every read meets every finished write in some copy, if all nodes use the same R and W.',
      },
      { strong: 'Disk before word.', rest: 'Tell a peer “stored” only when your disk has it.' },
      {
        strong: 'Do not know? Say so.',
        rest: 'A write that failed may still have been stored.',
      },
    ],
  },
  runbook: [
    {
      atMs: 0,
      cue: 'A read and a write each, calm. Let them count answers aloud.',
      question: 'Five copies, R 3 and W 3. How many copies can be lost for good?',
      answers: ['None', '1', '2', '3'],
    },
    {
      atMs: 55_000,
      cue: 'Cut the cluster in halves. One side still serves, the other waits.',
      faultType: 'partition',
      question: 'What should the smaller side answer?',
      answers: ['The newest copy it has', 'That it failed', 'Nothing yet', 'That it failed, or nothing'],
    },
    { atMs: 120_000, cue: 'Make one node slow. Do its requests suffer, or those of all?', faultType: 'latency' },
    {
      atMs: 195_000,
      cue: 'Cut the power of all nodes. What was acknowledged must be there when they return.',
      faultType: 'power-cut',
      question: 'Which writes may be lost?',
      answers: ['None', 'Those nobody was told of', 'Any of them', 'All of them'],
    },
    {
      atMs: 240_000,
      cue: 'Seconds for half of the answers, and for 99%. R 1 is slow: a read must know that W copies have it. With a 5, one dead node stops the store.',
      table: { head: ['R, W', 'read 50%', '99%', 'write 50%', '99%'], rows: LATENCY_BY_QUORUM_SIZES },
    },
  ],
  questions: [
    {
      question: 'Who read something older than somebody before them, and which copies had they asked?',
      facts: 'linearizable',
      answers: ['Too few copies', 'Enough, and took an old one', 'Only their own copy', 'Nobody did'],
    },
    {
      question: 'If a write is acknowledged too early, what can happen to it?',
      facts: 'quorum-before-ack',
      answers: ['It could be lost', 'It could be read too early', 'Nothing, only later', 'Nothing at all'],
    },
    {
      question: 'How long did a read take, and how long a write? Which of R and W would you change, for whom?',
      facts: 'read-time',
      answers: ['A lower R', 'A lower W', 'A higher R', 'A higher W', 'Neither'],
    },
    {
      question: 'What does a power cut take from a node?',
      facts: 'no-lost-write',
      answers: [
        'It takes only memory',
        'It takes memory, and what was not synced',
        'It takes the whole disk',
        'It takes nothing',
      ],
    },
  ],
  glossary: {
    quorum: 'Enough copies that every read and every write have at least one in common.',
    replica: 'A copy of the data, on a node of its own.',
    version: 'A number that grows with every write, and the name of the request that made it.',
    coordinator: 'The node that a client asked, and that asks the others for it.',
    'write back': 'To store what you have read on enough copies, before you answer.',
    linearizable:
      'As if there were one copy, and each operation happened at one moment between its call and its answer.',
    durable: 'On disk: it is still there after the power fails.',
    acknowledge: 'To say that something has been done.',
  },
}

const view = {
  replicaRole: 'keeps copies',
  coordinatorRole: (count: number): string => `coordinates ${count} ${count === 1 ? 'request' : 'requests'}`,
  statePanel: {
    readQuorum: 'R, to read',
    writeQuorum: 'W, to write',
    localValue: (key: string): string => `Your ${key}`,
  },
  outOf: (count: number, total: number): string => `${count} of ${total}`,
  overlap: 'overlap',
  noOverlap: 'do not overlap',
  newEpoch: (epoch: number): string => `R or W was changed: epoch ${epoch}, new keys`,
  replicaPanel: { title: 'Your copies', key: 'Key', value: 'Value', version: 'Version', empty: 'None yet.' },
  requestsPanel: { title: 'Under way', request: 'Request', progress: 'So far', empty: 'You coordinate nothing now.' },
  command: (operation: Operation): string =>
    operation.kind === 'write' ? `write ${operation.key} = ${operation.value}` : `read ${operation.key}`,
  notStarted: 'Nobody was asked yet.',
  queryProgress: (count: number, needed: number, upToDate: number | null): string =>
    `${formatProgress(count, needed)} answered${upToDate === null ? '' : `, ${upToDate} ${upToDate === 1 ? 'has' : 'have'} the newest`}`,
  storeProgress: (count: number, needed: number): string => `${formatProgress(count, needed)} stored`,
  retransmit: 'ask again',
  queryMessage: (peer: string, key: string): string => `${peer} asks for your copy of ${key}`,
  localValue: (value: string | null): string => `Yours is ${value ?? 'nothing'}.`,
  storeMessage: (peer: string, key: string, value: string | null, version: number): string =>
    `${peer} sends ${key} = ${value ?? 'nothing'}, version ${version}`,
  valueMessage: (peer: string, key: string, value: string | null, version: number): string =>
    version === 0
      ? `${peer} holds nothing for ${key}`
      : `${peer} holds ${key} = ${value ?? 'nothing'}, version ${version}`,
  storedMessage: (peer: string, key: string, version: number): string =>
    `${peer} has stored version ${version} of ${key}`,
  reply: (reply: Reply): string =>
    reply.kind === 'stored'
      ? `stored ${reply.key}`
      : reply.kind === 'value'
        ? `${reply.key} is ${reply.value ?? 'nothing'}`
        : reply.sure
          ? 'failed, nothing was done'
          : 'failed, but it may be done yet',
}

const buttons = {
  query: 'Ask for copies',
  forKey: (key: string): string => `of ${key}, from all`,
  store: 'Store',
  asVersion: (version: number): string => `as version ${version}`,
  storeByClock: 'Store by clock',
  writeBack: 'Write back',
  value: (value: string | null): string => value ?? 'nothing',
  replyValue: 'Answer',
  replyOk: 'Say: stored',
  replyFail: 'Say: failed',
  acksSoFar: (count: number, needed: number): string => `on disks: ${count}, needed: ${needed}`,
  outcomeUnknown: 'but it may be stored',
  noEffect: 'nothing was done',
  respond: 'Tell your copy',
  storeLocally: 'Store it',
  andAcknowledge: (peer: string): string => `and tell ${peer}`,
  count: 'Count it',
  from: (peer: string): string => `from ${peer}`,
  retransmit: 'Ask once more',
  toMissingReplicas: 'who has not answered',
  setQuorums: 'Set R and W',
  readQuorumField: 'R, copies to read',
  writeQuorumField: 'W, copies to write',
  currentQuorums: (read: number, write: number): string => `for all; now ${read} and ${write}`,
  warnTooFewResponses: (count: number, needed: number): string =>
    `Only ${count} of ${needed} copies have answered: a newer one may exist. Press again to go on anyway.`,
  warnTooFewAcks: (count: number, needed: number): string =>
    `Only ${count} of ${needed} disks have it. Press again to answer anyway.`,
  warnNeedsWriteBack: (count: number, needed: number): string =>
    `Only ${count} of ${needed} copies have this version, so a later read may miss it. Press again to answer anyway.`,
  warnClockSkew: 'Clocks differ: a later write may look older. Press again to do it anyway.',
}

const refusals: MissionRefusalFormatters<Refusal> = {
  'copies-first': () => 'Ask for copies first.',
  'store-first': () => 'Store it first.',
  'asked-already': () => 'The copies were asked for already.',
  'wants-to-read': () => 'This client wants to read.',
  'wants-to-write': () => 'This client wants to write.',
  'only-copies': ({ count }) => `There are only ${count} copies.`,
}

const invariantText: Record<InvariantId, InvariantText> = {
  // The shared invariants bring their English text.
  linearizable: invariants.linearizable,
  'read-your-writes': invariants['read-your-writes'],
  'monotonic-reads': invariants['monotonic-reads'],
  'monotonic-writes': invariants['monotonic-writes'],
  'writes-follow-reads': invariants['writes-follow-reads'],
  'no-lost-write': {
    statement: 'If a client was told "stored", the value is still there after all faults are over.',
    prevention: 'Acknowledge a write only when it is on your disk, and answer only when enough disks have it.',
    sentence: v =>
      `${v['node']} told a client that ${v['key']} was stored as version ${v['version']}. When everything was healed, no node had it any more.`,
  },
  'quorum-before-ack': {
    statement: 'A write is answered only after as many disks took it as W says.',
    prevention: 'Count acknowledgements, your own disk among them, and answer at W, not before.',
    sentence: v =>
      `${v['node']} told a client that version ${v['version']} of ${v['key']} was stored, when ${v['count']} of ${v['nodes']} disks had it. W was ${v['wanted']}.`,
  },
}

const formatValue = (value: string | null): string => value ?? 'nothing'

const facts: FactText<QuorumStore> = {
  acted(node, action) {
    switch (action.kind) {
      case 'query':
        return `${node} asks for copies.`
      case 'store':
        return `${node} stores the next version.`
      case 'store-by-clock':
        return `${node} stores it, with its clock as the version.`
      case 'write-back':
        return `${node} writes the newest copy back.`
      case 'reply-ok':
        return `${node} says that it is stored.`
      case 'reply-value':
        return `${node} answers with the newest copy it heard of.`
      case 'reply-fail':
        return `${node} says that it failed.`
      case 'answer':
        return `${node} says what its copy is.`
      case 'ack':
        return `${node} stores what it was sent.`
      case 'count':
        return `${node} counts the answer.`
      case 'repeat':
        return `${node} asks once more who has not answered.`
      case 'set-quorum':
        return `${node} reads from ${action.read} copies and writes to ${action.write} from now on.`
    }
  },
  sent(from, to, message) {
    switch (message.kind) {
      case 'query':
        return `${from} asks ${to} for its copy of ${message.key}.`
      case 'value':
        return `${from} tells ${to} that its copy of ${message.key} is ${formatValue(message.copy.value)}, version ${message.copy.version[0]}.`
      case 'store':
        return `${from} asks ${to} to store ${message.key} as ${formatValue(message.copy.value)}, version ${message.copy.version[0]}.`
      case 'stored':
        return `${from} tells ${to} that it has stored version ${message.version[0]} of ${message.key}.`
    }
  },
  delivered(to, from, message) {
    switch (message.kind) {
      case 'query':
        return `${to} hears that ${from} asks for ${message.key}.`
      case 'value':
        return `${to} hears that ${from} holds ${formatValue(message.copy.value)} for ${message.key}, version ${message.copy.version[0]}.`
      case 'store':
        return `${to} gets ${message.key} from ${from} to store: ${formatValue(message.copy.value)}, version ${message.copy.version[0]}.`
      case 'stored':
        return `${to} hears that ${from} has stored version ${message.version[0]} of ${message.key}.`
    }
  },
  timerFired: node => `${node} has waited long enough for some answers.`,
}

const debrief = {
  bets: {
    noYes: ['No', 'Yes'],
    canReachQuorum: (needed: number): string => `You need ${needed} copies. Can you reach so many, with your own?`,
    newerExists: (key: string, version: number): string =>
      `Your copy of ${key} has version ${version}. Does any node have a higher one?`,
    howManyReplicas: (key: string, version: number): string =>
      `How many disks have version ${version} of ${key}, or a higher one?`,
    howManyAnswers: ['Half at most', 'Most', 'All'],
  },
  decision: {
    setQuorums: (read: number, write: number, nodes: number): string =>
      `You set R ${read} and W ${write}, for ${nodes} copies.`,
    replyValue: (key: string, replicas: string): string => `You answered a read of ${key} with ${replicas}.`,
    replyValueEarly: (key: string, upToDate: number, needed: number): string =>
      `You answered a read of ${key} that you knew on only ${upToDate} of ${needed} needed disks.`,
    store: (key: string, replicas: string): string => `You chose a version for ${key} with ${replicas}.`,
    writeBack: (key: string, replicas: string): string => `You wrote ${key} back with ${replicas}.`,
    storeByClock: (key: string): string => `You used your clock as the version of ${key}.`,
    replyOk: (key: string, replicas: string): string => `You said “${key} is stored” with ${replicas}.`,
    replyFail: (time: string): string => `You said “failed” after ${time}.`,
    replicaCount: (count: number, needed: number): string =>
      count < needed ? `${count} of ${needed} needed copies` : `${count} ${count === 1 ? 'copy' : 'copies'}`,
  },
  believed: {
    localVersion: (key: string, version: number): string => `You had version ${version} of ${key}.`,
  },
  actual: {
    overlap: 'Every read meets every write.',
    noOverlap: 'A read can miss a write.',
    noneNewer: 'No node had a newer one.',
    newerExisted: (node: string, version: number): string => `${node} had a newer one, version ${version}.`,
    nodeVersion: (node: string, version: number): string => `${node} had version ${version}.`,
    highestVersion: (version: number): string => `The highest version was ${version}.`,
    replicatedOn: (count: number, nodes: number): string => `${count} of ${nodes} disks had it, or a newer one.`,
    reachable: (count: number, nodes: number): string => `You could reach ${count} of ${nodes} copies.`,
    peerVersion: (key: string, version: number): string => `It had version ${version} of ${key}.`,
  },
  botLog: {
    store: (version: number): string => `The newest version is ${version}. I store the next one.`,
    storeByClock: (version: number): string => `My clock shows ${version}. I store that version.`,
    replyValue: (upToDate: number, nodes: number): string =>
      `I know the newest value on ${upToDate} of ${nodes} disks. I answer with it.`,
    ack: (isDurable: boolean): string => `A new value is ${isDurable ? 'on my disk' : 'in my memory'}. I say “stored”.`,
  },
}

export const english = {
  title: 'How many copies are enough?',
  lesson,
  view,
  buttons,
  refusals,
  progressUnit: 'versions',
  misconceptions: {
    'write-one': 'Once one disk has it, it is safe to say so.',
    'no-overlap': 'Two copies here, two copies there: that is plenty.',
    'no-write-back': 'I read the newest copy of a quorum. What more could there be to do?',
    'last-clock-wins': 'The later write wins, and my clock tells which is later.',
    'ack-volatile': 'It is in memory. The disk will have it any moment.',
  },
  rules: {
    query: 'When a client asks, ask all nodes for their copies.',
    count: 'Count every answer once.',
    store: 'To write: when R copies have answered, store the next version everywhere.',
    'write-back': 'To read: when R copies have answered and fewer than W hold the newest, write it back.',
    'reply-value': 'To read: answer when W copies hold the newest.',
    'reply-ok': 'To write: answer when W disks have it.',
    answer: 'When asked for a copy, tell it once it is on disk.',
    ack: 'When sent a copy, store it if it is newer, and say so once it is on disk.',
    repeat: (time: DurationFormatter) =>
      `Every ${time('retransmitIntervalMs')}, ask those again who have not answered.`,
  },
  invariants: invariantText,
  facts,
  debrief,
  metrics: {
    'read-time': 'A read takes',
    'write-time': 'A write takes',
    messages: 'Messages per answer',
    recovery: 'Until answered again',
  },
}

/** The text of the mission in any language. */
export type QuorumStoreText = TranslatedText<typeof english>
