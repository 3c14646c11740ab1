import { useLayoutEffect, useRef } from 'preact/hooks'
import { readKey } from '../../../model/read-key.ts'

export interface ShortcutHandlers {
  step(): void
  extend(): void
  /** Selects the cluster in a row of the list, counted from 0. */
  select(row: number): void
  /** Selects the next (1) or previous (-1) cluster. */
  cycleCluster(direction: 1 | -1): void
  openRoster(): void
  openPoll(): void
  togglePartitionMode(): void
  toggleNodeView(): void
  escape(): void
}

/**
 * Returns true if a key event belongs to a dialog, a focused control or the browser, and must not trigger a shortcut.
 */
export function isHandledElsewhere(event: KeyboardEvent): boolean {
  // An open modal dialog receives all keys.
  if (document.querySelector('dialog[open]') !== null) return true
  if (event.ctrlKey || event.metaKey || event.altKey || event.defaultPrevented) return true
  const { target } = event
  if (!(target instanceof HTMLElement)) return false
  if (target.closest('input, select, textarea, [role="slider"], [role="radiogroup"]'))
    return readKey(event) !== 'Escape'
  return readKey(event) === ' ' && target.closest('button:not(.stage-twin *), a, summary') !== null
}

/** Installs the keyboard shortcuts of a round, which Advanced lists. Space belongs to the bottom bar. */
export function useRoundShortcuts(handlers: ShortcutHandlers): void {
  const latest = useRef(handlers)
  latest.current = handlers
  useLayoutEffect(() => {
    const onKeyDown = (event: KeyboardEvent): void => {
      if (isHandledElsewhere(event)) return
      const key = readKey(event)
      const char = key.toLowerCase()
      if (key === 'ArrowRight') latest.current.step()
      else if (key === '+' && !event.repeat) latest.current.extend()
      else if (/^[1-9]$/.test(key)) latest.current.select(Number(key) - 1)
      else if (char === 'n') latest.current.cycleCluster(1)
      else if (char === 'p') latest.current.cycleCluster(-1)
      else if (char === 'c') latest.current.togglePartitionMode()
      else if (char === 'e') latest.current.toggleNodeView()
      else if (char === 'r') latest.current.openRoster()
      else if (char === 'f') latest.current.openPoll()
      else if (key === 'Escape') latest.current.escape()
      else return
      event.preventDefault()
    }
    addEventListener('keydown', onKeyDown)
    return () => removeEventListener('keydown', onKeyDown)
  }, [])
}
