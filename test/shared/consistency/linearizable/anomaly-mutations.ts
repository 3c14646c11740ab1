import type { Mutation } from './mutation.ts'

const register = 'linearizable/explain/register.ts'
const text = 'linearizable/explain/text.ts'
const objects = 'linearizable/explain/mutex-counter-queue.ts'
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
        from: '!all.every(writer => history.before(op, writer))',
        to: '!all.some(writer => history.before(op, writer))',
      },
    ],
  ],
  [
    'register',
    'a value cannot come from a write under way',
    [
      {
        file: register,
        from: '&& !isPast(op) && !history.before(until, op)',
        to: `&& op.status === 'ok' && !isPast(op) && !history.before(until, op)`,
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
        from: 'if (!others.every(other => history.before(other, evidence) || history.before(rejected, other))) return null',
        to: '',
      },
    ],
  ],
  [
    'kv',
    'a text is not made of pieces',
    [
      {
        file: 'linearizable/explain/string-prefixes.ts',
        from: 'if (buildable[offset] === 1) for',
        to: 'if (buildable[offset] === 2) for',
      },
    ],
  ],
  [
    'kv',
    'nobody puts a new text after an append',
    [{ file: text, from: ' || putCanIntervene(history, append, get, text)', to: '' }],
  ],
  [
    'kv',
    'nobody puts a new text between gets',
    [
      {
        file: text,
        from: 'if (putCanIntervene(history, op, other, otherText) || putCanIntervene(history, other, op, text)) return null',
        to: 'if (putCanIntervene(history, op, other, otherText)) return null',
      },
    ],
  ],
  [
    'kv',
    'what was appended before cannot be the rest',
    [
      {
        file: text,
        from: `op.f === 'append' && !before(op, first)`,
        to: `op.f === 'append' && before(first, op)`,
      },
    ],
  ],
  [
    'mutex',
    'what is under way does not come between',
    [
      {
        file: objects,
        from: '(history.before(op, between) && history.before(other, between))',
        to: 'history.before(op, between)',
      },
    ],
  ],
  [
    'mutex',
    'one acquire more than can be',
    [
      {
        file: objects,
        from: 'excess.length > opposites.length + (fromStart ? 0 : 1)',
        to: 'excess.length >= opposites.length + (fromStart ? 0 : 1)',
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
    [{ file: objects, from: "(history.before(earlier, op) ? op : { ...op, status: 'info' as const })", to: 'op' }],
  ],
  [
    'mutex',
    'a lock that was free can be released at once',
    [{ file: objects, from: `state === (f === 'acquire')`, to: `state !== (f === 'acquire')` }],
  ],
  [
    'queue',
    'nobody takes an item without an answer',
    [
      {
        file: objects,
        from: 'removers = others.filter(({ result }) => result === undefined)',
        to: 'removers = others.slice(0, 0)',
      },
    ],
  ],
  [
    'queue',
    'an item is not taken by those who say so',
    [{ file: objects, from: 'removers.push(...dequeuesOfValue)', to: '' }],
  ],
  [
    'kv',
    'a put of the beginning explains nothing',
    [
      {
        file: text,
        from: 'text.startsWith(textOf(put)) && !before(put, first)',
        to: 'text === textOf(put) && !before(put, first)',
      },
    ],
  ],
  [
    'queue',
    'an item that was put in later came later',
    [{ file: objects, from: 'all.every(later => history.before(op, later))', to: 'true' }],
  ],
]
