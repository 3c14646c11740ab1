import { useEffect, useState } from 'preact/hooks'
import { texts } from '../../texts/report.ts'
import { loadReport } from './load-report.ts'
import type { Loaded } from './load-report.ts'

/**
 * The reports of a class loaded so far. `progress` is a status text, or null when done. `failed` has the error texts.
 */
export interface WholeClass {
  loaded: readonly Loaded[]
  progress: string | null
  failed: readonly string[]
}

/** Loads the round's other clusters one by one while `isEnabled`. Loaded reports are retained. */
export function useClass(first: Loaded, wanted: boolean): WholeClass {
  const [reports, setReports] = useState<ReadonlyMap<string, Loaded>>(
    new Map(first.id === null ? [] : [[first.id, first]]),
  )
  const [failed, setFailed] = useState<ReadonlyMap<string, string>>(new Map())
  const [progress, setProgress] = useState<string | null>(null)
  const clusters = first.recordingInfo?.clusters ?? []
  useEffect(() => {
    if (!wanted) return
    const mine = new AbortController()
    const all = async (): Promise<void> => {
      for (const [at, { id, name }] of clusters.entries()) {
        if (reports.has(id)) continue
        setProgress(texts.wholeClass.loading(at + 1, clusters.length, name))
        await loadReport(
          id,
          now => {
            if (mine.signal.aborted) return
            if (now.state === 'ready') setReports(before => new Map([...before, [id, now.loaded]]))
            if (now.state === 'failed')
              setFailed(before => new Map([...before, [id, texts.wholeClass.failed(name, now.statusText)]]))
          },
          mine.signal,
        )
        if (mine.signal.aborted) return
      }
      setProgress(null)
    }
    setFailed(new Map())
    void all()
    return () => mine.abort()
  }, [wanted])
  return {
    loaded: clusters.flatMap(({ id }) => {
      const one = reports.get(id)
      return one === undefined ? [] : [one]
    }),
    progress,
    failed: [...failed.values()],
  }
}
