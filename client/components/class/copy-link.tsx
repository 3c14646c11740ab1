import { useRef, useState } from 'preact/hooks'
import type { ComponentChildren } from 'preact'
import { texts } from '../../texts/common.ts'
import { Button } from '../controls.tsx'

export interface CopyLinkProps {
  label: string
  url: string
  /** What else can be done with it, beside its button. */
  children?: ComponentChildren
}

/**
 * Copies what stands in a field, and says how that went. Without https a browser has no clipboard to write to: then it
 * is marked, and the old command tried.
 */
async function copyOf(field: HTMLInputElement | HTMLTextAreaElement | null): Promise<string> {
  field?.select()
  const done =
    navigator.clipboard === undefined
      ? document.execCommand('copy')
      : await navigator.clipboard.writeText(field?.value ?? '').then(
          () => true,
          () => document.execCommand('copy'),
        )
  return done ? texts.copyLink.copied : texts.copyLink.select
}

/** An address to be copied. */
export function CopyLink({ label, url, children }: CopyLinkProps) {
  const field = useRef<HTMLInputElement>(null)
  const [said, setSaid] = useState('')
  return (
    <div class="copy-link">
      <label>
        <span>{label}</span>
        <input ref={field} class="field mono" readOnly value={url} onFocus={event => event.currentTarget.select()} />
      </label>
      <Button
        onClick={() => {
          void copyOf(field.current).then(setSaid)
        }}
      >
        {texts.copyLink.copy}
      </Button>
      {children}
      <span role="status">{said}</span>
    </div>
  )
}

export interface CopyTextProps {
  label: string
  text: string
  /** What the button says. */
  copy: string
  /** Lines of the box; absent: those of the text. */
  rows?: number
  /** What else can be done with it, beside its button. */
  children?: ComponentChildren
}

/** Some lines of text to be copied. */
export function CopyText({ label, text, copy, rows = text.split('\n').length, children }: CopyTextProps) {
  const field = useRef<HTMLTextAreaElement>(null)
  const [said, setSaid] = useState('')
  return (
    <div class="copy-text">
      <label>
        <span>{label}</span>
        <textarea ref={field} class="mono" readOnly rows={rows} value={text} />
      </label>
      <div>
        <Button
          onClick={() => {
            void copyOf(field.current).then(setSaid)
          }}
        >
          {copy}
        </Button>
        {children}
        <span role="status">{said}</span>
      </div>
    </div>
  )
}
