import { useEffect, useRef, useState } from 'preact/hooks'
import { ProgressNotice } from '../../components/notice.tsx'
import { Button, FilePicker, Notice, TopBar } from '../../components/index.ts'
import { useFileDrop } from '../../components/hooks/use-file-drop.ts'
import { texts } from '#text/report'
import { recordingIdFromPath } from '../replay/load.ts'
import { ReportDocument } from './document.tsx'
import { loadReport } from './load-report.ts'
import type { ReportLoadState } from './load-report.ts'
import { currentPath } from '../../link/page/paths.ts'

/** The report page. Loads a recording from the server by its URL, or from a local file. */
export function App() {
  const id = recordingIdFromPath(currentPath())
  const [loadState, setLoadState] = useState<ReportLoadState | null>(null)
  const running = useRef<AbortController | null>(null)
  const startLoading = (source: string | File): void => {
    running.current?.abort()
    const controller = new AbortController()
    running.current = controller
    void loadReport(
      source,
      next => {
        if (running.current === controller) setLoadState(next)
      },
      controller.signal,
    )
  }
  useEffect(() => {
    if (id !== null) startLoading(id)
    return () => running.current?.abort()
  }, [])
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
          <>
            {failed !== null && (
              <div role="alert" class="report-failure">
                <Notice
                  kind="info"
                  {...(failed.canRetry && id !== null
                    ? {
                        action: (
                          <Button icon="again" onClick={() => startLoading(id)}>
                            {texts.again}
                          </Button>
                        ),
                      }
                    : {})}
                >
                  <b>{failed.statusText}</b>
                </Notice>
              </div>
            )}
            <h1>{texts.open.title}</h1>
            <p class="quiet">{texts.open.description}</p>
            <FilePicker label={texts.open.button} kind="button button-primary" onFile={startLoading} />
            <p class="quiet">{texts.open.drop}</p>
          </>
        )}
      </main>
    </div>
  )
}
