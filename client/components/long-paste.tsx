import { render } from 'preact'
import { texts } from '#text/long-paste'
import { Button } from './controls.tsx'
import './long-paste.css'

type TextControl = HTMLInputElement | HTMLTextAreaElement

/** Returns the end of `text` that the field's `maxlength` will drop when it replaces the selection. */
function overflowOf({ value, maxLength, selectionStart, selectionEnd }: TextControl, text: string): string {
  const selected = (selectionEnd ?? 0) - (selectionStart ?? 0)
  return text.replaceAll('\r\n', '\n').slice(Math.max(0, maxLength - value.length + selected))
}

/**
 * Browsers silently truncate text that is pasted or dropped into a field with a `maxlength`. This watches all such
 * fields of the page, says how much was left out, and shows that part until the user closes the notice.
 */
export function reportLongPastes(): void {
  const host = document.createElement('div')
  const close = (): void => {
    render(null, host)
    host.remove()
  }
  document.addEventListener('beforeinput', ({ target: field, data, dataTransfer, isComposing }) => {
    if (!(field instanceof HTMLInputElement || field instanceof HTMLTextAreaElement)) return
    const text = data ?? dataTransfer?.getData('text/plain') ?? ''
    // A single typed character that does not appear needs no notice.
    if (field.maxLength < 0 || isComposing || Array.from(text).length < 2) return
    const rest = overflowOf(field, text)
    if (rest.trim() === '') return
    const dismiss = (): void => {
      close()
      field.focus()
    }
    // Everything outside a modal dialog is inert.
    ;(field.closest('dialog') ?? document.body).append(host)
    render(
      <div class="long-paste">
        <p role="alert">{texts.leftOut({ max: field.maxLength, count: Array.from(rest).length })}</p>
        <textarea class="field" readOnly rows={2} dir="auto" aria-label={texts.rest} value={rest} />
        <Button onClick={dismiss}>{texts.close}</Button>
      </div>,
      host,
    )
  })
}
