// The keys of a lesson, which are the same in the instructor view, on one screen and in the projector view.

import { readKey } from '../model/read-key.ts'

/**
 * The keys of each action, as `readKey` names them, with letters in upper case. Clickers send Page Down and Page Up or
 * a pair of arrows, a full stop or B, and F5 and Escape in turn. No key ends a round.
 */
export const KEY_MAP = {
  next: [' ', 'PageDown', 'ArrowRight', 'ArrowDown'],
  back: ['PageUp', 'ArrowLeft', 'ArrowUp'],
  blank: ['B', '.'],
  fullScreen: ['F5'],
  oneScreen: ['W'],
  // On the class home. Not a clicker's key, or one press too many at the end of a lesson would start another.
  startLesson: [' '],
  // Between rounds.
  shorten: ['L'],
  askCard: ['A'],
  // During a round.
  step: ['S'],
  select: ['1', '2', '3', '4', '5', '6', '7', '8', '9'],
  cycle: ['N', 'P'],
  partition: ['C'],
  nodeView: ['E'],
  ask: ['F'],
  students: ['R'],
  extend: ['+'],
  close: ['Escape'],
} satisfies { [action: string]: string[] }

export type KeyAction = keyof typeof KEY_MAP

/** Returns the name that `KEY_MAP` has for the pressed key. */
export function keyNameOf(event: KeyboardEvent): string {
  const key = readKey(event)
  return key.length === 1 ? key.toUpperCase() : key
}

/** Returns the actions that have this key. A page binds at most one of them. */
export const actionsOfKey = (key: string): KeyAction[] =>
  (Object.keys(KEY_MAP) as KeyAction[]).filter(action => KEY_MAP[action].includes(key))
