import type { ComponentChildren } from 'preact'
import { Announcer } from './announcer.tsx'
import { Icon } from './icon.tsx'

export interface NoticeProps {
  children: ComponentChildren
  kind?: 'now' | 'error' | 'info'
  action?: ComponentChildren
}

/** A live-region message. Screen readers announce an error at once and other kinds when idle. */
export function Notice({ children, kind = 'now', action }: NoticeProps) {
  return (
    <div
      class={`notice notice-${kind}`}
      role={kind === 'error' ? 'alert' : 'status'}
      aria-live={kind === 'error' ? 'assertive' : 'polite'}
    >
      <Icon name={kind === 'now' ? 'right' : kind === 'error' ? 'plug' : 'help'} />
      <span>{children}</span>
      {action}
    </div>
  )
}

/** A notice with a count or a percentage. Screen readers announce each stage once, and not every new number. */
export function ProgressNotice({ text }: { text: string }) {
  return (
    <div class="notice notice-now">
      <Icon name="right" />
      <span>{text}</span>
      <Announcer text={text} changeKey={text.replaceAll(/[\d.,]/g, '')} />
    </div>
  )
}
