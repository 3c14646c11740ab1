// Decides when the instructor view shows the class home, and holds the controls that lead there.

import { signal } from '@preact/signals'
import { useLayoutEffect } from 'preact/hooks'
import { texts } from '#text/instructor-frame'
import { Button, Dialog } from '../../../components/index.ts'
import { publicLinkStatus } from '../../../api/origins.ts'
import type { SessionProps } from '../state/session.ts'

/** The page that the instructor asked for. It holds until a lesson or a round begins or ends. */
export const requestedPage = signal<'home' | 'class' | null>(null)

/** Returns whether to show the home: between lessons, or on request, but never during a round. Call it only once. */
export function useShowsHome({ session, lobby }: SessionProps): boolean {
  useLayoutEffect(() => {
    requestedPage.value = null
  }, [lobby.isBetweenLessons, lobby.round, session.runningPlan.value?.beganMs])
  const page = requestedPage.value ?? (lobby.isBetweenLessons && session.runningPlan.value === null ? 'home' : 'class')
  return page === 'home' && lobby.phase !== 'round'
}

export function HomeButton() {
  return (
    <Button kind="quiet" onClick={() => (requestedPage.value = 'home')}>
      {texts.home}
    </Button>
  )
}

export function EndLessonButton({ session }: Pick<SessionProps, 'session'>) {
  if (session.runningPlan.value === null) return null
  return (
    <Button kind="quiet" opensDialog onClick={() => (session.sheet.value = 'end-lesson')}>
      {texts.end.label}
    </Button>
  )
}

/** Asks for confirmation, because a lesson cannot be resumed. */
export function EndLessonDialog({ session, lobby }: SessionProps) {
  const end = (): void => {
    session.closeSheet()
    void session.command({ kind: 'session', plan: null })
  }
  return (
    <Dialog name="end-lesson" title={texts.end.title} onClose={session.closeSheet}>
      <p>{texts.end.description}</p>
      {publicLinkStatus.value?.link?.open && lobby.phase !== 'round' && <p>{texts.end.closesLink}</p>}
      <div class="instructor-row">
        <Button kind="primary" onClick={end}>
          {texts.end.label}
        </Button>
        <Button onClick={session.closeSheet}>{texts.end.cancel}</Button>
      </div>
    </Dialog>
  )
}
