import { useRef, useState } from 'preact/hooks'
import { texts } from '#text/projector'
import { useKeyActions } from '../../keys/bindings.ts'
import { RELAYED_ACTIONS, relayPress } from '../../keys/relay.ts'
import { enterFullScreen } from '../../navigation/full-screen.ts'

const HINT_MS = 8_000

/** Passes the lesson's keys to the instructor view, and says so if there is none to take them. */
export function ProjectorKeys({ code }: { code: string }) {
  const [showsHint, setShowsHint] = useState(false)
  const hintTimer = useRef<ReturnType<typeof setTimeout> | undefined>(undefined)
  const onRelayed = (isTaken: boolean): void => {
    setShowsHint(!isTaken)
    clearTimeout(hintTimer.current)
    hintTimer.current = setTimeout(() => setShowsHint(false), HINT_MS)
  }
  const relayed = RELAYED_ACTIONS.map(
    action => [action, (key: string) => void relayPress(code, action, key).then(onRelayed)] as const,
  )
  useKeyActions({ ...Object.fromEntries(relayed), fullScreen: enterFullScreen })
  if (!showsHint) return null
  return (
    <p class="projector-lost" role="status">
      {texts.keysNeedInstructor}
    </p>
  )
}
