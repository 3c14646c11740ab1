import { useLayoutEffect, useRef } from 'preact/hooks'
import { readKey } from '../../../model/read-key.ts'

export interface ReplayKeyHandlers {
  toggle(): void
  speed(direction: 1 | -1): void
  step(direction: 1 | -1): void
  home(): void
  end(): void
  nextViolation(): void
  stepWitness(direction: 1 | -1): void
  whatIf(): void
  open(): void
  compose(): void
  toggleBookmark(): void
  jumpToMoment(direction: 1 | -1): void
  cycleView(): void
  toggleProjector(): void
  goToDivergence(): void
  selectNode(seat: number): void
  escape(): void
}

/**
 * Returns whether a key belongs to a focused field, or to a control that was focused by keyboard. A control that was
 * only clicked gives up focus, so that Space after clicking a violation starts playback.
 */
function isHandledElsewhere(event: KeyboardEvent, wasClicked: boolean): boolean {
  if (event.ctrlKey || event.metaKey || event.altKey || event.defaultPrevented) return true
  // An open dialog gets all keys.
  if (document.querySelector('dialog[open]') !== null) return true
  const { target } = event
  if (!(target instanceof HTMLElement)) return false
  const key = readKey(event)
  const field = target.closest('input:not([type="file"]), select, textarea')
  // A radio group uses only Space, Up and Down.
  if (field !== null) return !field.matches('[type="radio"]') || key === ' ' || key === 'ArrowUp' || key === 'ArrowDown'
  // In the diagram, Shift with an arrow key pans.
  if (event.shiftKey && key.startsWith('Arrow') && target.closest('.diagram') !== null) return true
  const control = target.closest('button, a, label, input, [role="slider"]')
  if (control === null) return false
  if (wasClicked) {
    const diagram = target.closest('.diagram')?.querySelector('.diagram-plot')
    // Keep the focus in the diagram, which has its own shortcuts.
    if (diagram instanceof HTMLElement) diagram.focus()
    else target.blur()
    return false
  }
  if (key === ' ' || key === 'Enter') return true
  return key.startsWith('Arrow') && target.closest('[role="radiogroup"], [role="slider"]') !== null
}

/**
 * Forwards the diagram's shortcuts to it when the focus is elsewhere. Returns true if the page should ignore the key.
 */
function forwardToDiagram(event: KeyboardEvent): boolean {
  const key = readKey(event)
  const isDiagramKey = /^[+=\-_lLtT/]$/.test(key) || (event.shiftKey && key.startsWith('Arrow'))
  const plot = document.querySelector('.diagram-plot')
  const isInside = event.target instanceof Element && event.target.closest('.diagram') !== null
  if (isInside) return isDiagramKey || key === '0' || key === '9'
  if (!isDiagramKey || plot === null) return false
  event.preventDefault()
  event.stopPropagation()
  plot.dispatchEvent(new KeyboardEvent('keydown', { key, shiftKey: event.shiftKey, bubbles: true, cancelable: true }))
  return true
}

/**
 * Installs the page's shortcuts. Space plays and pauses, < and > set the speed, the arrows step one fact, and Home and
 * End seek. B goes to the next violation, and comma and period step through its witness. W toggles the what-if panel, O
 * opens the chosen alternative, C composes one, and N goes to the divergence. M toggles a bookmark, and [ and ] jump
 * between moments. V cycles the view, P toggles projector mode, digits select a node (0 for all), and Escape deselects
 * it.
 */
export function useReplayKeys(keys: ReplayKeyHandlers): void {
  const latest = useRef(keys)
  latest.current = keys
  // A layout effect, so that the first key press is not lost on a slow laptop.
  useLayoutEffect(() => {
    // Determined when a control receives focus, because a later key press makes any focused control match
    // `:focus-visible`.
    let wasClicked = false
    const onFocusIn = (event: FocusEvent): void => {
      wasClicked = event.target instanceof HTMLElement && !event.target.matches(':focus-visible')
    }
    const onKeyDown = (event: KeyboardEvent): void => {
      if (isHandledElsewhere(event, wasClicked)) return
      if (forwardToDiagram(event)) return
      const key = readKey(event)
      switch (key) {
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
          latest.current.nextViolation()
          break
        case '.':
          latest.current.stepWitness(1)
          break
        case ',':
          latest.current.stepWitness(-1)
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
          latest.current.toggleBookmark()
          break
        case ']':
          latest.current.jumpToMoment(1)
          break
        case '[':
          latest.current.jumpToMoment(-1)
          break
        case 'v':
        case 'V':
          latest.current.cycleView()
          break
        case 'p':
        case 'P':
          latest.current.toggleProjector()
          break
        case 'n':
        case 'N':
          latest.current.goToDivergence()
          break
        case 'Escape':
          latest.current.escape()
          break
        default:
          if (!/^[0-9]$/.test(key)) return
          latest.current.selectNode(Number(key) - 1)
      }
      event.preventDefault()
      event.stopPropagation()
    }
    // Capture, to run before controls that handle arrow keys themselves.
    addEventListener('keydown', onKeyDown, { capture: true })
    addEventListener('focusin', onFocusIn)
    return () => {
      removeEventListener('keydown', onKeyDown, { capture: true })
      removeEventListener('focusin', onFocusIn)
    }
  }, [])
}
