import type { ComponentChildren } from 'preact'
import { useLayoutEffect, useRef, useState } from 'preact/hooks'
import { Icon } from './icon.tsx'
import { readKey } from '../model/read-key.ts'
import './menu.css'

interface MenuProps {
  /** The contents of the button that opens the menu. */
  label: ComponentChildren
  /** Names the button and the list if the label is only an icon. Such a button has no arrow. */
  name?: string
  class?: string
  buttonClass?: string
  /** Buttons and links. Choosing one closes the menu. */
  children: ComponentChildren
}

const isChoice = ({ target }: Event): boolean => target instanceof Element && target.closest('button, a') !== null

/** A button that discloses a list of actions below it. Escape, or a click or the focus elsewhere, closes the list. */
export function Menu({ label, name, class: className, buttonClass = 'button button-quiet', children }: MenuProps) {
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
      // The page's own shortcut would also close a drawer or cancel a form.
      event.stopPropagation()
      setIsOpen(false)
      opener.current?.focus()
    }
    addEventListener('pointerdown', closeIfOutside, options)
    addEventListener('focusin', closeIfOutside, options)
    addEventListener('keydown', closeOnEscape, options)
    return () => listeners.abort()
  }, [isOpen])
  // This precedes the item's own handler, so that a dialog which it opens returns the focus to the button.
  const returnFocus = (event: MouseEvent): void => {
    const isKeyboard = event.detail === 0
    if (isKeyboard && isChoice(event)) opener.current?.focus()
  }
  return (
    <div class={className === undefined ? 'menu' : `menu ${className}`} ref={root}>
      <button
        type="button"
        class={buttonClass}
        ref={opener}
        aria-label={name}
        aria-expanded={isOpen}
        onClick={() => setIsOpen(!isOpen)}
      >
        {name === undefined ? (
          <>
            <span>{label}</span>
            <Icon name="down" sizePx={14} />
          </>
        ) : (
          label
        )}
      </button>
      {isOpen && (
        <div
          class="menu-items"
          role={name === undefined ? undefined : 'group'}
          aria-label={name}
          onClickCapture={returnFocus}
          onClick={event => isChoice(event) && setIsOpen(false)}
        >
          {children}
        </div>
      )}
    </div>
  )
}
