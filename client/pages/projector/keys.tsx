import { useEffect, useRef, useState } from 'preact/hooks'
import { texts } from '#text/projector'
import { useKeyActions } from '../../keys/bindings.ts'
import { RELAYED_ACTIONS, relayPress } from '../../keys/relay.ts'
import type { ProjectionFollower } from '../../model/replay/projection.ts'
import { enterFullScreen } from '../../navigation/full-screen.ts'
import type { ProjectorConnection } from '../../room/projector-connection.ts'

const HINT_MS = 8_000

interface ProjectorKeysProps {
  code: string
  follower: ProjectionFollower
  link: ProjectorConnection
}

/**
 * Passes the lesson's keys to the instructor view, and says so if there is none to take them. While a replay is on the
 * projector, the keys that step and blank go to that replay instead.
 */
export function ProjectorKeys({ code, follower, link }: ProjectorKeysProps) {
  const isBlank = link.view.value?.isBlank === true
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
    ...(!isBlank && { blank: () => follower.press('blank') }),
  }
  // The replay's tab and the instructor view can each blank the projector. A press in the other one then restores it.
  const isBlankedTwice = isBlank && follower.followed.value?.position.isBlank === true
  useEffect(() => {
    if (!isBlankedTwice) return
    follower.press('blank')
    void relayPress(code, 'blank', 'B').then(onRelayed)
  }, [isBlankedTwice])
  useKeyActions({ ...Object.fromEntries(relayed), ...replayKeys, fullScreen: enterFullScreen })
  if (!showsHint) return null
  return (
    <p class="projector-lost" role="status">
      {texts.keysNeedInstructor}
    </p>
  )
}
