import { formatList, formatSecondsWithUnit } from '../../../i18n/format.ts'
import type { SheetText } from '../worksheet.ts'
import type { Answers, CriterionCode } from './schema.ts'

const common: SheetText<Answers, CriterionCode> = {
  task: 'Explain the difference with a product that you know. Use at most 200 words.',
  prefillDescription: 'From your round it takes what copies or shards did for the clients.',
  rubric: {
    minimum: 'Both terms are right.',
    target: 'Says what each one gives, and what each one costs, in this product.',
    excellent: 'Says what a reader sees from a copy that is behind, or when a split would not help.',
  },
  criteria: {
    terms: ({ actual, required }) => `${actual} of ${required} terms used`,
    words: ({ actual, required }) =>
      actual > required ? `${actual} words: ${actual - required} too many` : `${actual} of at most ${required} words`,
    product: ({ isMet }) => (isMet ? 'a product is named' : 'no product yet'),
  },
  example: {
    product: 'A photo service',
    text: 'A photo service keeps each photo on three machines. If one dies, two copies are left, and readers share them. But each new photo must be copied three times. That is replication. All photos together are too many for one machine. So photos of users A to M are in one group of machines, the others in a second. That is sharding. It gives room, not safety: without copies, one dead machine would take its photos with it. So the service does both.',
  },
}

export const text = {
  ...common,
  product: 'The product',
  productHint: 'A shop, a chat, a game ...',
  text: 'Your explanation',
  textHint: 'What does it copy, and why? What does it split, and why? Use the words "replication" and "sharding".',
  replicas: (nodes: number) => `Each of ${nodes} nodes had a copy of every key.`,
  read: (ms: number) => `A usual read took ${formatSecondsWithUnit(ms)}.`,
  write: (ms: number) => `A usual write took ${formatSecondsWithUnit(ms)}.`,
  partition: (outOfReach: number, nodes: number) =>
    `In a cut, ${outOfReach} of the ${nodes} copies ${outOfReach === 1 ? 'was' : 'were'} out of reach.`,
  shards: (nodes: number, ranges: number) => `${nodes} nodes shared ${ranges} ranges of keys, without copies.`,
  unserved: (ranges: readonly string[]) =>
    ranges.length === 0
      ? 'No client waited in vain.'
      : `Customers waited in vain for ${ranges.length === 1 ? 'range' : 'ranges'} ${formatList(ranges)}.`,
}
export type ExplainText = typeof text
