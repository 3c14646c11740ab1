import { useMemo, useRef, useState } from 'preact/hooks'
import { cursorOf } from '#shared/recording/cursor.ts'
import type { NodeId, SimMs } from '#shared/sim/model/types.ts'
import { AS_PLAYED, alternativesAt, planAt } from '../../../model/what-if/alternatives.ts'
import type { Alternative, SelfAt } from '../../../model/what-if/alternatives.ts'
import { branchSteps } from '../../../model/what-if/fork-view.ts'
import type { Beside } from '../../../model/what-if/fork-view.ts'
import { inSlices } from '../../../model/what-if/in-slices.ts'
import type { Round } from '../../../model/replay/replay.ts'
import type { PageCursor } from '../round/use-cursor.ts'

/** What-ifs put together by hand that are kept. */
const OWN_MAX = 4

/** What could be otherwise from the cursor on, and the other history that stands beside the round. */
export interface Branches {
  branch: Beside | null
  setBranch(beside: Beside | null): void
  /** A history is being made. */
  making: boolean
  offered: readonly Alternative[]
  /** Makes the history of an alternative and puts it beside the round. */
  open(alternative: Alternative): void
  /** The alternative that is chosen in the panel, which says so here. */
  chosen: { current: Alternative | null }
  /** Opens the one that is chosen. */
  openChosen(): void
  /** The time for which something is being put together by hand; null for none. */
  composing: SimMs | null
  compose(): void
  /** It is put together, or given up. */
  composed(made: Alternative | null): void
  /** An alternative that was asked for elsewhere on the page, each time anew. */
  wish: { key: string } | null
  choose(key: string): void
  selfAt: SelfAt
}

/** `isAsked`: somebody looks at what-ifs, and the round can be played on. */
export function useBranches(
  round: Round,
  { player, playing, nowMs, toggle }: PageCursor,
  picked: NodeId | null,
  isAsked: boolean,
): Branches {
  const [branch, setBranch] = useState<Beside | null>(null)
  const [making, setMaking] = useState<AbortController | null>(null)
  const [own, setOwn] = useState<readonly Alternative[]>([])
  const [composing, setComposing] = useState<SimMs | null>(null)
  const [wish, setWish] = useState<{ key: string } | null>(null)
  // A cursor of its own: looking at a decision must not drag the others there.
  const asideCursor = useMemo(() => cursorOf(round.replayed), [round])
  const selfAt: SelfAt = (ms, seat) => asideCursor.at(ms).selves[seat] ?? null
  // While it plays they stay as they were when it began to.
  const weighed = useRef<readonly Alternative[]>([])
  const alternatives = useMemo(() => {
    if (!playing && isAsked) weighed.current = alternativesAt(round, Math.round(nowMs), picked, selfAt)
    return weighed.current
  }, [round, playing, nowMs, picked, isAsked])
  const chosen = useRef<Alternative | null>(null)
  const open = (alternative: Alternative): void => {
    const mine = new AbortController()
    setMaking(mine)
    // Back from its history it is still the one that is chosen.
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
