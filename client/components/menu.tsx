import type { ComponentChildren } from 'preact'
import { useLayoutEffect, useRef, useState } from 'preact/hooks'
import { Icon } from './icon.tsx'
import { readKey } from '../model/read-key.ts'
import './menu.css'

interface MenuProps {
  /** The contents of the button that opens the menu. */
  label: ComponentChildren
  /** Buttons and links. Choosing one closes the menu. */
  children: ComponentChildren
}

/** A button that discloses a list of actions below it. Escape, or a click or the focus elsewhere, closes the list. */
export function Menu({ label, children }: MenuProps) {
  const [isOpen, setIsOpen] = useState(false)
  const root = useRef<HTMLDivElement>(null)
  const opener = useRef<HTMLButtonElement>(null)
  useLayoutEffect(() => {
    if (!isOpen) return
    const listeners = new AbortController()
    const options = { capture: true, signal: listeners.signal }
    const closeIfOutside = ({ target }: Event): void => {
      if (target instanceof Node && root.current?.contains(target) === false) setIsOpen(false)
    }
    const closeOnEscape = (event: KeyboardEvent): void => {
      if (readKey(event) !== 'Escape') return
      event.preventDefault()
      setIsOpen(false)
      opener.current?.focus()
    }
    addEventListener('pointerdown', closeIfOutside, options)
    addEventListener('focusin', closeIfOutside, options)
    addEventListener('keydown', closeOnEscape, options)
    return () => listeners.abort()
  }, [isOpen])
  const closeAfterChoice = (event: MouseEvent): void => {
    if (!(event.target instanceof Element) || event.target.closest('button, a') === null) return
    setIsOpen(false)
    const isKeyboard = event.detail === 0
    if (isKeyboard) opener.current?.focus()
  }
  return (
    <div class="menu" ref={root}>
      <button
        type="button"
        class="button button-quiet"
        ref={opener}
        aria-expanded={isOpen}
        onClick={() => setIsOpen(!isOpen)}
      >
        <span>{label}</span>
        <Icon name="down" sizePx={14} />
      </button>
      {isOpen && (
        <div class="menu-items" onClick={closeAfterChoice}>
          {children}
        </div>
      )}
    </div>
  )
}
