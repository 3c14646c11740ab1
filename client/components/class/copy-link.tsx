import { useRef, useState } from 'preact/hooks'
import type { ComponentChildren } from 'preact'
import { texts } from '#text/common'
import { Button } from '../controls.tsx'
import { copyText } from '../copy-text.ts'

export interface CopyableLinkProps {
  label: string
  url: string
  onCopied?: () => void
  /** More controls, placed beside the copy button. */
  children?: ComponentChildren
}

/** Copies a field's value and returns a status text. The value is selected, so that it can also be copied by hand. */
async function copyField(field: HTMLInputElement | HTMLTextAreaElement | null): Promise<string> {
  field?.select()
  return (await copyText(field?.value ?? '')) ? texts.copyLink.copied : texts.copyLink.select
}

/** A URL with a copy button. */
export function CopyableLink({ label, url, onCopied, children }: CopyableLinkProps) {
  const field = useRef<HTMLInputElement>(null)
  const [statusText, setStatusText] = useState('')
  return (
    <div class="copy-link">
      <label>
        <span>{label}</span>
        <input
          ref={field}
          class="field mono"
          readOnly
          value={url}
          onCopy={onCopied}
          onFocus={event => event.currentTarget.select()}
        />
      </label>
      <Button
        onClick={() => {
          void copyField(field.current).then(text => {
            if (text === texts.copyLink.copied) onCopied?.()
            setStatusText(text)
          })
        }}
      >
        {texts.copyLink.copy}
      </Button>
      {children}
      <span role="status">{statusText}</span>
    </div>
  )
}

export interface CopyableTextProps {
  label: string
  text: string
  buttonLabel: string
  /** Height of the box in lines. Defaults to the number of lines in `text`. */
  rows?: number
  /** More controls, placed beside the copy button. */
  children?: ComponentChildren
}

/** Multi-line text with a copy button. */
export function CopyableText({
  label,
  text,
  buttonLabel,
  rows = text.split('\n').length,
  children,
}: CopyableTextProps) {
  const field = useRef<HTMLTextAreaElement>(null)
  const [statusText, setStatusText] = useState('')
  return (
    <div class="copy-text">
      <label>
        <span>{label}</span>
        <textarea ref={field} class="mono" readOnly rows={rows} value={text} />
      </label>
      <div>
        <Button
          onClick={() => {
            void copyField(field.current).then(setStatusText)
          }}
        >
          {buttonLabel}
        </Button>
        {children}
        <span role="status">{statusText}</span>
      </div>
    </div>
  )
}
