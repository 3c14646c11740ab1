import type { Translation } from '../../../i18n/catalogue.ts'
import { formatList } from '../../../i18n/format.ts'
import type { MissionRefusalFormatters } from '../../../sim/model/mission.ts'
import type { Lesson, DurationFormatter } from '../../../sim/model/view/screen.ts'
import { english as positions } from '../positions/words-en.ts'
import type { Gate, Message, Proposal, Refusal, Report, Slot } from '../types.ts'
import { english as invariants } from './claims-en.ts'
import type { InvariantsWords } from './claims-en.ts'
import { english as facts } from './facts-en.ts'
import type { FactWords } from './facts-en.ts'
import { debrief } from './hindsight-en.ts'
import { lesson } from './lesson-en.ts'

/** Everything that somebody who plays this mission reads, in English. Another language has files of the same shape. */

const proposal = (report: Report): string => (report === null ? 'nothing' : `${report.gate} #${report.number}`)

function letter(from: string, message: Message): string {
  const { flight, number } = message
  switch (message.kind) {
    case 'prepare':
      return `${from} asks: promise ${number}, flight ${flight}`
    case 'accept':
      return `${from} asks: accept ${proposal(message)}, flight ${flight}`
    case 'promise':
      return `${from} promises ${number}, flight ${flight}`
    case 'accepted':
      return `${from} accepted ${proposal(message)}, flight ${flight}`
    case 'no':
      return `${from} says no to ${number}, flight ${flight}`
    case 'chosen':
      return `${from} says: ${message.gate} is chosen for flight ${flight}`
  }
}

const screen = {
  youAre: 'you propose and accept',
  flight: (flight: number): string => `flight ${flight}`,
  operation: (flight: number, wish: Gate): string => `gate of flight ${flight}, wants ${wish}`,
  replied: (flight: number, gate: Gate): string => `flight ${flight}: ${gate}`,
  letter,
  onDisk: ({ promised, accepted }: Slot): string =>
    promised === 0 ? 'You have promised nothing.' : `You promised ${promised}, and accepted ${proposal(accepted)}.`,
  reported: (report: Report): string => `It had accepted ${proposal(report)}.`,
  hasPromised: (number: number): string => `Its promise is ${number}.`,
  wants: (wish: Gate): string => `The client wants ${wish}.`,
  promised: (count: number, of: number, number: number): string => `${count} of ${of} promised ${number}.`,
  waitFor: (majority: number): string => `Wait for ${majority}.`,
  beaten: (promised: number, number: number): string => `${promised} beat your ${number}.`,
  rest: 'Rest, so that your rival can finish.',
  restAnyway: 'Rest, even if this client leaves: a new number would stop your rival too.',
  askAgain: 'Ask again.',
  proven: (one: Proposal): string => `A majority reported ${proposal(one)}: it is chosen.`,
  leavesIn: (flight: number, time: string): string => `Your client for flight ${flight} leaves in ${time}.`,
  accepted: (count: number, of: number, one: Proposal): string => `${count} of ${of} accepted ${proposal(one)}.`,
  toldChosen: (one: Proposal): string => `A peer says that a majority accepted ${proposal(one)}.`,
  promisedNow: (count: number, of: number, number: number, reports: number): string =>
    `${count} of ${of} promised you ${number}, and ${reports === 0 ? 'none' : reports} of them had accepted a gate.`,
  tryEnds: (flight: number): string => `your try for flight ${flight} ends`,
  restEnds: (flight: number): string => `your rest for flight ${flight} ends`,
  rested: (flight: number, time: string): string => `Flight ${flight}: no majority after ${time}.`,
  badge: (slot: Slot | null): string =>
    slot === null
      ? 'no promise yet'
      : `flight ${slot.flight}: ${slot.accepted === null ? `promised ${slot.promised}` : proposal(slot.accepted)}`,
  flights: {
    title: 'Your last flights',
    head: ['Flight', 'Promise', 'Accepted', 'Chosen'],
    none: 'You have promised nothing yet.',
    proposal: ({ gate, number }: Proposal): string => `${gate} #${number}`,
    gate: (gate: Gate | null): string => gate ?? '?',
  },
}

const drawing = {
  notAsked: (flight: number): string => `Flight ${flight}: you have asked nobody yet.`,
  promised: (flight: number, count: number, of: number, number: number): string =>
    `Flight ${flight}: ${count} of ${of} promised you ${number}. They had accepted:`,
  accepted: (flight: number, count: number, of: number, gate: string): string =>
    `Flight ${flight}: ${count} of ${of} accepted ${gate}.`,
  told: (flight: number, gate: string, number: number): string => `Flight ${flight}: ${gate} #${number} was chosen.`,
  nothing: 'nothing',
  before: (number: number): string => `before #${number}`,
  number: (number: number): string => `#${number}`,
  silent: 'no answer',
  no: 'no',
  has: (promised: number): string => `has ${promised}`,
  inBoth: (nodes: readonly string[]): string => `${formatList(nodes)}: in both majorities`,
  unseen: 'Those who have not promised may have chosen a gate already.',
  noneAccepted: 'A majority had accepted nothing, so no lower number can win.',
  tooFew: 'Too few had accepted to choose a gate before you.',
  did: 'A majority reports the same number: that gate is chosen.',
  mayHave: 'Did the nodes in the dotted box choose a gate? You cannot know.',
  needs: (majority: number): string => `A gate is chosen when ${majority} accept it with the same number.`,
  beaten: (promised: number, number: number): string => `Too many have promised more: ${promised} beat your ${number}.`,
  proven: (gate: string, number: number): string => `The promises showed it: ${gate} #${number} is chosen.`,
  notAllowed: (gate: string): string => `Your promises did not allow ${gate}. Two gates may be chosen.`,
  broken: (number: number, promised: number): string =>
    `You accepted ${number} after promising ${promised}. Two gates may be chosen.`,
  staysChosen: 'Every later majority has a node that accepted it.',
  noFlight: 'Nobody has asked you for a promise yet.',
  numbers: (flight: number): string => `Flight ${flight}: the numbers that you have seen.`,
  yourPromise: 'your promise',
  asks: (node: string): string => `${node} asks`,
  from: (node: string): string => `of ${node}`,
}

const keys = {
  promise: 'Promise',
  number: (number: number): string => `number ${number}`,
  accept: 'Accept',
  no: 'Say no',
  promised: (number: number): string => (number === 0 ? 'yours: none' : `yours: ${number}`),
  prepare: 'Ask for promises',
  withNumber: (number: number): string => `with the number ${number}`,
  propose: 'Propose',
  gate: 'Gate',
  gates: { north: 'Propose north', south: 'Propose south', west: 'Propose west' },
  fewPromises: 'No majority has promised yet. Press again to propose anyway.',
  answer: 'Tell the client',
  forEver: (gate: string): string => `${gate}, for ever`,
  fewAccepted: 'No majority has accepted your number yet. Press again to say it anyway.',
  again: 'Ask again',
  againWith: (flight: number, number: number): string => `flight ${flight}, with ${number}`,
  tell: 'Say: chosen',
  toRivals: (nodes: readonly string[]): string => `to ${formatList(nodes)}`,
  setRest: 'Set your rest',
  rest: 'Rest between tries',
  jitter: 'Random extra, up to',
  restPrice: 'shorter: rivals stop each other',
}

/** Why an action cannot be done. */
const refusals: MissionRefusalFormatters<Refusal> = {
  'answered-already': () => 'You have answered this letter already.',
  'asked-already': () => 'You have asked for promises for this flight already.',
  'ask-first': () => 'Ask for promises first.',
  'proposed-already': () => 'This number has its gate. Another gate needs a new number.',
  'propose-first': () => 'Propose a gate first.',
  'nothing-open': () => 'No try of yours waits for a majority.',
  'nothing-to-tell': () => 'You know of no chosen gate for this flight.',
}

export const english = {
  title: 'Which gate, for ever?',
  lesson,
  gates: { north: 'north', south: 'south', west: 'west' },
  screen,
  drawing,
  keys,
  refusals,
  /** The misconceptions, as somebody who holds them would say them. */
  ideas: {
    'my-value': 'A majority promised me, so I may propose what my client wants.',
    'one-is-enough': 'Somebody has accepted my gate. The others will too.',
    'ack-before-disk': 'I answer at once. The disk can wait.',
    'last-letter-wins': 'The letter that came last is the newest, so I accept it.',
    'any-gate': 'If nobody has accepted a gate, any gate will do.',
    'no-rest': 'The sooner I ask again, the sooner I win.',
  },
  rules: {
    'promise-plain': 'Promise a number from a later round: after 14 that is 21 or more.',
    'accept-plain': 'Accept the first gate of a flight, if its number is your promise.',
    promise: 'Promise a number that is not below your promise.',
    accept: 'Accept a gate whose number is not below your promise, whatever you accepted before.',
    no: 'Say no to a number below your promise.',
    prepare: 'When a client asks, ask all for promises, with a number above all that you have seen.',
    propose:
      'When a majority has promised, propose the reported gate with the highest number. If there is none, your client’s.',
    tell: 'When your gate is chosen, tell those who tried for the same flight.',
    answer: 'When a majority has accepted a gate with the same number, tell the client.',
    again: (time: DurationFormatter) =>
      `No majority when your ring ends (usually ${time('restMs')} to ${time('restMsMax')})? Ask again, with a higher number.`,
  },
  invariants,
  facts,
  debrief,
  positions,
  metrics: { 'in-time': 'Answers in time', tries: 'Tries per client', recovery: 'Time to recover' },
}

/** The words of the mission in any language. */
export type PaxosWords = Omit<Translation<typeof english>, 'lesson' | 'invariants' | 'facts'> & {
  readonly lesson: Lesson
  readonly invariants: InvariantsWords
  readonly facts: FactWords
}
