import { exercisedByEach, defineCoverage } from '../../../invariants/common/coverage.ts'
import type { Message, Range, Reply } from '../types.ts'
import { rangeOf } from '../state.ts'

/** What tries the claims of this mission. A range that never moves has one copy on one disk, and nothing to fear. */

/** Each range that is given away. */
export const eachMove = exercisedByEach({ acted: ({ action }) => (action.kind === 'give' ? action : null) })

/** Each answer about a range that has been sent somewhere. */
export const answersAfterMoves = defineCoverage<{ moved: { [range: Range]: true } }>({
  init: () => ({ moved: {} }),
  folds: {
    sent(state, { body }) {
      const message = body as Message
      if (message.kind === 'move') state.moved[message.shard.range] = true
    },
    replied(state, { reply }) {
      if (state.moved[rangeOf(reply as Reply)] === true) state.exercisedCount++
    },
  },
})
