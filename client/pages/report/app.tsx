import { useEffect } from 'preact/hooks'
import { ProgressNotice } from '../../components/notice.tsx'
import { TopBar } from '../../components/index.ts'
import { useFileDrop } from '../../components/hooks/use-file-drop.ts'
import { texts } from '#text/report'
import { recordingIdFromPath } from '../replay/load.ts'
import { ReportDocument } from './document.tsx'
import { loadReport } from './load-report.ts'
import type { ReportLoadState } from './load-report.ts'
import { currentPath } from '../../navigation/paths.ts'
import { OpenRecording, useLatestLoad } from '../replay/open-recording.tsx'

/** The report page. Loads a recording from the server by its URL, or from a local file. */
export function App() {
  const id = recordingIdFromPath(currentPath())
  const [loadState, start] = useLatestLoad<ReportLoadState | null>(null)
  const startLoading = (source: string | File): void => start((onState, signal) => loadReport(source, onState, signal))
  const openId = (): void => {
    if (id !== null) startLoading(id)
  }
  useEffect(openId, [])
  useFileDrop(startLoading)
  if (loadState?.state === 'ready') return <ReportDocument key={loadState.loaded.stem} loaded={loadState.loaded} />
  const failed = loadState?.state === 'failed' ? loadState : null
  const isLoading = (id !== null && failed === null) || loadState?.state === 'waiting'
  return (
    <div class="report">
      <TopBar left={<b>{texts.title}</b>} />
      <main class="report-paper report-open" aria-busy={isLoading}>
        {isLoading ? (
          <ProgressNotice text={loadState?.state === 'waiting' ? loadState.statusText : ''} />
        ) : (
          <OpenRecording
            texts={{ ...texts.open, again: texts.again }}
            failure={failed && { ...failed, canRetry: failed.canRetry && id !== null }}
            failureClass="report-failure"
            onRetry={openId}
            onFile={startLoading}
          />
        )}
      </main>
    </div>
  )
}
