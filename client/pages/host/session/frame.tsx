import type { ComponentChildren } from 'preact'
import { useLoaded } from '../../../components/hooks/use-loaded.ts'
import type { SessionProps } from '../state/session.ts'
import { SessionDock } from './dock.tsx'
import { useSessionShortcuts } from './keys.ts'
import { isOneScreen } from './lead.ts'
import './session.css'

/**
 * Wraps the page of the current phase with the session dock, or replaces it with the presenter view or the projector
 * view.
 */
export function SessionFrame({ session, lobby, children }: SessionProps & { children: ComponentChildren }) {
  useSessionShortcuts({ session, lobby })
  const { shown: projected } = lobby
  const isPresenting = session.runningPlan.value !== null || projected !== undefined
  const presenterModule = useLoaded(() => (isPresenting ? import('./presenter.tsx') : undefined), [isPresenting])
  const oneScreenModule = useLoaded(
    () => (isOneScreen.value ? import('./one-screen.tsx') : undefined),
    [isOneScreen.value],
  )
  if (isOneScreen.value) return oneScreenModule && <oneScreenModule.OneScreen session={session} lobby={lobby} />
  if (lobby.phase === 'round') return <>{children}</>
  const presenter =
    presenterModule === null || projected === undefined || projected.slide.kind === 'result' ? null : (
      <presenterModule.Presenter session={session} lobby={lobby} activeSlide={projected} slide={projected.slide} />
    )
  return (
    <div class="session-frame">
      {presenter ?? children}
      <SessionDock session={session} lobby={lobby} hasGuide={presenter === null || projected?.slide.kind === 'card'} />
    </div>
  )
}
