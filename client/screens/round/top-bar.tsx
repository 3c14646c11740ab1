import type { ComponentChildren } from 'preact'
import { Icon } from '../../components/icon.tsx'
import { ConnectionBadge, TopBar } from '../../components/panels.tsx'
import { Notice } from '../../components/notice.tsx'
import { soundOn, toggleSound } from '../../sound/index.ts'
import { texts as common } from '#text/common'
import { isOnPublicLink } from '../../navigation/paths.ts'
import { texts } from '#text/play'
import type { StudentSession } from '../../model/student/student-session.ts'

const SLOW_RTT_MS = 400

function connectionStateOf({ blocked, state, rttMs }: StudentSession['link']): 'blocked' | 'gone' | 'slow' | 'fine' {
  if (blocked.value) return 'blocked'
  if (state.value === 'lost') return 'gone'
  return (rttMs.value ?? 0) > SLOW_RTT_MS ? 'slow' : 'fine'
}

/** Shows the state of the real connection, but only while it is bad. */
export function ConnectionWarning({ game: { link } }: { game: StudentSession }) {
  const state = connectionStateOf(link)
  if (state === 'fine') return null
  return (
    <span class="connection-warning" title={texts.networkNote}>
      <ConnectionBadge state={state} latencyMs={link.rttMs.value} />
    </span>
  )
}

/**
 * Top bar with the real connection's status and the sound and theme toggles. It appears before and after a
 * round.
 */
export function PlayTopBar({
  game,
  buttons,
  children,
}: {
  game: StudentSession
  buttons?: ComponentChildren
  children?: ComponentChildren
}) {
  const { link, theme } = game
  const otherTheme = theme.value === 'dark' ? 'light' : 'dark'
  return (
    <TopBar
      left={children}
      right={
        <>
          {buttons}
          <span title={texts.networkNote}>
            <ConnectionBadge state={connectionStateOf(link)} latencyMs={link.rttMs.value} />
          </span>
          <button
            type="button"
            class="theme-key"
            aria-pressed={soundOn.value}
            aria-label={soundOn.value ? texts.soundOff : texts.soundOn}
            title={soundOn.value ? texts.soundOff : texts.soundOn}
            onClick={toggleSound}
          >
            <Icon name={soundOn.value ? 'sound' : 'mute'} />
          </button>
          <button
            type="button"
            class="theme-key"
            aria-label={texts[otherTheme]}
            title={texts[otherTheme]}
            onClick={() => {
              theme.value = otherTheme
            }}
          >
            <svg width="18" height="18" viewBox="0 0 20 20" aria-hidden="true">
              <circle cx="10" cy="10" r="7.5" fill="none" stroke="currentColor" stroke-width="2" />
              <path d="M10 2.5a7.5 7.5 0 0 1 0 15z" fill="currentColor" />
            </svg>
          </button>
        </>
      }
    />
  )
}

/** Shows that the real connection to the server is lost, on any screen. */
export function DisconnectedBanner({ game }: { game: StudentSession }) {
  if (game.link.state.value !== 'lost') return null
  const { blocked, busy, lobby, proxyError } = game.link
  // Bots take over only during a round.
  const node = lobby.value?.phase === 'round' ? (game.seating.value?.node ?? null) : null
  // If a tunnel breaks, its proxy answers and the round waits. The page cannot tell that from its own outage.
  const lostText = isOnPublicLink ? texts.linkLost : (proxyError.value ?? texts.gone({ node }))
  return (
    <div class="play-banner">
      <Notice kind="error">
        {blocked.value ? common.blocked.short({ hostname: location.host }) : busy.value ? texts.busy : lostText}
      </Notice>
    </div>
  )
}
