import { useEffect, useLayoutEffect, useRef } from 'preact/hooks'
import { texts } from '#text/student-debrief'
import { Button } from '../../components/controls.tsx'
import { useShortcutKeys } from '../../components/hooks/use-keys.ts'
import { readKey } from '../../model/read-key.ts'
import { isStageLoaded, preloadRecap, recapModule } from './load-recap.ts'
import type { RecapProps } from './recap-player.tsx'
import { ErrorBoundary } from '../../components/error-boundary.tsx'

/** The debrief goes on without a recap whose code takes longer than this to arrive. */
const LOAD_MS_MAX = 4_000

/** The first screen of a debrief. Escape skips it, because that key answers no card of the round. */
export function Recap(props: RecapProps) {
  const { onDone } = props
  const module = recapModule.value
  const screenRef = useRef<HTMLDivElement>(null)
  useShortcutKeys(event => {
    if (readKey(event) === 'Escape') onDone()
  })
  useLayoutEffect(() => {
    void preloadRecap()
    scrollTo(0, 0)
    screenRef.current?.focus({ preventScroll: true })
  }, [])
  useEffect(() => {
    if (module !== null) return
    const timer = setTimeout(onDone, LOAD_MS_MAX)
    return () => clearTimeout(timer)
  }, [module])
  return (
    <div class="debrief-screen" data-step="recap" ref={screenRef} tabIndex={-1}>
      {module === null ? (
        <div class="debrief-waiting">
          <h2>{texts.waiting}</h2>
        </div>
      ) : (
        <ErrorBoundary>
          <module.RecapPlayer {...props} hasStage={isStageLoaded.value} />
        </ErrorBoundary>
      )}
      <footer class="debrief-footer">
        <div class="debrief-buttons">
          <Button iconAfter="step" onClick={onDone}>
            {texts.skip} <small class="debrief-key">{texts.skipKey}</small>
          </Button>
        </div>
      </footer>
    </div>
  )
}
