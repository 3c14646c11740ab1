import type { ComponentChildren } from 'preact'
import { Icon } from './icon.tsx'
import { PacketGlyph } from './stage/glyphs.tsx'
import type { PacketFamily } from './stage/glyphs.tsx'
import { texts } from '../texts/common.ts'

export interface InboxCardProps {
  packet: { family: PacketFamily; glyph: string; hollow?: boolean }
  /** The message as a sentence: "D asks for your vote in term 3." */
  sentence: ComponentChildren
  explanation?: ComponentChildren
  /** The message's protocol name, such as `REQUEST_VOTE`. */
  kind: string
  age: string
  state: 'hot' | 'new' | 'done' | 'old'
  /** Selects a waiting card. Omit it for a card that only informs. */
  onPick?: () => void
  /** The action buttons, shown while the card is active. */
  children?: ComponentChildren
}

/** One card of the inbox. At most one card in a column is active (`state` is 'hot'). */
export function InboxCard({
  packet,
  sentence,
  explanation = null,
  kind,
  age,
  state,
  onPick,
  children,
}: InboxCardProps) {
  const head = (
    <>
      <PacketGlyph {...packet} dim={state === 'old'} />
      <span class="slip-words">
        <b>{sentence}</b>
        {explanation && <span class="slip-why">{explanation}</span>}
        <span class="slip-foot mono">
          <span>{kind}</span>
          <span>{age}</span>
        </span>
      </span>
    </>
  )
  return (
    <article class={`slip slip-${state}`} aria-current={state === 'hot' ? 'true' : undefined}>
      {onPick && state !== 'hot' ? (
        <button type="button" class="slip-head" onClick={onPick}>
          {head}
        </button>
      ) : (
        <div class="slip-head">{head}</div>
      )}
      {state === 'hot' && children && <div class="slip-keys">{children}</div>}
    </article>
  )
}

export interface RequestTicketProps {
  command: string
  secondsLeft: number
  /** The request's timeout. Drawn as one pip per second, up to 24. */
  secondsTotal: number
  /** What the node stores and believes about the request. */
  localState: ComponentChildren
  isActive: boolean
  onPick?: () => void
  children?: ComponentChildren
}

/** A client's request with its countdown, which turns bold under five seconds. */
export function RequestTicket({
  command,
  secondsLeft,
  secondsTotal,
  localState,
  isActive,
  onPick,
  children,
}: RequestTicketProps) {
  const count = Math.min(24, Math.max(1, Math.ceil(secondsTotal)))
  const litCount = Math.ceil((Math.max(0, secondsLeft) / Math.max(1, secondsTotal)) * count)
  const head = (
    <>
      <span class="ticket-head">
        <code>{command}</code>
        <span class={secondsLeft < 5 ? 'ticket-left is-late' : 'ticket-left'}>
          <b>{Math.max(0, Math.ceil(secondsLeft))}</b> {texts.secondsLeft}
        </span>
      </span>
      <span class="pips" aria-hidden="true">
        {Array.from({ length: count }, (_, index) => (
          <i class={index < litCount ? 'is-lit' : ''} />
        ))}
      </span>
      <span class="ticket-hold">{localState}</span>
    </>
  )
  return (
    <article class={isActive ? 'ticket ticket-hot' : 'ticket'} aria-current={isActive ? 'true' : undefined}>
      {onPick && !isActive ? (
        <button type="button" class="ticket-body" onClick={onPick}>
          {head}
        </button>
      ) : (
        <div class="ticket-body">{head}</div>
      )}
      {isActive && children && <div class="slip-keys">{children}</div>}
    </article>
  )
}

export interface ViolationItemProps {
  invariant: string
  severity: string
  time: string
  sentence: string
  /** Label of the button that shows the witness: the events that prove the violation. */
  witnessLabel?: string
  onWitness?: () => void
}

/** An entry in the list of invariant violations: time, description and a link to the events that prove it. */
export function ViolationItem({ invariant, severity, time, sentence, witnessLabel, onWitness }: ViolationItemProps) {
  return (
    <article class="violation">
      <header>
        <b class="mono">{invariant}</b> <span>{severity}</span>
        <time>{time}</time>
      </header>
      <p>{sentence}</p>
      {onWitness && (
        <button type="button" class="link" onClick={onWitness}>
          {witnessLabel}
        </button>
      )}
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
