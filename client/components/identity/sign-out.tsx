// The button and the dialog are part of each page's own script, because signing out must work without the server.

import { render } from 'preact'
import { useEffect, useLayoutEffect, useState } from 'preact/hooks'
import { preload } from '../../loader/lazy-import.ts'
import { currentPath } from '../../navigation/paths.ts'
import { canSignOut, findUnsentWork, signOut, SIGNED_OUT_QUERY } from '../../navigation/sign-out.ts'
import { takeUrlCredential } from '../../storage/url-credential.ts'
import { findSavedClass, findUrlKey, loadSavedClasses } from '../../storage/saved-classes.ts'
import type { SavedClass } from '../../storage/saved-classes.ts'
import { listSavedSeatCodes, parseSeatHash } from '../../storage/seats.ts'
import { texts as common } from '#text/common'
import type * as InstructorLink from '../class/instructor-link.tsx'
import { Button } from '../controls.tsx'
import { Dialog } from '../dialog.tsx'
import { Icon } from '../icon.tsx'
import './identity.css'

/** Returns the classes of whose instructor link this browser may hold the only copy. */
function listUnsavedClasses(): SavedClass[] {
  const own = currentPath().startsWith('/projector') ? null : findUrlKey()
  const unstored = own === null || findSavedClass(own.code)?.secret === own.secret ? [] : [{ ...own, title: own.code }]
  return [...unstored, ...loadSavedClasses().filter(({ isLinkSaved }) => isLinkSaved !== true)]
}

function UnsavedLinkWarning(savedClass: SavedClass) {
  const [module, setModule] = useState<typeof InstructorLink | null>(null)
  const [resultText, setResultText] = useState('')
  useEffect(() => void preload(async () => setModule(await import('../class/instructor-link.tsx'))), [])
  return (
    <div class="identity-actions identity-warning">
      <p>{common.signOut.unsavedLink({ title: savedClass.title })}</p>
      {module !== null && <module.SaveLinkButtons {...savedClass} onResult={setResultText} />}
      <p role="status">{resultText}</p>
    </div>
  )
}

function SignOutDialog({ onClose }: { onClose: () => void }) {
  const t = common.signOut
  const [unsavedClasses] = useState(listUnsavedClasses)
  const [hasUnsentWork, setHasUnsentWork] = useState(false)
  useLayoutEffect(() => findUnsentWork(() => setHasUnsentWork(true)), [])
  const isStudent = listSavedSeatCodes().length > 0 || parseSeatHash(takeUrlCredential()) !== null
  const isRisky = hasUnsentWork || unsavedClasses.length > 0
  return (
    <Dialog name="sign-out" title={t.title} closeLabel={t.cancel} onClose={onClose}>
      <p>
        {t.effect} {isStudent && t.wayBack}
      </p>
      {hasUnsentWork && (
        <p class="identity-warning" role="alert">
          {t.unsentWork}
        </p>
      )}
      {unsavedClasses.map(savedClass => (
        <UnsavedLinkWarning key={savedClass.secret} {...savedClass} />
      ))}
      <p class="quiet">{t.history}</p>
      <div class="identity-actions">
        <Button kind={isRisky ? 'halt' : 'primary'} onClick={signOut}>
          {isRisky ? t.anyway : t.label}
        </Button>
      </div>
    </Dialog>
  )
}

/** Asks whether to sign out. The dialog has its own root, so that it outlasts the menu or screen that opened it. */
export function openSignOutDialog(): void {
  const root = document.body.appendChild(document.createElement('div'))
  // Keys that are pressed in the dialog are not shortcuts of the page.
  root.addEventListener('keydown', event => event.stopPropagation())
  const close = (): void => {
    render(null, root)
    root.remove()
  }
  render(<SignOutDialog onClose={close} />, root)
}

/** Renders nothing unless `canSignOut`. */
export function SignOutButton({
  kind = 'button button-quiet',
  countsRecordings = false,
}: {
  kind?: string
  countsRecordings?: boolean
}) {
  const { label } = common.signOut
  return canSignOut({ countsRecordings }) ? (
    <button
      type="button"
      class={`${kind} sign-out`}
      aria-label={label}
      title={label}
      aria-haspopup="dialog"
      onClick={openSignOutDialog}
    >
      <Icon name="exit" />
      <span>{label}</span>
    </button>
  ) : null
}

/** For the start page: the button, or the confirmation that the user has just signed out. */
export function SignOutStatus() {
  if (canSignOut({ countsRecordings: true })) return <SignOutButton kind="link" countsRecordings />
  return location.search === SIGNED_OUT_QUERY ? <b role="status">{common.signOut.done}</b> : null
}
