import { useLayoutEffect, useRef } from 'preact/hooks'
import { readKey } from '../../model/read-key.ts'
import { useWindowEvent } from '../../components/hooks/use-window-event.ts'

/** The keys of each action, as `readKey` names them, with letters in lower case. A clicker sends Page Down and Up. */
const KEYS = {
  next: ['ArrowRight', 'PageDown'],
  back: ['ArrowLeft', 'PageUp'],
  play: [' '],
  story: ['s'],
  blank: ['b', '.'],
  close: ['Escape'],
} satisfies Record<string, string[]>

type Action = keyof typeof KEYS

/** Returns whether a key belongs to a dialog, a field or a control that the keyboard has reached. */
function isHandledElsewhere(event: KeyboardEvent, keyboardFocus: EventTarget | null): boolean {
  const { target, ctrlKey, metaKey, altKey } = event
  if (ctrlKey || metaKey || altKey || document.querySelector('dialog[open], .menu-items') !== null) return true
  if (!(target instanceof HTMLElement)) return false
  if (target.matches('input:not([type="file"])')) return true
  if (target !== keyboardFocus) return false
  const key = readKey(event)
  if (key === ' ') return target.matches('button:not([aria-checked="true"]), input')
  return /^(Arrow|Page)/.test(key) && target.matches('[role="radio"], [role="slider"], .stage-twin button')
}

/**
 * Installs the replay's shortcuts. A control that was only clicked does not keep the keys, so Space after a click on a
 * row plays.
 */
export function useReplayKeys(handlers: { readonly [action in Action]?: (() => void) | null }): void {
  // Read when the focus moves, because a later key press makes any focused control match `:focus-visible`.
  const keyboardFocus = useRef<Element | null>(null)
  const readFocus = (): void => void (keyboardFocus.current = document.querySelector(':focus-visible'))
  useLayoutEffect(readFocus, [])
  useWindowEvent('focusin', readFocus)
  const onKeyDown = (event: KeyboardEvent): void => {
    const key = readKey(event)
    const name = key.length === 1 ? key.toLowerCase() : key
    const action = (Object.keys(KEYS) as Action[]).find(other => KEYS[other].includes(name))
    const handler = action && handlers[action]
    if (!handler || isHandledElsewhere(event, keyboardFocus.current)) return
    event.preventDefault()
    event.stopPropagation()
    if (event.target instanceof HTMLButtonElement && event.target !== keyboardFocus.current) event.target.blur()
    if (!event.repeat || key.startsWith('Arrow')) handler()
  }
  useWindowEvent('keydown', onKeyDown, { capture: true })
}
