// Anomalies of string values with put, append and get. Between two puts a string only grows, and a put that is not a
// prefix of a result cannot be the last put before it. An update that returns the previous value also counts as a get.

import type { Operation } from '../../history.ts'
import { completedOperations, firstNonNull } from './detector.ts'
import type { Subhistory, AnomalyDetector } from './detector.ts'
import {
  describeAsNoun,
  describeOperation,
  describeRequest,
  formatCallTime,
  formatClient,
  formatReturnTime,
  formatValue,
} from './format.ts'
import { canBuildString } from './string-prefixes.ts'

const gets = (history: Subhistory): { get: Operation; text: string }[] =>
  completedOperations(history).flatMap(get => (typeof get.result === 'string' ? [{ get, text: get.result }] : []))

const textOf = ({ arg }: Operation): string => arg as string

/** Returns whether a put of a prefix of `text` can lie between `first` and `get`. */
const putCanIntervene = ({ operations, before }: Subhistory, first: Operation, get: Operation, text: string): boolean =>
  operations.some(put => put.f === 'put' && text.startsWith(textOf(put)) && !before(put, first) && !before(get, put))

/** Returns the operations that may precede `get`. */
const notAfter = (get: Operation, history: Subhistory): readonly Operation[] =>
  history.operations.filter(op => !history.before(get, op))

export const textFromThinAir: AnomalyDetector = history => {
  return firstNonNull(gets(history), ({ get, text }) =>
    canBuildString(text, notAfter(get, history), history.from)
      ? null
      : {
          mentioned: [get],
          sentence: `${describeOperation(get)}${formatCallTime(get)}, but the puts and appends up to then cannot produce that text.`,
        },
  )
}

/** A get returned a string that requires an update that was called only later. */
export const textBeforeWrite: AnomalyDetector = history => {
  return firstNonNull(gets(history), ({ get, text }) => {
    if (canBuildString(text, notAfter(get, history), history.from)) return null
    const isSameUpdate = (op: Operation, other: Operation): boolean => op.f === other.f && op.arg === other.arg
    const contributes = (op: Operation): boolean =>
      textOf(op) !== '' &&
      (op.f === 'put' ? text.startsWith(textOf(op)) : op.f === 'append' && text.includes(textOf(op)))
    const needed = history.operations.find(
      op =>
        history.before(get, op) &&
        contributes(op) &&
        !canBuildString(
          text,
          history.operations.filter(other => !isSameUpdate(op, other) || !history.before(get, other)),
          history.from,
        ),
    )
    if (needed === undefined) return null
    return {
      mentioned: [get, needed],
      sentence: `${describeOperation(get)}${formatReturnTime(get)} before ${formatClient(needed)} began to ${describeRequest(needed)}${formatCallTime(needed)}, without which there is no such text.`,
    }
  })
}

export const lostAppend: AnomalyDetector = history => {
  const appends = completedOperations(history).filter(({ f }) => f === 'append')
  return firstNonNull(gets(history), ({ get, text }) =>
    firstNonNull(appends, append => {
      if (!history.before(append, get) || text.includes(textOf(append)) || putCanIntervene(history, append, get, text))
        return null
      return {
        mentioned: [append, get],
        sentence: `${describeAsNoun(append)} had completed${formatReturnTime(append)} before ${formatClient(get)} asked for the text${formatCallTime(get)}, but the answer ${formatValue(text)} lacks it, and no put in between explains that.`,
      }
    }),
  )
}

/** The result of a get does not extend that of an earlier get, and no put between them explains it. */
export const textShrank: AnomalyDetector = history => {
  const all = gets(history)
  return firstNonNull(all, ({ get: earlier, text: longer }) =>
    firstNonNull(all, ({ get: later, text }) => {
      if (!history.before(earlier, later) || text.startsWith(longer) || putCanIntervene(history, earlier, later, text))
        return null
      return {
        mentioned: [earlier, later],
        sentence: `${describeOperation(earlier)}${formatReturnTime(earlier)}, and after that ${describeOperation(later)}${formatCallTime(later)}, which does not begin with the earlier text, and no put in between explains that.`,
      }
    }),
  )
}

/** Neither of two results is a prefix of the other, and no put between the gets explains it. */
export const conflictingAppendOrders: AnomalyDetector = history => {
  const all = gets(history)
  return firstNonNull(all, ({ get: op, text }) =>
    firstNonNull(all, ({ get: other, text: otherText }) => {
      if (text.startsWith(otherText) || otherText.startsWith(text)) return null
      if (putCanIntervene(history, op, other, otherText) || putCanIntervene(history, other, op, text)) return null
      return {
        mentioned: [op, other],
        sentence: `${describeOperation(op)}${formatCallTime(op)} and ${describeOperation(other)}${formatCallTime(other)}: neither is a prefix of the other, and no put in between explains that.`,
      }
    }),
  )
}

/** One result extends another, but the operations that can lie between the gets cannot produce the extra text. */
export const textsDisagree: AnomalyDetector = history => {
  const all = gets(history)
  return firstNonNull(all, ({ get: shorter, text }) =>
    firstNonNull(all, ({ get: longer, text: longerText }) => {
      if (!longerText.startsWith(text) || longerText === text) return null
      if (
        putCanIntervene(history, shorter, longer, longerText) ||
        putCanIntervene(history, longer, shorter, text) ||
        canBuildString(longerText, appendsBetween(history, shorter, longer), [text])
      )
        return null
      return {
        mentioned: [shorter, longer],
        sentence: `${describeOperation(shorter)}${formatCallTime(shorter)} and ${describeOperation(longer)}${formatCallTime(longer)}, which extends it, but nobody can have appended the rest in between, and no put in between explains it.`,
      }
    }),
  )
}

const appendsBetween = ({ operations, before }: Subhistory, first: Operation, last: Operation): readonly Operation[] =>
  operations.filter(op => op.f === 'append' && !before(op, first) && !before(last, op))

/** Wraps a detector of register anomalies so that it finds nothing in a history that contains an append. */
export const skipIfAppends =
  (detector: AnomalyDetector): AnomalyDetector =>
  history =>
    history.operations.some(({ f }) => f === 'append') ? null : detector(history)
