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
        reply:
          'Good, but ask the second only when the first is late. That is a hedged request. Otherwise you double the work.',
      },
    ],
    sources: { 'dean-2013': '' },
    summary: 'One page asks 100 nodes in a ten-by-ten grid. One of them is slow.',
    labels: { page: 'one page', slow: 'slow' },
  },
  'measure-first': {
    idea: ['First measure what clients experience.', 'Then measure what can explain it.'],
    speakerNotes:
      'Explanatory metrics: errors by cause, replication lag, queue length, missed heartbeats and clock skew.',
    question: 'You may measure one thing on the first day. Which one?',
    answer:
      'The share of requests answered correctly and in time. Latency alone is not enough: an error is a very fast response.',
    vote: {
      options: ['CPU load', 'Average latency', 'The share of correct answers in time', 'The number of running nodes'],
      correctOption: 2,
    },
    commonResponses: [
      {
        response: 'CPU load.',
        reply: 'Clients do not feel it, and idle nodes can still answer nobody.',
      },
      {
        response: 'Average latency.',
        reply:
          'It describes nobody: 99 answers of 10 ms and one of 10 s average 110 ms. The median hides the slow one entirely.',
      },
    ],
    sources: { 'beyer-2016': 'chapters 4 and 6' },
    summary:
      'Six unlabelled curves over a timeline with one fault. One curve rises as soon as the fault begins, three rise later, and two do not move.',
    labels: { fault: 'a fault', time: 'time' },
  },
  loop: {
    idea: ['Detect, decide, converge, recover.', 'Look for these four steps in each protocol.'],
    speakerNotes:
      'A node detects the failure. A quorum decides what to do. All nodes converge on the same state. The failed node recovers and catches up.',
    question: 'In our election a leader crashes. Which of the four steps takes longest?',
    answer:
      'Mostly “detect”: nodes wait 18 to 40 s before they start an election, and a vote needs about two messages. Check it in the replay.',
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
      'Three timelines, not to scale. A leads and crashes. After a silence B asks C for its vote, and gets it. B leads and tells C. A comes back, and B tells it too. Below are four unlabelled brackets.',
    labels: { leads: 'leads', crashed: 'crashed', scale: 'not to scale' },
  },
} satisfies DeckPartText
