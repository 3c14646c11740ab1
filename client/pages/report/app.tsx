import { useEffect, useRef, useState } from 'preact/hooks'
import { Button, FilePick, Notice, TopBar } from '../../components/index.ts'
import { useFileDrop } from '../../components/hooks/use-file-drop.ts'
import { texts } from '../../texts/report.ts'
import { idOf } from '../replay/load.ts'
import { Document } from './document.tsx'
import { loadReport } from './load-report.ts'
import type { Making } from './load-report.ts'
import { ownPath } from '../../link/page/paths.ts'

/** The report page. Loads a recording from the server by its URL, or from a local file. */
export function App() {
  const id = idOf(ownPath())
  const [making, setMaking] = useState<Making | null>(null)
  const running = useRef<AbortController | null>(null)
  const begin = (source: string | File): void => {
    running.current?.abort()
    const mine = new AbortController()
    running.current = mine
    void loadReport(
      source,
      now => {
        if (running.current === mine) setMaking(now)
      },
      mine.signal,
      true,
    )
  }
  useEffect(() => {
    if (id !== null) begin(id)
    return () => running.current?.abort()
  }, [])
  useFileDrop(begin)
  if (making?.state === 'ready') return <Document key={making.loaded.stem} loaded={making.loaded} />
  const failed = making?.state === 'failed' ? making : null
  const waiting = (id !== null && failed === null) || making?.state === 'waiting'
  return (
    <div class="report">
      <TopBar left={<b>{texts.title}</b>} />
      <main class="report-paper report-open" aria-busy={waiting}>
        {waiting ? (
          <Notice>{making?.state === 'waiting' ? making.statusText : ''}</Notice>
        ) : (
          <>
            {failed !== null && (
              <div role="alert" class="report-failure">
                <Notice
                  kind="info"
                  {...(failed.retry && id !== null
                    ? {
                        action: (
                          <Button icon="again" onClick={() => begin(id)}>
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
            <FilePick label={texts.open.button} kind="button button-primary" onFile={begin} />
            <p class="quiet">{texts.open.drop}</p>
          </>
        )}
      </main>
    </div>
  )
}
