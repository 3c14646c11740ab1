import { effect } from '@preact/signals'
import { useEffect } from 'preact/hooks'
import { classTeller } from '../../../link/page/class-tab.ts'
import type { ClassNews } from '../../../link/page/class-tab.ts'
import type { Game } from '../../../model/student/game.ts'
import { isSurveyOnScreen } from '../survey/on-screen.ts'

/** Returns null if this tab is no longer in a class. */
function newsOf({ link, student }: Game): ClassNews | null {
  const lobby = link.lobby.value
  if (lobby === null || lobby.phase === 'closed' || link.state.value === 'refused') return null
  const { shown } = lobby
  const slide = shown?.slide
  const hasQuestion = student.question.value?.open === true || isSurveyOnScreen.value
  return {
    calls: hasQuestion ? 'question' : lobby.phase === 'round' ? 'round' : null,
    sheets: slide?.kind === 'sheet' ? [slide.sheet] : slide?.kind === 'home' ? slide.sheets : [],
    untilMs: shown?.slide.kind === 'sheet' ? shown.sinceMs + shown.slide.minutes * 60_000 : null,
  }
}

/** Broadcasts the class's status to worksheet tabs, even while this tab is hidden. Renders nothing. */
export function SheetNotifier({ game, code }: { game: Game; code: string }): null {
  useEffect(() => {
    const teller = classTeller(code)
    const stop = effect(() => teller.publish(newsOf(game)))
    const leave = (): void => teller.publish(null)
    addEventListener('pagehide', leave)
    return () => {
      removeEventListener('pagehide', leave)
      stop()
      teller.close()
    }
  }, [game, code])
  return null
}
