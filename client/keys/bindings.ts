// Components bind the actions of the key map that they offer. One listener per page decides whether a press belongs to
// the lesson or to whatever has the focus.

import { createContext } from 'preact'
import { useContext, useLayoutEffect } from 'preact/hooks'
import { readKey } from '../model/read-key.ts'

// The keys of a lesson, which are the same in the instructor view, on one screen and in the projector view.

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
  project: ['V'],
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
function keyNameOf(event: KeyboardEvent): string {
  const key = readKey(event)
  return key.length === 1 ? key.toUpperCase() : key
}

/** Returns the actions that have this key. A page binds at most one of them. */
const actionsOfKey = (key: string): KeyAction[] =>
  (Object.keys(KEY_MAP) as KeyAction[]).filter(action => KEY_MAP[action].includes(key))

/** A handler receives the name of the key. */
type KeyHandlers = { readonly [action in KeyAction]?: ((key: string) => void) | undefined }

const TEXT_FIELDS = 'textarea, input:not([type=radio], [type=checkbox], [type=range], [type=file])'
const USES_SPACE = 'button:not(.stage-twin *), a, summary, select, input:not([type=radio]:checked)'
const USES_ARROWS = 'input, select, [role=slider]'
/** The actions that repeat while their key is held. */
const REPEATING: readonly KeyAction[] = ['step', 'cycle']

/** The name of the dialog whose keys the components below bind. Null for the page, whose keys a dialog suspends. */
export const KeyScope = createContext<string | null>(null)

/** The bound handlers, and the scope of each. */
const bindings = new Map<KeyHandlers, string | null>()

/** Binds actions while the calling component is mounted. A layout effect runs at once, even in a hidden tab. */
export function useKeyActions(handlers: KeyHandlers): void {
  const scope = useContext(KeyScope)
  useLayoutEffect(() => {
    bindings.set(handlers, scope)
    return () => void bindings.delete(handlers)
  })
}

const handlerIn = (scope: string | null, action: KeyAction): KeyHandlers[KeyAction] =>
  [...bindings].find(([handlers, ofScope]) => ofScope === scope && handlers[action] !== undefined)?.[0][action]

/** Returns the handler that the page has bound to an action, if any. */
export const handlerOf = (action: KeyAction): KeyHandlers[KeyAction] => handlerIn(null, action)

/** Returns the name of the topmost dialog if it binds keys of its own, or else null. */
function activeScope(): string | null {
  const name = [...document.querySelectorAll('dialog[open]')].at(-1)?.getAttribute('data-dialog') ?? null
  return [...bindings.values()].includes(name) ? name : null
}

/** Returns whether somebody without a mouse needs this key to operate or scroll the focused element. */
function isNeededBy(focused: Element, key: string): boolean {
  if (key === ' ') return focused.matches(USES_SPACE)
  if (!key.startsWith('Arrow')) return false
  const isVertical = key === 'ArrowUp' || key === 'ArrowDown'
  return isVertical ? focused !== document.body : focused.matches(USES_ARROWS)
}

/** Returns whether a key is typed into a field, or searches a drop-down list. */
const isTyped = (focused: Element, key: string): boolean =>
  focused.matches(TEXT_FIELDS) ? key !== 'Escape' : focused.matches('select') && /^\w$/.test(key)

/** Blurs a button or link after a mouse click, so that Space presses the yellow button and not this one again. */
export function releaseFocus(event: MouseEvent): void {
  if (event.detail > 0 && event.target instanceof Element) event.target.closest<HTMLElement>('button, a')?.blur()
}

/** Runs the bound actions when their keys are pressed, for as long as the page is open. */
export function listenForKeys(): void {
  // A control that was only clicked does not receive a clicker's keys.
  let isFocusFromPointer = false
  addEventListener('pointerdown', () => (isFocusFromPointer = true), true)
  addEventListener('keydown', event => {
    const key = keyNameOf(event)
    const scope = activeScope()
    const action = actionsOfKey(key).find(candidate => handlerIn(scope, candidate))
    if (action !== 'next' && action !== 'back' && action !== 'blank') isFocusFromPointer = false
    if (action === undefined || event.ctrlKey || event.metaKey || event.altKey || event.defaultPrevented) return
    const focused = event.target instanceof Element ? event.target : document.body
    if (isTyped(focused, key) || (!isFocusFromPointer && isNeededBy(focused, key))) return

    const dialog = document.querySelector<HTMLDialogElement>('dialog[open]')
    if (dialog !== null && scope === null && action !== 'blank') {
      // A dialog must not strand a clicker, and the lesson must not move unseen behind it.
      if (key === 'PageDown') dialog.close()
      return
    }
    event.preventDefault()
    if (!event.repeat || REPEATING.includes(action)) handlerIn(scope, action)?.(key)
  })
}
