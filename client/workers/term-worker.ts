// A worker that analyses recordings, given as text, for the table of a class's results over the academic term.

import '../boot/polyfills.ts'
import { config } from 'zod'
import type { RoundMetrics } from '#shared/lesson/term/round-metrics.ts'
import type { ScoreRange } from '#shared/report/par.ts'

// The Content-Security-Policy forbids the code generation that Zod uses by default.
config({ jitless: true })

export interface TermRequest {
  want: 'metrics' | 'par'
  text: string
  storedFacts?: string
}

/** A field is null if it was not requested or cannot be computed. */
export interface TermResponse {
  metrics: RoundMetrics | null
  par: ScoreRange | null
}

async function handleRequest({ want, text, storedFacts }: TermRequest): Promise<TermResponse> {
  // Import lazily: the missions load with top-level await, and messages that arrive before the listener exists are
  // lost.
  const { computeClusterPar, computeRoundMetrics } = await import('#shared/lesson/term/round-metrics.ts')
  return want === 'par'
    ? { metrics: null, par: computeClusterPar(text) }
    : { metrics: computeRoundMetrics(text, storedFacts), par: null }
}

addEventListener('message', ({ data }: MessageEvent<TermRequest>) => {
  void handleRequest(data)
    .catch((error: unknown): TermResponse => {
      console.error(error)
      return { metrics: null, par: null }
    })
    .then(response => postMessage(response))
})
