import '../boot/polyfills.ts'
import { config } from 'zod'
import type { RoundFigures } from '#shared/lesson/term/figures.ts'
import type { Range } from '#shared/report/par.ts'

/** Works out one recording after the other for the table of the term, beside the page: it is given them as text. */

// Our Content-Security-Policy forbids compiling checks from text.
config({ jitless: true })

export interface TermAsked {
  want: 'figures' | 'par'
  text: string
  keptFacts?: string
}

/** What was not asked for, or cannot be known, is null. */
export interface TermTold {
  figures: RoundFigures | null
  par: Range | null
}

async function answer({ want, text, keptFacts }: TermAsked): Promise<TermTold> {
  // Missions are waited for when their module loads: what is asked before the listener is there would be lost.
  const { clusterPar, figuresOf } = await import('#shared/lesson/term/figures.ts')
  return want === 'par' ? { figures: null, par: clusterPar(text) } : { figures: figuresOf(text, keptFacts), par: null }
}

addEventListener('message', ({ data }: MessageEvent<TermAsked>) => {
  void answer(data)
    .catch((error: unknown): TermTold => {
      console.error(error)
      return { figures: null, par: null }
    })
    .then(told => postMessage(told))
})
