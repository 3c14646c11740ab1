import { useLayoutEffect, useRef } from 'preact/hooks'
import { latinKey } from '../../../model/student/digit-key.ts'

export interface ReplayKeys {
  toggle(): void
  speed(by: 1 | -1): void
  step(by: 1 | -1): void
  home(): void
  end(): void
  breach(): void
  walk(by: 1 | -1): void
  whatIf(): void
  open(): void
  compose(): void
  mark(): void
  moment(by: 1 | -1): void
  view(): void
  wall(): void
  parting(): void
  node(seat: number): void
  escape(): void
}

/**
 * Keys belong to the field that has the focus, and to a button or slider that was reached by keyboard. What was merely
 * clicked lets them go: who clicks a breach and then presses Space wants the round to play.
 */
function taken(event: KeyboardEvent, clicked: boolean): boolean {
  if (event.ctrlKey || event.metaKey || event.altKey || event.defaultPrevented) return true
  // A sheet over the page has the keys.
  if (document.querySelector('dialog[open]') !== null) return true
  const { target } = event
  if (!(target instanceof HTMLElement)) return false
  const field = target.closest('input:not([type="file"]), select, textarea')
  // A list of choices is gone through up and down, and all other keys are the page's.
  if (field !== null)
    return !field.matches('[type="radio"]') || event.key === ' ' || event.key === 'ArrowUp' || event.key === 'ArrowDown'
  // In the diagram it moves what is shown, where a plain arrow steps.
  if (event.shiftKey && event.key.startsWith('Arrow') && target.closest('.diagram') !== null) return true
  const control = target.closest('button, a, label, input, [role="slider"]')
  if (control === null) return false
  if (clicked) {
    const diagram = target.closest('.diagram')?.querySelector('.diagram-plot')
    // The diagram has keys of its own, and goes on with them.
    if (diagram instanceof HTMLElement) diagram.focus()
    else target.blur()
    return false
  }
  if (event.key === ' ' || event.key === 'Enter') return true
  return event.key.startsWith('Arrow') && target.closest('[role="radiogroup"], [role="slider"]') !== null
}

/**
 * Keys of the diagram: there they are its own, and from elsewhere on the page they are handed on to it. True where the
 * page has nothing to do with one.
 */
function handedOn(event: KeyboardEvent): boolean {
  const isIts = /^[+=\-_lLtT/]$/.test(latinKey(event)) || (event.shiftKey && event.key.startsWith('Arrow'))
  const plot = document.querySelector('.diagram-plot')
  const isInside = event.target instanceof Element && event.target.closest('.diagram') !== null
  if (isInside) return isIts || event.key === '0' || event.key === '9'
  if (!isIts || plot === null) return false
  event.preventDefault()
  event.stopPropagation()
  plot.dispatchEvent(
    new KeyboardEvent('keydown', { key: latinKey(event), shiftKey: event.shiftKey, bubbles: true, cancelable: true }),
  )
  return true
}

/**
 * Space plays and pauses, < and > set the speed, arrows step a fact, Home and End, B goes to the next breach, . and ,
 * through the facts that show it, W asks what if, O shows the history of what is chosen there and C puts another one
 * together, V changes the view, figures pick a node (0 all), M marks the moment, [ and ] go to marked ones, P is for
 * the projector, N goes to where another history parts from this one, Escape lets the node go.
 */
export function useReplayKeys(keys: ReplayKeys): void {
  const latest = useRef(keys)
  latest.current = keys
  // At once, not after the next frame: on a slow laptop the first key was lost.
  useLayoutEffect(() => {
    // Asked when the focus comes: a key pressed later makes any focus a visible one.
    let clicked = false
    const focused = (event: FocusEvent): void => {
      clicked = event.target instanceof HTMLElement && !event.target.matches(':focus-visible')
    }
    const press = (event: KeyboardEvent): void => {
      if (taken(event, clicked)) return
      if (handedOn(event)) return
      switch (latinKey(event)) {
        case ' ':
          if (!event.repeat) latest.current.toggle()
          break
        case 'ArrowRight':
          latest.current.step(1)
          break
        case 'ArrowLeft':
          latest.current.step(-1)
          break
        case '>':
          latest.current.speed(1)
          break
        case '<':
          latest.current.speed(-1)
          break
        case 'Home':
          latest.current.home()
          break
        case 'End':
          latest.current.end()
          break
        case 'b':
        case 'B':
          latest.current.breach()
          break
        case '.':
          latest.current.walk(1)
          break
        case ',':
          latest.current.walk(-1)
          break
        case 'o':
        case 'O':
          latest.current.open()
          break
        case 'c':
        case 'C':
          latest.current.compose()
          break
        case 'w':
        case 'W':
          latest.current.whatIf()
          break
        case 'm':
        case 'M':
          latest.current.mark()
          break
        case ']':
          latest.current.moment(1)
          break
        case '[':
          latest.current.moment(-1)
          break
        case 'v':
        case 'V':
          latest.current.view()
          break
        case 'p':
        case 'P':
          latest.current.wall()
          break
        case 'n':
        case 'N':
          latest.current.parting()
          break
        case 'Escape':
          latest.current.escape()
          break
        default:
          if (!/^[0-9]$/.test(event.key)) return
          latest.current.node(Number(event.key) - 1)
      }
      event.preventDefault()
      event.stopPropagation()
    }
    // Before the controls themselves, some of which have arrows of their own.
    addEventListener('keydown', press, { capture: true })
    addEventListener('focusin', focused)
    return () => {
      removeEventListener('keydown', press, { capture: true })
      removeEventListener('focusin', focused)
    }
  }, [])
}
