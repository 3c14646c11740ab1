import type { Lesson } from '../../../sim/model/view/screen.ts'

export const lesson: Lesson = {
  brief:
    'One of you keeps a lock, one keeps a file, and the others work. Clients want one more on the count in the file. A worker gets the lock, reads, works and writes. The lock is a lease: it ends by itself. But a worker may fall asleep, wake up, and still believe that the lock is its own.',
  ruleCard: {
    title: 'Rules of the lease',
    rules: [
      { strong: 'The lock is a lease:', rest: time => `it ends by itself after ${time('leaseMs')}.` },
      { strong: 'A worker counts from its ask,', rest: 'the lock from its grant. So the worker stops first.' },
      { strong: 'Write only while it lasts.', rest: 'Look at the clock just before.' },
      { strong: 'Each grant has a higher token.', rest: 'It travels with every read and write.' },
      { strong: 'The file refuses', rest: 'a token below one that it has seen.' },
    ],
  },
  roles: {
    worker: {
      name: 'Worker',
      description: 'You are a worker: get the lock, and write only while your lease lasts.',
      ruleCard: {
        title: 'Rules of the worker',
        rules: [
          { strong: 'The lock is a lease:', rest: time => `${time('leaseMs')} from your last ask.` },
          { strong: 'Write only while it lasts.', rest: 'If it is over, ask again.' },
          {
            strong: time => `Work takes ${time('workMs')}.`,
            rest: time => `Begin with ${time('marginMs')} left, or ask again.`,
          },
          { strong: 'No client waits?', rest: 'Give the lock back: others wait.' },
          { strong: 'A write can arrive late.', rest: 'Its token, the number of your lease, stops it.' },
        ],
      },
    },
    lock: {
      name: 'Lock',
      description: 'You keep the lock: one lease at a time, and the next one as soon as you may.',
      ruleCard: {
        title: 'Rules of the lock',
        rules: [
          { strong: 'A lease lasts', rest: time => `${time('leaseMs')} from your grant, or until it is given back.` },
          { strong: 'While it runs,', rest: 'put others in line. A silent holder may be alive.' },
          { strong: 'When it is over,', rest: 'grant at once, to the first in line.' },
          { strong: 'Each grant has a higher token.', rest: 'The last one is on disk.' },
        ],
      },
    },
    file: {
      name: 'File',
      description: 'You keep the file: let no old holder write. You have one number for that.',
      ruleCard: {
        title: 'Rules of the file',
        rules: [
          { strong: 'Each lease has a token,', rest: 'a number higher than the last.' },
          { strong: 'A read shows a token too.', rest: 'The reader builds on what it saw.' },
          { strong: 'Refuse a token below the highest.', rest: 'You need no clock.' },
          { strong: 'Accept all others,', rest: 'and soon: the lease is running.' },
        ],
      },
    },
  },
  runbook: [
    {
      atMs: 0,
      cue: 'Let the network copy the letters to the file. A copy changes nothing, if it comes in time.',
      faultType: 'duplicate',
    },
    {
      atMs: 1_000,
      cue: 'Make some letters to the file slow. They will come when the lock has moved on.',
      faultType: 'latency',
    },
    {
      atMs: 20_000,
      cue: 'Pause the holder while it works. Let the keeper of the lock say what it sees.',
      faultType: 'pause',
      question: 'The holder is silent. When may the lock go to the next worker?',
      answers: ['At once', 'When the lease is over', 'Only when the holder gives it back'],
    },
    {
      atMs: 100_000,
      cue: 'Delay all that the holder sends to the file. It writes in time, and its write comes too late.',
      faultType: 'latency',
      question: 'The holder looked at its clock, and wrote in time. Who can stop the late write?',
      answers: ['The holder', 'The lock', 'The file'],
    },
  ],
  questions: [
    {
      question:
        'The clocks differ by some seconds, and run at the same speed. From when must a worker count its lease?',
      facts: 'lease-kept',
      answers: ['From its ask', 'From the arrival of the grant', 'From the time that the lock names'],
    },
    {
      question: 'Would a lease of ten minutes make the token needless?',
      facts: 'fencing-monotonic',
      answers: ['Yes, nobody sleeps so long', 'No, a write can be later still', 'Yes, if the clocks are exact'],
    },
    {
      question: 'The file has answered a read with token 8. Then a write with token 7 comes. Why refuse it?',
      facts: 'no-lost-update',
      answers: ['Its count is too low', 'The holder of 8 would write over it', 'The lock has told the file to'],
    },
    {
      question: 'The lock grants too early, and the file checks every token. What goes wrong?',
      facts: 'one-holder',
      answers: ['Adds are lost', 'Work is refused and done again', 'Nothing at all'],
    },
  ],
  glossary: {
    lock: 'Who has it may change a thing, and all others must wait.',
    lease: 'A lock that ends by itself after a fixed time. So a holder that has gone cannot block the others for ever.',
    'fencing token': 'A number that rises with each grant. The store refuses one below the highest that it has seen.',
    sequencer: 'What the lock service Chubby calls its fencing token.',
    'process pause': 'A program stands still, for example to clean up its memory. It does not notice.',
    'lost update': 'Two read the same value, and both write. The second write wipes out the first.',
  },
}
