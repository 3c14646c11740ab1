import type { ComponentChildren } from 'preact'
import { Announcer } from './announcer.tsx'
import { Icon } from './icon.tsx'
import { PacketGlyph } from './stage/glyphs.tsx'
import type { PacketFamily } from './stage/glyphs.tsx'

export interface InboxCardProps {
  packet: { family: PacketFamily; hollow?: boolean }
  /** The message as a sentence: "D asks for your vote in term 3." */
  sentence: ComponentChildren
  explanation?: ComponentChildren
  /** The message's protocol name, such as `REQUEST_VOTE`. */
  kind: string
  age: string
}

/** Shows one message of a node's inbox. */
export function InboxCard({ packet, sentence, explanation = null, kind, age }: InboxCardProps) {
  return (
    <article class="inbox-card">
      <div class="inbox-card-head">
        <PacketGlyph {...packet} />
        <span class="inbox-card-text">
          <b>{sentence}</b>
          {explanation && <span class="inbox-card-explanation">{explanation}</span>}
          <span class="inbox-card-foot mono">
            <span>{kind}</span>
            <span>{age}</span>
          </span>
        </span>
      </div>
    </article>
  )
}

export interface ViolationItemProps {
  /** The invariant's name. */
  invariant: string
  severity: string
  time: string
  sentence: string
}

/** An entry in the list of invariant violations: invariant, severity, time and description. */
export function ViolationItem({ invariant, severity, time, sentence }: ViolationItemProps) {
  return (
    <article class="violation">
      <header>
        <b>{invariant}</b> <span>{severity}</span>
        <time>{time}</time>
      </header>
      <p>{sentence}</p>
    </article>
  )
}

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
