import { useLayoutEffect, useRef } from 'preact/hooks'
import { stepToShorten } from '#shared/lesson/sessions/clock.ts'
import { latinKey } from '../../../model/student/digit-key.ts'
import { isTaken } from '../cockpit/keys.ts'
import type { InRound } from '../state/session.ts'
import { backMove, isOneScreen, nextMove, switchBlank, switchScreen } from './lead.ts'

/**
 * Returns the action currently bound to a key, if any. Presentation remotes send Page Up, Page Down and a full stop.
 */
function actionOf(key: string, props: InRound): (() => void) | undefined {
  const { session, lobby } = props
  const running = session.running.peek()
  const step = running === null ? null : stepToShorten(running)
  if (key === 'w' || (key === 'escape' && isOneScreen.peek())) return switchScreen
  if (lobby.phase === 'round') return undefined
  if (key === 'l' && step !== null) return () => void session.command({ kind: 'session-shorten', step, on: true })
  if ([' ', 'arrowright', 'pagedown'].includes(key)) return nextMove(props)?.run
  if (['arrowleft', 'pageup'].includes(key)) return backMove(props)?.run
  return key === 'b' || key === '.' ? () => switchBlank(props) : undefined
}

/**
 * Installs the shortcuts that apply while a session plan runs or a slide is shown. Space and arrows: next and previous.
 * L: shorten. B: blank the projector. W: show the projector view on this screen. Listens in the capture phase because
 * the projector view has its own shortcuts.
 */
export function useSessionKeys(props: InRound): void {
  const latest = useRef(props)
  latest.current = props
  useLayoutEffect(() => {
    const press = (event: KeyboardEvent): void => {
      const { session, lobby } = latest.current
      const isLed = session.running.peek() !== null || lobby.shown !== undefined || isOneScreen.peek()
      const key = (event.key.length === 1 && event.key !== ' ' ? latinKey(event) : event.key).toLowerCase()
      const action = isLed && !isTaken(event) ? actionOf(key, latest.current) : undefined
      if (action === undefined) return
      event.preventDefault()
      event.stopPropagation()
      if (!event.repeat) action()
    }
    addEventListener('keydown', press, true)
    return () => removeEventListener('keydown', press, true)
  }, [])
}
