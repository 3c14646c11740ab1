import { useRef } from 'preact/hooks'
import { useLoaded } from '../../../components/hooks/use-loaded.ts'
import type { StudentSession } from '../../../model/student/student-session.ts'
import { ErrorBoundary } from '../../../components/error-boundary.tsx'

/**
 * Lazily loads the slide overlay when the instructor first shows a slide, and the worksheet notifier once a worksheet
 * could be open.
 */
export function SlideLoader({ game }: { game: StudentSession }) {
  const lobby = game.link.lobby.value
  const activeSlide = game.link.state.value === 'refused' || lobby?.phase === 'closed' ? undefined : lobby?.shown
  const overlayModule = useLoaded(() => activeSlide && import('./slide-overlay.tsx'), [activeSlide === undefined])
  const hasSheets = useRef(false)
  hasSheets.current ||= activeSlide !== undefined || (lobby?.round ?? 0) > (lobby?.phase === 'round' ? 1 : 0)
  const notifierModule = useLoaded(
    () => (hasSheets.current ? import('./sheet-notifier.ts') : undefined),
    [hasSheets.current],
  )
  return (
    <>
      {overlayModule && lobby && activeSlide && (
        <ErrorBoundary resetKey={activeSlide.sinceMs}>
          <overlayModule.SlideOverlay game={game} lobby={lobby} activeSlide={activeSlide} />
        </ErrorBoundary>
      )}
      {notifierModule && lobby && <notifierModule.SheetNotifier game={game} code={lobby.code} />}
    </>
  )
}
