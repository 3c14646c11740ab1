import type { InvariantId } from '../../../missions/election/invariants.ts'
import type { SheetText } from '../worksheet.ts'
import type { Answers, CriterionCode, Leadership } from './schema.ts'

const common: SheetText<Answers, CriterionCode> = {
  task: 'Name five ways in which a cluster with a leader can fail. For each, name one symptom that a machine could detect.',
  prefillDescription: 'From your round it takes the moments at which a leader failed.',
  rubric: {
    minimum: 'Five different ways, each with a symptom.',
    target: 'Each symptom can be measured, and points to this failure more than to the others.',
    excellent: 'Says for one symptom when it gives a false alarm, or why the leader itself cannot see it.',
  },
  criteria: {
    ways: ({ actual, required }) => `${actual} of ${required} different ways`,
    signs: ({ actual, required }) => `${actual} of ${required} with a symptom`,
    watchers: ({ actual, required }) => `${actual} of ${required} say who sees it`,
  },
  example: {
    rows: [
      {
        failureMode: 'two-leaders',
        other: '',
        symptom: 'Heartbeats of term 3 keep coming when term 4 has begun; a single one may only be late.',
        observer: 'peer',
      },
      {
        failureMode: 'slow-leader',
        other: '',
        symptom: 'Heartbeats come in time, but p99 latency doubles.',
        observer: 'operator',
      },
      {
        failureMode: 'lost-write',
        other: '',
        symptom: 'After a change of leader, each read shows a lower version than the one that was confirmed to me.',
        observer: 'client',
      },
      {
        failureMode: 'other',
        other: 'No leader at all',
        symptom: 'The term rises three times in a minute, and no heartbeat comes.',
        observer: 'peer',
      },
      {
        failureMode: 'old-copies',
        other: '',
        symptom: 'The last entry that a follower has confirmed is more than 100 behind my own.',
        observer: 'leader',
      },
    ],
  },
}

const invariants: { [invariant in InvariantId]: string } = {
  'one-vote': 'A node voted twice in one term.',
  'election-safety': 'Two nodes led the same term.',
  'term-monotonic': 'The term of a node decreased.',
  'quorum-to-lead': 'A node led without a majority of the votes.',
  'steps-down': 'A leader saw a higher term and did not step down.',
  'no-stale-serve': 'An old leader served a request after the new one had.',
  'leader-returns': 'The network had healed, but for too long no leader could serve requests.',
}

export const text = {
  ...common,
  twoLeaders: (old: Leadership, next: Leadership) =>
    `${next.node} led term ${next.term}, while ${old.node} still thought that it led term ${old.term}.`,
  cutOffFrom: 'cut off from',
  paused: ({ node, term }: Leadership) => `${node} led term ${term}, and was paused without knowing it.`,
  crashed: ({ node, term }: Leadership) => `${node} led term ${term}, and crashed.`,
  expired: (times: number) =>
    times === 1 ? 'A client timed out.' : `A client timed out. That happened ${times} times.`,
  violated: (invariant: string) =>
    Object.entries(invariants).find(([id]) => id === invariant)?.[1] ?? 'An invariant was violated.',
  noMoment: 'Think of a way that did not happen here.',
  what: 'What goes wrong',
  ways: {
    'two-leaders': 'two leaders',
    'slow-leader': 'slow leader',
    'lost-write': 'lost write',
    'old-copies': 'stale replicas',
    'wrong-clock': 'wrong clock',
    other: 'other',
  },
  other: 'Which other way?',
  sign: 'Symptom',
  signHint: 'What could a machine measure? One sentence.',
  seenBy: 'Seen by',
  watchers: { peer: 'a peer', leader: 'the leader', client: 'a client', operator: 'an operator' },
  ofRow: (field: string, row: number) => `${field}, row ${row}`,
}
export type LeaderMapText = typeof text
