// The end of a round. Its screen stays, and calls time, while the debrief is fetched and computed out of sight. The
// debrief's components run meanwhile, but its frame draws nothing, so none of them takes the focus or a key.

import { createContext } from 'preact'
import type { ComponentChildren } from 'preact'
import { useCallback, useLayoutEffect, useRef, useState } from 'preact/hooks'

/** Long enough to read the call and to stop pressing keys. */
export const TIME_CALL_MS_MIN = 2_000
/** After this, a debrief that is still loading says so, because a still board would look like a broken page. */
export const TIME_CALL_MS_MAX = 20_000

/** While time is called, the function by which the debrief says that it has a screen to show. Otherwise null. */
export const OnDebriefReady = createContext<(() => void) | null>(null)

interface RoundThenDebriefProps {
  /** The round's screen, which calls time once the round is over. Null if the student has none. */
  round: ComponentChildren
  /** Null until the round is over. */
  debrief: ComponentChildren
  /** Shows the debrief as soon as it is ready. */
  skipsWait?: boolean
  /** Shows the debrief's page at once, because something on it cannot wait. */
  isUrgent?: boolean
}

/** Shows one round, and then its debrief. Time is called only if this page showed the round before it ended. */
export function RoundThenDebrief({ round, debrief, skipsWait = false, isUrgent = false }: RoundThenDebriefProps) {
  const isOver = debrief !== null
  const [isReady, setReady] = useState(false)
  const onReady = useCallback(() => setReady(true), [])
  const [waitedMs, setWaitedMs] = useState(0)
  useLayoutEffect(() => {
    if (!isOver) return
    const timers = [TIME_CALL_MS_MIN, TIME_CALL_MS_MAX].map(ms => setTimeout(() => setWaitedMs(ms), ms))
    return () => timers.forEach(timer => clearTimeout(timer))
  }, [isOver])

  const isDue = isUrgent || waitedMs >= TIME_CALL_MS_MAX || (isReady && (skipsWait || waitedMs >= TIME_CALL_MS_MIN))
  // Once the round's screen has gone, it does not come back.
  const showsRound = useRef(false)
  showsRound.current = round !== null && (!isOver || (showsRound.current && !isDue))
  return (
    <>
      {showsRound.current && round}
      <OnDebriefReady.Provider value={showsRound.current ? onReady : null}>{debrief}</OnDebriefReady.Provider>
    </>
  )
}
