// Reads a card or a step of a lesson to a screen reader. The text goes to a live region, and not to the description of
// the focused element, because Orca ignores a move of the focus after its user has read with the arrow keys.

import { useLayoutEffect, useRef } from 'preact/hooks'
import { spokenLinesOf } from './spoken-text.ts'

/** A screen reader misses text that arrives together with its live region, and may drop it when the focus moves. */
const READ_DELAY_MS = 400
/** Text is removed after this time, so that somebody who browses the page does not meet it twice. */
const RETENTION_MS = 10_000

interface ReaderProps {
  /** What the text is about. A new subject is read in full, and null is not read. */
  subject: string | null
  /** When this changes, the lines that are new are read. */
  revision?: string | undefined
  /** Returns the current text, or null if it is still loading. */
  getLines(): readonly string[] | null
}

/** An invisible live region that reads a long text once, and afterwards only its changes. */
export function Reader(props: ReaderProps) {
  const host = useRef<HTMLSpanElement>(null)
  const region = useRef<HTMLElement | null>(null)
  const latest = useRef(props)
  latest.current = props
  const heard = useRef<readonly string[]>([])
  useLayoutEffect(() => {
    region.current = document.createElement('div')
    region.current.setAttribute('aria-live', 'polite')
    // The shadow root keeps this copy from code that searches the page for a text.
    host.current?.attachShadow({ mode: 'closed' }).append(region.current)
  }, [])
  useLayoutEffect(() => {
    heard.current = []
  }, [props.subject])
  useLayoutEffect(() => {
    if (props.subject === null) return undefined
    const timer = setInterval(() => {
      const lines = latest.current.getLines()
      if (lines === null) return
      clearInterval(timer)
      const message = document.createElement('p')
      message.textContent = lines.filter(line => !heard.current.includes(line)).join(' ')
      heard.current = lines
      if (message.textContent === '') return
      region.current?.append(message)
      setTimeout(() => message.remove(), RETENTION_MS)
    }, READ_DELAY_MS)
    return () => clearInterval(timer)
  }, [props.subject, props.revision])
  return <span ref={host} class="sr-only" />
}

/** Moves the focus without scrolling. In a frame, it leaves the focus to the page around it. */
export function moveFocusTo(element: HTMLElement | null): void {
  if (window.top === window || document.hasFocus()) element?.focus({ preventScroll: true })
}

interface StepReaderProps extends Pick<ReaderProps, 'revision'> {
  /** Identifies the step, if the element shows several in turn. */
  step?: string | number
  /** A selector for an ancestor that holds the step, if it is not the parent. */
  within?: string
  /** A line of the step that is also read first if much comes before it, such as the question about a diagram. */
  lead?: string
}

/** A lead is repeated if more lines than this come before it. */
const LINES_BEFORE_LEAD_MAX = 3

/**
 * Makes its parent a step: when that appears, it takes the focus and is read. It waits for a heading, and for busy
 * parts. The parent needs a role and a name, or a screen reader says all of its text twice.
 */
export function StepReader({ step = '', revision, within, lead = '' }: StepReaderProps) {
  const anchor = useRef<HTMLSpanElement>(null)
  const findStep = (): HTMLElement | null =>
    (within === undefined ? null : anchor.current?.closest<HTMLElement>(within)) ??
    anchor.current?.parentElement ??
    null
  function takeFocus(): void {
    const element = findStep()
    element?.setAttribute('tabindex', '-1')
    element?.setAttribute('data-reads', '')
    moveFocusTo(element)
  }
  useLayoutEffect(takeFocus, [step])
  useLayoutEffect(() => {
    if (document.activeElement === document.body) takeFocus()
  }, [revision])
  function getLines(): string[] | null {
    const element = findStep()
    if (!element?.querySelector('h1, h2, h3') || element.querySelector('[aria-busy="true"]')) return null
    const lines = spokenLinesOf(element)
    return lines.indexOf(lead) > LINES_BEFORE_LEAD_MAX ? [lead, ...lines] : lines
  }
  return (
    <span ref={anchor} class="sr-only">
      <Reader subject={String(step)} revision={revision} getLines={getLines} />
    </span>
  )
}
