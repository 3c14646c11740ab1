import '../boot/polyfills.ts'
import type { Par } from '#shared/report/par.ts'

/** Reckons par beside the page, which takes a second or so a cluster: it is given recordings as text. */

export interface ParAsked {
  id: string
  text: string
}
/** `par` null: it cannot be known. */
export interface ParTold {
  id: string
  par: Par | null
}

// Missions are waited for when their module loads: what is asked before this listener is there would be lost.
addEventListener('message', ({ data: { id, text } }: MessageEvent<ParAsked>) => {
  void import('#shared/report/par.ts')
    .then(({ parOfText }) => parOfText(text))
    .catch((error: unknown) => {
      console.error(error)
      return null
    })
    .then(par => postMessage({ id, par } satisfies ParTold))
})
