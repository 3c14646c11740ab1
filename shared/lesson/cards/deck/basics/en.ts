import type { DeckPartText } from '../../card.ts'

export const english = {
  definition: {
    idea: ['Nodes fail independently and see only a part.', 'Together they provide one service.'],
    speakerNotes:
      'No node knows the global state. Each node knows only its own state and the messages it has received.',
    question: 'One program with two threads on one laptop. Is it distributed?',
    answer:
      'No. The threads share memory, and they fail together. Two programs that only send messages, and can crash independently, are a distributed system, even on one laptop.',
    vote: { options: ['Yes: two things run at once', 'No', 'Only if the laptop has two cores'], correctOption: 1 },
    commonResponses: [
      {
        response: 'Many computers are one big computer.',
        reply: 'A big computer stops as a whole. Here one part stops, and the rest must go on.',
      },
      {
        response: 'Processor cores send messages too.',
        reply: 'True, but the hardware hides that from your program. A network does not.',
      },
    ],
    sources: { 'lamport-1978': 'opening section' },
    summary:
      'Five nodes, each seeing only its own surroundings. C has crashed and E is paused. Two messages are in flight, and a client waits at A.',
    labels: { buy: 'buy a book', client: 'client', crashed: 'crashed', paused: 'paused' },
  },
  illusions: {
    idea: ['Fast memory, one clock, one order, no failure:', 'a network gives you none of them.'],
    speakerNotes:
      'A local program relies on all four. Over a network, messages are delayed, reordered or lost, clocks differ, and nodes fail independently.',
    question: 'A program reads x. Now x is on another machine. What can go wrong?',
    answer:
      'The value can arrive late, be stale when it arrives, or never arrive. The network can delay or lose a message, and x can change while its value travels.',
    vote: {
      options: [
        'It can only arrive late',
        'It can be late or stale, but it arrives',
        'It can be late, stale, or never arrive',
        'Nothing, if we use TCP',
      ],
      correctOption: 2,
    },
    commonResponses: [
      { response: 'Our network is fast.', reply: 'Most of the time. A design must also survive the other times.' },
      {
        response: 'TCP solves that.',
        reply:
          'TCP retransmits and orders the bytes of one connection. It cannot tell you whether the other program did the work.',
      },
    ],
    sources: { 'waldo-1994': '', 'saltzer-1984': 'on TCP' },
    summary:
      'Left: one machine holds node A and the value x. Right: A is alone in its machine, and requests x over the network from B’s machine.',
    labels: { one: 'One machine', two: 'Two machines', network: 'network' },
  },
} satisfies DeckPartText
