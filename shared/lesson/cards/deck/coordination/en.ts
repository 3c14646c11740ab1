import type { DeckPartText } from '../../card.ts'

export const english = {
  ladder: {
    idea: ['Merge, lease, consensus: each costs more.', 'Use the cheapest that keeps your invariant.'],
    speakerNotes:
      'Merge when every order of changes gives a good result. Use a lease when one node at a time should do the work. Use consensus when two different answers would violate an invariant permanently.',
    question: 'A nightly job, a unique user name, likes. Which step for each?',
    answer: 'Job: lease, with fencing if two runs would do harm. Name: consensus. Likes: merge.',
    vote: {
      options: [
        'Consensus, lease, merge',
        'Lease, merge, consensus',
        'Lease, consensus, merge',
        'Consensus for all three',
      ],
      correctOption: 2,
    },
    commonResponses: [
      {
        response: 'Use consensus for everything, to be safe.',
        reply: 'Then each write waits for a majority, and a side without one stops.',
      },
      {
        response: 'Never use consensus, it is slow.',
        reply: 'Then two people get one name, and no merge can repair that without taking it from one of them.',
      },
    ],
    sources: { 'bailis-2014b': '' },
    summary:
      'Three steps upwards. Merge: two nodes exchange updates. Lease: one node with a countdown ring. Consensus: five nodes, three of them above a bar. Below each step the wait is longer.',
    labels: { merge: 'Merge', lease: 'Lease', agree: 'Consensus', majority: '3 of 5' },
  },
  quorum: {
    idea: ['Read and write quorums share a replica.', 'That replica has the last completed write.'],
    speakerNotes:
      'With N replicas, a read queries R and a write waits for W. The quorums always overlap if R + W is more than N.',
    question: 'Five replicas. A write waits for 4. What is the smallest read quorum?',
    answer: '2. With R + W > N every read sees the last completed write, and 2 + 4 > 5.',
    vote: { options: ['1', '2', '3', '4'], correctOption: 1 },
    commonResponses: [
      {
        response: 'A quorum is a majority.',
        reply: 'Often, since 3 and 3 treat reads and writes alike. But 2 and 4 also overlap.',
      },
      {
        response: 'Then each read is right.',
        reply:
          'Not yet. During a write one read can see the new value and the next read the old one, so a reader first writes back what it found.',
      },
    ],
    sources: { 'gifford-1979': '', 'attiya-1995': 'writing back' },
    summary:
      'Five nodes in a row. A bar, write, lies under four of them. A second bar, read, waits beside the row, and its length is unknown.',
    labels: { copies: 'N = 5 replicas', write: 'write: W = 4', read: 'read: R = ?' },
  },
  lease: {
    idea: ['A lease is a lock that expires.', 'Nobody has to reach its holder.'],
    speakerNotes:
      'The holder counts from when it sent the request that was granted. The lock service counts from when it granted the lease. So the holder stops first.',
    question: 'The holder is partitioned. How soon may another have the lock?',
    answer:
      'When the lease has expired by the lock service’s clock, and a drift margin later: the two clocks may run at different speeds.',
    vote: {
      options: [
        'At once',
        'The moment the lease expires',
        'A little after the lease expires',
        'Only when the holder releases it',
      ],
      correctOption: 2,
    },
    commonResponses: [
      { response: 'Tell the holder to stop.', reply: 'It is partitioned, so the message cannot reach it.' },
      {
        response: 'The holder checks its lease, then writes.',
        reply: 'It can pause between the two. The card on fencing tokens is about that.',
      },
    ],
    sources: { 'gray-1989': '' },
    summary:
      'The leader A, with a third of its lease left, is isolated by a partition. On the other side are four nodes, and a client who asks: who has the lock?',
    labels: { left: '1/3 of its lease', who: 'Who has the lock?' },
  },
  fencing: {
    idea: ['Each new lease has a higher fencing token.', 'The store rejects any lower than it has seen.'],
    speakerNotes: 'The old holder may not know that its lease has expired, so the store must check the token.',
    question: 'B has 34, but has not used it yet. Does the store accept A’s write?',
    answer:
      'Yes, since it has not seen 34. That does no harm if B presents token 34 when it reads: B then sees A’s write, and from there on 33 is rejected.',
    vote: { options: ['Yes', 'No: 33 is lower than 34', 'No: A’s lease has expired'], correctOption: 0 },
    commonResponses: [
      { response: 'The lock service can reject A.', reply: 'A’s write does not go there, only to the store.' },
      { response: 'A can check its lease once more.', reply: 'And pause after that check.' },
    ],
    sources: { 'kleppmann-2016': '', 'burrows-2006': 'there it is called a sequencer' },
    summary:
      'Three timelines: A, B and the store. A gets lease 33, then pauses. B gets lease 34. A resumes, and its write with 33 is on its way to the store.',
    labels: { first: 'lease 33', second: 'lease 34', paused: 'A is paused', write: 'write, 33', store: 'store' },
  },
  paxos: {
    idea: ['Paxos chooses one value, in two phases.', 'A proposer adopts what may already be chosen.'],
    speakerNotes:
      'In phase 1 a majority of acceptors promises to reject lower ballots, and reports what it has accepted. In phase 2 the proposer proposes the reported value with the highest ballot, or its own if there is none. A value is chosen once a majority accepts it in one ballot.',
    question: 'A wants “east”, and has these three promises. What must it propose?',
    answer:
      '“South”, the value with the highest ballot. D and E may have accepted it in ballot 5 too, and then it is already chosen.',
    vote: { options: ['East', 'North', 'South', 'Nothing, until all five have promised'], correctOption: 2 },
    commonResponses: [
      {
        response: 'Only one acceptor has “south”, so it is not chosen.',
        reply: 'A has not heard from D and E. With C they are a majority.',
      },
      { response: 'Wait for all five.', reply: 'Then one crashed node stops every decision.' },
    ],
    sources: { 'lamport-2001': 'section 2.2' },
    summary:
      'A proposes with ballot 7 and has three promises. A has accepted nothing, B accepted north in ballot 3, and C accepted south in ballot 5. D and E have not replied.',
    labels: {
      promises: 'Promises for ballot 7',
      nothing: 'nothing',
      north: 'north, ballot 3',
      south: 'south, ballot 5',
      accepted: 'accepted so far',
      silent: 'no reply',
    },
  },
  raft: {
    idea: ['A Raft leader commits an entry of its own term', 'once a majority stores it.'],
    speakerNotes:
      'A leader counts replicas only for entries of its own term, and earlier entries commit with them. A node votes only for a candidate whose log is at least as up to date as its own. So every later leader has all committed entries.',
    question: 'A committed entry 3, then crashed. Can D become the leader?',
    answer:
      'No. D needs three votes. B and C have entry 3 and refuse a candidate that lacks it, which leaves only D and E.',
    vote: { options: ['Yes, and entry 3 is lost', 'Yes, and it fetches entry 3', 'No'], correctOption: 2 },
    commonResponses: [
      {
        response: 'The longest log wins.',
        reply: 'Voters first compare the terms of the last entries. Length only breaks a tie.',
      },
      {
        response: 'An entry on a majority is always committed.',
        reply: 'Not if it is from an earlier term. Figure 8 of the paper shows such an entry being overwritten.',
      },
    ],
    sources: { 'ongaro-2014': 'sections 5.3 and 5.4' },
    summary:
      'The logs of five nodes. The leader A has crashed. A, B and C have entries 1 to 3, and D and E only 1 and 2. D is a candidate.',
    labels: { leader: 'the leader, crashed', majority: 'entry 3 is on 3 of 5 nodes', candidate: 'candidate' },
  },
  idempotency: {
    idea: ['If doing it twice is like doing it once,', 'it is idempotent, and safe to retry.'],
    speakerNotes: 'No answer does not mean “not done”. So decide early which requests are safe to retry.',
    question: '“Set the price to 20” or “add 20”: which can you send twice?',
    answer:
      '“Set”, if nobody else sets it in between. “Add” needs an idempotency key, and the bank applies each key once.',
    vote: { options: ['Only “set the price to 20”', 'Only “add 20”', 'Both', 'Neither'], correctOption: 0 },
    commonResponses: [
      { response: 'No answer, so it failed.', reply: 'The answer may be lost, and the money gone.' },
      {
        response: 'A retry gets a new key.',
        reply: 'Then the bank charges twice. The key identifies the purchase, not the attempt.',
      },
    ],
    sources: { 'rfc-9110': 'section 9.2.2' },
    summary:
      'A client tells a till to pay 20. The order with the key k7 reaches the bank. The answer is lost. A second order leaves, with the same key k7.',
    labels: { till: 'till', bank: 'bank', pay: 'pay 20', order: 'pay 20, key k7', lost: 'answer lost' },
  },
  backpressure: {
    idea: ['Under overload, bound the queue: shed load,', 'or slow the senders down with backpressure.'],
    speakerNotes: 'Rejecting requests is load shedding. Making the sender slow down is backpressure. You need both.',
    question: 'A request takes 3 s. Clients wait 30 s. The longest useful queue?',
    answer:
      'Ten at most, including the one being served: the eleventh would be done after 33 s. Fewer is better, since messages need time too.',
    vote: { options: ['3', '10', '30', 'There is no limit'], correctOption: 1 },
    commonResponses: [
      {
        response: 'A longer queue loses no requests.',
        reply: 'It loses them later, after wasting work on clients that have already timed out.',
      },
      { response: 'Add machines.', reply: 'Yes, and until they run? A queue grows within seconds.' },
    ],
    sources: { 'beyer-2016': 'chapters 21 and 22' },
    summary:
      'A queue of clients before node A. Each shows the seconds until it times out, fewer towards the front. A new one arrives with 30 seconds.',
    labels: { left: 'Seconds until the client times out', each: '3 s each', arrives: 'new' },
  },
  'circuit-breaker': {
    idea: ['After many failures, stop calling for a while.', 'Then let one call through as a test.'],
    speakerNotes: 'This helps both sides. Your clients fail fast, and the failing service gets time to recover.',
    question: 'You have stopped calling. What do your clients get now?',
    answer:
      'An immediate fallback: a stale value, the page without that part, or an error. Choose it before the failure.',
    vote: null,
    commonResponses: [
      { response: 'Open means that calls pass.', reply: 'As with electricity, an open circuit lets nothing pass.' },
      {
        response: 'Retrying is cheaper.',
        reply:
          'One retry is. A thousand callers that try three times each send three thousand calls to a service that cannot serve one thousand.',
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
