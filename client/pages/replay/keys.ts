import { useLayoutEffect, useRef } from 'preact/hooks'
import { readKey } from '../../model/read-key.ts'

/** Returns whether a key belongs to a dialog, a field or a control that the keyboard has reached. */
function isHandledElsewhere(event: KeyboardEvent, keyboardFocus: EventTarget | null): boolean {
  const { target, ctrlKey, metaKey, altKey } = event
  if (ctrlKey || metaKey || altKey || document.querySelector('dialog[open]') !== null) return true
  if (!(target instanceof HTMLElement)) return false
  if (target.matches('select')) return true
  if (target !== keyboardFocus) return false
  const key = readKey(event)
  if (key === ' ') return target.matches('button:not([aria-checked="true"]), input')
  if (key === 'Home' || key === 'End') return target.closest('.sequence-figure') !== null
  return /^(Arrow|Page)/.test(key) && target.matches('[role="radio"], [role="slider"], .stage-twin button')
}

const visibleFocus = (): Element | null => document.querySelector(':focus-visible')

/**
 * Installs shortcuts, by the names that `readKey` returns, with letters in lower case. A control that was only clicked
 * does not keep the keys, so Space after a click on Back goes forward.
 */
export function useReplayKeys(handlers: { readonly [key: string]: () => void }): void {
  const latest = useRef(handlers)
  latest.current = handlers
  // A layout effect, so that the first key press is not lost on a slow laptop.
  useLayoutEffect(() => {
    // Read when the focus moves, because a later key press makes any focused control match `:focus-visible`.
    let keyboardFocus = visibleFocus()
    const onKeyDown = (event: KeyboardEvent): void => {
      const key = readKey(event)
      const handler = latest.current[key] ?? latest.current[key.toLowerCase()]
      if (handler === undefined || isHandledElsewhere(event, keyboardFocus)) return
      event.preventDefault()
      event.stopPropagation()
      if (event.target instanceof HTMLButtonElement && event.target !== keyboardFocus) event.target.blur()
      if (!event.repeat || key.startsWith('Arrow')) handler()
    }
    const listeners = new AbortController()
    addEventListener('keydown', onKeyDown, { capture: true, signal: listeners.signal })
    addEventListener('focusin', () => (keyboardFocus = visibleFocus()), listeners)
    return () => listeners.abort()
  }, [])
}
