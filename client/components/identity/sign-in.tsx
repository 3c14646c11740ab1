// Opens a personal link: checks its token with the server and stores it.

import type { OwnWork } from '#shared/wire/work.ts'
import { fetchOwnWork } from '../../api/own-work.ts'
import { idOfToken, switchStudent } from '../../api/identities.ts'
import { isTrialPage, updateHistoryState } from '../../storage/history-entry.ts'
import { loadSeat, parseSeatHash } from '../../storage/seats.ts'
import { texts } from '#text/identity'
import { Button } from '../controls.tsx'
import { Dialog } from '../dialog.tsx'
import { mount } from '../mount.ts'
import { reloadOnNewCredential, setUrlCredential, takeUrlCredential } from '../../storage/url-credential.ts'
import { texts as common } from '#text/common'
import { Notice } from '../notice.tsx'
import './identity.css'

const t = texts.link

let wasOpenedByLink = false
let checked: { token: string; work: OwnWork } | null = null

/** Returns, once, the work that came with the check of a link's token, so that the page need not fetch it again. */
export function takeCheckedWork(token: string): OwnWork | null {
  const work = checked?.token === token ? checked.work : null
  checked = null
  return work
}

/** Shows a question in place of the page. Resolves to true for `yes`, and to false for `no` or if it is closed. */
function ask(title: string, note: string, yes: string, no: string): Promise<boolean> {
  return new Promise(resolve => {
    const answer = (isYes: boolean): void => {
      mount(null)
      resolve(isYes)
    }
    mount(
      <Dialog name="sign-in" title={title} onClose={() => answer(false)}>
        <p>{note}</p>
        <div class="identity-actions">
          <Button kind="primary" onClick={() => answer(true)}>
            {yes}
          </Button>
          <Button onClick={() => answer(false)}>{no}</Button>
        </div>
      </Dialog>,
    )
  })
}

/** Signs in with a token, asking first if that replaces another student. Returns false if it was not stored. */
async function signIn(code: string, token: string): Promise<boolean> {
  const held = loadSeat(code)
  const heldToken = held?.token ?? null
  if (token === heldToken) return true
  const isOtherId = heldToken !== null && idOfToken(heldToken) !== idOfToken(token)
  const [own, heldOwn] = await Promise.all([
    fetchOwnWork({ code, key: token }),
    isOtherId ? fetchOwnWork({ code, key: heldToken }) : null,
  ])
  if (!own.ok) {
    const note = own.isTransient === true || own.isNotFound ? own.reason : t.invalid
    return (await ask(t.failedTitle, note, t.retry, t.skip)) ? signIn(code, token) : true
  }
  if (own.value.isTrial) {
    updateHistoryState({ isTrial: true })
    return false
  }
  // The name comes from the server, because the author of the URL chooses the one in it.
  const { id, name } = own.value.student
  const heldWork = heldOwn?.ok === true ? heldOwn.value : null
  // If the two were merged, there is nobody to replace.
  if (isOtherId && heldWork?.student.id !== id && !own.value.formerIds.includes(idOfToken(heldToken))) {
    const heldName = heldWork?.student.name ?? held?.name ?? ''
    if (
      !(await ask(
        t.switchTitle({ name }),
        t.switchNote({ name: heldName }),
        t.continueAs({ name }),
        t.stayAs({ name: heldName }),
      ))
    )
      return true
  }
  checked = { token, work: own.value }
  return switchStudent(code, { name, token })
}

/**
 * Signs in with the token in the URL's fragment, if there is one. Call it before rendering the page. The token stays in
 * the history entry only if the browser cannot store it, or it is the trial student's.
 */
export async function signInFromUrl(code: string | null | undefined): Promise<void> {
  const token = parseSeatHash(takeUrlCredential())?.token ?? null
  reloadOnNewCredential()
  if (typeof code !== 'string' || token === null) return
  wasOpenedByLink = true
  if (await signIn(code, token)) setUrlCredential('')
}

/** Tells a student who has just opened their link that the browser's history keeps it. */
export const SignInNotice = () =>
  wasOpenedByLink && !isTrialPage() && <Notice kind="info">{common.signOut.signInNote}</Notice>
