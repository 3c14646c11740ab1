import type { OpenLink } from '#shared/wire/public-link.ts'
import { texts } from '#text/instructor-frame'
import { Button, Notice } from '../../../components/index.ts'
import { publicLinkStatus } from '../../../link/api/origins.ts'
import type { SessionProps } from '../state/session.ts'

function stateOf(open: OpenLink | null): 'closed' | 'flooded' | 'open' | 'down' {
  if (open === null) return 'closed'
  // A flood can make the check fail, although the tunnel is in order.
  if (open.isFlooded) return 'flooded'
  return open.failure === null ? 'open' : 'down'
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
  if (!(isClosed || open?.failure || open?.isFlooded) || session.sheet.value === 'join-help') return null
  const action = (
    <Button opensDialog onClick={() => (session.sheet.value = 'join-help')}>
      {isClosed ? texts.publicLink.reopen : texts.publicLink.why}
    </Button>
  )
  return (
    <Notice kind="error" action={action}>
      {texts.publicLink[isClosed ? 'closedWarning' : open?.isFlooded ? 'floodWarning' : 'warning']}
    </Notice>
  )
}
