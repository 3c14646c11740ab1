import { and, capital } from '../../../i18n/format.ts'
import { grouped } from '../../grouped.ts'
import type { Operation } from '../../history.ts'
import { answered, firstOf } from './scene.ts'
import type { Scene, Shape, Explanation } from './scene.ts'
import {
  countJump,
  countTooHigh,
  countTooLow,
  doubleAcquire,
  doubleDequeue,
  doubleRelease,
  heldFromStart,
  itemBeforeEnqueue,
  itemFromThinAir,
  lostItem,
  outOfOrder,
  tooOften,
} from './objects.ts'
import { heldNoMore, notHeld, stillHeld } from './owners.ts'
import {
  cameBack,
  casRefused,
  casTwice,
  newOldInversion,
  readBeforeWrite,
  readsDisagree,
  refusedThenMet,
  staleRead,
  thinAir,
} from './register.ts'
import {
  addOrder,
  elementBeforeAdd,
  elementFromThinAir,
  lostElement,
  lostFromStart,
  setsDisagree,
  setShrank,
} from './set.ts'
import {
  appendOrder,
  lostAppend,
  textBeforeWrite,
  textFromThinAir,
  textShrank,
  textsDisagree,
  withoutAppends,
} from './text.ts'
import { describeOperation, formatReturnTime, defaultNaming, formatValue } from './words.ts'
import type { ClientNaming } from './words.ts'

const ofRegister = {
  'thin-air': thinAir,
  'read-before-write': readBeforeWrite,
  'stale-read': staleRead,
  'new-old-inversion': newOldInversion,
  'came-back': cameBack,
  'reads-disagree': readsDisagree,
} as const satisfies { [name: string]: Shape }

const ofAnyQueue = {
  'thin-air': itemFromThinAir,
  'read-before-write': itemBeforeEnqueue,
  'double-dequeue': doubleDequeue,
  'lost-item': lostItem,
} as const satisfies { [name: string]: Shape }

/**
 * The named anomalies of each model, by the model's registry name, simplest first. A witness that matches none is
 * classified as `no-order`.
 */
export const shapes: { readonly [type: string]: { readonly [name: string]: Shape } } = {
  register: ofRegister,
  'cas-register': {
    ...ofRegister,
    'cas-twice': casTwice,
    'cas-refused': casRefused,
    'refused-then-met': refusedThenMet,
  },
  kv: {
    'read-before-write': textBeforeWrite,
    'thin-air': textFromThinAir,
    'stale-read': withoutAppends(staleRead),
    'lost-append': lostAppend,
    'text-shrank': textShrank,
    'append-order': appendOrder,
    'texts-disagree': textsDisagree,
    'new-old-inversion': withoutAppends(newOldInversion),
    'came-back': withoutAppends(cameBack),
    'reads-disagree': withoutAppends(readsDisagree),
  },
  mutex: {
    'double-acquire': doubleAcquire,
    'double-release': doubleRelease,
    'held-from-start': heldFromStart,
    'too-often': tooOften('acquire', 'release'),
  },
  'owned-mutex': {
    'still-held': stillHeld,
    'held-no-more': heldNoMore,
    'not-held': notHeld,
    'double-acquire': doubleAcquire,
    'too-often': tooOften('acquire'),
  },
  counter: { 'count-too-low': countTooLow, 'count-too-high': countTooHigh, 'count-jump': countJump },
  queue: { ...ofAnyQueue, 'out-of-order': outOfOrder },
  'unordered-queue': ofAnyQueue,
  set: {
    'thin-air': elementFromThinAir,
    'read-before-write': elementBeforeAdd,
    'lost-element': lostElement,
    'lost-from-start': lostFromStart,
    'set-shrank': setShrank,
    'sets-disagree': setsDisagree,
    'add-order': addOrder,
  },
}

/** Splits a subhistory by key, because every anomaly concerns a single object. */
function scenesOf(scene: Scene): readonly Scene[] {
  const objects = grouped(scene.operations, ({ key }) => key)
  return objects.size < 2 ? [scene] : [...objects.values()].map(operations => ({ ...scene, operations }))
}

const shapesOf = (type: string): { readonly [name: string]: Shape } =>
  Object.hasOwn(shapes, type) ? shapes[type]! : {}

/** Returns the explanation of the named anomaly, or null if the subhistory does not show it. */
export function find(shape: string, type: string, scene: Scene): Explanation | null {
  const known = shapesOf(type)
  return Object.hasOwn(known, shape) ? firstOf(scenesOf(scene), part => known[shape]!.find(part)) : null
}

/**
 * The maximum number of operations that are searched for a named anomaly. Detection is cubic at worst, or quadratic for
 * strings and counters. For a set, only completed operations count, because the others take linear time.
 */
const NAMED_MAX = 100
const NAMED_MAX_OF: { readonly [type: string]: number } = { kv: 1_000, counter: 1_000 }

function namesOf(type: string, scene: Scene): readonly string[] {
  const { length } = type === 'set' ? answered(scene) : scene.operations
  return length <= (NAMED_MAX_OF[type] ?? NAMED_MAX) ? Object.keys(shapesOf(type)) : []
}

/**
 * Returns whether the subhistory shows the named anomaly. For `no-order`, returns whether no named anomaly is found.
 */
export function holds(shape: string, type: string, scene: Scene): boolean {
  return shape === 'no-order'
    ? namesOf(type, scene).every(other => find(other, type, scene) === null)
    : find(shape, type, scene) !== null
}

const LISTED_MAX = 8

const STATES_LISTED_MAX = 5

/** The name of an anomaly, its explanation, and the operations that the explanation mentions. */
export interface Explained {
  shape: string
  sentence: string
  cast: readonly Operation[]
}

/** Lists the possible initial states, or returns a generic phrase if there are too many. */
function describeStartStates({ from }: Scene): string {
  const listed = from.map(formatValue)
  return listed.length > STATES_LISTED_MAX ? ', whatever came before' : ` (at the start: ${and(listed, 'or')})`
}

/**
 * Classifies a violation and returns an explanation that follows from the witness alone. The operations must violate
 * the check. `type` is the model's registry name, and `naming` names the clients. A large witness is classified as
 * `no-order` without a search, because detection takes cubic time.
 */
export function explain(type: string, scene: Scene, naming: ClientNaming = defaultNaming): Explained {
  for (const shape of namesOf(type, scene)) {
    const explanation = find(shape, type, scene)
    if (explanation !== null) return { shape, sentence: explanation.sentence(naming), cast: explanation.cast }
  }
  const { operations } = scene
  const listed = operations.slice(0, LISTED_MAX)
  const more = operations.length - listed.length
  const list = listed.map(one => `${describeOperation(one, naming)}${formatReturnTime(one)}`).join('; ')
  return {
    shape: 'no-order',
    cast: operations,
    sentence: capital(
      `no order of these ${operations.length} operations explains their answers${describeStartStates(scene)}: ${list}${more > 0 ? `; and ${more} more` : ''}.`,
    ),
  }
}
