// Anomalies of a lock that only its holder can release.

import { capital } from '../../../i18n/format.ts'
import type { Operation } from '../../history.ts'
import { answered, firstOf } from './scene.ts'
import type { Scene, Shape } from './scene.ts'
import { describeOperation, formatReturnTime, formatValue } from './words.ts'
import type { ClientNaming } from './words.ts'

const ownerName = ({ arg, client }: Operation, naming: ClientNaming): string =>
  arg === client ? naming.client(client) : formatValue(arg)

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
                sentence: naming =>
                  capital(
                    `${describeOperation(first, naming)}${formatReturnTime(first)}, and after that ${describeOperation(last, naming)}${formatReturnTime(last)}, but ${ownerName(first, naming)} ${undone}.`,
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
            sentence: naming =>
              capital(
                `${describeOperation(release, naming)}${formatReturnTime(release)}, but ${ownerName(release, naming)} did not hold it.`,
              ),
          },
    ),
}
