import type { DeckPartText } from '../../card.ts'

export const english = {
  silence: {
    idea: ['A silent node is dead, or slow,', 'or its messages do not arrive.'],
    speakerNotes: 'From where you stand, all three look the same.',
    question: 'You call a friend. No answer. What do you know for sure?',
    answer:
      'Only that no answer has reached you so far. A lost call, a busy friend and a lost answer all look the same from here.',
    vote: {
      options: [
        'The phone is off',
        'My friend is busy or away',
        'No answer has reached me so far',
        'My call did not arrive',
      ],
      correctOption: 2,
    },
    commonResponses: [
      { response: 'Call again.', reply: 'Good, but more silence has the same three causes.' },
      {
        response: 'Ask somebody else to call.',
        reply: 'Better. If the other one gets an answer, your friend lives. If not, you still do not know.',
      },
    ],
    sources: { 'fischer-1985': '', 'chandra-1996': '', 'das-2002': 'on asking others' },
    summary:
      'Three rows. In each, A waits before fog. Behind the fog B has crashed, or is paused, or is whole behind a cut.',
    labels: { waits: 'A waits', behind: 'Behind the fog', dead: 'dead', slow: 'slow', cut: 'cut off' },
  },
  'slow-or-dead': {
    idea: ['Wait too short, and you suspect the living.', 'Wait too long, and you trust the dead.'],
    speakerNotes: 'No timeout avoids both errors. Choose the error that costs you less.',
    question: 'Beats come every 6 s, one took 14 s. How long do you wait?',
    answer:
      'More than 14 s, for example 18 s. A false alarm that costs much asks for more; a dead node that costs much asks for less.',
    vote: { options: ['7 s', '12 s', '18 s', '5 min'], correctOption: 2 },
    commonResponses: [
      {
        response: 'Then find the right number.',
        reply: 'It changes with the network, so measure the gaps and follow them.',
      },
      { response: 'Suspected means dead.', reply: 'It is a belief, so your node must be able to take it back.' },
    ],
    sources: { 'chen-2002': '' },
    summary:
      'A line of time with four heartbeats, 6, 14 and 6 seconds apart. Then fog, and in it two marks: a short timeout and a long one.',
    labels: { heard: 'Heartbeats from B', short: 'short timeout', long: 'long timeout', time: 'time' },
  },
  failures: {
    idea: ['Name a failure by what the others see:', 'silence, gaps, late answers, or wrong answers.'],
    speakerNotes:
      'The four names are crash, omission, timing and Byzantine failure. The name says nothing about the cause.',
    question: 'A node stands still for 45 s, then goes on. Which kind is it?',
    answer: 'Timing: its answers come, but too late. While the pause lasts, the others cannot tell it from a crash.',
    vote: { options: ['Crash', 'Omission', 'Timing', 'Byzantine'], correctOption: 2 },
    commonResponses: [
      { response: 'Byzantine means an attack.', reply: 'A broken memory chip or a bug can do it too.' },
      {
        response: 'Our nodes never lie.',
        reply:
          'A message that was damaged on its way looks like a lie. A checksum finds nearly all of these, and then they are only lost.',
      },
    ],
    sources: { 'cristian-1991': '', 'lamport-1982': '' },
    summary:
      'In four rows A should answer 7 four times before a deadline. Crash: two answers, then none. Omission: one is lost. Timing: all come after the deadline. Byzantine: the last says 7 to B and 9 to C.',
    labels: {
      crash: 'Crash',
      omission: 'Omission',
      timing: 'Timing',
      byzantine: 'Byzantine',
      should: 'A should say 7, four times',
      deadline: 'deadline',
      toB: '7 to B',
      toC: '9 to C',
    },
  },
} satisfies DeckPartText
