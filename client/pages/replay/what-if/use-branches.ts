import { useMemo, useRef, useState } from 'preact/hooks'
import { createReplayCursor } from '#shared/recording/cursor.ts'
import type { NodeId, SimMs } from '#shared/sim/model/types.ts'
import { AS_PLAYED_KEY, alternativesAt, forkPlanAt } from '../../../model/what-if/alternatives.ts'
import type { Alternative, NodeStateLookup } from '../../../model/what-if/alternatives.ts'
import { buildForkComparison } from '../../../model/what-if/round-comparison.ts'
import type { RoundComparison } from '../../../model/what-if/round-comparison.ts'
import { runInSlices } from '../../../model/what-if/run-in-slices.ts'
import type { ReplayRound } from '../../../model/replay/replay.ts'
import type { PageCursor } from '../round/use-cursor.ts'

/** Most hand-composed alternatives retained. */
const CUSTOM_ALTERNATIVES_MAX = 4

/** The alternatives at the cursor, and the history that is open beside the round. */
export interface Branches {
  branch: RoundComparison | null
  setBranch(comparison: RoundComparison | null): void
  /** Whether a fork is being simulated. */
  isBuilding: boolean
  offered: readonly Alternative[]
  /** Simulates an alternative and opens it beside the round. */
  open(alternative: Alternative): void
  /** The selected alternative. The what-if panel writes it. */
  chosen: { current: Alternative | null }
  openChosen(): void
  /** The fork time of the alternative being composed, or null. */
  composingAtMs: SimMs | null
  compose(): void
  /** Closes the composer. Null means that it was cancelled. */
  finishComposing(result: Alternative | null): void
  /** A request for the panel to select an alternative. Each request is a new object. */
  selectRequest: { key: string } | null
  choose(key: string): void
  selfAt: NodeStateLookup
}

/**
 * Holds the what-if alternatives at the cursor and the history that is open beside the round. `isEnabled` means that
 * the what-if panel is open and the round can be forked.
 */
export function useBranches(
  round: ReplayRound,
  { player, playing, nowMs, toggle }: PageCursor,
  selectedNode: NodeId | null,
  isEnabled: boolean,
): Branches {
  const [branch, setBranch] = useState<RoundComparison | null>(null)
  const [buildAbort, setBuildAbort] = useState<AbortController | null>(null)
  const [custom, setCustom] = useState<readonly Alternative[]>([])
  const [composingAtMs, setComposingAtMs] = useState<SimMs | null>(null)
  const [selectRequest, setSelectRequest] = useState<{ key: string } | null>(null)
  // A separate replay cursor, so that inspecting a decision does not move the cursors of the stage and the panels.
  const decisionCursor = useMemo(() => createReplayCursor(round.replayed), [round])
  const selfAt: NodeStateLookup = (ms, seat) => decisionCursor.at(ms).selves[seat] ?? null
  // The alternatives are frozen during playback.
  const lastAlternatives = useRef<readonly Alternative[]>([])
  const alternatives = useMemo(() => {
    if (!playing && isEnabled) lastAlternatives.current = alternativesAt(round, Math.round(nowMs), selectedNode, selfAt)
    return lastAlternatives.current
  }, [round, playing, nowMs, selectedNode, isEnabled])
  const chosen = useRef<Alternative | null>(null)
  const open = (alternative: Alternative): void => {
    const controller = new AbortController()
    setBuildAbort(controller)
    // Reselect this alternative when the panel is shown again.
    setSelectRequest({ key: alternative.key })
    runInSlices(buildForkComparison(round, alternative, Math.round(nowMs)), controller.signal, () => undefined)
      .then(result => {
        setBranch(result)
        setBuildAbort(null)
      })
      .catch(() => setBuildAbort(null))
  }
  return {
    branch,
    setBranch,
    isBuilding: buildAbort !== null,
    composingAtMs,
    selectRequest,
    selfAt,
    choose: key => setSelectRequest({ key }),
    offered: [
      ...alternatives,
      ...custom.filter(alternative => forkPlanAt(round, alternative, Math.round(nowMs)) !== null),
    ],
    chosen,
    open,
    openChosen() {
      const { current } = chosen
      if (buildAbort === null && current !== null && current.key !== AS_PLAYED_KEY) open(current)
    },
    compose() {
      if (playing) toggle()
      setComposingAtMs(Math.round(player.at(performance.now())))
    },
    finishComposing(result) {
      setComposingAtMs(null)
      if (result === null) return
      setCustom(before => [...before.filter(({ key }) => key !== result.key), result].slice(-CUSTOM_ALTERNATIVES_MAX))
      setSelectRequest({ key: result.key })
    },
  }
}
