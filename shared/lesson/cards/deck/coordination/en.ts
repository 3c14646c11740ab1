import type { DeckPartText } from '../../card.ts'

export const english = {
  ladder: {
    idea: ['Merge, lease, or agree: each step costs more.', 'Take the lowest that keeps your promise.'],
    speakerNotes:
      'Merge when every order of changes gives a good result. Use a lease when one node at a time should do the work. Agree when two answers would break a promise for ever.',
    question: 'A nightly job, a unique user name, likes. Which step for each?',
    answer: 'Job: lease, with fencing if two runs would do harm. Name: agree. Likes: merge.',
    vote: {
      options: ['Agree, lease, merge', 'Lease, merge, agree', 'Lease, agree, merge', 'Agree for all three'],
      correctOption: 2,
    },
    commonResponses: [
      {
        response: 'Agree on everything, to be safe.',
        reply: 'Then each write waits for a majority, and a side without one stops.',
      },
      {
        response: 'Never agree, it is slow.',
        reply: 'Then two people get one name, and no merge can repair that without taking it from one of them.',
      },
    ],
    sources: { 'bailis-2014b': '' },
    summary:
      'Three steps upwards. Merge: two nodes swap their news. Lease: one node with a ring that runs out. Agree: five nodes, three of them above a bar. Below each step the wait is longer.',
    labels: { merge: 'Merge', lease: 'Lease', agree: 'Agree', majority: '3 of 5' },
  },
  quorum: {
    idea: ['Every read group and write group share a copy.', 'That copy knows the last finished write.'],
    speakerNotes:
      'With N copies, a read asks R and a write waits for W. The groups always meet if R + W is more than N.',
    question: 'Five copies. A write waits for 4. How many must a read ask?',
    answer: '2. With R + W > N every read meets the last finished write, and 2 + 4 > 5.',
    vote: { options: ['At least 1', 'At least 2', 'At least 3', 'At least 4'], correctOption: 1 },
    commonResponses: [
      { response: 'A quorum is a majority.', reply: 'Often, since 3 and 3 treat both alike. 2 and 4 meet as well.' },
      {
        response: 'Then each read is right.',
        reply:
          'Not yet. During a write one read can see the new value and the next read the old one, so a reader first writes back what it found.',
      },
    ],
    sources: { 'gifford-1979': '', 'attiya-1995': 'writing back' },
    summary:
      'Five nodes in a row. A bar, write, lies under four of them. A second bar, read, waits beside the row, and its length is open.',
    labels: { copies: 'N = 5 copies', write: 'write: W = 4', read: 'read: R = ?' },
  },
  lease: {
    idea: ['A lease ends by itself.', 'Nobody has to reach its holder.'],
    speakerNotes:
      'The holder counts from the moment when it asked. The giver counts from the moment when it gave. So the holder stops first. A green traffic light is a lease too.',
    question: 'The holder is cut off. When may another node have the lock?',
    answer:
      'When the lease is over by the giver’s clock, and a little later: the two clocks may run at different speeds.',
    vote: {
      options: [
        'At once',
        'The moment the lease is over',
        'A little after the lease is over',
        'Only when the holder gives it back',
      ],
      correctOption: 2,
    },
    commonResponses: [
      { response: 'Tell the holder to stop.', reply: 'It is cut off, and hears nothing.' },
      {
        response: 'The holder looks at its lease, then writes.',
        reply: 'It can pause between the two. The card on fencing tokens is about that.',
      },
    ],
    sources: { 'gray-1989': '' },
    summary:
      'The leader A, with a third of its lease left, is alone inside a closed cut. Outside are four nodes, and a client who asks: who has the lock?',
    labels: { left: '1/3 of its lease', who: 'Who has the lock?' },
  },
  fencing: {
    idea: ['Each new lease has a higher number.', 'The store refuses any lower than it has seen.'],
    speakerNotes: 'The old holder may not know that it is old. So the store must know.',
    question: 'B has 34, but has not used it yet. Does the store take A’s write?',
    answer:
      'Yes, since it has not seen 34. That does no harm if B shows its 34 when it reads: B then sees A’s write, and from there on 33 is refused.',
    vote: { options: ['Yes', 'No: 33 is lower than 34', 'No: the lease of A is over'], correctOption: 0 },
    commonResponses: [
      { response: 'The lock server can refuse A.', reply: 'A’s write does not go there, only to the store.' },
      { response: 'A can check its lease once more.', reply: 'And pause after that check.' },
    ],
    sources: { 'kleppmann-2016': '', 'burrows-2006': 'there it is called a sequencer' },
    summary:
      'Three lines of time: A, B and the store. A gets lease 33, then stands still. B gets lease 34. A wakes, and its write with 33 is on its way to the store.',
    labels: { first: 'lease 33', second: 'lease 34', paused: 'A stands still', write: 'write, 33', store: 'store' },
  },
  idempotency: {
    idea: ['If doing it twice is like doing it once,', 'you may safely try again.'],
    speakerNotes: 'No answer does not mean “not done”. So decide early which requests can be repeated.',
    question: '“Set the price to 20” or “add 20”: which can you send twice?',
    answer: '“Set”, if nobody else sets it in between. “Add” needs a key, and the bank books each key once.',
    vote: { options: ['“Set the price to 20”', '“Add 20”', 'Both', 'Neither'], correctOption: 0 },
    commonResponses: [
      { response: 'No answer, so it failed.', reply: 'The answer may be lost, and the money gone.' },
      {
        response: 'A new try gets a new key.',
        reply: 'Then the bank books both. The key belongs to the purchase, not to the try.',
      },
    ],
    sources: { 'rfc-9110': 'section 9.2.2' },
    summary:
      'A client tells a till to pay 20. The order with the key k7 reaches the bank. The answer is lost. A second order leaves, with the same key k7.',
    labels: { till: 'till', bank: 'bank', pay: 'pay 20', order: 'pay 20, key k7', lost: 'answer lost' },
  },
  backpressure: {
    idea: ['Work that comes too late helps nobody.', 'Say “busy” early, so that senders slow down.'],
    speakerNotes: 'Turning work away is load shedding. Making the sender slow down is backpressure. You need both.',
    question: 'One request takes 3 s. Clients leave after 30 s. How long a line?',
    answer:
      'Ten at most, the one at the desk included: the eleventh would be done after 33 s. Fewer is better, since messages need time too.',
    vote: { options: ['3 at most', '10 at most', '30 at most', 'As long as memory allows'], correctOption: 1 },
    commonResponses: [
      {
        response: 'A longer line loses nobody.',
        reply: 'It loses people later, after work for others who had left already.',
      },
      { response: 'Add machines.', reply: 'Yes, and until they run? A line grows within seconds.' },
    ],
    sources: { 'beyer-2016': 'chapters 21 and 22' },
    summary:
      'A line of clients before node A. Each shows the seconds until it leaves, fewer towards the front. A new one arrives with 30 seconds.',
    labels: { left: 'Seconds until the client leaves', each: '3 s each', arrives: 'new' },
  },
  'circuit-breaker': {
    idea: ['After many failures, stop calling for a while.', 'Then let one call through as a test.'],
    speakerNotes:
      'This helps two sides. Your clients do not wait for nothing, and the sick service gets time to recover.',
    question: 'You have stopped calling. What do your clients get now?',
    answer:
      'Something at once: an older value, the page without that part, or “not now”. Choose it before the failure.',
    vote: null,
    commonResponses: [
      { response: 'Open means that calls pass.', reply: 'As with electricity, an open circuit lets nothing pass.' },
      {
        response: 'Trying again is cheaper.',
        reply:
          'One try is. A thousand callers that try three times each send three thousand calls to a service that cannot serve one thousand.',
      },
    ],
    sources: { 'nygard-2007': '' },
    summary:
      'Three links from A to B. Closed: calls pass. Open: the link has a gap, B has crashed, and no call passes. Half open: a single call passes.',
    labels: {
      closed: 'Closed',
      all: 'calls pass',
      open: 'Open',
      none: 'no call passes',
      half: 'Half open',
      one: 'one call, as a test',
    },
  },
} satisfies DeckPartText
