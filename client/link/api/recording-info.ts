import type { RecordingAbout } from '#shared/wire/about.ts'
import { keysHeld } from '../storage/keys-held.ts'
import { pathTo } from '../page/paths.ts'
import { heldClass, holdClass } from '../storage/held-classes.ts'
import { KEYS_HEADER } from '#shared/wire/headers.ts'

/** At the end of a link to a report: it opens at the reader's own seat. */
export const OWN_SEAT = '#own'

const answerMsMax = 8_000
const WAIT = 429

const holdsMore = (batches: number): boolean => keysHeld(batches)[KEYS_HEADER] !== undefined

/**
 * What the server tells this browser of a recording, by its own id or a link's; null when it tells nothing. Where keys
 * are refused, because somebody of the same network guessed too often, it is asked again as anybody would.
 */
export async function askAbout(id: string): Promise<RecordingAbout | null> {
  const ask = (headers: { [KEYS_HEADER]?: string }): Promise<Response> =>
    fetch(pathTo(`/api/recordings/${encodeURIComponent(id)}/about`), {
      headers: { ...headers },
      signal: AbortSignal.timeout(answerMsMax),
    })
  // All at once: another question may change the order of the keys meanwhile.
  const batches = [keysHeld()]
  while (holdsMore(batches.length)) batches.push(keysHeld(batches.length))
  try {
    for (let batch = 0; ; batch++) {
      const shown = await ask(batches[batch] ?? {})
      const answer = shown.status === WAIT ? await ask({}) : shown
      if (!answer.ok) return null
      // Our own server's answer, of the type that it is written with.
      const about = (await answer.json()) as RecordingAbout
      const held = heldClass(about.classCode ?? '')
      // An old class comes to the front, where all other questions about it find its key.
      if (batch > 0 && held !== undefined) holdClass(held)
      if (about.viewer !== 'anyone' || batch + 1 === batches.length) return about
    }
  } catch {
    return null
  }
}

/** The keys to show for a recording. Of more than a server looks at, that of its class comes to the front first. */
export async function keysFor(id: string): Promise<{ [KEYS_HEADER]?: string }> {
  if (holdsMore(1)) await askAbout(id)
  return keysHeld()
}
