import { isFilledBy } from '#shared/lesson/sheets/ids.ts'
import type { SheetId } from '#shared/lesson/sheets/ids.ts'
import type { PlayedRound } from '#shared/wire/rounds.ts'
import { readOccasion } from '#shared/wire/work.ts'
import type { OwnHead, OwnWork } from '#shared/wire/work.ts'

/** A student's pieces of one sheet, at all its occasions. */
export const piecesOf = ({ pieces }: Pick<OwnWork, 'pieces'>, sheet: SheetId): OwnHead[] =>
  pieces.filter(({ item }) => item.kind === 'sheet' && item.name === sheet)

/**
 * After which round of the class a sheet is meant, where its address does not say. Who has begun it goes on with it;
 * who has handed it in sees that, until they have played another round that fills it.
 */
export function roundMeant(
  sheet: SheetId,
  own: Pick<OwnWork, 'round' | 'pieces'>,
  played: readonly PlayedRound[],
): number {
  const [latest] = piecesOf(own, sheet)
    .flatMap(({ item, handed }) => {
      const occasion = readOccasion(item.occasion)
      return occasion !== null && 'round' in occasion ? [{ round: occasion.round, handed }] : []
    })
    .toSorted((a, b) => b.round - a.round)
  if (latest === undefined) return own.round
  const hasPlayedSince = played.some(({ round, scenario }) => round > latest.round && isFilledBy(sheet, scenario))
  return latest.handed !== null && hasPlayedSince ? own.round : latest.round
}
