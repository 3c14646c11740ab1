import { useMemo, useRef, useState } from 'preact/hooks'
import { createCursor } from '#shared/recording/cursor.ts'
import type { NodeId, SimMs } from '#shared/sim/model/types.ts'
import { AS_PLAYED, alternativesAt, planAt } from '../../../model/what-if/alternatives.ts'
import type { Alternative, SelfAt } from '../../../model/what-if/alternatives.ts'
import { branchSteps } from '../../../model/what-if/fork-view.ts'
import type { Beside } from '../../../model/what-if/fork-view.ts'
import { inSlices } from '../../../model/what-if/in-slices.ts'
import type { Round } from '../../../model/replay/replay.ts'
import type { PageCursor } from '../round/use-cursor.ts'

/** Most hand-composed alternatives retained. */
const OWN_MAX = 4

/** The alternatives at the cursor, and the history that is open beside the round. */
export interface Branches {
  branch: Beside | null
  setBranch(beside: Beside | null): void
  /** Whether a fork is being simulated. */
  making: boolean
  offered: readonly Alternative[]
  /** Simulates an alternative and opens it beside the round. */
  open(alternative: Alternative): void
  /** The selected alternative. The what-if panel writes it. */
  chosen: { current: Alternative | null }
  openChosen(): void
  /** The fork time of the alternative being composed, or null. */
  composing: SimMs | null
  compose(): void
  /** Closes the composer. Null means that it was cancelled. */
  composed(made: Alternative | null): void
  /** A request for the panel to select an alternative. Each request is a new object. */
  wish: { key: string } | null
  choose(key: string): void
  selfAt: SelfAt
}

/** `isEnabled`: the what-if panel is open and the round can be forked. */
export function useBranches(
  round: Round,
  { player, playing, nowMs, toggle }: PageCursor,
  picked: NodeId | null,
  isEnabled: boolean,
): Branches {
  const [branch, setBranch] = useState<Beside | null>(null)
  const [making, setMaking] = useState<AbortController | null>(null)
  const [own, setOwn] = useState<readonly Alternative[]>([])
  const [composing, setComposing] = useState<SimMs | null>(null)
  const [wish, setWish] = useState<{ key: string } | null>(null)
  // A separate cursor, so that inspecting a decision does not move the others.
  const asideCursor = useMemo(() => createCursor(round.replayed), [round])
  const selfAt: SelfAt = (ms, seat) => asideCursor.at(ms).selves[seat] ?? null
  // The alternatives are frozen during playback.
  const weighed = useRef<readonly Alternative[]>([])
  const alternatives = useMemo(() => {
    if (!playing && isEnabled) weighed.current = alternativesAt(round, Math.round(nowMs), picked, selfAt)
    return weighed.current
  }, [round, playing, nowMs, picked, isEnabled])
  const chosen = useRef<Alternative | null>(null)
  const open = (alternative: Alternative): void => {
    const mine = new AbortController()
    setMaking(mine)
    // Reselect this alternative when the panel is shown again.
    setWish({ key: alternative.key })
    inSlices(branchSteps(round, alternative, Math.round(nowMs)), mine.signal, () => undefined)
      .then(made => {
        setBranch(made)
        setMaking(null)
      })
      .catch(() => setMaking(null))
  }
  return {
    branch,
    setBranch,
    making: making !== null,
    composing,
    wish,
    selfAt,
    choose: key => setWish({ key }),
    offered: [...alternatives, ...own.filter(one => planAt(round, one, Math.round(nowMs)) !== null)],
    chosen,
    open,
    openChosen() {
      const { current } = chosen
      if (making === null && current !== null && current.key !== AS_PLAYED) open(current)
    },
    compose() {
      if (playing) toggle()
      setComposing(Math.round(player.at(performance.now())))
    },
    composed(made) {
      setComposing(null)
      if (made === null) return
      setOwn(before => [...before.filter(({ key }) => key !== made.key), made].slice(-OWN_MAX))
      setWish({ key: made.key })
    },
  }
}
