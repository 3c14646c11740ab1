import { GradesLink, gradesPath } from '../../../components/class/grades-link.tsx'
import { Button, ConnectionBadge, Icon } from '../../../components/index.ts'
import { pathTo } from '../../../link/page/paths.ts'
import { soundOn, toggleSound } from '../../../sound/index.ts'
import { texts } from '#text/instructor'
import { texts as directTexts } from '#text/lesson-controls'
import type { InstructorSession, SessionProps } from '../state/session.ts'
import { theme, toggleTheme } from '../state/theme.ts'
import { SignOutButton } from '../../../components/identity/sign-out.tsx'

/** Round-trip time above which the connection is shown as slow. */
const SLOW_RTT_MS = 400

/** The controls that concern the class as a whole, for the lobby's menu and the Advanced drawer. */
export function ClassActions({ session, lobby }: SessionProps) {
  const { code, secret, sheet, link } = session
  const rttMs = link.rttMs.value
  const liveState = (rttMs ?? 0) > SLOW_RTT_MS ? 'slow' : 'fine'
  return (
    <>
      <Button kind="quiet" opensDialog onClick={() => (sheet.value = 'share')}>
        {directTexts.share.title}
      </Button>
      <GradesLink code={code} secret={secret} kind="button button-quiet" />
      <a class="button button-quiet" href={gradesPath(code, secret, 'students')} target="_blank" rel="noreferrer">
        {texts.lobby.classList}
      </a>
      {lobby.roundNumber > 0 && (
        <Button kind="quiet" opensDialog onClick={() => (sheet.value = 'rounds')}>
          {texts.bar.rounds}
        </Button>
      )}
      <Button kind="quiet" onClick={toggleTheme}>
        {theme.value === 'dark' ? texts.bar.light : texts.bar.dark}
      </Button>
      <Button kind="quiet" onClick={toggleSound}>
        {soundOn.value ? texts.bar.soundOff : texts.bar.soundOn}
      </Button>
      {lobby.phase !== 'round' && (
        <Button kind="quiet" opensDialog onClick={() => (sheet.value = 'end')}>
          {texts.bar.close}
        </Button>
      )}
      <SignOutButton />
      <ConnectionBadge state={link.state.value === 'live' ? liveState : 'gone'} latencyMs={rttMs} />
    </>
  )
}

/** The section of the Advanced drawer that replaces the lobby's menu. */
export function ClassSection(props: SessionProps) {
  return (
    <div class="instructor-row">
      <ProjectorLink session={props.session} kind="quiet" />
      <ClassActions {...props} />
    </div>
  )
}

/**
 * Opens the projector view in a new tab. It is a plain link, or a button of the given `kind`. Renders nothing for a
 * co-instructor, who does not have the projector's key.
 */
export function ProjectorLink({ session, kind }: { session: InstructorSession; kind?: 'light' | 'quiet' }) {
  const key = session.links.value?.projector
  if (key === undefined) return null
  return (
    <a
      class={kind && `button button-${kind}`}
      href={pathTo(`/projector#${session.code}.${key}`)}
      target="_blank"
      rel="noreferrer"
    >
      {kind === 'light' && <Icon name="expand" />}
      <span>{directTexts.share.openProjector}</span>
    </a>
  )
}
