import type { Lesson } from '../../../sim/model/view/screen.ts'
import { TRADE } from '../figures/trade.ts'

export const lesson: Lesson = {
  brief:
    'A client wants a page. It has three parts, and two of your peers have each part. Desks close now and then, and a page is as slow as its slowest part. Each whole page earns one; quick ones bring clients back sooner. Your budget: 30 s a page. Every way to be quicker has a price.',
  ruleCard: {
    title: 'Rules of the page',
    rules: [
      { strong: 'Two peers have each part.', rest: 'Ask one. If it is late, ask the other: a hedged request.' },
      { strong: 'A desk closes', rest: time => `for ${time('closedMs')} now and then. It tells nobody.` },
      { strong: 'Whole means whole.', rest: 'Only a whole page earns. If a part is missing, say so.' },
      { strong: 'Nobody leaves unanswered.', rest: 'Before that, answer in part.' },
      { strong: 'Line full? Say busy.', rest: 'Then the peer can ask elsewhere.' },
      {
        strong: time => `The budget: ${time('budgetMs')} a page.`,
        rest: 'Keep it for 4 pages in 5. At L3, for 99 in 100: the p99.',
      },
    ],
  },
  runbook: [
    {
      atMs: 0,
      cue: 'Let them look before they touch anything. Most pages are quick. Point at the few on the right.',
      question: 'Each desk is closed an eighth of the time. How many pages meet a closed desk?',
      answers: ['One in 24', 'One in 8', 'About one in 3', 'Nearly all'],
    },
    { atMs: 10_000, cue: 'Make one node slow. Whose clients feel it?', faultType: 'slow-node' },
    {
      atMs: 100_000,
      cue: 'Make a few messages very late. The p50 hardly moves. Let each cluster change one number at a time.',
      faultType: 'latency',
      question: 'When should you ask the other peer?',
      answers: ['At once', 'When the part is later than most', 'Just before the client leaves', 'Never'],
    },
    { atMs: 200_000, cue: 'Lose a few messages. To whoever waits, lost and slow look the same.', faultType: 'loss' },
    {
      atMs: 260_000,
      cue: 'Five nodes at L3, times in seconds. To ask early is good, until the extra asks fill the lines.',
      table: { head: ['other after', 'line', 'p99', 'asks', 'pages a minute'], rows: TRADE },
    },
  ],
  questions: [
    {
      question: 'A page has three parts. One page in 100 may be late. How often may each part be late?',
      facts: 'p99',
      answers: ['Once in 100', 'Once in 300', 'Three times in 100', 'Never'],
    },
    {
      question:
        'Dynamo asks all copies and goes on with the first few answers, to keep its p99.9 low. What does that cost?',
      facts: 'asks',
      answers: ['Nothing', 'Work whose result nobody uses', 'Answers in part', 'A longer timeout'],
    },
    {
      question:
        'A Kafka producer whose buffer is full makes its caller wait, then fail. What did that job in your round?',
      facts: 'short-line',
      answers: ['Saying busy', 'Asking the other', 'Answering in part', 'Nothing did'],
    },
    {
      question: 'A circuit breaker stops asking a peer that keeps failing. What would it have saved at a closed desk?',
      facts: 'bounded-wait',
      answers: ['The wait of the first page', 'The wait of the pages after it', 'Nothing'],
    },
    {
      question: 'Which part could a shop leave out, and what must the client be told?',
      facts: 'whole-means-whole',
      answers: ['Any part, and nothing', 'The picture, and that it is missing', 'The prices, and nothing', 'None'],
    },
  ],
  glossary: {
    'tail latency': 'The waits of the unluckiest few. An average hides them.',
    p50: 'Half of the answers come within this time.',
    p99: '99 of 100 answers come within this time. It takes hundreds of answers to measure it.',
    budget:
      'How long a page may take, and how often it may miss that. Misses add up: for 1 page in 100, each part may miss once in 300.',
    'hedged request':
      'The same question to a second copy, sent only when the first is late (Dean and Barroso, 2013). The first answer counts.',
    backpressure: 'A full node says so, and those who ask slow down or go elsewhere.',
    'circuit breaker':
      'After many failures it stops all calls to a peer for a while. Then it lets one through as a test.',
    degrade: 'To give less instead of nothing, and to say so: a page without one of its parts.',
  },
}
