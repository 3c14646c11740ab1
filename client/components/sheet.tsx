import { useEffect, useRef } from 'preact/hooks'
import type { ComponentChildren } from 'preact'
import { Icon } from './icon.tsx'

export interface SheetProps {
  title: string
  /** Accessible name of the close button. */
  closeLabel: string
  onClose: () => void
  children: ComponentChildren
}

/** A modal dialog. It traps the focus, closes on Escape or a click outside, and then restores the focus. */
export function Sheet({ title, closeLabel, onClose, children }: SheetProps) {
  const sheet = useRef<HTMLDialogElement>(null)
  useEffect(() => {
    sheet.current?.showModal()
  }, [])
  return (
    <dialog
      class="sheet"
      ref={sheet}
      aria-label={title}
      onClose={onClose}
      onClick={event => {
        if (event.target === sheet.current) sheet.current?.close()
      }}
    >
      <div class="sheet-body">
        <header class="sheet-head">
          <h2>{title}</h2>
          <button type="button" class="sheet-close" aria-label={closeLabel} onClick={() => sheet.current?.close()}>
            <Icon name="cross" />
          </button>
        </header>
        {children}
      </div>
    </dialog>
  )
}
