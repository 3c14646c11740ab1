import type { SurveyText } from '../questions.ts'

/** Options are in the order of the answer key. They are shuffled for students. */
export const surveyText: SurveyText = {
  silence: {
    question: 'A has heard nothing from B for a minute. What does A know?',
    options: [
      'B has crashed.',
      'B has crashed or is slow, but not which.',
      'Only that nothing arrived.',
      'There is a partition: a crashed B would have said so.',
    ],
  },
  cap: {
    question: 'The network works. What does CAP make a database give up now?',
    options: [
      'Some availability, if it is a consistent one.',
      'Nothing: there is no partition.',
      'One of the three, as its designers chose.',
      'CAP does not apply to modern databases.',
    ],
  },
  copies: {
    question: 'Each machine has all the data, and any of them may answer a read. You add machines. What grows?',
    options: [
      'The amount of data that fits.',
      'The number of writes that can be served.',
      'Protection from an accidental delete.',
      'The number of reads that can be served.',
    ],
  },
  lamport: {
    question: 'Event x has Lamport clock 4, event y has 7. What follows?',
    options: ['x caused y.', 'y did not cause x.', 'x was earlier in wall-clock time.', 'Nothing at all.'],
  },
  stamps: {
    question: 'Two nodes write one key. The store keeps the write with the later timestamp. What can happen?',
    options: [
      'Nothing bad, whatever the clocks do: later is newer.',
      'Nothing bad, but only if clocks are synchronised hourly.',
      'The newer write is lost.',
      'The store reports the conflict.',
    ],
  },
  payment: {
    question: 'You pay in an online shop. The page says “request timed out”. Did you pay?',
    options: [
      'Perhaps: only the bank can tell.',
      'No, it has failed for good.',
      'Yes, the order was sent.',
      'Not yet, so pressing again is safe.',
    ],
  },
  lock: {
    question: 'A has a lock for 20 s. Just before its write it pauses for 45 s. What protects the file?',
    options: [
      'The lock, since only one node has it.',
      'A checks the time before it writes.',
      'A notices that it is paused.',
      'The file server rejects A’s old token.',
    ],
  },
  tail: {
    question:
      'Each of 100 servers is slow once in 100 times, independently. A page needs all 100. How many pages are slow?',
    options: ['1 in 100.', 'About 63 in 100.', 'All of them.', 'Almost none: 99 are fast.'],
  },
}
