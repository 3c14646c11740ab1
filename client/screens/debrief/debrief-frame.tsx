import type { ComponentChildren } from 'preact'
import { useContext, useLayoutEffect } from 'preact/hooks'
import { texts } from '#text/student-debrief'
import { ErrorBoundary } from '../../components/error-boundary.tsx'
import { OnDebriefReady } from './round-then-debrief.tsx'

interface FrameProps {
  topBar: ComponentChildren
  children: ComponentChildren
}

/** Fills the window with the top bar and one screen of the debrief. It draws nothing while time is called. */
export function DebriefFrame({ topBar, isLoading = false, children }: FrameProps & { isLoading?: boolean }) {
  const onReady = useContext(OnDebriefReady)
  useLayoutEffect(() => {
    if (!isLoading) onReady?.()
  }, [isLoading, onReady])
  if (onReady !== null) return null
  return (
    <div class="play debrief">
      {topBar}
      <main>
        <ErrorBoundary>{children}</ErrorBoundary>
      </main>
    </div>
  )
}

/** Stands in for the debrief while it is computed. If there will be none, it shows `failure` and its children. */
export const DebriefPlaceholder = ({ topBar, failure, children }: FrameProps & { failure: string | null }) => (
  <DebriefFrame topBar={topBar} isLoading={failure === null}>
    {failure === null ? (
      <div class="debrief-waiting" role="status">
        <h2>{texts.waiting}</h2>
      </div>
    ) : (
      <div class="debrief-failed">
        <h2 aria-live="polite">{failure}</h2>
        {children}
      </div>
    )}
  </DebriefFrame>
)
