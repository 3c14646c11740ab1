import type { Translation } from '../../../i18n/catalogue.ts'
import { formatSecondsWithUnit } from '../../../i18n/format.ts'
import type { InvariantText } from '../../../sim/model/invariant.ts'
import type { MissionRefusalFormatters } from '../../../sim/model/mission.ts'
import type { ReplyCounts } from '../../../sim/model/view/counterfactual.ts'
import type { Lesson, DurationFormatter } from '../../../sim/model/view/screen.ts'
import { invariants } from '../claims/index.ts'
import type { InvariantId } from '../claims/index.ts'
import type { Operation, Refusal, Reply } from '../types.ts'
import { english as facts } from './facts-en.ts'
import type { FactWords } from './facts-en.ts'
import { debrief, rangeCount } from './hindsight-en.ts'
import { lesson } from './lesson-en.ts'

/** Everything that somebody who plays this mission reads, in English. */

const times = (count: number): string => (count === 1 ? 'once' : count === 2 ? 'twice' : `${count} times`)

const screen = {
  role: (ranges: number): string => `owns ${rangeCount(ranges)}`,
  owns: (ranges: readonly number[]): string =>
    ranges.length === 0 ? 'no range' : `${ranges.length === 1 ? 'range' : 'ranges'} ${ranges.join(' ')}`,
  statePanel: { ranges: 'Your ranges', line: 'In line' },
  giveWhom: (range: number): string => `Give range ${range} to whom?`,
  lineStays: (inLine: number): string => `Line stays at ${inLine}.`,
  lineShrinks: (inLine: number): string => `Line drops to ${inLine}.`,
  giveOnlyOne: (range: number): string => `Range ${range} is all you have. Give it, or go back?`,
  hotSpot: 'Your only range is hot. A move only moves the line.',
  keepIt:
    'Keep your only range: at any desk its line is as long, and nobody serves it on the way. Only a copy or a finer split would help, and you have neither here.',
  goBack: 'Go back.',
  offered: (peer: string): string => `You offered help to ${peer}. It may send a range.`,
  nothingCame: (peer: string): string => `You offered help to ${peer}. No range has come yet.`,
  helpWhom: 'Offer help to whom? Who seems busiest?',
  onItsWay: (range: number, to: string): string => `Range ${range} is on its way to ${to}. One move at a time.`,
  hot: (range: number, asked: number, all: number): string => `Range ${range} is hot: ${asked} of ${all} clients.`,
  crowded: 'Your desk does not keep up.',
  wasCrowded: 'Your line was long a moment ago.',
  offers: (peer: string): string => `${peer} offers help.`,
  noRange: 'You own no range, so your desk is free.',
  hasRoom: 'Your desk has room.',
  keepsUp: 'Your desk keeps up.',
  sends: (peer: string, range: number, epoch: number): string => `${peer} sends range ${range}, epoch ${epoch}`,
  had: (epoch: number): string => (epoch === 0 ? 'You never had it.' : `You took it over in epoch ${epoch}.`),
  finishFirst: 'First choose a peer below, or go back.',
  has: (peer: string, range: number): string => `${peer} has range ${range}`,
  map: (peer: string): string => `${peer} sends its map`,
  hasRoomToo: (peer: string): string => `${peer} has room for a range`,
  command: (operation: Operation): string =>
    operation.kind === 'write' ? `write ${operation.key} = ${operation.value}` : `read ${operation.key}`,
  inLine: (range: number, place: number): string => `Range ${range}. Place ${place} in your line.`,
  belongsTo: (range: number, owner: string): string => `Your map has range ${range} at ${owner}.`,
  hasLeft: (range: number, to: string): string => `Range ${range} has left. ${to} may have it, or not yet.`,
  isComing: (range: number): string => `Range ${range} is on its way to you.`,
  replied: (reply: Reply): string =>
    reply.kind === 'stored' ? `stored ${reply.key}` : `${reply.key} is ${reply.value}`,
}

const drawing = {
  title: 'Keys 00 to 99, ten ranges',
  legend: (ms: number): string => `stacks: clients in ${formatSecondsWithUnit(ms)}`,
  yours: 'yours',
  whither: 'to ?',
  left: 'sent',
  comes: 'comes',
  sent: (to: string, count: number): string => `sent to ${to} ${times(count)}, no word yet`,
  desk: (waiting: number, ms: number): string => `Your desk: ${waiting} in line, ${formatSecondsWithUnit(ms)}`,
  nobody: 'Nobody waits at your desk',
  notHere: (count: number): string => `${count} ${count === 1 ? 'waits' : 'wait'} for a range that you do not serve`,
  helpsLater: (range: number): string => `Nobody waits for range ${range}: giving it helps only later`,
  helpsNow: (range: number): string => `Customers of range ${range} wait until it has arrived`,
  movesCrowd: (range: number): string => `Range ${range} is hot: it may fill the next desk too`,
  wouldHelp: 'Only a copy or a finer split would help',
  summary: (own: readonly { range: number; asked: number }[]): string =>
    own.length === 0
      ? 'You own none of the ten ranges.'
      : `You own ${own.map(({ range, asked }) => `range ${range}, asked ${times(asked)}`).join('; ')}.`,
}

const keys = {
  range: 'Range',
  pick: 'Give a range',
  give: (range: number): string => `Give ${range}`,
  onlyOne: 'your only one',
  waiting: (count: number): string => `${count} in line`,
  handOver: 'Hand it over',
  to: (peer: string): string => `to ${peer}`,
  owns: (ranges: number, hasOffered: boolean): string => (hasOffered ? 'offers help' : rangeCount(ranges)),
  sentThere: (count: number): string => `${count} sent there`,
  silent: 'silent',
  volunteer: 'Offer help',
  toOnePeer: 'ask for a range',
  offer: 'Send the offer',
  putBack: 'Back',
  serveOn: (range: number): string => `Still serve ${range}`,
  fromOldCopy: 'from old copy',
  twoOwners: (to: string): string => `${to} will never see these writes. Press again to serve anyway.`,
  take: 'Take over',
  servesIt: 'and serve it',
  oldCopy: 'You had this epoch already: newer writes would be lost. Press again to take it anyway.',
  confirm: 'Only say “have”',
  takesNothing: 'take nothing',
  lastCopy: 'You do not have it, and the sender will throw its copy away. Press again to say it anyway.',
  forget: 'Drop your copy',
  endsMove: 'the move is over',
  serve: 'Serve',
  takes: (ms: number): string => `takes ${formatSecondsWithUnit(ms)}`,
  redirect: 'Send on',
  learn: 'Update your map',
  higherWins: 'the higher epoch wins',
  repeat: 'Send it again',
  tell: 'Send your map',
  toAll: 'to all',
  setLine: 'Give at a line of',
}

/** Why an action cannot be done. */
const refusals: MissionRefusalFormatters<Refusal> = {
  'desk-busy': () => 'Your desk is still busy.',
  'not-here': () => 'You do not have this range.',
  'no-other-owner': () => 'No other node is known to serve this range.',
  'one-at-a-time': () => 'One range is still on its way.',
  'nothing-in-hand': () => 'First say what you want to give or offer.',
  'nothing-leaves': () => 'No such range is on its way.',
}

const result = ({ right, wrong }: ReplyCounts): string => `${right} served right, ${wrong === 0 ? 'none' : wrong} wrong`

export const english = {
  title: 'Split it or copy it?',
  lesson,
  screen,
  drawing,
  keys,
  refusals,
  copying: {
    question: 'What would a copy have changed?',
    answer: (round: ReplyCounts, fork: ReplyCounts): string =>
      `As played: ${result(round)}. Played again by bots that copy the hot range instead of moving any: ${result(fork)}. ${
        fork.wrong > 0
          ? 'A copy shares the reads, but it lags, and each write is done twice.'
          : 'A copy shares the reads, but each write is done twice.'
      }`,
  },
  /** The misconceptions, as somebody who holds them would say them. */
  ideas: {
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
    serve: (time: DurationFormatter) => `Serve the first in line, one in ${time('deskMs')}.`,
    redirect: 'Send clients on to the owner of their range.',
    pick: 'If your line is long, or a peer with much less offers help, give a cool range away. If nobody waits for that range, it helps only later.',
    give: 'Give it to a peer that offered help, or else to the one that has least to do.',
    volunteer: (time: DurationFormatter) => `If nobody had to wait at your desk for ${time('calmMs')}, offer help.`,
    offer: 'Help the peer that owns most, and to which you send most clients.',
    repeat: (time: DurationFormatter) => `Send a range again every ${time('repeatMs')}, until its new owner has it.`,
    tell: (time: DurationFormatter) => `Send your map to all every ${time('tellMs')}.`,
  },
  invariants: { ...invariants } as { readonly [C in InvariantId]: InvariantText },
  facts,
  debrief,
  metrics: {
    p95: 'Wait of the slowest 5% (p95)',
    busiest: 'Busiest desk',
    hops: 'Hops a client',
    recovery: 'Until all ranges answer',
  },
}

/** The words of the mission in any language. */
export type ShardingWords = Omit<Translation<typeof english>, 'lesson' | 'invariants' | 'facts'> & {
  readonly lesson: Lesson
  readonly invariants: { readonly [C in InvariantId]: InvariantText }
  readonly facts: FactWords
}
