// Gives each option of a decision card its key. Actions are numbered from 1, and Wait has a key of its own.

import type { DecisionOption } from '#shared/sim/model/view/play.ts'

/** A digit, like the other keys, so that it is the same in every language and keyboard layout. */
export const WAIT_KEY = '0'
/** Skipping ahead is not on the card and has no digit, so that one press too many never answers the next card. */
export const SKIP_KEY = 's'
/** Makes a screen reader say the card again. */
export const REPEAT_KEY = 'r'
const NUMBER_KEYS_MAX = 9

/**
 * Returns the options with their keys, in the order of those and with Wait last. Pass the returned `order` as `earlier`
 * for the card's next revision: an option then keeps its key, and a new one never gets the key of one that has left.
 */
export function assignKeys(
  options: readonly DecisionOption[],
  earlier: readonly string[] = [],
): { keyed: { option: DecisionOption; shortcut: string }[]; order: string[] } {
  const actions = options.filter(({ choice }) => choice !== 'wait')
  const ids = actions.map(({ id }) => id)
  const extended = [...new Set([...earlier, ...ids])]
  // A card whose actions have all been replaced asks a new question.
  const order = ids.some(id => earlier.includes(id)) && extended.length <= NUMBER_KEYS_MAX ? extended : ids
  const numbered = order.flatMap((id, index) =>
    actions.filter(option => option.id === id).map(option => ({ option, shortcut: String(index + 1) })),
  )
  const waits = options.filter(({ choice }) => choice === 'wait').map(option => ({ option, shortcut: WAIT_KEY }))
  return { keyed: [...numbered, ...waits], order }
}
