import type { DeckPartText } from '../../card.ts'

export const english = {
  definition: {
    idea: ['Each node can fail alone, and sees only a part.', 'Together they keep one promise.'],
    speakerNotes: 'Nobody in the cluster knows how the cluster is. Each node knows what has reached it.',
    question: 'One program with two threads on one laptop. Is it distributed?',
    answer:
      'No. The threads share memory, and they die together. Two programs that only send messages, and can crash one by one, are a distributed system, even on one laptop.',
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
      'Five nodes in fog, each in a small clearing. C has crashed and E is paused. Two packets are on their way, and a client waits at A.',
    labels: { buy: 'buy a book', customer: 'customer', crashed: 'crashed', paused: 'paused' },
  },
  illusions: {
    idea: ['Fast memory, one clock, one order, no failure:', 'a network gives you none of them.'],
    speakerNotes:
      'Think of a band that plays over bad telephone lines. Each player hears the others late, or not at all, and the song must go on.',
    question: 'A program reads x. Now x is on another machine. What can go wrong?',
    answer:
      'The value can come late, be old when it comes, or never come. The network can delay or lose a message, and x can change while its value travels.',
    vote: {
      options: [
        'It can only come late',
        'It can be late or old, but it comes',
        'It can be late, old, or never come',
        'Nothing, if we use TCP',
      ],
      correctOption: 2,
    },
    commonResponses: [
      { response: 'Our network is fast.', reply: 'Most of the time. A design must also survive the other times.' },
      {
        response: 'TCP repairs that.',
        reply:
          'TCP repeats and sorts the bytes of one connection. It cannot tell you whether the other program did the work.',
      },
    ],
    sources: { 'waldo-1994': '', 'saltzer-1984': 'on TCP' },
    summary:
      'Left: one machine holds node A and the value x. Right: A is alone in its machine, and asks through fog for x, which is on the machine of B.',
    labels: { one: 'One machine', two: 'Two machines', network: 'network' },
  },
} satisfies DeckPartText
