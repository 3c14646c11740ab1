import { useEffect, useState } from 'preact/hooks'
import type { Par } from '#shared/report/par.ts'
import type { ParRequest, ParResponse } from '../../workers/par-worker.ts'
import { fetchRecordingText } from '../../link/api/recording-text.ts'
import { reloadOnWorkerLoadFailure } from '../../link/page/auto-reload.ts'

/**
 * Computes the par (the reference result that a round is compared with) of each recording in a worker, one at a time.
 * Returns the results so far, by recording id.
 */
export function usePars(ids: readonly string[]): ReadonlyMap<string, Par> {
  const [pars, setPars] = useState<ReadonlyMap<string, Par>>(new Map())
  const idsKey = ids.join()
  useEffect(() => {
    if (ids.length === 0) return
    const controller = new AbortController()
    const worker = reloadOnWorkerLoadFailure(
      new Worker(new URL('../../workers/par-worker.ts', import.meta.url), { type: 'module' }),
    )
    const remaining = [...ids]
    const next = async (): Promise<void> => {
      const id = remaining.shift()
      if (id === undefined) {
        worker.terminate()
        return
      }
      const text = await fetchRecordingText(id, controller.signal)
      if (controller.signal.aborted) return
      if (text === null) void next()
      else worker.postMessage({ id, text } satisfies ParRequest)
    }
    worker.addEventListener('message', ({ data: { id, par } }: MessageEvent<ParResponse>) => {
      if (par !== null) setPars(before => new Map([...before, [id, par]]))
      void next()
    })
    void next()
    return () => {
      controller.abort()
      worker.terminate()
    }
  }, [idsKey])
  return pars
}
