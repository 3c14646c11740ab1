import type { Lesson } from '../../../sim/model/view/screen.ts'

export const lesson: Lesson = {
  brief:
    'One of you is the bank, the others are tills. A client wants to pay, and a till sends the charge to the bank. Often the till hears nothing. Was the charge lost, or the answer? Every purchase must be paid exactly once. And every new try makes the line at the bank longer.',
  ruleCard: {
    title: 'Rules of the shop',
    rules: [
      { strong: 'Tills send at least once.', rest: 'After silence they try again, with the same idempotency key.' },
      { strong: 'The bank books at most once.', rest: 'It looks each key up in its book.' },
      { strong: 'Say “paid”', rest: 'only after the bank said “booked”.' },
      { strong: 'Backoff:', rest: time => `a till waits ${time('firstWaitMs')}, then twice as long each time.` },
      { strong: 'Backpressure:', rest: 'the bank lets six letters wait, and says “busy” to more.' },
    ],
  },
  roles: {
    till: {
      name: 'Till',
      description: 'You are a till: get each purchase paid once, even when the bank is silent.',
      ruleCard: {
        title: 'Rules of the till',
        rules: [
          { strong: 'The purchase is the idempotency key,', rest: 'like c2-7. Use it at every try.' },
          { strong: 'Say “paid”', rest: 'only after the bank said “booked”.' },
          { strong: 'Never say “not charged”', rest: 'after a charge has left.' },
          {
            strong: 'Backoff:',
            rest: time => `try again after ${time('firstWaitMs')}, then wait twice as long each time.`,
          },
          { strong: 'After “busy”,', rest: 'begin your wait again.' },
        ],
      },
    },
    bank: {
      name: 'Bank',
      description: 'You are the bank: book each key once, and keep your line short.',
      ruleCard: {
        title: 'Rules of the bank',
        rules: [
          { strong: 'A new key? Book it,', rest: 'even if client and amount are the same.' },
          { strong: 'A key from your book?', rest: 'Only say “booked” again.' },
          { strong: 'Backpressure:', rest: 'six letters may wait. Say “busy” to more, or to a key that waits.' },
          { strong: time => `The desk takes ${time('deskMs')}`, rest: 'for each letter, repeated ones too.' },
          { strong: 'A crash empties the line.', rest: 'The book is on disk.' },
        ],
      },
    },
  },
  runbook: [
    {
      atMs: 1_000,
      cue: 'Let the network copy some charges. No till has tried twice, and still they come twice.',
      faultType: 'duplicate',
    },
    { atMs: 8_000, cue: 'Lose the first answers of the bank. Soon the tills must decide.', faultType: 'one-way' },
    {
      atMs: 24_000,
      cue: 'Lose three messages in ten. Let a till read its three stories aloud.',
      faultType: 'loss',
      question: 'A till hears nothing. Has the money moved?',
      answers: ['Yes', 'No', 'The till cannot know'],
    },
    {
      atMs: 100_000,
      cue: 'Hold back all charges, then let them go at once. Every retry now stands in the line too.',
      faultType: 'hold',
      question: 'The line is full. What helps most?',
      answers: ['A longer line', 'Tills try sooner', 'The bank says “busy”, tills wait longer'],
    },
    {
      atMs: 185_000,
      cue: 'Lose only the answers of the bank. It books, and no till hears of it.',
      faultType: 'one-way',
    },
    {
      atMs: 196_000,
      cue: 'Crash the bank. The retries come when it is back.',
      faultType: 'crash',
      question: 'Where must the bank keep the keys that it has booked?',
      answers: ['In memory', 'On disk, with the booking', 'The tills keep them'],
    },
    {
      atMs: 245_000,
      cue: 'Lose all charges of one till. A real one has a circuit breaker: after many failures it stops calling for a while.',
      faultType: 'one-way',
    },
  ],
  questions: [
    {
      question: 'A till tries again until it hears “booked”. How often does its charge arrive?',
      facts: 'no-lost-payment',
      answers: ['At most once', 'At least once', 'Exactly once'],
    },
    {
      question: 'A client comes back to another till. Which key keeps them from paying twice?',
      facts: 'no-double-charge',
      answers: ['One for each try', 'One for each till', 'One for each purchase', 'Client and amount'],
    },
    {
      question:
        'The bank is slow, and each retry makes its line longer. What does a circuit breaker in a till do then?',
      facts: 'charges',
      answers: ['It tries again sooner', 'It stops calling for a while', 'It makes a new key'],
    },
    {
      question:
        'Kafka numbers the messages of each producer and drops a number that it has seen. What happens exactly once?',
      facts: 'no-double-charge',
      answers: ['The sending', 'The arrival', 'The write to its log', 'A mail that a consumer sends'],
    },
    {
      question:
        'Dynamo keeps both versions of a cart and merges them, so “add the hat” may come twice. Why does a bank need keys?',
      facts: 'no-double-charge',
      answers: ['Its network is worse', 'To pay 40 twice is not like paying once', 'It has more clients'],
    },
  ],
  glossary: {
    'idempotency key': 'The name of one piece of work. It is the same at every try, so a repetition can be seen.',
    idempotent: 'To do it twice has the same effect as to do it once.',
    'at least once': 'Send until you get an answer. Nothing is lost, but it may arrive twice.',
    'at most once': 'Never do it a second time. Nothing is doubled, but it may be lost.',
    'exactly once': 'Sent at least once, booked at most once. The message may come twice; its effect counts once.',
    backoff: 'To wait longer before each new try. Real systems add a random part, jitter, so that tries do not meet.',
    backpressure: 'A busy receiver tells its senders to slow down.',
    'circuit breaker':
      'After many failures a caller stops calling for a while. Then it lets one call through as a test.',
  },
}
