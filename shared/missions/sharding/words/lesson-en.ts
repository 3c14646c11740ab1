import type { Lesson } from '../../../sim/model/view/screen.ts'

export const lesson: Lesson = {
  brief:
    'The keys 00 to 99 are split into ten ranges. Each range has one owner, and its desk serves one client at a time. Some nodes own too much, and one range turns hot. Is your line long? Give a range away. Is your desk free? Offer help. But a range that moves is served by nobody.',
  ruleCard: {
    title: 'Rules of the ranges',
    rules: [
      { strong: 'Long line? Give a cool range', rest: 'to a peer with room. A hot range only moves the crowd.' },
      { strong: 'Free desk? Offer help', rest: 'to the peer that seems busiest.' },
      { strong: 'Take over only a new epoch.', rest: 'To an old copy just say “have”.' },
      { strong: 'Each range has one owner.', rest: 'Do not serve a range that you gave away.' },
      { strong: 'A desk serves one', rest: time => `customer in ${time('deskMs')}.` },
    ],
  },
  runbook: [
    {
      atMs: 0,
      cue: 'Copying repeats the same keys; splitting divides them. Here they are split, and badly: B has most, the last node none.',
      question: 'One range is hot, and its owner has others too. Which one should it give away?',
      answers: ['The hot one', 'A cool one', 'None: moving costs too much'],
    },
    {
      atMs: 10_000,
      cue: 'Lose one letter in five. A range that is sent again arrives twice, and nobody serves it while it travels.',
      faultType: 'loss',
      question: 'A range that you took over comes a second time. What do you do?',
      answers: ['Take it over again', 'Only say “have”', 'Nothing'],
    },
    {
      atMs: 140_000,
      cue: 'Crash one node. Splitting gives room, not safety: there is no copy to ask.',
      faultType: 'crash',
      question: 'What happens to the ranges of a node that is down?',
      answers: ['They are lost', 'They are away until it is back', 'The others serve them'],
    },
    {
      atMs: 200_000,
      cue: 'Lose letters again. The heat has moved on: a split that was good a minute ago is not good now.',
      faultType: 'loss',
    },
  ],
  questions: [
    {
      question:
        'Copying repeats the same keys; splitting divides them. What would a copy of the hot range have spared its owner?',
      facts: 'busiest',
      answers: ['Reads', 'Writes', 'Both', 'Nothing'],
    },
    {
      question: 'Who paid for a move, and with what?',
      facts: 'p95',
      answers: ['Its clients, who waited', 'All clients alike', 'Nobody: the old owner serves on'],
    },
    {
      question:
        'Kafka splits a topic into partitions, each with one leader, whose epoch grows with every change. What is the epoch for?',
      facts: 'no-old-owner',
      answers: ['To tell an old owner from the new', 'To count the requests', 'To find the hot range'],
    },
    {
      question:
        'Dynamo spreads keys over a ring by their hash, and copies each to the next few nodes. What does the hash not help against?',
      facts: 'hops',
      answers: ['Many popular keys side by side', 'One very popular key', 'An uneven first split'],
    },
  ],
  glossary: {
    range: 'Keys that lie side by side, and have one owner. Also called a shard or a partition.',
    sharding: 'Splitting: each node has other keys. It gives room, not safety.',
    replication:
      'Copying: several nodes have the same keys. It survives a crash, but each write is done several times.',
    epoch: 'A number that grows each time a range moves. The higher one is right.',
    hot: 'Asked for far more often than the rest. One hot range can fill a whole node.',
    map: 'Who owns which range, as far as a node has heard.',
    rebalancing: 'Moving ranges so that all nodes have about as much to do.',
  },
}
