import type { SurveyText } from '../questions.ts'

/** Options are in the order of the answer key. They are shuffled for students. */
export const surveyText: SurveyText = {
  silence: {
    question: 'A has heard nothing from B for a minute. What does A know?',
    options: [
      'B has crashed.',
      'B is dead or slow.',
      'Only that nothing arrived.',
      'The link is cut: a dead B would have said so.',
    ],
  },
  cap: {
    question: 'The network works. What does CAP make a database give up now?',
    options: [
      'Some availability, if it is a consistent one.',
      'Nothing: no cut, no choice.',
      'One of the three, as its makers chose.',
      'Nothing, now or in a cut, if it is modern.',
    ],
  },
  copies: {
    question: 'Each machine has all the data, and any of them may answer a read. You add machines. What grows?',
    options: [
      'The amount of data that fits.',
      'The number of writes that can be served.',
      'Safety from a wrong delete.',
      'The number of reads that can be served.',
    ],
  },
  lamport: {
    question: 'Event x has Lamport clock 4, event y has 7. What follows?',
    options: ['x caused y.', 'y did not cause x.', 'x was earlier on the clock on the wall.', 'Nothing at all.'],
  },
  stamps: {
    question: 'Two nodes write one key. The store keeps the write with the later time stamp. What can happen?',
    options: [
      'Nothing bad: later is newer.',
      'Nothing bad, if the clocks are set every hour.',
      'The newer write is lost.',
      'The store reports the conflict.',
    ],
  },
  payment: {
    question: 'You pay in a shop on the web. The page says “no answer in time”. Did you pay?',
    options: [
      'Perhaps: only the bank can tell.',
      'No, it failed.',
      'Yes, the order was sent.',
      'No, so pressing again is safe.',
    ],
  },
  lock: {
    question: 'A has a lock for 20 s. Just before its write it stands still for 45 s. What protects the file?',
    options: [
      'The lock, since only one node has it.',
      'A looks at the time before it writes.',
      'A notices that it stands still.',
      'The file’s server refuses A’s old number.',
    ],
  },
  tail: {
    question:
      'Each of 100 servers is slow once in 100 times, at times of its own. A page needs all 100. How many pages are slow?',
    options: ['1 in 100.', 'About 63 in 100.', 'All of them.', 'Almost none: 99 are fast.'],
  },
}
