import type { ComponentChildren } from 'preact'
import { useLoaded } from '../../../components/hooks/use-loaded.ts'
import type { InRound } from '../state/session.ts'
import { SessionDock } from './dock.tsx'
import { useSessionKeys } from './keys.ts'
import { isOneScreen } from './lead.ts'
import './session.css'

/**
 * Wraps the page of the current phase with the session dock, or replaces it with the presenter view or the projector
 * view.
 */
export function SessionFrame({ session, lobby, children }: InRound & { children: ComponentChildren }) {
  useSessionKeys({ session, lobby })
  const { shown } = lobby
  const isLed = session.running.value !== null || shown !== undefined
  const slides = useLoaded(() => (isLed ? import('./presenter.tsx') : undefined), [isLed])
  const oneScreenModule = useLoaded(
    () => (isOneScreen.value ? import('./one-screen.tsx') : undefined),
    [isOneScreen.value],
  )
  if (isOneScreen.value) return oneScreenModule && <oneScreenModule.OneScreen session={session} lobby={lobby} />
  if (lobby.phase === 'round') return <>{children}</>
  const presenter =
    slides === null || shown === undefined || shown.slide.kind === 'result' ? null : (
      <slides.Presenter session={session} lobby={lobby} shown={shown} slide={shown.slide} />
    )
  return (
    <div class="session-frame">
      {presenter ?? children}
      <SessionDock session={session} lobby={lobby} hasGuide={presenter === null || shown?.slide.kind === 'card'} />
    </div>
  )
}
