import { useLayoutEffect, useRef } from 'preact/hooks'
import { latinKey } from '../../../model/student/digit-key.ts'

export interface Keys {
  pause(): void
  step(): void
  extend(): void
  select(index: number): void
  /** One cluster on, or back. */
  turn(by: 1 | -1): void
  people(): void
  ask(): void
  cut(): void
  mark(): void
  eyes(): void
  catchOne(): void
  escape(): void
}

/** Keys belong to a field or a button that has the focus first. */
export function isTaken(event: KeyboardEvent): boolean {
  // A sheet that lies over the page has the keyboard to itself.
  if (document.querySelector('dialog[open]') !== null) return true
  if (event.ctrlKey || event.metaKey || event.altKey || event.defaultPrevented) return true
  const { target } = event
  if (!(target instanceof HTMLElement)) return false
  if (target.closest('input, select, textarea, [role="slider"], [role="radiogroup"]')) return event.key !== 'Escape'
  return event.key === ' ' && target.closest('button, a') !== null
}

/**
 * Space pauses, the right arrow steps, digits choose a cluster, N and P the next and the one before, C cuts, K marks
 * the moment, M catches a message, E looks through a node's eyes, R shows the students, F freezes and asks, + gives
 * one more minute, Escape leaves.
 */
export function useKeys(keys: Keys): void {
  const latest = useRef(keys)
  latest.current = keys
  useLayoutEffect(() => {
    const press = (event: KeyboardEvent): void => {
      if (isTaken(event)) return
      const letter = latinKey(event).toLowerCase()
      if (event.key === ' ' && !event.repeat) latest.current.pause()
      else if (event.key === 'ArrowRight') latest.current.step()
      else if (event.key === '+' && !event.repeat) latest.current.extend()
      else if (/^[0-9]$/.test(event.key)) latest.current.select((Number(event.key) + 9) % 10)
      else if (letter === 'n') latest.current.turn(1)
      else if (letter === 'p') latest.current.turn(-1)
      else if (letter === 'c') latest.current.cut()
      else if (letter === 'k') latest.current.mark()
      else if (letter === 'm') latest.current.catchOne()
      else if (letter === 'e') latest.current.eyes()
      else if (letter === 'r') latest.current.people()
      else if (letter === 'f') latest.current.ask()
      else if (event.key === 'Escape') latest.current.escape()
      else return
      event.preventDefault()
    }
    addEventListener('keydown', press)
    return () => removeEventListener('keydown', press)
  }, [])
}
