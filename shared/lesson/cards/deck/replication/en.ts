import type { DeckPartText } from '../../card.ts'

export const english = {
  'replication-sharding': {
    idea: ['Replication copies the same keys.', 'Sharding splits them.'],
    speakerNotes: 'Replicate because nodes fail. Shard because data grows.',
    question: 'B crashes. Which keys can nobody read?',
    answer: 'Left: none, because A and C hold every key too. Right: 3 and 4, because only B held them.',
    vote: {
      options: [
        'None, on both sides',
        'Left: none. Right: 3 and 4',
        '3 and 4, on both sides',
        'Left: all. Right: 3 and 4',
      ],
      correctOption: 1,
    },
    commonResponses: [
      {
        response: 'Then replication is better.',
        reply: 'Look at the empty slots. Where would key 7 go on the left, if every node is full?',
      },
      { response: 'A replica is a backup.', reply: 'No, a replica applies an accidental delete at once.' },
    ],
    sources: { 'kleppmann-2017': 'chapters 5 and 6' },
    summary:
      'Left, replication: A, B and C each hold the keys 1 to 6. Right, sharding: A holds 1 and 2, B holds 3 and 4, C holds 5 and 6, and their other slots are empty.',
    labels: { replication: 'Replication', sharding: 'Sharding' },
  },
  'copy-or-split': {
    idea: ['Replicate first, because nodes fail.', 'Shard when one machine is too small.'],
    speakerNotes:
      'Sharding has immediate costs: requests must find their shard, data must move, and one hot key can still overload one machine. Most large systems do both: they shard, and replicate each shard.',
    question: 'A shop has 10 GB, many readers, few writers. Replicate or shard?',
    answer:
      'Replicate. The data fits on one machine, and the replicas share the reads. Shard when the data or the writes are too much for one machine.',
    vote: { options: ['Only replicate', 'Only shard', 'Both'], correctOption: 0 },
    commonResponses: [
      { response: 'More replicas make writes faster.', reply: 'No, every replica must apply every write.' },
      {
        response: 'Each replica shows the newest value.',
        reply: 'Not if it is updated asynchronously. Then a read can be stale.',
      },
    ],
    sources: { 'kleppmann-2017': 'chapters 5 and 6' },
    summary:
      'Left: A, B and C are each full with the keys 1 to 3, and key 4 fits nowhere. Right: A, B and C hold 1 and 2; D, E and F hold 3 and 4; each has a free slot.',
    labels: { copies: 'Replicas', both: 'Two shards, each replicated', full: 'no room' },
  },
} satisfies DeckPartText
