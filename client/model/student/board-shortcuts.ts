// A move that no card offers never earns points: it counts if it is wrong, and otherwise usually cancels a right answer
// (see `seat-decisions.ts`). So the board's shortcut for such a move either says so, or is left out.

import { actionsOf, isSameMove } from '#shared/analysis/decisions/situations.ts'
import type { Board, BoardMark, PartialAction } from '#shared/sim/model/view/board.ts'
import type { Situation } from '#shared/sim/model/view/play.ts'
import { texts } from '#text/play'
import { missingFields } from './card-controller.ts'
import type { SeatState } from './student-round.ts'

/**
 * Returns the board without the shortcuts that none of `situations` offers, except those that nobody uses by accident:
 * a drag, and a button with its own label. Those get a note. A shortcut to a form, such as a setting's, stays as it is.
 */
export function guardShortcuts(
  board: Board,
  { mission, level, self }: Pick<SeatState, 'mission' | 'level' | 'self'>,
  situations: readonly Situation[],
): Board {
  const offered = situations.flatMap(({ options }) => actionsOf(options))
  const isUnasked = (action: PartialAction): boolean =>
    !offered.some(one => isSameMove(one, action)) && missingFields(mission, level, self, action).length === 0
  function guard(mark: BoardMark): BoardMark {
    const { handle, ...drawing } = mark
    if (handle?.kind !== 'act' && handle?.kind !== 'drag') return mark
    const moves = handle.kind === 'act' ? [handle] : handle.targets
    if (!moves.some(({ action }) => isUnasked(action))) return mark
    const stays = handle.kind === 'drag' || handle.noteAt !== undefined
    return stays ? { ...drawing, handle: { ...handle, note: texts.card.canCostPoints } } : drawing
  }
  return { ...board, marks: board.marks.map(guard) }
}
