import type { DeckPartText } from '../../card.ts'

export const english = {
  clocks: {
    idea: ['No two clocks agree exactly.', 'So timestamps cannot prove what came first.'],
    speakerNotes:
      'A wall clock tells people the time, and can jump. Measure timeouts with a monotonic clock, which never does. To order events, use a logical clock.',
    question: 'The later timestamp wins. Which colour stays? Is that right?',
    answer: 'Red stays. That is wrong: B knew of red when it wrote blue.',
    vote: {
      options: [
        'Red, and that is right',
        'Red, and that is wrong',
        'Blue, and that is right',
        'Blue, and that is wrong',
      ],
      correctOption: 1,
    },
    commonResponses: [
      {
        response: 'Synchronise the clocks over the network.',
        reply: 'That makes the skew small, not zero, and a machine can write many times in a millisecond.',
      },
      {
        response: 'Let one server tell the time.',
        reply: 'Its answer is old when it arrives, and you do not know exactly how old.',
      },
    ],
    sources: { 'lamport-1978': '', 'kleppmann-2017': 'chapter 8' },
    summary:
      'Two timelines. A writes red at 12:05 by its clock, and tells B. After that B writes blue, at 12:03 by its own clock.',
    labels: {
      red: 'write red',
      blue: 'write blue',
      byA: 'by the clock of A',
      byB: 'by the clock of B',
      tells: 'A tells B',
    },
  },
  lamport: {
    idea: ['Count your events. If a message carries', 'a higher timestamp, continue from there.'],
    speakerNotes: 'So an effect always has a higher timestamp than its cause.',
    question: 'One event has 3, another has 5. Did the first cause the second?',
    answer:
      'The numbers alone do not tell. The boxes are A 3, B 3 and 4, C 1 and 5: B’s 3 led to the 5, A’s 3 did not. We know only that the event with 5 caused neither.',
    vote: { options: ['Yes', 'No', 'The numbers alone do not tell'], correctOption: 2 },
    commonResponses: [
      {
        response: 'Lower means earlier.',
        reply: 'Two nodes that never communicate both count from 1. The numbers say nothing about real time.',
      },
      {
        response: 'Then it is useless.',
        reply: 'All nodes can sort by it, breaking ties by node id, and no effect comes before its cause.',
      },
    ],
    sources: { 'lamport-1978': '' },
    summary:
      'Three timelines with a box for each event. A has three: 1, 2 and an empty one; its second sends to B. B receives that, then sends to C. C has one event, then receives from B. The boxes of B and C are empty.',
    labels: {},
  },
  vectors: {
    idea: ['Keep one counter for each node.', 'They show if one event happened before another.'],
    speakerNotes:
      'Compare entry by entry. If each vector is higher in some entry, neither event happened before the other: they are concurrent.',
    question: '(2 1 0) and (1 1 3): did one happen before the other?',
    answer: 'No. The first is higher for A, the second for C. They are concurrent.',
    vote: {
      options: [
        'The first happened before the second',
        'The second happened before the first',
        'Neither happened before the other',
        'The numbers do not tell',
      ],
      correctOption: 2,
    },
    commonResponses: [
      {
        response: 'So use vectors everywhere.',
        reply:
          'A vector has a number for each node that writes, and in general no shorter one will do. Dynamo drops the oldest entries of a long one, and may then see a conflict where there was none.',
      },
      { response: 'Which of the two is later?', reply: 'Neither. You need a rule or a merge.' },
    ],
    sources: {
      'fidge-1988': '',
      'mattern-1989': '',
      'charron-bost-1991': 'the length',
      'decandia-2007': 'section 4.4, on dropping',
    },
    summary:
      'Two vector timestamps, each with a counter for A, B and C. An event at A has 2 1 0. An event at C has 1 1 3.',
    labels: { atA: 'An event at A', atC: 'An event at C', ofA: 'events of A', ofB: 'events of B', ofC: 'events of C' },
  },
} satisfies DeckPartText
