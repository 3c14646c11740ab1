// A worker that computes par (the reference result that a round is compared with) from a recording's text, which takes
// about a second per cluster.

import '../boot/polyfills.ts'
import type { Par } from '#shared/report/par.ts'

export interface ParRequest {
  id: string
  text: string
}
/** `par` is null if it cannot be computed. */
export interface ParResponse {
  id: string
  par: Par | null
}

// Import lazily: the missions load with top-level await, and messages that arrive before this listener exists are lost.
addEventListener('message', ({ data: { id, text } }: MessageEvent<ParRequest>) => {
  void import('#shared/report/par.ts')
    .then(({ parOfRecordingText }) => parOfRecordingText(text))
    .catch((error: unknown) => {
      console.error(error)
      return null
    })
    .then(par => postMessage({ id, par } satisfies ParResponse))
})
