// Anomalies of a lock that only its holder can release.

import { capital } from '../../../i18n/format.ts'
import type { Operation } from '../../history.ts'
import { answered, firstOf } from './scene.ts'
import type { Scene, Shape } from './scene.ts'
import { didWords, overWords, valueWords } from './words.ts'
import type { Words } from './words.ts'

const ownerWords = ({ arg, client }: Operation, words: Words): string =>
  arg === client ? words.client(client) : valueWords(arg)

/** Returns whether the opposite operation for the owner of `first` can lie between `first` and `last`. */
const canUndo = ({ operations, before }: Scene, first: Operation, last: Operation): boolean =>
  operations.some(one => one.f !== first.f && one.arg === first.arg && !before(one, first) && !before(last, one))

/**
 * Creates a detector for an `f` operation followed by one that requires its owner to have reversed it (`needsUndoing`),
 * where the owner cannot have done so.
 */
function notUndone(
  f: 'acquire' | 'release',
  undone: string,
  needsUndoing: (first: Operation, last: Operation) => boolean,
): Shape {
  return {
    find(scene) {
      const all = answered(scene)
      return firstOf(all, last =>
        firstOf(all, first =>
          first.f !== f || !scene.before(first, last) || !needsUndoing(first, last) || canUndo(scene, first, last)
            ? null
            : {
                cast: [first, last],
                sentence: words =>
                  capital(
                    `${didWords(first, words)}${overWords(first)}, and after that ${didWords(last, words)}${overWords(last)}, but ${ownerWords(first, words)} ${undone}.`,
                  ),
              },
        ),
      )
    },
  }
}

export const stillHeld = notUndone(
  'acquire',
  'still held it',
  (first, last) => last.f === 'acquire' || last.arg !== first.arg,
)

export const heldNoMore = notUndone(
  'release',
  'held it no more',
  (first, last) => last.f === 'release' && last.arg === first.arg,
)

export const notHeld: Shape = {
  find: scene =>
    firstOf(answered(scene), release =>
      release.f !== 'release' ||
      scene.from.includes(release.arg) ||
      scene.operations.some(one => one.f === 'acquire' && one.arg === release.arg && !scene.before(release, one))
        ? null
        : {
            cast: [release],
            sentence: words =>
              capital(
                `${didWords(release, words)}${overWords(release)}, but ${ownerWords(release, words)} did not hold it.`,
              ),
          },
    ),
}
