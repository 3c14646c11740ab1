import type { DeckPartText } from '../../card.ts'
import type { ConceptCardTable } from '../../table.ts'

const missions = {
  store: 'Quorum store',
  paxos: 'Paxos',
  log: 'Replicated log',
  election: 'Election',
  lease: 'Lease',
}

const table: ConceptCardTable = {
  columns: Object.values(missions),
  groups: [
    {
      name: 'Gives',
      rows: [
        {
          cells: [
            'Linearizable if R+W>N and reads write back. No compare-and-set',
            'One value, chosen for ever: consensus',
            'One order of all commands: enough for compare-and-set',
            'At most one leader per term. It serves under a lease',
            'One valid lease at a time. Its token stops old holders',
          ],
        },
      ],
    },
    {
      name: 'Safety assumes',
      rows: [
        {
          name: 'clocks',
          cells: [
            [3, 'Nothing: a wrong clock can only cost time'],
            [2, 'For a lease: bounded drift, and no jumps.\nFor terms and fencing tokens: nothing'],
          ],
        },
        {
          name: 'links',
          cells: [[5, 'They may lose, delay, duplicate and reorder messages, but not change or invent them']],
        },
        { name: 'nodes', cells: [[5, 'They may pause, crash and restart, but not lie, and not lose their disk']] },
        {
          name: 'on disk',
          cells: ['Value, version', 'Promised, accepted', 'Term, vote, log', 'Term, vote', 'Grant, highest token'],
        },
      ],
    },
    {
      name: 'Liveness needs',
      rows: [
        {
          cells: [
            'Read and write quorums that answer, however late',
            [
              3,
              'A majority that answers in time, and one proposer or leader that nobody interrupts. Without any bound on delays, no deterministic consensus is sure to end if one node may crash (FLP)',
            ],
            'Lock and file that answer, and work that fits in one lease',
          ],
        },
      ],
    },
    {
      name: 'Use it for',
      rows: [
        {
          cells: [
            'Values that are read or overwritten',
            'One decision that must stand',
            'Changes that depend on what came before',
            'One coordinator that can be replaced',
            'One worker on an external resource',
          ],
        },
      ],
    },
  ],
}

export const english = {
  compared: {
    idea: ['Quorums are safe without clocks.', 'Leases are not.'],
    speakerNotes:
      'Safety: nothing wrong happens. Liveness: requests eventually complete. The left three are safe because quorums share a node (the store: R + W > N, and readers write back). A lease trusts clocks, to avoid a round trip.',
    question: 'Each message now takes a minute. Which of the five become unsafe?',
    answer:
      'None. They get slow, or stop: timeouts keep interrupting proposers and leaders, and a lease expires before it arrives.',
    vote: { options: ['None', 'Election and lease', 'Paxos and the log', 'All five'], correctOption: 0 },
    commonResponses: [
      {
        response: 'With good clocks a lease is enough.',
        reply:
          'The holder can pause after its last clock check. Only the file server can reject that write, by its fencing token.',
      },
      {
        response: 'Read, then write: that is compare-and-set.',
        reply: 'Two can read the same value, and both write. To let only one win is consensus.',
      },
      {
        response: 'Raft needs no lease. Why does our election have one?',
        reply: 'Its leader answers alone. In our log even a read is an entry, and waits for a majority.',
      },
    ],
    sources: {
      'attiya-1995': 'ABD',
      'lamport-2001': '',
      'ongaro-2014': 'Raft',
      'fischer-1985': 'FLP',
      'burrows-2006': '',
    },
    summary:
      'Five missions head the columns of a table. With promises, the two phases of the quorum store become Paxos. Many decisions in order are a log. The election gives the log its leader, and a lease lets a leader answer alone. A log can keep the lock that gives leases; ours is one node.',
    labels: {
      ...missions,
      storeIs: 'ABD, not Dynamo',
      paxosIs: 'single decree',
      logIs: 'Raft’s log',
      electionIs: 'Raft’s, with a lease',
      leaseIs: 'as in Chubby',
      promises: 'add promises',
      many: 'many, in order',
      leader: 'gives the leader',
      alone: 'lets it answer alone',
      keeps: 'can keep the lock (ours is one node)',
    },
    table,
  },
} satisfies DeckPartText
