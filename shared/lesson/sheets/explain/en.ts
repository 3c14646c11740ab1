import { formatList, formatSecondsWithUnit } from '../../../i18n/format.ts'
import type { SheetText } from '../worksheet.ts'
import type { Answers, CriterionCode } from './schema.ts'

const common: SheetText<Answers, CriterionCode> = {
  task: 'Explain the difference with a product that you know. Use at most 200 words.',
  prefillDescription: 'From your round it takes what replicas or shards did for the clients.',
  rubric: {
    minimum: 'Both terms are right.',
    target: 'Says what each one gives, and what each one costs, in this product.',
    excellent: 'Says what a reader sees from a lagging replica, or when sharding would not help.',
  },
  criteria: {
    terms: ({ actual, required }) => `${actual} of ${required} terms used`,
    words: ({ actual, required }) =>
      actual > required ? `${actual} words: ${actual - required} too many` : `${actual} of at most ${required} words`,
    product: ({ isMet }) => (isMet ? 'a product is named' : 'no product yet'),
  },
  example: {
    product: 'A photo service',
    text: 'A photo service keeps each photo on three machines. If one fails, two replicas are left, and readers share them. But each new photo must be copied three times. That is replication. All photos together are too many for one machine. So photos of users A to M are in one group of machines, the others in a second. That is sharding. It adds capacity, not fault tolerance: without replicas, one failed machine would take its photos with it. So the service does both.',
  },
}

export const text = {
  ...common,
  product: 'The product',
  productHint: 'A shop, a chat, a game ...',
  text: 'Your explanation',
  textHint: 'What does it replicate, and why? What does it shard, and why? Use the words "replication" and "sharding".',
  replicas: (nodes: number) => `Each of ${nodes} nodes had a replica of every key.`,
  read: (ms: number) => `A typical read took ${formatSecondsWithUnit(ms)}.`,
  write: (ms: number) => `A typical write took ${formatSecondsWithUnit(ms)}.`,
  partition: (outOfReach: number, nodes: number) =>
    `In a partition, ${outOfReach} of the ${nodes} replicas ${outOfReach === 1 ? 'was' : 'were'} unreachable.`,
  shards: (nodes: number, ranges: number) => `${nodes} nodes shared ${ranges} shards, without replication.`,
  unserved: (ranges: readonly string[]) =>
    ranges.length === 0
      ? 'No client timed out.'
      : `Clients timed out on ${ranges.length === 1 ? 'shard' : 'shards'} ${formatList(ranges)}.`,
}
export type ExplainText = typeof text
