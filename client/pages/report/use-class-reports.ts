import { useEffect, useState } from 'preact/hooks'
import { texts } from '../../texts/report.ts'
import { loadReport } from './load-report.ts'
import type { LoadedReport } from './load-report.ts'

/**
 * The reports of a class loaded so far. `progress` is a status text, or null when done. `failed` has the error texts.
 */
export interface ClassReports {
  loaded: readonly LoadedReport[]
  progress: string | null
  failed: readonly string[]
}

/** Loads the round's other clusters one by one while `isEnabled`. Loaded reports are retained. */
export function useClassReports(first: LoadedReport, isEnabled: boolean): ClassReports {
  const [reports, setReports] = useState<ReadonlyMap<string, LoadedReport>>(
    new Map(first.id === null ? [] : [[first.id, first]]),
  )
  const [failed, setFailed] = useState<ReadonlyMap<string, string>>(new Map())
  const [progress, setProgress] = useState<string | null>(null)
  const clusters = first.recordingInfo?.clusters ?? []
  useEffect(() => {
    if (!isEnabled) return
    const controller = new AbortController()
    const loadAll = async (): Promise<void> => {
      for (const [index, { id, name }] of clusters.entries()) {
        if (reports.has(id)) continue
        setProgress(texts.wholeClass.loading(index + 1, clusters.length, name))
        await loadReport(
          id,
          state => {
            if (controller.signal.aborted) return
            if (state.state === 'ready') setReports(before => new Map([...before, [id, state.loaded]]))
            if (state.state === 'failed')
              setFailed(before => new Map([...before, [id, texts.wholeClass.failed(name, state.statusText)]]))
          },
          controller.signal,
        )
        if (controller.signal.aborted) return
      }
      setProgress(null)
    }
    setFailed(new Map())
    void loadAll()
    return () => controller.abort()
  }, [isEnabled])
  return {
    loaded: clusters.flatMap(({ id }) => {
      const report = reports.get(id)
      return report === undefined ? [] : [report]
    }),
    progress,
    failed: [...failed.values()],
  }
}
