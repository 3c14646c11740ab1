import { useRef, useState } from 'preact/hooks'
import { texts } from '#text/projector'
import { useKeyActions } from '../../keys/bindings.ts'
import { RELAYED_ACTIONS, relayPress } from '../../keys/relay.ts'
import type { ProjectionFollower } from '../../model/replay/projection.ts'
import { enterFullScreen } from '../../navigation/full-screen.ts'

const HINT_MS = 8_000

/**
 * Passes the lesson's keys to the instructor view, and says so if there is none to take them. While a replay is on the
 * projector, the keys that step go to that replay instead.
 */
export function ProjectorKeys({ code, follower }: { code: string; follower: ProjectionFollower }) {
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
  const replayKeys = follower.visibleReplay.value && {
    next: () => follower.press('next'),
    back: () => follower.press('back'),
    step: () => follower.press('story'),
    close: () => follower.leave(),
  }
  useKeyActions({ ...Object.fromEntries(relayed), ...replayKeys, fullScreen: enterFullScreen })
  if (!showsHint) return null
  return (
    <p class="projector-lost" role="status">
      {texts.keysNeedInstructor}
    </p>
  )
}
