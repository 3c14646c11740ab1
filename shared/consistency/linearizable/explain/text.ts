// Anomalies of string values with put, append and get. Between two puts a string only grows, and a put that is not a
// prefix of a result cannot be the last put before it. An update that returns the previous value also counts as a get.

import { capital } from '../../../i18n/format.ts'
import type { Operation } from '../../history.ts'
import { answered, firstOf } from './scene.ts'
import type { Scene, Shape } from './scene.ts'
import { canBeMade } from './texts.ts'
import {
  formatCallTime,
  describeOperation,
  describeAsNoun,
  formatReturnTime,
  describeRequest,
  formatValue,
} from './words.ts'

const gets = (scene: Scene): { get: Operation; text: string }[] =>
  answered(scene).flatMap(get => (typeof get.result === 'string' ? [{ get, text: get.result }] : []))

const textOf = ({ arg }: Operation): string => arg as string

/** Returns whether a put of a prefix of `text` can lie between `first` and `get`. */
const canBegin = ({ operations, before }: Scene, first: Operation, get: Operation, text: string): boolean =>
  operations.some(put => put.f === 'put' && text.startsWith(textOf(put)) && !before(put, first) && !before(get, put))

/** Returns the operations that may precede `get`. */
const notAfter = (get: Operation, scene: Scene): readonly Operation[] =>
  scene.operations.filter(one => !scene.before(get, one))

export const textFromThinAir: Shape = {
  find(scene) {
    return firstOf(gets(scene), ({ get, text }) =>
      canBeMade(text, notAfter(get, scene), scene.from)
        ? null
        : {
            cast: [get],
            sentence: naming =>
              capital(
                `${describeOperation(get, naming)}${formatCallTime(get)}, but what had been put and appended by then cannot make that text.`,
              ),
          },
    )
  },
}

/** A get returned a string that requires an update that was called only later. */
export const textBeforeWrite: Shape = {
  find(scene) {
    return firstOf(gets(scene), ({ get, text }) => {
      if (canBeMade(text, notAfter(get, scene), scene.from)) return null
      const alike = (one: Operation, other: Operation): boolean => one.f === other.f && one.arg === other.arg
      const isIn = (one: Operation): boolean =>
        textOf(one) !== '' &&
        (one.f === 'put' ? text.startsWith(textOf(one)) : one.f === 'append' && text.includes(textOf(one)))
      const needed = scene.operations.find(
        one =>
          scene.before(get, one) &&
          isIn(one) &&
          !canBeMade(
            text,
            scene.operations.filter(other => !alike(one, other) || !scene.before(get, other)),
            scene.from,
          ),
      )
      return needed === undefined
        ? null
        : {
            cast: [get, needed],
            sentence: naming =>
              capital(
                `${describeOperation(get, naming)}${formatReturnTime(get)} before ${naming.client(needed.client)} began to ${describeRequest(needed)}${formatCallTime(needed)}, without which there is no such text.`,
              ),
          }
    })
  },
}

export const lostAppend: Shape = {
  find(scene) {
    const appends = answered(scene).filter(({ f }) => f === 'append')
    return firstOf(gets(scene), ({ get, text }) =>
      firstOf(appends, append => {
        if (!scene.before(append, get) || text.includes(textOf(append)) || canBegin(scene, append, get, text))
          return null
        return {
          cast: [append, get],
          sentence: naming =>
            capital(
              `${describeAsNoun(append, naming)} was over${formatReturnTime(append)} before ${naming.client(get.client)} asked for the text${formatCallTime(get)}, but the answer ${formatValue(text)} lacks it, and no put between explains that.`,
            ),
        }
      }),
    )
  },
}

/** The result of a get does not extend that of an earlier get, and no put between them explains it. */
export const textShrank: Shape = {
  find(scene) {
    const all = gets(scene)
    return firstOf(all, ({ get: earlier, text: longer }) =>
      firstOf(all, ({ get: later, text }) => {
        if (!scene.before(earlier, later) || text.startsWith(longer) || canBegin(scene, earlier, later, text))
          return null
        return {
          cast: [earlier, later],
          sentence: naming =>
            capital(
              `${describeOperation(earlier, naming)}${formatReturnTime(earlier)}, and after that ${describeOperation(later, naming)}${formatCallTime(later)}, which does not begin with the earlier text, and no put between explains that.`,
            ),
        }
      }),
    )
  },
}

/** Neither of two results is a prefix of the other, and no put between the gets explains it. */
export const appendOrder: Shape = {
  find(scene) {
    const all = gets(scene)
    return firstOf(all, ({ get: one, text }) =>
      firstOf(all, ({ get: other, text: otherText }) => {
        if (text.startsWith(otherText) || otherText.startsWith(text)) return null
        return canBegin(scene, one, other, otherText) || canBegin(scene, other, one, text)
          ? null
          : {
              cast: [one, other],
              sentence: naming =>
                capital(
                  `${describeOperation(one, naming)}${formatCallTime(one)} and ${describeOperation(other, naming)}${formatCallTime(other)}: neither is the beginning of the other, and no put between explains that.`,
                ),
            }
      }),
    )
  },
}

/** One result extends another, but the operations that can lie between the gets cannot produce the extra text. */
export const textsDisagree: Shape = {
  find(scene) {
    const all = gets(scene)
    return firstOf(all, ({ get: shorter, text }) =>
      firstOf(all, ({ get: longer, text: longerText }) => {
        if (!longerText.startsWith(text) || longerText === text) return null
        if (
          canBegin(scene, shorter, longer, longerText) ||
          canBegin(scene, longer, shorter, text) ||
          canBeMade(longerText, appendsBetween(scene, shorter, longer), [text])
        )
          return null
        return {
          cast: [shorter, longer],
          sentence: naming =>
            capital(
              `${describeOperation(shorter, naming)}${formatCallTime(shorter)} and ${describeOperation(longer, naming)}${formatCallTime(longer)}, which goes on from there, but nobody can have appended the rest between, and no put between explains it.`,
            ),
        }
      }),
    )
  },
}

const appendsBetween = ({ operations, before }: Scene, first: Operation, last: Operation): readonly Operation[] =>
  operations.filter(one => one.f === 'append' && !before(one, first) && !before(last, one))

/** Restricts a register anomaly to histories without appends. */
export const withoutAppends = (shape: Shape): Shape => ({
  find: scene => (scene.operations.some(({ f }) => f === 'append') ? null : shape.find(scene)),
})
