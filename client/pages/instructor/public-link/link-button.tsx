import { useRef } from 'preact/hooks'
import type { OpenLink } from '#shared/wire/public-link.ts'
import { texts } from '#text/instructor-frame'
import { Button, Notice } from '../../../components/index.ts'
import { publicLinkStatus } from '../../../api/origins.ts'
import type { SessionProps } from '../state/session.ts'

const WARNINGS = {
  closed: texts.publicLink.closedWarning,
  flooded: texts.publicLink.floodWarning,
  limited: texts.publicLink.limitWarning,
  down: texts.publicLink.warning,
}

function stateOf(open: OpenLink | null): 'open' | keyof typeof WARNINGS {
  if (open === null) return 'closed'
  if (open.failure === null) return open.isFlooded ? 'flooded' : 'open'
  return open.failure.code === 'rate-limited' ? 'limited' : 'down'
}

/** Says in the top bar whether the public link is open and works, and leads to its dialog. Absent without a link. */
export function PublicLinkButton({ session, lobby }: SessionProps) {
  const link = publicLinkStatus.value?.link
  if (!link) return null
  // The top bar of a round has room only for the icon.
  const isRound = lobby.phase === 'round'
  const label = texts.publicLink[stateOf(link.open)]
  return (
    <Button kind="quiet" icon="plug" title={label} opensDialog onClick={() => (session.sheet.value = 'join-help')}>
      <span class={isRound ? 'sr-only' : undefined}>{label}</span>
    </Button>
  )
}

/** Warns if the public link is flooded, failed its latest check, or is closed while a paused round has no students. */
export function PublicLinkNotice({ session, lobby }: SessionProps) {
  const open = publicLinkStatus.value?.link?.open
  const isClosed = open === null && lobby.phase === 'round' && lobby.paused && lobby.here === 0
  const state = stateOf(open ?? null)
  const isDialogOpen = session.sheet.value === 'join-help'
  // The notice covers a part of the view, and a flood may last all lesson. Once it is explained, the top bar is enough.
  const isFloodExplained = useRef(false)
  isFloodExplained.current = state === 'flooded' && (isFloodExplained.current || isDialogOpen)
  if (state === 'open' || (state === 'closed' && !isClosed) || isDialogOpen || isFloodExplained.current) return null
  const action = (
    <Button opensDialog onClick={() => (session.sheet.value = 'join-help')}>
      {isClosed ? texts.publicLink.reopen : texts.publicLink.why}
    </Button>
  )
  return (
    <Notice kind="error" action={action}>
      {WARNINGS[state]}
    </Notice>
  )
}
