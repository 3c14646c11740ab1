import '../../style/index.css'
import './projector.css'
import { followChosenLanguage } from '../../boot/language.ts'
import { connectProjector } from '../../room/projector-connection.ts'
import type { ProjectorConnection } from '../../room/projector-connection.ts'
import { useMemo } from 'preact/hooks'
import { ProjectionFollower } from '../../model/replay/projection.ts'
import { ReplayOrClass } from './followed-replay.tsx'
import { texts } from '#text/projector'
import { ProjectorPage, ProjectorNotice } from './projector.tsx'
import { ProjectorKeys } from './keys.tsx'
import { listenForKeys } from '../../keys/bindings.ts'
import { mount } from '../../components/mount.ts'
import { startPollingOrigins } from '../../api/origins.ts'
import { watchPublicLink } from '../../api/public-link.ts'
import { SignOutButton } from '../../components/identity/sign-out.tsx'
import { findUrlKey } from '../../storage/saved-classes.ts'
import { reloadOnNewCredential } from '../../storage/url-credential.ts'

function ClassProjector({ code, link }: { code: string; link: ProjectorConnection }) {
  const follower = useMemo(() => new ProjectionFollower(code), [])
  return (
    <>
      <ReplayOrClass follower={follower} link={link}>
        <ProjectorPage link={link} cluster={follower.cluster} />
      </ReplayOrClass>
      <ProjectorKeys code={code} follower={follower} link={link} />
      <aside class="projector-sign-out">
        <SignOutButton kind="button button-plain" />
      </aside>
    </>
  )
}

// Always use the light theme, which is easier to read on a projector in a bright room.
document.documentElement.dataset['theme'] = 'light'
document.title = texts.pageTitle
const key = findUrlKey()
reloadOnNewCredential()
followChosenLanguage()
startPollingOrigins()
if (key !== null) watchPublicLink({ code: key.code, key: key.secret })
listenForKeys()
mount(
  key === null ? (
    <ProjectorNotice title={texts.noKey} note={texts.noKeyNote} />
  ) : (
    <ClassProjector code={key.code} link={connectProjector({ code: key.code, key: key.secret })} />
  ),
)

document.documentElement.classList.add('is-quiet')
let hideCursorTimer: ReturnType<typeof setTimeout> | undefined
addEventListener('pointermove', () => {
  clearTimeout(hideCursorTimer)
  document.documentElement.classList.remove('is-quiet')
  hideCursorTimer = setTimeout(() => document.documentElement.classList.add('is-quiet'), 3_000)
})
