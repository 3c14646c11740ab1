import { formatList, capitalize } from '../../../i18n/format.ts'
import { groupBy } from '../../../util/group-by.ts'
import type { Operation } from '../../history.ts'
import { completedOperations, firstNonNull } from './detector.ts'
import type { Subhistory, AnomalyDetector, AnomalyExplanation } from './detector.ts'
import { describeOperation, formatReturnTime, formatValue } from './format.ts'
import {
  countJump,
  countTooHigh,
  countTooLow,
  doubleAcquire,
  doubleDequeue,
  doubleRelease,
  lockStateFromStart,
  itemBeforeEnqueue,
  itemFromThinAir,
  lostItem,
  outOfOrder,
  createExcessDetector,
  lockNoLongerHeld,
  lockNotHeld,
  lockStillHeld,
} from './mutex-counter-queue.ts'
import {
  valueReappeared,
  casRejected,
  casTwice,
  newOldInversion,
  readBeforeWrite,
  readsDisagree,
  rejectedThenObserved,
  staleRead,
  thinAirRead,
  twoValues,
} from './register.ts'
import {
  addsSeenOutOfOrder,
  elementBeforeAdd,
  elementFromThinAir,
  lostElement,
  lostInitialElement,
  setsDisagree,
  setShrank,
} from './set.ts'
import {
  conflictingAppendOrders,
  lostAppend,
  textBeforeWrite,
  textFromThinAir,
  textShrank,
  textsDisagree,
  skipIfAppends,
} from './text.ts'

const registerDetectors = {
  'thin-air': thinAirRead,
  'read-before-write': readBeforeWrite,
  'stale-read': staleRead,
  'new-old-inversion': newOldInversion,
  'came-back': valueReappeared,
  'reads-disagree': readsDisagree,
} as const satisfies { [name: string]: AnomalyDetector }

const queueDetectors = {
  'thin-air': itemFromThinAir,
  'read-before-write': itemBeforeEnqueue,
  'double-dequeue': doubleDequeue,
  'lost-item': lostItem,
} as const satisfies { [name: string]: AnomalyDetector }

/**
 * The named anomalies of each model, by the model's registry name, simplest first. A witness that matches none is
 * classified as `no-order`.
 */
export const anomalyDetectors: { readonly [type: string]: { readonly [name: string]: AnomalyDetector } } = {
  register: registerDetectors,
  'cas-register': {
    ...registerDetectors,
    'cas-twice': casTwice,
    'cas-refused': casRejected,
    'refused-then-met': rejectedThenObserved,
  },
  'write-once': { 'two-values': twoValues },
  kv: {
    'read-before-write': textBeforeWrite,
    'thin-air': textFromThinAir,
    'stale-read': skipIfAppends(staleRead),
    'lost-append': lostAppend,
    'text-shrank': textShrank,
    'append-order': conflictingAppendOrders,
    'texts-disagree': textsDisagree,
    'new-old-inversion': skipIfAppends(newOldInversion),
    'came-back': skipIfAppends(valueReappeared),
    'reads-disagree': skipIfAppends(readsDisagree),
  },
  mutex: {
    'double-acquire': doubleAcquire,
    'double-release': doubleRelease,
    'held-from-start': lockStateFromStart,
    'too-often': createExcessDetector('acquire', 'release'),
  },
  'owned-mutex': {
    'still-held': lockStillHeld,
    'held-no-more': lockNoLongerHeld,
    'not-held': lockNotHeld,
    'double-acquire': doubleAcquire,
    'too-often': createExcessDetector('acquire'),
  },
  counter: { 'count-too-low': countTooLow, 'count-too-high': countTooHigh, 'count-jump': countJump },
  queue: { ...queueDetectors, 'out-of-order': outOfOrder },
  'unordered-queue': queueDetectors,
  set: {
    'thin-air': elementFromThinAir,
    'read-before-write': elementBeforeAdd,
    'lost-element': lostElement,
    'lost-from-start': lostInitialElement,
    'set-shrank': setShrank,
    'sets-disagree': setsDisagree,
    'add-order': addsSeenOutOfOrder,
  },
}

/** Splits a subhistory by key, because every anomaly concerns a single object. */
function splitByKey(history: Subhistory): readonly Subhistory[] {
  const objects = groupBy(history.operations, ({ key }) => key)
  return objects.size < 2 ? [history] : [...objects.values()].map(operations => ({ ...history, operations }))
}

const detectorsFor = (type: string): { readonly [name: string]: AnomalyDetector } =>
  Object.hasOwn(anomalyDetectors, type) ? anomalyDetectors[type]! : {}

/** Returns the explanation of the named anomaly, or null if the subhistory does not show it. */
export function findAnomaly(anomaly: string, type: string, history: Subhistory): AnomalyExplanation | null {
  const detectors = detectorsFor(type)
  if (!Object.hasOwn(detectors, anomaly)) return null
  const found = firstNonNull(splitByKey(history), part => detectors[anomaly]!(part))
  if (found === null || found.startsWithValue) return found
  return { ...found, sentence: capitalize(found.sentence) }
}

/**
 * The maximum number of operations that are searched for a named anomaly. Detection is cubic at worst, or quadratic for
 * strings and counters. For the set model, only completed operations count towards the limit, because indeterminate
 * ones add only linear time.
 */
const DETECTION_OPS_MAX = 100
const DETECTION_OPS_MAX_BY_MODEL: { readonly [type: string]: number } = { kv: 1_000, counter: 1_000 }

function anomaliesToTry(type: string, history: Subhistory): readonly string[] {
  const { length } = type === 'set' ? completedOperations(history) : history.operations
  return length <= (DETECTION_OPS_MAX_BY_MODEL[type] ?? DETECTION_OPS_MAX) ? Object.keys(detectorsFor(type)) : []
}

/**
 * Returns whether the subhistory shows the named anomaly. For `no-order`, returns whether no named anomaly is found.
 */
export function showsAnomaly(anomaly: string, type: string, history: Subhistory): boolean {
  return anomaly === 'no-order'
    ? anomaliesToTry(type, history).every(other => findAnomaly(other, type, history) === null)
    : findAnomaly(anomaly, type, history) !== null
}

const LISTED_MAX = 8

const STATES_LISTED_MAX = 5

/** The name of an anomaly, its explanation, and the operations that the explanation mentions. */
export interface AnomalyClassification {
  anomaly: string
  sentence: string
  mentioned: readonly Operation[]
}

/** Lists the possible initial states, or returns a generic phrase if there are too many. */
function describeStartStates({ from }: Subhistory): string {
  const listed = from.map(formatValue)
  return listed.length > STATES_LISTED_MAX ? ', whatever came before' : ` (at the start: ${formatList(listed, 'or')})`
}

/**
 * Classifies a violation and returns an explanation that follows from the witness alone. The operations must violate
 * the check. `type` is the model's registry name. A large witness is classified as `no-order` without a search,
 * because detection takes cubic time.
 */
export function explainViolation(type: string, history: Subhistory): AnomalyClassification {
  for (const anomaly of anomaliesToTry(type, history)) {
    const explanation = findAnomaly(anomaly, type, history)
    if (explanation !== null) return { anomaly, sentence: explanation.sentence, mentioned: explanation.mentioned }
  }
  const { operations } = history
  const listed = operations.slice(0, LISTED_MAX)
  const more = operations.length - listed.length
  const list = listed.map(op => `${describeOperation(op)}${formatReturnTime(op)}`).join('; ')
  return {
    anomaly: 'no-order',
    mentioned: operations,
    sentence: capitalize(
      `no order of these ${operations.length} operations explains their answers${describeStartStates(history)}: ${list}${more > 0 ? `; and ${more} more` : ''}.`,
    ),
  }
}
