// Anomalies of a lock that only its holder can release.

import { capitalize } from '../../../i18n/format.ts'
import type { Operation } from '../../history.ts'
import { completedOperations, firstNonNull } from './detector.ts'
import type { Subhistory, AnomalyDetector } from './detector.ts'
import { describeOperation, formatReturnTime, formatValue } from './format.ts'
import type { ClientNaming } from './format.ts'

const ownerName = ({ arg, client }: Operation, naming: ClientNaming): string =>
  arg === client ? naming.client(client) : formatValue(arg)

/**
 * Returns whether an operation that reverses `first` (a release for an acquire, or vice versa, for the same owner) can
 * lie between `first` and `last`.
 */
const canUndo = ({ operations, before }: Subhistory, first: Operation, last: Operation): boolean =>
  operations.some(op => op.f !== first.f && op.arg === first.arg && !before(op, first) && !before(last, op))

/**
 * Creates a detector for an `f` operation followed by one that requires its owner to have reversed it (`needsUndoing`),
 * where the owner cannot have done so.
 */
function createUnreversedDetector(
  f: 'acquire' | 'release',
  ending: string,
  needsUndoing: (first: Operation, last: Operation) => boolean,
): AnomalyDetector {
  return {
    find(history) {
      const all = completedOperations(history)
      return firstNonNull(all, last =>
        firstNonNull(all, first =>
          first.f !== f || !history.before(first, last) || !needsUndoing(first, last) || canUndo(history, first, last)
            ? null
            : {
                mentioned: [first, last],
                sentence: naming =>
                  capitalize(
                    `${describeOperation(first, naming)}${formatReturnTime(first)}, and after that ${describeOperation(last, naming)}${formatReturnTime(last)}, but ${ownerName(first, naming)} ${ending}.`,
                  ),
              },
        ),
      )
    },
  }
}

export const lockStillHeld = createUnreversedDetector(
  'acquire',
  'still held it',
  (first, last) => last.f === 'acquire' || last.arg !== first.arg,
)

export const lockNoLongerHeld = createUnreversedDetector(
  'release',
  'no longer held it',
  (first, last) => last.f === 'release' && last.arg === first.arg,
)

export const lockNotHeld: AnomalyDetector = {
  find: history =>
    firstNonNull(completedOperations(history), release =>
      release.f !== 'release' ||
      history.from.includes(release.arg) ||
      history.operations.some(op => op.f === 'acquire' && op.arg === release.arg && !history.before(release, op))
        ? null
        : {
            mentioned: [release],
            sentence: naming =>
              capitalize(
                `${describeOperation(release, naming)}${formatReturnTime(release)}, but ${ownerName(release, naming)} did not hold it.`,
              ),
          },
    ),
}
