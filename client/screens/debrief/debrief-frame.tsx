import type { ComponentChildren } from 'preact'
import { texts } from '#text/student-debrief'
import { ErrorBoundary } from '../../components/error-boundary.tsx'

interface FrameProps {
  topBar: ComponentChildren
  children: ComponentChildren
}

/** Fills the window with the top bar and one screen of the debrief. */
export const DebriefFrame = ({ topBar, children }: FrameProps) => (
  <div class="play debrief">
    {topBar}
    <main>
      <ErrorBoundary>{children}</ErrorBoundary>
    </main>
  </div>
)

/** Stands in for the debrief while it is computed. If there will be none, it shows `failure` and its children. */
export const DebriefPlaceholder = ({ topBar, failure, children }: FrameProps & { failure: string | null }) => (
  <DebriefFrame topBar={topBar}>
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
