import type { Translation } from '../../../i18n/catalogue.ts'
import type { Operation, Spot } from '../types.ts'
import { command, count, end, entries } from './names-en.ts'

const message = (node: string, first: number, last: number): string =>
  `${last < first ? 'a heartbeat' : entries(first, last)} from ${node}`

/** Bets, what is said when the fog lifts, and the diaries of bots. */
export const debrief = {
  bets: {
    fate: (index: number, seconds: number): string => `Will your entry ${index} still be in your log in ${seconds} s?`,
    copies: (index: number): string => `Does a majority have your entry ${index} now?`,
    longer: (length: number): string => `You have ${count(length)}. Does anybody have more?`,
    leader: 'You know of no leader. Does anybody lead now?',
    noYes: ['No', 'Yes'],
  },
  did: {
    grant: (node: string, last: Spot): string => `You voted for ${node} (${end(last)}).`,
    deny: (node: string, last: Spot): string => `You denied ${node} your vote (${end(last)}).`,
    take: (node: string, first: number, last: number): string => `You took ${message(node, first, last)}.`,
    refuse: (node: string, first: number, last: number): string => `You said no to ${message(node, first, last)}.`,
    cut: (first: number, last: number): string => `You cut off your ${entries(first, last)}.`,
    commit: ({ index, term }: Spot): string => `You committed entry ${index} of term ${term}.`,
    waited: ({ index, term }: Spot): string => `You did not commit entry ${index} of term ${term}.`,
    stand: (term: number): string => `You started an election for term ${term}.`,
    lead: (term: number): string => `You took the lead of term ${term}.`,
    answer: (operation: Operation): string => `You answered “${command(operation)}”.`,
    timing: (timeout: string, beat: string): string => `You set a wait of ${timeout}, and a heartbeat every ${beat}.`,
  },
  was: {
    termOver: (term: number): string => `Term ${term} was over.`,
    votedFor: (node: string): string => `${node} had your vote already.`,
    further: (own: Spot): string => `Your log was more up to date: ${end(own)}.`,
    lacked: (node: string, index: number): string => `${node} lacked the committed entry ${index}.`,
    hadAll: (node: string): string => `${node} had all that was committed.`,
    noPrev: ({ index, term }: Spot): string => `You did not have the entry before: ${index} of term ${term}.`,
    differed: (index: number, node: string, copies: number, nodes: number): string =>
      `${node} had another entry ${index}. Yours was on ${copies} of ${nodes} disks.`,
    late: (node: string): string => `The letter was late, and nothing differed. ${node} may count on what follows it.`,
    fitted: 'It fitted your log.',
    copies: (copies: number, nodes: number): string => `It was on ${copies} of ${nodes} disks.`,
    oldTerm: (term: number): string => `But you led term ${term}: copies of an older entry prove nothing.`,
    rival: (node: string): string => `But ${node} ended in a later term without it, and might yet be elected.`,
    led: (node: string, term: number): string => `${node} led term ${term}.`,
    nobodyLed: 'Nobody led.',
    elected: 'A majority had voted for you.',
    notElected: 'No majority had voted for you.',
    applied: 'Its entry was committed.',
    notApplied: 'No committed entry stood behind it.',
    kept: 'It was still there.',
    gone: 'It was gone.',
    longest: (length: number): string => `The longest log had ${count(length)}.`,
    log: (last: Spot, leads: boolean): string => `${leads ? 'It led. ' : ''}Its log: ${end(last)}.`,
  },
  /** What was believed, and what was. */
  headlines: {
    notSafe: (index: number, copies: number, nodes: number) => [
      `For you entry ${index} was committed.`,
      `Only ${copies} of ${nodes} had it.`,
    ],
    otherCommand: (index: number, node: string) => [
      `Your entry ${index} looked like that of ${node}.`,
      'It held another command.',
    ],
    doomed: (first: number, last: number, node: string) => [
      `You kept your ${entries(first, last)}.`,
      `${node} led without ${first === last ? 'it' : 'them'}.`,
    ],
    replaced: (term: number, node: string) => [`You still led term ${term}.`, `${node} had replaced you.`],
    behind: (length: number, index: number) => [`You had ${count(length)}.`, `${index} were committed.`],
  },
  botLog: {
    logs: (node: string, last: Spot, own: Spot): string => `The log of ${node}: ${end(last)}. Mine: ${end(own)}.`,
    grant: 'I vote for it.',
    deny: 'I deny my vote.',
    letter: (prev: Spot, last: number, own: Spot): string =>
      `A letter goes from after entry ${prev.index} of term ${prev.term} up to ${last}. My log: ${end(own)}.`,
    take: 'I take it, save it, and say ok.',
    takeUnsaved: 'I take it, and say ok at once.',
    cut: (length: number): string => `I cut off ${count(length)}, and say ok.`,
    refuse: 'I say no.',
    commit: ({ index, term }: Spot, copies: number, led: number): string =>
      `I lead term ${led}. Copies of entry ${index} of term ${term}: ${copies}. I commit it.`,
    answer: (operation: Operation, index: number | null): string =>
      `I answer “${command(operation)}” ${index === null ? 'from my own copy' : `by entry ${index}`}.`,
  },
}

export type DebriefWords = Translation<typeof debrief>
