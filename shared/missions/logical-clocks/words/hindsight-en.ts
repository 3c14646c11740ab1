import type { Translation } from '../../../i18n/catalogue.ts'

const operations = (count: number): string => `${count} ${count === 1 ? 'operation' : 'operations'}`

/** Bets, what is said when the fog lifts, and the diaries of bots. */
export const debrief = {
  bets: {
    noYes: ['No', 'Yes'],
    held: (node: string): string => `You hold back an operation of ${node}. Will it be in your book in 10 s?`,
    more: (count: number): string => `Operations in your book: ${count}. Does any book have more?`,
    spread: 'Not all peers have confirmed your last operation. Is it in every book?',
  },
  did: {
    stamp: (clock: number): string => `You stamped an order with clock ${clock}.`,
    apply: (name: string, clock: number): string => `You applied ${name} with clock ${clock}.`,
    before: (first: string, second: string): string => `You said that ${first} happened before ${second}.`,
    concurrent: (first: string, second: string): string => `You said that ${first} and ${second} were concurrent.`,
  },
  believed: {
    book: (count: number): string => `You knew ${operations(count)}.`,
  },
  was: {
    there: 'It was in your book.',
    notThere: 'It was still not in your book.',
    longest: (count: number): string => `The longest book had ${count}.`,
    books: (count: number, nodes: number): string => `It was in ${count} of ${nodes} books.`,
    all: (count: number): string => `There were ${count}.`,
    unseen: (count: number): string =>
      count === 0 ? 'You knew every operation so far.' : `It was concurrent with ${operations(count)} that you lacked.`,
    rightStamp: (stamp: string): string => `The rule gives ${stamp}.`,
    early: 'It had to wait for an operation that you lacked.',
    ready: 'You had all that it depended on.',
    knew: (node: string, first: string, second: string): string => `${node} knew of ${first} when it made ${second}.`,
    neither: (first: number, second: number): string =>
      `Neither knew of the other, with clocks ${first} and ${second}.`,
    holds: (count: number): string =>
      count === 0 ? 'It had nothing new for you.' : `It had ${operations(count)} that you lacked.`,
  },
  botLog: {
    apply: (own: number, told: number, next: number): string =>
      `My clock is ${own}. A message has ${told}. I set my clock to ${next}.`,
    early: (name: string): string => `${name} depends on something that I lack. I apply it.`,
    before: (first: string, second: string): string => `I say: ${first} happened before ${second}.`,
    concurrent: (first: string, second: string): string => `I say: ${first} and ${second} are concurrent.`,
  },
}

export type DebriefWords = Translation<typeof debrief>
