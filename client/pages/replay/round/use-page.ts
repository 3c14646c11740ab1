import { useEffect, useLayoutEffect, useState } from 'preact/hooks'
import type { NodeId } from '#shared/sim/model/types.ts'
import { byWorst, nextViolation, witnessBeside } from '../../../model/replay/replay.ts'
import type { Round } from '../../../model/replay/replay.ts'
import { ALL_GOOD } from '../../../model/what-if/alternatives.ts'
import { useBranches } from '../what-if/use-branches.ts'
import { useReplayKeys } from './keys.ts'
import { useCursor } from './use-cursor.ts'
import { useMoments } from './use-moments.ts'
import { VIEWS } from './views.tsx'
import type { View } from './views.tsx'
import { useProjectorMode } from './wall.tsx'

/** The state of a round's page, and the commands available by pointer or keyboard. */
export type Page = ReturnType<typeof usePage>

export function usePage(round: Round) {
  const { replayed, violations } = round
  const { header } = replayed.recording
  const [picked, setPicked] = useState<NodeId | null>(null)
  const cursor = useCursor(round, picked)
  const { nowMs, index, seek, goTo } = cursor
  const [walk, setWalk] = useState<number | null>(() => byWorst(round)[0] ?? null)
  const chosen = walk === null ? null : (violations[walk] ?? null)
  const [below, setBelow] = useState<'facts' | 'whatIf'>('facts')
  const [view, setView] = useState<View>(location.hash === '#above' ? 'stage' : 'diagram')
  const [isProjector, toggleProjector] = useProjectorMode()
  // A recording from another version cannot be continued faithfully.
  const canFork = !replayed.fromCache && replayed.version === 'same'
  const branches = useBranches(round, cursor, picked, canFork && below === 'whatIf')
  const { branch, setBranch } = branches
  const moments = useMoments(round)

  const choose = (violationIndex: number): void => {
    const one = violations[violationIndex]
    if (one === undefined) return
    setWalk(violationIndex)
    goTo(one.n)
  }
  // The URL's hash may select a violation by its fact number, a time in ms (`#t=61500`), or a time with the what-if
  // panel open (`#what-if=61500`).
  useEffect(() => {
    const linkedFact = /^#breach=(\d{1,9})$/.exec(location.hash)?.[1]
    const atMs = /^#(?:t|what-if)=(\d{1,9})$/.exec(location.hash)?.[1]
    if (atMs !== undefined) seek(Number(atMs))
    if (location.hash.startsWith('#what-if=')) setBelow('whatIf')
    const violationIndex = linkedFact === undefined ? -1 : violations.findIndex(one => one.n === Number(linkedFact))
    if (violationIndex >= 0) choose(violationIndex)
  }, [round])
  const parts = branch?.firstDifference ?? null
  const toParting = (): void => {
    if (parts === null) return
    if (parts.own !== null && replayed.facts[parts.own]?.atMs === parts.atMs) goTo(parts.own)
    else seek(parts.atMs)
  }
  // When the what-if panel is opened by keyboard, focus its selected alternative.
  const [ledThere, setLedThere] = useState(0)
  useLayoutEffect(() => {
    if (ledThere > 0) document.querySelector<HTMLElement>('.what-if input:checked')?.focus()
  }, [ledThere])
  const asksWhatIf = below === 'whatIf' && branch === null && view !== 'eyes'
  const toWhatIf = (): void => {
    setBranch(null)
    if (view === 'eyes') setView('diagram')
    setBelow('whatIf')
    setLedThere(times => times + 1)
  }
  const tryRule = (): void => {
    const first = chosen?.steps[0]?.fact ?? null
    setPicked(null)
    setBranch(null)
    setBelow('whatIf')
    branches.choose(ALL_GOOD)
    // Fork just before the witness's first fact, when the violation could still be avoided.
    if (first !== null) seek(Math.max(0, first.atMs - 1))
  }
  useReplayKeys({
    toggle: cursor.toggle,
    speed: cursor.speed,
    step: cursor.step,
    home: () => seek(0),
    end: () => seek(round.endMs),
    nextViolation: () => {
      const next = nextViolation(round, index)
      if (next !== null) choose(next)
    },
    walk: by => {
      const next = chosen === null ? null : witnessBeside(chosen, index, by)
      if (next !== null) goTo(next)
    },
    toggleProjector: toggleProjector,
    node: seat => setPicked(header.nodes[seat] ?? null),
    view: () => setView(now => VIEWS[(VIEWS.indexOf(now) + 1) % VIEWS.length] ?? now),
    mark: () => moments.toggle(Math.round(nowMs)),
    moment: by => {
      const ms = moments.beside(nowMs, by)
      if (ms !== null) seek(ms)
    },
    whatIf: () => {
      if (asksWhatIf) setBelow('facts')
      else toWhatIf()
    },
    // If the what-if panel is hidden, show it first.
    open: () => {
      if (asksWhatIf) branches.openChosen()
      else if (branch === null) toWhatIf()
    },
    compose: () => {
      if (canFork && branch === null && branches.composing === null) branches.compose()
    },
    parting: toParting,
    escape: () => {
      if (branch === null) setPicked(null)
      else if (below === 'whatIf') toWhatIf()
      else setBranch(null)
    },
  })
  return {
    round,
    cursor,
    moments,
    branches,
    canFork,
    picked,
    setPicked,
    pick: (node: NodeId): void => setPicked(before => (before === node ? null : node)),
    /** The index of the selected violation. */
    walk,
    chosen,
    choose,
    tryRule,
    below,
    setBelow,
    view,
    setView,
    isProjector,
    toggleProjector,
    theme: isProjector ? ('light' as const) : ('dark' as const),
    /** Where the open comparison diverges from the round. */
    parts,
    toParting,
  }
}
