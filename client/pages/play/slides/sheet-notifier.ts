import { useEffect } from 'preact/hooks'
import { createClassPublisher } from '../../../link/page/class-tab.ts'
import type { ClassStatus } from '../../../link/page/class-tab.ts'
import type { StudentSession } from '../../../model/student/student-session.ts'
import { guardedEffect } from '../../../link/page/report-errors.ts'

/** Returns null if this tab is no longer in a class. */
function computeClassStatus({ link, student }: StudentSession): ClassStatus | null {
  const lobby = link.lobby.value
  if (lobby === null || lobby.phase === 'closed' || link.state.value === 'refused') return null
  const { shown: activeSlide } = lobby
  const slide = activeSlide?.slide
  const hasQuestion = student.question.value?.open === true
  return {
    attention: hasQuestion ? 'question' : lobby.phase === 'round' ? 'round' : null,
    sheet: slide?.kind === 'sheet' ? slide.sheet : null,
    deadlineMs: activeSlide?.slide.kind === 'sheet' ? activeSlide.sinceMs + activeSlide.slide.minutes * 60_000 : null,
  }
}

/** Broadcasts the class's status to worksheet tabs, even while this tab is hidden. */
export function useSheetNotifier(game: StudentSession): void {
  useEffect(() => {
    const broadcaster = createClassPublisher(game.code)
    const dispose = guardedEffect(() => broadcaster.publish(computeClassStatus(game)))
    const leave = (): void => broadcaster.publish(null)
    addEventListener('pagehide', leave)
    return () => {
      removeEventListener('pagehide', leave)
      dispose()
      broadcaster.close()
    }
  }, [game])
}
