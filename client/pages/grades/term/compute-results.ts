// Term results are computed in the instructor's browser, in web workers. A term can have hundreds of recordings, and
// replaying them on the server would take processor time from running rounds. Results are cached in the browser, so
// another browser computes them again.

import type { RoundMetrics } from '#shared/lesson/term/round-metrics.ts'
import type { ScoreRange } from '#shared/report/par.ts'
import { fetchRecordingText } from '../../../link/api/recording-text.ts'
import { reloadOnWorkerLoadFailure } from '../../../link/page/auto-reload.ts'
import type { TermRequest, TermResponse } from '../../../workers/term-worker.ts'

/**
 * At most this many workers, and one core fewer than available: the instructor's laptop may also be running the class.
 */
const WORKERS_MAX = 4

/** Results by recording id, filled in as they are computed. */
export interface MutableTermResults {
  metrics: Map<string, RoundMetrics | null>
  pars: Map<string, ScoreRange | null>
}

interface Job {
  id: string
  want: TermRequest['want']
}

/**
 * Computes the entries that `results` lacks for these recordings, in order: first all metrics, then the bots' reference
 * scores, which take much longer. Calls `onStep` after each entry, and stops when `signal` aborts.
 */
export function computeTermResults(
  ids: readonly string[],
  results: MutableTermResults,
  onStep: () => void,
  signal: AbortSignal,
): void {
  const jobs: Job[] = [
    ...ids.filter(id => !results.metrics.has(id)).map(id => ({ id, want: 'metrics' as const })),
    ...ids.filter(id => !results.pars.has(id)).map(id => ({ id, want: 'par' as const })),
  ]
  const runWorker = async (): Promise<void> => {
    const worker = reloadOnWorkerLoadFailure(
      new Worker(new URL('../../../workers/term-worker.ts', import.meta.url), { type: 'module' }),
    )
    signal.addEventListener('abort', () => worker.terminate())
    for (let job = jobs.shift(); job !== undefined; job = jobs.shift()) {
      const response = await runJob(job, worker, signal)
      if (signal.aborted) return
      if (job.want === 'par') results.pars.set(job.id, response?.par ?? null)
      else results.metrics.set(job.id, response?.metrics ?? null)
      onStep()
    }
    worker.terminate()
  }
  const workerCount = Math.min(jobs.length, WORKERS_MAX, Math.max(1, navigator.hardwareConcurrency - 1 || 1))
  for (let n = 0; n < workerCount; n++) void runWorker()
}

/** Runs one job in a worker. Resolves to null if the server does not have the data that it needs. */
async function runJob({ id, want }: Job, worker: Worker, signal: AbortSignal): Promise<TermResponse | null> {
  const postRequest = (request: TermRequest): Promise<TermResponse> =>
    new Promise(resolve => {
      worker.addEventListener('message', ({ data }: MessageEvent<TermResponse>) => resolve(data), { once: true })
      worker.postMessage(request)
    })
  const text = await fetchRecordingText(id, signal)
  if (text === null) return null
  const response = await postRequest({ want, text })
  if (want === 'par' || response.metrics !== null) return response
  const storedFacts = await fetchRecordingText(id, signal, '/facts')
  return storedFacts === null ? null : postRequest({ want, text, storedFacts })
}
