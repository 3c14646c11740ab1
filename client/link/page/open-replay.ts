import { HANDED_OVER, handOver } from '../storage/hand-over.ts'
import { pathTo } from './paths.ts'

/** A server that is there answers sooner, in ms. */
const answerWithinMs = 4_000

/** Opens the replay of a recording that only this page has, as text. `hash` says where. Null, or why it did not. */
export async function openReplay(text: string, hash: string): Promise<'tooLarge' | 'noNetwork' | null> {
  if (!handOver(text)) return 'tooLarge'
  // A tab of its own, which takes along what was handed over: this one keeps the result. It is opened before anything
  // is waited for, or the browser takes it for one that nobody asked for.
  const tab = window.open('about:blank')
  // The page for it comes from the server.
  const there = await fetch(pathTo('/replay'), {
    method: 'HEAD',
    cache: 'no-store',
    signal: AbortSignal.timeout(answerWithinMs),
  }).then(
    ({ ok }) => ok,
    () => false,
  )
  if (!there) {
    tab?.close()
    return 'noNetwork'
  }
  const address = pathTo(`/replay${HANDED_OVER}${hash}`)
  if (tab === null) location.assign(address)
  else tab.location.replace(address)
  return null
}
