import { useLayoutEffect, useRef } from 'preact/hooks'
import { latinKey } from '../../../model/student/digit-key.ts'

export interface Keys {
  pause(): void
  step(): void
  extend(): void
  select(index: number): void
  /** Selects the next (1) or previous (-1) cluster. */
  turn(by: 1 | -1): void
  people(): void
  openPoll(): void
  cut(): void
  mark(): void
  eyes(): void
  catchOne(): void
  escape(): void
}

/**
 * Returns true if a key event belongs to a dialog, a focused control or the browser, and must not trigger a shortcut.
 */
export function isTaken(event: KeyboardEvent): boolean {
  // An open modal sheet receives all keys.
  if (document.querySelector('dialog[open]') !== null) return true
  if (event.ctrlKey || event.metaKey || event.altKey || event.defaultPrevented) return true
  const { target } = event
  if (!(target instanceof HTMLElement)) return false
  if (target.closest('input, select, textarea, [role="slider"], [role="radiogroup"]')) return event.key !== 'Escape'
  return event.key === ' ' && target.closest('button, a') !== null
}

/**
 * Installs the keyboard shortcuts of a round. Space: pause or resume. Right arrow: step. Digits: select a cluster. N,
 * P: next, previous cluster. C: partition. K: bookmark. M: intercept a message. E: view as a node. R: roster. F: pause
 * and poll the class. +: one more minute. Escape: cancel.
 */
export function useKeys(keys: Keys): void {
  const latest = useRef(keys)
  latest.current = keys
  useLayoutEffect(() => {
    const press = (event: KeyboardEvent): void => {
      if (isTaken(event)) return
      const char = latinKey(event).toLowerCase()
      if (event.key === ' ' && !event.repeat) latest.current.pause()
      else if (event.key === 'ArrowRight') latest.current.step()
      else if (event.key === '+' && !event.repeat) latest.current.extend()
      else if (/^[0-9]$/.test(event.key)) latest.current.select((Number(event.key) + 9) % 10)
      else if (char === 'n') latest.current.turn(1)
      else if (char === 'p') latest.current.turn(-1)
      else if (char === 'c') latest.current.cut()
      else if (char === 'k') latest.current.mark()
      else if (char === 'm') latest.current.catchOne()
      else if (char === 'e') latest.current.eyes()
      else if (char === 'r') latest.current.people()
      else if (char === 'f') latest.current.openPoll()
      else if (event.key === 'Escape') latest.current.escape()
      else return
      event.preventDefault()
    }
    addEventListener('keydown', press)
    return () => removeEventListener('keydown', press)
  }, [])
}
