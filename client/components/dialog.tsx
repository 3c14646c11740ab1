import { useEffect, useRef, useState } from 'preact/hooks'
import type { ComponentChildren } from 'preact'
import { texts } from '#text/common'
import { Icon } from './icon.tsx'
import type { IconName } from './icon.tsx'
import { ErrorBoundary } from './error-boundary.tsx'
import { Button, LinkButton } from './controls.tsx'

export interface DialogProps {
  /** Identifies the dialog to the layout check, which fails unless it has opened every name. */
  name: string
  title: string
  /** Accessible name of the close button. */
  closeLabel?: string
  onClose: () => void
  /** A function receives what closes the dialog and restores the focus, for content that ends with a choice. */
  children: ComponentChildren | ((close: () => void) => ComponentChildren)
}

/** A modal dialog. It traps the focus, closes on Escape or a click outside, and then restores the focus. */
export function Dialog({ name, title, closeLabel = texts.close, onClose, children }: DialogProps) {
  const dialogRef = useRef<HTMLDialogElement>(null)
  useEffect(() => {
    dialogRef.current?.showModal()
  }, [])
  // The browser fires `close` up to a frame late. By then the owner may have opened another dialog, which a late call
  // of `onClose` would close.
  const isClosed = useRef(false)
  const close = (): void => {
    if (isClosed.current) return
    isClosed.current = true
    dialogRef.current?.close()
    onClose()
  }
  // A file input's `cancel` bubbles, as does every click.
  const closeIfTarget = (event: Event): void => {
    if (event.target === dialogRef.current) close()
  }
  return (
    <dialog
      class="sheet"
      data-dialog={name}
      ref={dialogRef}
      aria-label={title}
      onClose={close}
      onCancel={closeIfTarget}
      onClick={closeIfTarget}
    >
      <div class="sheet-body">
        <header class="sheet-head">
          <h2>{title}</h2>
          <button type="button" class="sheet-close" aria-label={closeLabel} onClick={close}>
            <Icon name="cross" />
          </button>
        </header>
        <ErrorBoundary>{typeof children === 'function' ? children(close) : children}</ErrorBoundary>
      </div>
    </dialog>
  )
}

interface DialogButtonProps extends Omit<DialogProps, 'onClose'> {
  /** The button's text, if it is not the dialog's title. */
  text?: string
  /** Without an icon, the button looks like a link. */
  icon?: IconName
}

/** Renders a button that opens a dialog. */
export function DialogButton({ text, icon, ...dialog }: DialogButtonProps) {
  const [isOpen, setOpen] = useState(false)
  const button = { opensDialog: true, onClick: () => setOpen(true), children: text ?? dialog.title }
  return (
    <>
      {icon === undefined ? <LinkButton {...button} /> : <Button icon={icon} {...button} />}
      {isOpen && <Dialog {...dialog} onClose={() => setOpen(false)} />}
    </>
  )
}
