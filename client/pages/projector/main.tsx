import '../../style/index.css'
import './projector.css'
import { followChosenLanguage } from '../../boot/language.ts'
import { connectProjector } from '../../room/projector-connection.ts'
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
    <>
      <ProjectorPage link={connectProjector({ code: key.code, key: key.secret })} />
      <ProjectorKeys code={key.code} />
      <aside class="projector-sign-out">
        <SignOutButton kind="button button-plain" />
      </aside>
    </>
  ),
)

document.documentElement.classList.add('is-quiet')
let hideCursorTimer: ReturnType<typeof setTimeout> | undefined
addEventListener('pointermove', () => {
  clearTimeout(hideCursorTimer)
  document.documentElement.classList.remove('is-quiet')
  hideCursorTimer = setTimeout(() => document.documentElement.classList.add('is-quiet'), 3_000)
})
