import type { ComponentChildren } from 'preact'
import { useLayoutEffect, useRef } from 'preact/hooks'
import { readKey } from '../model/read-key.ts'
import { moveFocusTo } from './reader.tsx'

interface KeyedOptionsProps {
  class: string
  label: string
  /** Identifies the buttons, which take the focus when it changes, unless a control has it. Null if they lack keys. */
  subject: string | null
  children: ComponentChildren
  'data-count'?: number
}

/** Orca misses a move of the focus that arrives together with the removal of the focused element. */
const FOCUS_DELAY_MS = 300
const ARROW_STEPS: { readonly [key: string]: number } = { ArrowLeft: -1, ArrowRight: 1 }

/**
 * Holds buttons that have keys. A screen reader uses digits and letters for its own commands, except while the focus is
 * in a widget such as a toolbar. The focus rests on the toolbar itself, so that Space and Enter choose nothing.
 */
export function KeyedOptions({ label, subject, ...attributes }: KeyedOptionsProps) {
  const toolbar = useRef<HTMLDivElement>(null)
  useLayoutEffect(() => {
    const timer = setTimeout(() => {
      if (document.activeElement?.matches('body, [data-reads]')) moveFocusTo(toolbar.current)
    }, FOCUS_DELAY_MS)
    return () => clearTimeout(timer)
  }, [subject])
  function onKeyDown(event: KeyboardEvent): void {
    const step = ARROW_STEPS[readKey(event)]
    if (step === undefined || event.altKey || event.metaKey) return
    const buttons = [...(toolbar.current?.querySelectorAll('button') ?? [])]
    buttons[buttons.findIndex(button => button === event.target) + step]?.focus()
  }
  if (subject === null) return <div {...attributes} />
  return <div {...attributes} ref={toolbar} role="toolbar" aria-label={label} tabIndex={-1} onKeyDown={onKeyDown} />
}
