import type { Translation } from '../../i18n/catalogue.ts'
import { formatList, formatSecondsWithUnit } from '../../i18n/format.ts'
import type { InvariantText } from '../../sim/model/invariant.ts'
import type { MissionRefusalFormatters } from '../../sim/model/mission.ts'
import type { DurationFormatter, Lesson } from '../../sim/model/view/screen.ts'
import type { TranslatedText } from '../kit/define-mission.ts'
import type { FactText } from '../kit/view.ts'
import type { InvariantId } from './invariants.ts'
import { POLICY_RESULTS } from './metrics.ts'
import type { LatencyBudget, Part, PartRef } from './state.ts'

/** Lists parts with their articles, e.g. `the picture and the prices`. */
const formatParts = (parts: readonly Part[]): string => formatList(parts.map(part => `the ${part}`))

const formatPartRef = ({ part, page }: PartRef): string => `${formatParts([part])} of page ${page}`

const facts: FactText<LatencyBudget> = {
  acted(node, action) {
    switch (action.kind) {
      case 'ask':
        return `${node} asks one peer for each part.`
      case 'ask-both':
        return `${node} asks both peers for each part.`
      case 'hedge':
        return `${node} asks the other peer for what is missing.`
      case 'whole':
        return `${node} says that the page is whole.`
      case 'degrade':
        return `${node} answers without what is missing.`
      case 'take':
        return `${node} takes a peer into its line.`
      case 'busy':
        return `${node} turns a peer away.`
      case 'fail-over':
        return `${node} was turned away, and asks the other peer.`
      case 'serve':
        return `${node} hands out a part.`
      case 'set-hedge':
        return `${node} sets for all: ask the other after ${formatSecondsWithUnit(action.hedgeMs)}.`
      case 'set-give-up':
        return `${node} sets for all: give up after ${formatSecondsWithUnit(action.giveUpMs)}.`
      case 'set-line':
        return `${node} sets for all: a line is full at ${action.places}.`
    }
  },
  sent(from, to, message) {
    switch (message.kind) {
      case 'get':
        return `${from} asks ${to} for ${formatPartRef(message)}.`
      case 'part':
        return `${from} sends ${to} ${formatPartRef(message)}.`
      case 'busy':
        return `${from} tells ${to} that it is too busy for ${formatPartRef(message)}.`
    }
  },
  delivered(to, from, message) {
    switch (message.kind) {
      case 'get':
        return `${to} hears that ${from} wants ${formatPartRef(message)}.`
      case 'part':
        return `${to} gets ${formatPartRef(message)} from ${from}.`
      case 'busy':
        return `${to} hears that ${from} is too busy for ${formatPartRef(message)}.`
    }
  },
  timerFired: (node, timer) =>
    timer === 'desk'
      ? `The desk of ${node} has a part ready.`
      : timer === 'hedge'
        ? `At ${node} a part is late.`
        : `At ${node} a client has waited long enough.`,
}

const lesson: Lesson = {
  brief:
    'A client wants a page. It has three parts, and two of your peers have each part. Desks close now and then, and a page is as slow as its slowest part. Each whole page earns one; quick ones bring clients back sooner. Your budget: 30 s a page. Every way to be quicker has a price.',
  ruleCard: {
    title: 'Rules of the page',
    rules: [
      { strong: 'Two peers have each part.', rest: 'Ask one. If it is late, ask the other: a hedged request.' },
      { strong: 'A desk closes', rest: time => `for ${time('stallMs')} now and then. It tells nobody.` },
      { strong: 'Whole means whole.', rest: 'Only a whole page earns. If a part is missing, say so.' },
      { strong: 'Nobody leaves unanswered.', rest: 'Before that, answer in part.' },
      { strong: 'Line full? Say busy.', rest: 'Then the peer can ask elsewhere.' },
      {
        strong: time => `The budget: ${time('budgetMs')} a page.`,
        rest: 'Keep it for 4 pages in 5. At L3, for 99 in 100: the p99.',
      },
    ],
  },
  runbook: [
    {
      atMs: 0,
      cue: 'Let them look before they touch anything. Most pages are quick. Point at the few on the right.',
      question: 'Each desk is closed an eighth of the time. How many pages meet a closed desk?',
      answers: ['One in 24', 'One in 8', 'About one in 3', 'Nearly all'],
    },
    { atMs: 10_000, cue: 'Make one node slow. Whose clients feel it?', faultType: 'slow-node' },
    {
      atMs: 100_000,
      cue: 'Make a few messages very late. The p50 hardly moves. Let each cluster change one number at a time.',
      faultType: 'latency',
      question: 'When should you ask the other peer?',
      answers: ['At once', 'When the part is later than most', 'Just before the client leaves', 'Never'],
    },
    { atMs: 200_000, cue: 'Lose a few messages. To whoever waits, lost and slow look the same.', faultType: 'loss' },
    {
      atMs: 260_000,
      cue: 'Five nodes at L3, times in seconds. To ask early is good, until the extra asks fill the lines.',
      table: { head: ['other after', 'line', 'p99', 'asks', 'pages a minute'], rows: POLICY_RESULTS },
    },
  ],
  questions: [
    {
      question: 'A page has three parts. One page in 100 may be late. How often may each part be late?',
      facts: 'p99',
      answers: ['Once in 100', 'Once in 300', 'Three times in 100', 'Never'],
    },
    {
      question:
        'Dynamo asks all copies and goes on with the first few answers, to keep its p99.9 low. What does that cost?',
      facts: 'asks',
      answers: ['Nothing', 'Work whose result nobody uses', 'Answers in part', 'A longer timeout'],
    },
    {
      question:
        'A Kafka producer whose buffer is full makes its caller wait, then fail. What did that job in your round?',
      facts: 'short-line',
      answers: ['Saying busy', 'Asking the other', 'Answering in part', 'Nothing did'],
    },
    {
      question: 'A circuit breaker stops asking a peer that keeps failing. What would it have saved at a closed desk?',
      facts: 'bounded-wait',
      answers: ['The wait of the first page', 'The wait of the pages after it', 'Nothing'],
    },
    {
      question: 'Which part could a shop leave out, and what must the client be told?',
      facts: 'whole-means-whole',
      answers: ['Any part, and nothing', 'The picture, and that it is missing', 'The prices, and nothing', 'None'],
    },
  ],
  glossary: {
    'tail latency': 'The waits of the unluckiest few. An average hides them.',
    p50: 'Half of the answers come within this time.',
    p99: '99 of 100 answers come within this time. It takes hundreds of answers to measure it.',
    budget:
      'How long a page may take, and how often it may miss that. Misses add up: for 1 page in 100, each part may miss once in 300.',
    'hedged request':
      'The same question to a second copy, sent only when the first is late (Dean and Barroso, 2013). The first answer counts.',
    backpressure: 'A full node says so, and those who ask slow down or go elsewhere.',
    'circuit breaker':
      'After many failures it stops all calls to a peer for a while. Then it lets one through as a test.',
    degrade: 'To give less instead of nothing, and to say so: a page without one of its parts.',
  },
}

const view = {
  queueStatus: (isStalled: boolean, count: number, limit: number): string =>
    `desk ${isStalled ? 'closed' : 'open'}, line ${count}/${limit}`,
  partsOutstanding: (count: number): string => `owes ${count} ${count === 1 ? 'part' : 'parts'}`,
  command: (page: number): string => `page ${page}`,
  newClient: 'A new client.',
  budgetLeft: (page: number, seconds: string): string => `Page ${page} has ${seconds} s of its budget left.`,
  queueStalled: 'Your desk is closed. Your line has to wait.',
  queueRunning: 'Your desk is working on your line.',
  notStarted: 'Nobody was asked yet.',
  missing: (missing: readonly Part[]): string =>
    missing.length === 0 ? 'All three parts are here.' : `Missing: ${formatList(missing)}.`,
  pageComplete: (page: number): string => `Page ${page} has all its parts.`,
  partsLate: (page: number, parts: readonly Part[]): string => `Late for page ${page}: ${formatList(parts)}.`,
  deadlineNear: (page: number): string => `The client of page ${page} leaves soon.`,
  getMessage: (peer: string, part: Part): string => `${peer} wants ${formatParts([part])}`,
  queueLength: (count: number, limit: number): string => `In your line: ${count}. Places: ${limit}.`,
  partMessage: (peer: string, part: Part, page: number): string => `${peer} sends ${part}, page ${page}`,
  busyMessage: (peer: string, part: Part, page: number): string => `${peer} is busy: no ${part} for page ${page}`,
  reply: (page: number, missing: readonly Part[]): string =>
    missing.length === 0 ? `page ${page}, whole` : `page ${page} without ${formatList(missing)}`,
}

const page = {
  partNames: { picture: 'picture', text: 'text', prices: 'prices' },
  title: (page: number, count: number, seconds: string): string => `Page ${page}: ${count} of 3 after ${seconds} s.`,
  titleRepeated: (page: number, count: number, seconds: string): string =>
    `Page ${page} again: ${count} of 3, ${seconds} s.`,
  noPage: 'No page in your hands.',
  ticksLegend: 'ticks: earlier waits',
  replicas: (first: string, second: string): string => `${first} and ${second} have it.`,
  received: (peer: string, seconds: string): string => `From ${peer}, after ${seconds} s.`,
  awaiting: (peers: readonly string[]): string => `No answer from ${formatList(peers, 'or')}.`,
  rejected: (peer: string): string => `${peer} is busy.`,
  bothRejected: 'Both are busy.',
  otherReplica: (peer: string): string => `${peer} has it too.`,
  budget: (seconds: string): string => `budget ${seconds} s`,
  deadline: (seconds: string): string => `leaves at ${seconds} s`,
  queue: 'In your line',
  running: 'desk open',
  stalled: (seconds: string): string => `your desk opens in ${seconds} s`,
}

const histogram = {
  task: (seconds: string): string => `Get the p99 to ${seconds} s or less. Each change starts a new count.`,
  title: (pageCount: number): string => `${pageCount} ${pageCount === 1 ? 'page' : 'pages'} at these settings`,
  squaresLegend: 'one square each, by its wait',
  p50: (seconds: string): string => `p50: ${seconds} s`,
  p99: (seconds: string): string => `p99: ${seconds} s`,
  slowest: (seconds: string): string => `slowest so far: ${seconds} s`,
  budget: (seconds: string): string => `budget ${seconds}`,
  previousLegend: 'dashed: the settings before',
  history: {
    title: 'In seconds. A ? means: fewer than 100 pages.',
    emptyTitle: 'Nothing yet',
    head: ['p99', 'Ask the other', 'Give up', 'Places'] as readonly string[],
    empty: 'Change a number. The old settings then stand here, with their p99.',
  },
  misses: (missesByPart: { readonly [P in Part]: number }, missCount: number, pageCount: number): string =>
    `${missCount} of ${pageCount} missed the budget. Late: picture ${missesByPart.picture}, text ${missesByPart.text}, prices ${missesByPart.prices}.`,
}

const buttons = {
  replyComplete: 'Say: whole',
  partsReceived: (count: number): string => `you have ${count} of 3`,
  warnIncomplete: (missing: readonly Part[]): string =>
    `You lack ${formatParts(missing)}. Press again to say it anyway.`,
  replyPartial: 'Say: in part',
  earnsNothing: 'earns nothing',
  fanOut: 'Ask one each',
  fanOutToBoth: 'Ask both',
  getCount: (count: number): string => `${count} asks`,
  hedge: 'Ask the other',
  failOver: 'Ask the other',
  targets: (gets: readonly { part: Part; to: string }[]): string =>
    gets.map(({ part, to }) => `${to} for ${part}`).join(', '),
  enqueue: 'Take it',
  atPosition: (position: number): string => `as number ${position}`,
  warnQueueFull: (limit: number): string => `Your line is full at ${limit}. Press again to take it anyway.`,
  reject: 'Say: busy',
  senderFailsOver: (peer: string): string => `${peer} asks elsewhere`,
  serve: 'Hand it out',
  partTo: (part: Part, peer: string): string => `${part} to ${peer}`,
  hedgeDelay: 'Ask the other after',
  hedgeDelayTradeoff: 'sooner: more asks',
  giveUpDelay: 'Give up after',
  giveUpDelayTradeoff: 'sooner: more pages in part',
  queueLimit: 'Places in a line',
  queueLimitTradeoff: 'fewer: more turned away',
}

const debrief = {
  bets: {
    noYes: ['No', 'Yes'],
    isStalled: (peer: string): string => `Is the desk of ${peer} closed now?`,
    hasLongQueue: (count: number): string => `Does any peer have ${count} or more in its line now?`,
  },
  decision: {
    repliedComplete: (page: number, time: string): string => `You called page ${page} whole after ${time}.`,
    repliedPartial: (page: number, time: string): string => `You gave page ${page} in part after ${time}.`,
    hedged: (page: number, time: string): string => `You asked the other peer for page ${page} after ${time}.`,
    sentToBoth: (page: number): string => `You asked twice for every part of page ${page}.`,
    rejected: (count: number): string => `You said “busy” with ${count} in your line.`,
    enqueued: (count: number): string => `You took one more with ${count} in your line.`,
  },
  belief: {
    pageComplete: (page: number): string => `You called page ${page} whole.`,
    timeRemains: (page: number): string => `You kept page ${page} back.`,
    queueHasRoom: 'You turned nobody away.',
    bothIsFaster: 'You asked twice, to be quick.',
    waited: (time: string, peer: string): string => `You waited ${time} for ${peer}.`,
    hedged: (peer: string, time: string): string => `After ${time} you asked ${peer} too.`,
    hedgeDelayLowered: (before: string, now: string): string => `You cut the wait from ${before} to ${now}.`,
  },
  actual: {
    avoidedStall: (peer: string): string => `So you left ${peer}’s closed desk sooner.`,
    botsFaster: (time: string): string => `Par is ${time} quicker.`,
    complete: 'It had all three parts.',
    missing: (parts: readonly Part[]): string => `It lacked ${formatParts(parts)}.`,
    timedOut: 'Its client could not wait any longer.',
    timedOutComplete: 'It was whole, and its client was leaving.',
    down: (peer: string): string => `${peer} was not running.`,
    stalled: (peer: string): string => `The desk of ${peer} was closed.`,
    running: (peer: string, count: number): string => `The desk of ${peer} was open, with ${count} in line.`,
    queuePosition: (peer: string, position: number): string => `You were number ${position} in the line of ${peer}.`,
    notQueued: (peer: string): string => `${peer} did not have you in its line.`,
    noGetOutstanding: 'Nobody was working on it.',
    queuedByOthers: (count: number): string => `Asks of others that waited in the lines: ${count}.`,
    longestQueue: (count: number): string => `The longest line had ${count}.`,
    localQueueLength: (count: number): string => `So ${count} were stuck in your line.`,
    localQueueRunning: 'Your desk was open.',
    localQueueStalled: (time: string): string => `Your desk stayed closed for ${time} more.`,
    peerQueue: (isStalled: boolean, count: number): string =>
      `Its desk was ${isStalled ? 'closed' : 'open'}, ${count} in line.`,
  },
  botLog: {
    fanOut: (count: number): string => `A client wants a page. I send ${count} asks.`,
    hedge: (time: string): string => `A client has waited ${time}. I ask the other peer.`,
    wait: (time: string): string => `A client has waited ${time}. I wait on.`,
    replyPartial: (time: string): string => `A client has waited ${time}. I answer in part.`,
    replyComplete: (count: number): string => `I have ${count} of 3 parts. I say “whole”.`,
    enqueue: (count: number): string => `My line has ${count}. I take one more.`,
    reject: (count: number): string => `My line has ${count}. I say “busy”.`,
  },
}

const refusals: MissionRefusalFormatters<LatencyBudget['refusal']> = {
  'asked-already': () => 'The parts were asked for already.',
  'nobody-left': () => 'There is nobody left to ask for that.',
  'nothing-missing': () => 'The page is whole now.',
  'nothing-ready': () => 'Your desk has nothing ready.',
}

const invariants: Record<InvariantId, InvariantText> = {
  'whole-means-whole': {
    statement: 'A page that is called whole has all three parts.',
    prevention: 'If a part is missing, wait for it, or answer without it and say so.',
    sentence: values =>
      `${values['node']} told a client that page ${values['page']} was whole. It had ${values['had']} of the 3 parts.`,
  },
  'bounded-wait': {
    statement: 'No client leaves a running node without an answer.',
    prevention: 'Give every wait an end. Before the client leaves, answer with what you have.',
    sentence: values =>
      `${values['node']} was running, and let the client of page ${values['page']} leave without any answer.`,
  },
  'short-line': {
    statement: 'No desk takes anybody into a line that is full.',
    prevention: 'When every place is taken, say "busy": the peer can then ask somebody else at once.',
    sentence: values => `${values['node']} let its line grow to ${values['count']}. The limit was ${values['places']}.`,
  },
}

export const english = {
  title: 'Where did the 99th go?',
  lesson,
  view,
  page,
  histogram,
  buttons,
  refusals,
  misconceptions: {
    'nearly-whole': 'Two parts of three are nearly the page. Nobody will notice.',
    'waits-for-all': 'A page needs all its parts, so I wait until they are here.',
    'endless-line': 'It is rude to turn anybody away. They can all wait.',
    'never-twice': 'I have asked once. To ask again only makes work.',
    'both-at-once': 'If two have it, I ask both. That can only be quicker.',
  },
  rules: {
    degrade: (time: DurationFormatter) => `When a client has waited ${time('giveUpMs')}, answer in part.`,
    ask: 'When a client asks, ask one peer for each part.',
    whole: 'When all three parts are here, say that the page is whole.',
    hedge: (time: DurationFormatter) =>
      `When a part has not come after ${time('hedgeMs')}, ask the other peer that has it.`,
    'fail-over': 'When a peer is busy, ask the other at once.',
    admit: 'While your line has a free place, take whoever asks.',
    busy: 'When your line is full, say that you are busy.',
    serve: 'When your desk has a part ready, hand it out.',
  },
  invariants,
  facts,
  policyAdopted: (node: string, by: string): string => `${node} goes by what ${by} has set.`,
  debrief,
  metrics: {
    p99: 'p99 as set now (L3)',
    'in-budget': 'Whole in 30 s',
    asks: 'Asks per page',
    degraded: 'Pages in part',
    'turned-away': 'Asks turned away',
    recovery: 'Last recovery',
  },
}

/** The text of the mission in any language. */
export type LatencyBudgetText = TranslatedText<typeof english>
export type DebriefText = Translation<typeof debrief>
