import type { ComponentChildren } from 'preact'
import { useLoaded } from '../../../components/hooks/use-loaded.ts'
import type { SessionProps } from '../state/session.ts'
import { ClassLinkReminder } from '../class/link-reminder.tsx'
import { SessionDock } from './dock.tsx'
import { useLayoutEffect, useRef } from 'preact/hooks'
import { stepToShorten } from '#shared/lesson/sessions/clock.ts'
import { isHandledElsewhere } from '../round/shortcuts.ts'
import { backAction, isOneScreenMode, nextAction, toggleBlank, toggleOneScreenMode } from './navigation.ts'
import './session.css'
import { readKey } from '../../../model/read-key.ts'

/**
 * Returns the action currently bound to a key, if any. Presentation remotes send Page Up, Page Down and a full stop.
 */
function shortcutAction(key: string, props: SessionProps): (() => void) | undefined {
  const { session, lobby } = props
  const running = session.runningPlan.peek()
  const step = running === null ? null : stepToShorten(running)
  if (key === 'w' || (key === 'escape' && isOneScreenMode.peek())) return toggleOneScreenMode
  if (lobby.phase === 'round') return undefined
  if (key === 'l' && step !== null) return () => void session.command({ kind: 'session-shorten', step, on: true })
  if ([' ', 'arrowright', 'pagedown'].includes(key)) return nextAction(props)?.run
  if (['arrowleft', 'pageup'].includes(key)) return backAction(props)?.run
  return key === 'b' || key === '.' ? () => toggleBlank(props) : undefined
}

/**
 * Installs the shortcuts that apply while a session plan runs or a slide is shown. Space and arrows: next and previous.
 * L: shorten a step of the plan when running late. B: blank the projector. W: show the projector view on this screen.
 * Listens in the capture phase because the projector view has its own shortcuts.
 */
function useSessionShortcuts(props: SessionProps): void {
  const latest = useRef(props)
  latest.current = props
  useLayoutEffect(() => {
    const onKeyDown = (event: KeyboardEvent): void => {
      const { session, lobby } = latest.current
      const isPresenting = session.runningPlan.peek() !== null || lobby.shown !== undefined || isOneScreenMode.peek()
      const key = readKey(event).toLowerCase()
      const action = isPresenting && !isHandledElsewhere(event) ? shortcutAction(key, latest.current) : undefined
      if (action === undefined) return
      event.preventDefault()
      event.stopPropagation()
      if (!event.repeat) action()
    }
    addEventListener('keydown', onKeyDown, true)
    return () => removeEventListener('keydown', onKeyDown, true)
  }, [])
}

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
    () => (isOneScreenMode.value ? import('./one-screen.tsx') : undefined),
    [isOneScreenMode.value],
  )
  if (isOneScreenMode.value) return oneScreenModule && <oneScreenModule.OneScreenView session={session} lobby={lobby} />
  if (lobby.phase === 'round') return <>{children}</>
  const presenter =
    presenterModule === null || projected === undefined || projected.slide.kind === 'result' ? null : (
      <presenterModule.PresenterView session={session} lobby={lobby} activeSlide={projected} slide={projected.slide} />
    )
  return (
    <div class="session-frame">
      {presenter ?? children}
      {lobby.phase === 'debrief' && !isPresenting && session.links.value !== null && (
        <ClassLinkReminder session={session} when="has-work" />
      )}
      <SessionDock session={session} lobby={lobby} hasGuide={presenter === null || projected?.slide.kind === 'card'} />
    </div>
  )
}
