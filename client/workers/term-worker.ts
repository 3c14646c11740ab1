import '../boot/polyfills.ts'
import { config } from 'zod'
import type { RoundFigures } from '#shared/lesson/term/figures.ts'
import type { Range } from '#shared/report/par.ts'

/** A worker that analyses recordings, given as text, for the term's results table. */

// The Content-Security-Policy forbids the code generation that Zod uses by default.
config({ jitless: true })

export interface TermAsked {
  want: 'figures' | 'par'
  text: string
  keptFacts?: string
}

/** A field is null if it was not requested or cannot be computed. */
export interface TermTold {
  figures: RoundFigures | null
  par: Range | null
}

async function answer({ want, text, keptFacts }: TermAsked): Promise<TermTold> {
  // Import lazily: the missions load with top-level await, and messages that arrive before the listener exists are
  // lost.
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
