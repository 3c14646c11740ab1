import type { DeckPartText } from '../../card.ts'

export const english = {
  'replication-sharding': {
    idea: ['Replication copies the same keys.', 'Sharding splits them.'],
    speakerNotes: 'Copy, because nodes die. Split, because data grows.',
    question: 'B dies. Which keys can nobody read?',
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
        response: 'Then copying is better.',
        reply: 'Look at the empty places. Where would key 7 go on the left, if every node is full?',
      },
      { response: 'A copy is a backup.', reply: 'No, a copy repeats a wrong delete at once.' },
    ],
    sources: { 'kleppmann-2017': 'chapters 5 and 6' },
    summary:
      'Left, replication: A, B and C each hold the keys 1 to 6. Right, sharding: A holds 1 and 2, B holds 3 and 4, C holds 5 and 6, and their other places are empty.',
    labels: { replication: 'Replication', sharding: 'Sharding' },
  },
  'copy-or-split': {
    idea: ['Copy first, because nodes die.', 'Split when one machine is too small.'],
    speakerNotes:
      'A split costs at once: requests must find their shard, data must move, and one popular key can still fill one machine. Most large systems do both: they split, and copy each part.',
    question: 'A shop has 10 GB, many readers, few writers. Copy or split?',
    answer:
      'Copy. The data fits on one machine, and the copies share the reads. Split when the data or the writes are too much for one machine.',
    vote: { options: ['Copy', 'Split', 'Both'], correctOption: 0 },
    commonResponses: [
      { response: 'More copies make writes faster.', reply: 'No, every copy must do every write.' },
      {
        response: 'Each copy shows the newest value.',
        reply: 'Not if it is updated after the answer. Then a read can be old.',
      },
    ],
    sources: { 'kleppmann-2017': 'chapters 5 and 6' },
    summary:
      'Left: A, B and C are each full with the keys 1 to 3, and key 4 fits nowhere. Right: A, B and C hold 1 and 2; D, E and F hold 3 and 4; each has a place left.',
    labels: { copies: 'Copies', both: 'Two shards, each with copies', full: 'no room' },
  },
} satisfies DeckPartText
