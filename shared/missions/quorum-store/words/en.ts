import type { Translation } from '../../../i18n/catalogue.ts'
import type { InvariantText } from '../../../sim/model/invariant.ts'
import type { Lesson, DurationFormatter } from '../../../sim/model/view/screen.ts'
import type { MissionRefusalFormatters } from '../../../sim/model/mission.ts'
import { invariants } from '../claims/index.ts'
import type { InvariantId } from '../claims/index.ts'
import { TRADE } from '../trade.ts'
import type { Operation, Refusal, Reply } from '../types.ts'
import { english as facts } from './facts-en.ts'
import type { FactWords } from './facts-en.ts'
import { debrief } from './hindsight-en.ts'
import { formatProgress } from '../../../i18n/format.ts'

/**
 * Everything that somebody who plays this mission reads, in English. Another language is a file beside this one, of the
 * same shape.
 */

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
      table: { head: ['R, W', 'read 50%', '99%', 'write 50%', '99%'], rows: TRADE },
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

const screen = {
  keeps: 'keeps copies',
  coordinates: (count: number): string => `coordinates ${count} ${count === 1 ? 'request' : 'requests'}`,
  statePanel: { read: 'R, to read', write: 'W, to write', copy: (key: string): string => `Your ${key}` },
  of: (count: number, all: number): string => `${count} of ${all}`,
  overlap: 'overlap',
  noOverlap: 'do not overlap',
  newKeys: (epoch: number): string => `R or W was changed: epoch ${epoch}, new keys`,
  copies: { title: 'Your copies', key: 'Key', value: 'Value', version: 'Version', none: 'None yet.' },
  open: { title: 'Under way', what: 'Request', state: 'So far', none: 'You coordinate nothing now.' },
  command: (operation: Operation): string =>
    operation.kind === 'write' ? `write ${operation.key} = ${operation.value}` : `read ${operation.key}`,
  notStarted: 'Nobody was asked yet.',
  asking: (count: number, wanted: number, holding: number | null): string =>
    `${formatProgress(count, wanted)} answered${holding === null ? '' : `, ${holding} ${holding === 1 ? 'has' : 'have'} the newest`}`,
  storing: (count: number, wanted: number): string => `${formatProgress(count, wanted)} stored`,
  repeat: 'ask again',
  asks: (peer: string, key: string): string => `${peer} asks for your copy of ${key}`,
  yours: (value: string | null): string => `Yours is ${value ?? 'nothing'}.`,
  stores: (peer: string, key: string, value: string | null, version: number): string =>
    `${peer} sends ${key} = ${value ?? 'nothing'}, version ${version}`,
  holds: (peer: string, key: string, value: string | null, version: number): string =>
    version === 0
      ? `${peer} holds nothing for ${key}`
      : `${peer} holds ${key} = ${value ?? 'nothing'}, version ${version}`,
  hasStored: (peer: string, key: string, version: number): string => `${peer} has stored version ${version} of ${key}`,
  replied: (reply: Reply): string =>
    reply.kind === 'stored'
      ? `stored ${reply.key}`
      : reply.kind === 'value'
        ? `${reply.key} is ${reply.value ?? 'nothing'}`
        : reply.sure
          ? 'failed, nothing was done'
          : 'failed, but it may be done yet',
}

const keys = {
  query: 'Ask for copies',
  ofKey: (key: string): string => `of ${key}, from all`,
  store: 'Store',
  asVersion: (version: number): string => `as version ${version}`,
  byClock: 'Store by clock',
  writeBack: 'Write back',
  newestOf: (value: string | null): string => value ?? 'nothing',
  replyValue: 'Answer',
  replyOk: 'Say: stored',
  replyFail: 'Say: failed',
  storedBy: (count: number, wanted: number): string => `on disks: ${count}, needed: ${wanted}`,
  mayBeStored: 'but it may be stored',
  nothingDone: 'nothing was done',
  answer: 'Tell your copy',
  yourCopy: (value: string | null): string => value ?? 'nothing',
  ack: 'Store it',
  tells: (peer: string): string => `and tell ${peer}`,
  count: 'Count it',
  from: (peer: string): string => `from ${peer}`,
  repeat: 'Ask once more',
  whoIsSilent: 'who has not answered',
  setQuorum: 'Set R and W',
  read: 'R, copies to read',
  write: 'W, copies to write',
  nowQuorum: (read: number, write: number): string => `for all; now ${read} and ${write}`,
  tooFewAnswers: (count: number, wanted: number): string =>
    `Only ${count} of ${wanted} copies have answered: a newer one may exist. Press again to go on anyway.`,
  tooFewStored: (count: number, wanted: number): string =>
    `Only ${count} of ${wanted} disks have it. Press again to answer anyway.`,
  fewHold: (count: number, wanted: number): string =>
    `Only ${count} of ${wanted} copies have this version, so a later read may miss it. Press again to answer anyway.`,
  clocksDiffer: 'Clocks differ: a later write may look older. Press again to do it anyway.',
}

/** Why an action cannot be done. */
const refusals: MissionRefusalFormatters<Refusal> = {
  'copies-first': () => 'Ask for copies first.',
  'store-first': () => 'Store it first.',
  'asked-already': () => 'The copies were asked for already.',
  'wants-to-read': () => 'This client wants to read.',
  'wants-to-write': () => 'This client wants to write.',
  'only-copies': ({ count }) => `There are only ${count} copies.`,
}

export const english = {
  title: 'How many copies are enough?',
  lesson,
  screen,
  keys,
  refusals,
  timers: {} as { readonly [name: string]: string },
  behind: 'versions',
  /** The misconceptions, as somebody who holds them would say them. */
  ideas: {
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
    repeat: (time: DurationFormatter) => `Every ${time('repeatMs')}, ask those again who have not answered.`,
  },
  invariants: { ...invariants } as { readonly [C in InvariantId]: InvariantText },
  facts,
  debrief,
  metrics: {
    'read-time': 'A read takes',
    'write-time': 'A write takes',
    messages: 'Messages per answer',
    recovery: 'Until answered again',
  },
}

/** The words of the mission in any language. */
export type QuorumWords = Omit<Translation<typeof english>, 'lesson' | 'invariants' | 'facts'> & {
  readonly lesson: Lesson
  readonly invariants: { readonly [C in InvariantId]: InvariantText }
  readonly facts: FactWords
}
