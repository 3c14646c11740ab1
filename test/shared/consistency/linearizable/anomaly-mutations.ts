import type { Mutation } from './mutation.ts'

const register = 'linearizable/explain/register.ts'
const counter = 'linearizable/explain/counter.ts'
/** Mutations of the anomaly detectors: the model that exposes each, a description, and the source edits. */
export const anomalyMutations: [string, string, Mutation[]][] = [
  [
    'register',
    'what is at the start comes out of thin air',
    [
      {
        file: register,
        from: 'firstNonNull(observations(history), ({ op, value }) => isInitialValue(history, value) || ',
        to: 'firstNonNull(observations(history), ({ op, value }) => ',
      },
    ],
  ],
  [
    'register',
    'one write that began later is enough',
    [
      {
        file: register,
        from: '!all.every(writer => precedes(op, writer))',
        to: '!all.some(writer => precedes(op, writer))',
      },
    ],
  ],
  [
    'register',
    'a value cannot come from a write under way',
    [
      {
        file: register,
        from: '&& !isPast(op) && !precedes(until, op)',
        to: `&& op.status === 'ok' && !isPast(op) && !precedes(until, op)`,
      },
    ],
  ],
  [
    'cas-register',
    'a compare-and-set brings no value',
    [
      {
        file: register,
        from: 'new Set(candidates)',
        to: `new Set(candidates.filter(({ f }) => f !== 'cas'))`,
      },
    ],
  ],
  [
    'cas-register',
    'an unanswered compare-and-set left its value',
    [{ file: register, from: `(op.f !== 'cas' || op.result === true))\n\nexport`, to: `op.f !== '')\n\nexport` }],
  ],
  [
    'cas-register',
    'values come one time less than they do',
    [{ file: register, from: 'writeCount <= candidates.length', to: 'writeCount < candidates.length' }],
  ],
  [
    'cas-register',
    'as many were taken as came',
    [
      {
        file: register,
        from: 'successes.length <= writes.length + (start ? 1 : 0)',
        to: 'successes.length < writes.length + (start ? 1 : 0)',
      },
    ],
  ],
  [
    'cas-register',
    'nobody changes it in the time of a refusal',
    [
      {
        file: register,
        from: 'if (!others.every(other => precedes(other, evidence) || precedes(rejected, other))) return null',
        to: '',
      },
    ],
  ],
  [
    'counter',
    'what began after a read counts before it',
    [
      {
        file: 'linearizable/relaxation-rules.ts',
        from: 'max += mustPrecede ? delta : Math.max(0, delta)',
        to: 'max += mustPrecede ? delta : 0',
      },
    ],
  ],
  [
    'counter',
    'nothing else lies between',
    [{ file: counter, from: "(precedes(earlier, op) ? op : { ...op, status: 'info' as const })", to: 'op' }],
  ],
]
