import type { Translation } from '../../../i18n/catalogue.ts'
import { formatList } from '../../../i18n/format.ts'
import type { InvariantText } from '../../../sim/model/invariant.ts'
import type { MissionRefusalFormatters } from '../../../sim/model/mission.ts'
import type { Lesson, DurationFormatter } from '../../../sim/model/view/screen.ts'
import { invariants } from '../claims/index.ts'
import type { InvariantId } from '../claims/index.ts'
import type { Part, Refusal } from '../types.ts'
import { facts } from './facts-en.ts'
import type { FactWords } from './facts-en.ts'
import { debrief } from './hindsight-en.ts'
import { lesson } from './lesson-en.ts'
import { theParts } from './parts-en.ts'

/**
 * Everything that somebody who plays this mission reads, in English. Another language is a file beside this one, of the
 * same shape.
 */

const screen = {
  desk: (isClosed: boolean, count: number, places: number): string =>
    `desk ${isClosed ? 'closed' : 'open'}, line ${count}/${places}`,
  owes: (count: number): string => `owes ${count} ${count === 1 ? 'part' : 'parts'}`,
  command: (page: number): string => `page ${page}`,
  another: 'A new client.',
  budgetLeft: (page: number, seconds: string): string => `Page ${page} has ${seconds} s of its budget left.`,
  lineWaits: 'Your desk is closed. Your line has to wait.',
  lineMoves: 'Your desk is working on your line.',
  notAsked: 'Nobody was asked yet.',
  lacks: (missing: readonly Part[]): string =>
    missing.length === 0 ? 'All three parts are here.' : `Missing: ${formatList(missing)}.`,
  isWhole: (page: number): string => `Page ${page} has all its parts.`,
  isLate: (page: number, parts: readonly Part[]): string => `Late for page ${page}: ${formatList(parts)}.`,
  leavesSoon: (page: number): string => `The client of page ${page} leaves soon.`,
  asks: (peer: string, part: Part): string => `${peer} wants ${theParts([part])}`,
  inLine: (count: number, places: number): string => `In your line: ${count}. Places: ${places}.`,
  sends: (peer: string, part: Part, page: number): string => `${peer} sends ${part}, page ${page}`,
  isBusy: (peer: string, part: Part, page: number): string => `${peer} is busy: no ${part} for page ${page}`,
  replied: (page: number, missing: readonly Part[]): string =>
    missing.length === 0 ? `page ${page}, whole` : `page ${page} without ${formatList(missing)}`,
}

/** In the drawing of a page. Times are numbers of seconds. */
const page = {
  names: { picture: 'picture', text: 'text', prices: 'prices' },
  title: (number: number, count: number, seconds: string): string =>
    `Page ${number}: ${count} of 3 after ${seconds} s.`,
  titleAgain: (number: number, count: number, seconds: string): string =>
    `Page ${number} again: ${count} of 3, ${seconds} s.`,
  noPage: 'No page in your hands.',
  ticks: 'ticks: earlier waits',
  heldBy: (first: string, second: string): string => `${first} and ${second} have it.`,
  came: (peer: string, seconds: string): string => `From ${peer}, after ${seconds} s.`,
  waitsFor: (peers: readonly string[]): string => `No answer from ${formatList(peers, 'or')}.`,
  isBusy: (peer: string): string => `${peer} is busy.`,
  bothBusy: 'Both are busy.',
  hasItToo: (peer: string): string => `${peer} has it too.`,
  budget: (seconds: string): string => `budget ${seconds} s`,
  leaves: (seconds: string): string => `leaves at ${seconds} s`,
  yourLine: 'In your line',
  open: 'desk open',
  closed: (seconds: string): string => `your desk opens in ${seconds} s`,
}

/** In the histogram. Times are numbers of seconds. */
const histogram = {
  task: (seconds: string): string => `Get the p99 to ${seconds} s or less. Each change starts a new count.`,
  title: (pages: number): string => `${pages} ${pages === 1 ? 'page' : 'pages'} at these settings`,
  squares: 'one square each, by its wait',
  p50: (seconds: string): string => `p50: ${seconds} s`,
  p99: (seconds: string): string => `p99: ${seconds} s`,
  slowest: (seconds: string): string => `slowest so far: ${seconds} s`,
  objective: (seconds: string): string => `budget ${seconds}`,
  before: 'dashed: the settings before',
  tried: {
    title: 'In seconds. A ? means: fewer than 100 pages.',
    nothing: 'Nothing yet',
    head: ['p99', 'Ask the other', 'Give up', 'Places'] as readonly string[],
    empty: 'Change a number. The old settings then stand here, with their p99.',
  },
  misses: (by: { readonly [P in Part]: number }, missed: number, pages: number): string =>
    `${missed} of ${pages} missed the budget. Late: picture ${by.picture}, text ${by.text}, prices ${by.prices}.`,
}

const keys = {
  whole: 'Say: whole',
  youHave: (count: number): string => `you have ${count} of 3`,
  notWhole: (missing: readonly Part[]): string => `You lack ${theParts(missing)}. Press again to say it anyway.`,
  degrade: 'Say: in part',
  earnsNothing: 'earns nothing',
  ask: 'Ask one each',
  askBoth: 'Ask both',
  asks: (count: number): string => `${count} asks`,
  hedge: 'Ask the other',
  hedges: (all: readonly { part: Part; to: string }[]): string =>
    all.map(({ part, to }) => `${to} for ${part}`).join(', '),
  take: 'Take it',
  asNumber: (place: number): string => `as number ${place}`,
  lineIsFull: (places: number): string => `Your line is full at ${places}. Press again to take it anyway.`,
  busy: 'Say: busy',
  goesElsewhere: (peer: string): string => `${peer} asks elsewhere`,
  serve: 'Hand it out',
  partTo: (part: Part, peer: string): string => `${part} to ${peer}`,
  setHedge: 'Ask the other after',
  hedgePrice: 'sooner: more asks',
  setGiveUp: 'Give up after',
  giveUpPrice: 'sooner: more pages in part',
  setLine: 'Places in a line',
  linePrice: 'fewer: more turned away',
}

/** Why an action cannot be done. */
const refusals: MissionRefusalFormatters<Refusal> = {
  'asked-already': () => 'The parts were asked for already.',
  'nobody-left': () => 'There is nobody left to ask for that.',
  'nothing-missing': () => 'The page is whole now.',
  'nothing-ready': () => 'Your desk has nothing ready.',
}

export const english = {
  title: 'Where did the 99th go?',
  lesson,
  screen,
  page,
  histogram,
  keys,
  refusals,
  /** The misconceptions, as somebody who holds them would say them. */
  ideas: {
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
  invariants: { ...invariants } as { readonly [C in InvariantId]: InvariantText },
  facts,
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

/** The words of the mission in any language. */
export type LatencyWords = Omit<Translation<typeof english>, 'lesson' | 'invariants' | 'facts'> & {
  readonly lesson: Lesson
  readonly invariants: { readonly [C in InvariantId]: InvariantText }
  readonly facts: FactWords
}
