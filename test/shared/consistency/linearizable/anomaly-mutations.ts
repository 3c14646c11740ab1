import type { Mutation } from './mutation.ts'

const register = 'linearizable/explain/register.ts'
const text = 'linearizable/explain/text.ts'
const objects = 'linearizable/explain/objects.ts'
/** Mutations of the anomaly detectors: the model that exposes each, a description, and the source edits. */
export const anomalyMutations: [string, string, Mutation[]][] = [
  [
    'register',
    'what is at the start comes out of thin air',
    [
      {
        file: register,
        from: 'firstOf(meetings(scene), ({ one, value }) => atStart(scene, value) || ',
        to: 'firstOf(meetings(scene), ({ one, value }) => ',
      },
    ],
  ],
  [
    'register',
    'one write that began later is enough',
    [
      {
        file: register,
        from: '!all.every(bringer => scene.before(one, bringer))',
        to: '!all.some(bringer => scene.before(one, bringer))',
      },
    ],
  ],
  [
    'register',
    'a value cannot come from a write under way',
    [
      {
        file: register,
        from: '&& !over(one) && !scene.before(until, one)',
        to: `&& one.status === 'ok' && !over(one) && !scene.before(until, one)`,
      },
    ],
  ],
  [
    'cas-register',
    'a compare-and-set brings no value',
    [
      {
        file: register,
        from: 'new Set(bringing)',
        to: `new Set(bringing.filter(({ f }) => f !== 'cas'))`,
      },
    ],
  ],
  [
    'cas-register',
    'an unanswered compare-and-set left its value',
    [{ file: register, from: `(one.f !== 'cas' || one.result === true))\n\nexport`, to: `one.f !== '')\n\nexport` }],
  ],
  [
    'cas-register',
    'values come one time less than they do',
    [{ file: register, from: 'came <= bringing.length', to: 'came < bringing.length' }],
  ],
  [
    'cas-register',
    'as many were taken as came',
    [
      {
        file: register,
        from: 'taking.length <= came.length + (start ? 1 : 0)',
        to: 'taking.length < came.length + (start ? 1 : 0)',
      },
    ],
  ],
  [
    'cas-register',
    'nobody changes it in the time of a refusal',
    [
      {
        file: register,
        from: 'if (!others.every(other => scene.before(other, shows) || scene.before(refused, other))) return null',
        to: '',
      },
    ],
  ],
  [
    'kv',
    'a text is not made of pieces',
    [{ file: 'linearizable/explain/texts.ts', from: 'if (made[at] === 1) for', to: 'if (made[at] === 2) for' }],
  ],
  [
    'kv',
    'nobody puts a new text after an append',
    [{ file: text, from: ' || canBegin(scene, append, get, text)', to: '' }],
  ],
  [
    'kv',
    'nobody puts a new text between gets',
    [
      {
        file: text,
        from: 'return canBegin(scene, one, other, otherText) || canBegin(scene, other, one, text) ? null :',
        to: 'return canBegin(scene, one, other, otherText) ? null :',
      },
    ],
  ],
  [
    'kv',
    'what was appended before cannot be the rest',
    [
      {
        file: text,
        from: `one.f === 'append' && !before(one, first)`,
        to: `one.f === 'append' && before(first, one)`,
      },
    ],
  ],
  [
    'mutex',
    'what is under way does not come between',
    [
      {
        file: objects,
        from: '(scene.before(one, between) && scene.before(other, between))',
        to: 'scene.before(one, between)',
      },
    ],
  ],
  [
    'mutex',
    'one acquire more than can be',
    [
      {
        file: objects,
        from: 'many.length > back.length + (fromStart ? 0 : 1)',
        to: 'many.length >= back.length + (fromStart ? 0 : 1)',
      },
    ],
  ],
  [
    'counter',
    'what began after a read counts before it',
    [{ file: 'linearizable/useless.ts', from: 'most += must ? by : Math.max(0, by)', to: 'most += must ? by : 0' }],
  ],
  [
    'counter',
    'nothing else lies between',
    [{ file: objects, from: "(scene.before(earlier, one) ? one : { ...one, status: 'info' as const })", to: 'one' }],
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
        from: 'takers = others.filter(({ result }) => result === undefined)',
        to: 'takers = others.slice(0, 0)',
      },
    ],
  ],
  ['queue', 'an item is not taken by those who say so', [{ file: objects, from: 'takers.push(...taking)', to: '' }]],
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
    [{ file: objects, from: 'all.every(later => scene.before(one, later))', to: 'true' }],
  ],
]
