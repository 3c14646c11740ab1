import type { DeckPartText } from '../../card.ts'

export const english = {
  tail: {
    idea: ['A page that needs 100 answers', 'is as slow as the slowest of them.'],
    speakerNotes: 'Look at p99, the time within which 99 of 100 requests are answered. An average hides the slow ones.',
    question: 'Each answer is slow once in 100 times. How many pages are slow?',
    answer:
      '63 in 100, if the slow ones do not come together: 0.99 to the power of 100 is 0.37, and only those pages are fast.',
    vote: { options: ['1 in 100', 'About 10 in 100', 'About 63 in 100', 'All of them'], correctOption: 2 },
    commonResponses: [
      { response: 'One in 100 is rare.', reply: 'After 69 requests, half of your clients have met one.' },
      {
        response: 'Ask two nodes, take the first answer.',
        reply: 'Good, but ask the second only when the first is late. Else you double the work.',
      },
    ],
    sources: { 'dean-2013': '' },
    summary: 'One page asks 100 nodes, which stand ten by ten. One of them is slow.',
    labels: { page: 'one page', slow: 'slow' },
  },
  'measure-first': {
    idea: ['First measure what clients get.', 'Then measure what can explain it.'],
    speakerNotes:
      'What explains it: errors by cause, how far copies are behind, waiting requests, missed heartbeats, clocks that differ.',
    question: 'You may measure one thing on the first day. Which one?',
    answer:
      'The share of requests that were answered rightly and in time. A time alone is not enough: “failed” is a very fast answer.',
    vote: {
      options: [
        'The load of the processors',
        'The average time of an answer',
        'The share of right answers in time',
        'The number of nodes that run',
      ],
      correctOption: 2,
    },
    commonResponses: [
      {
        response: 'The load of the processors.',
        reply: 'Clients do not feel it, and idle nodes can still answer nobody.',
      },
      { response: 'The average time.', reply: 'One very slow answer in 100 hardly moves it.' },
    ],
    sources: { 'beyer-2016': 'chapters 4 and 6' },
    summary:
      'Six curves without names over a line of time with one fault. One curve rises as soon as the fault begins, three rise later, and two do not move.',
    labels: { fault: 'a fault', time: 'time' },
  },
  loop: {
    idea: ['Detect, decide, converge, recover.', 'Look for these four steps in each protocol.'],
    speakerNotes:
      'Somebody notices. Enough nodes decide. All nodes come to the same state. What was broken comes back and catches up. Your body does the same when it is too hot.',
    question: 'In our election a leader crashes. Which of the four steps takes longest?',
    answer:
      'Mostly “detect”: nodes wait 18 to 40 s before they stand, and a vote needs about two messages. Check it in the replay.',
    vote: { options: ['Detect', 'Decide', 'Converge', 'Recover'], correctOption: 0 },
    commonResponses: [
      {
        response: 'It is over when the network is back.',
        reply: 'In 2018 GitHub lost a link between two sites for 43 seconds, and the repair took more than 24 hours.',
      },
      { response: 'Decide at once, do not wait.', reply: 'Then each slow leader costs you an election.' },
    ],
    sources: { 'github-2018': '' },
    summary:
      'Three lines of time, not to scale. A leads and crashes. After a silence B asks C for its vote, and gets it. B leads and tells C. A comes back, and B tells it too. Below are four brackets without names or times.',
    labels: { leads: 'leads', crashed: 'crashed', scale: 'not to scale' },
  },
} satisfies DeckPartText
