import { useLayoutEffect, useState } from 'preact/hooks'
import type { NodeId } from '#shared/sim/model/types.ts'
import { currentFragment } from '../../../boot/query-copy.ts'
import { nextViolation, adjacentWitnessStep } from '../../../model/replay/replay.ts'
import type { ReplayRound } from '../../../model/replay/replay.ts'
import { findReplayStart } from '../../../model/replay/replay-start.ts'
import { ALL_CORRECT_BOTS_KEY } from '../../../model/what-if/alternatives.ts'
import { useBranches } from '../what-if/use-branches.ts'
import { useReplayKeys } from './keys.ts'
import { usePageCursor } from './use-cursor.ts'
import { useMoments } from './use-moments.ts'
import { MAIN_VIEW_KINDS } from './view-switch.tsx'
import type { MainViewKind } from './view-switch.tsx'
import { useProjectorMode } from './projector.tsx'

/** The state of a round's page, and the commands available by pointer or keyboard. */
export type ReplayPageState = ReturnType<typeof useReplayPageState>

export function useReplayPageState(round: ReplayRound) {
  const { replayed, violations } = round
  const { header } = replayed.recording
  const [overview, setOverview] = useState(() =>
    replayed.fromCache ? null : findReplayStart(round, currentFragment()),
  )
  const [selectedNode, setSelectedNode] = useState<NodeId | null>(overview?.node ?? null)
  const cursor = usePageCursor(round, selectedNode)
  const { nowMs, index, seek, goTo } = cursor
  const [walkthroughIndex, setWalkthroughIndex] = useState((overview?.cause ?? round.causes[0])?.effect ?? null)
  const walkthrough = walkthroughIndex === null ? null : (violations[walkthroughIndex] ?? null)
  const [bottomTab, setBottomTab] = useState<'facts' | 'whatIf'>('facts')
  const [view, setView] = useState<MainViewKind>(currentFragment() === '#above' ? 'stage' : 'diagram')
  const [isProjector, toggleProjector] = useProjectorMode()
  // A recording from another version cannot be continued faithfully.
  const canFork = !replayed.fromCache && replayed.version === 'same'
  const branches = useBranches(round, cursor, selectedNode, canFork && bottomTab === 'whatIf')
  const { branch, setBranch } = branches
  const moments = useMoments(round)

  const selectViolation = (violationIndex: number): void => {
    const item = violations[violationIndex]
    if (item === undefined) return
    setWalkthroughIndex(violationIndex)
    goTo(item.n)
  }
  // The URL's hash may select a violation by its fact number, a time in ms (`#t=61500`), or a time with the what-if
  // panel open (`#what-if=61500`).
  useLayoutEffect(() => {
    if (overview !== null) seek(overview.atMs)
    const linkedFact = /^#violation=(\d{1,9})$/.exec(currentFragment())?.[1]
    const atMs = /^#(?:t|what-if)=(\d{1,9})$/.exec(currentFragment())?.[1]
    if (atMs !== undefined) seek(Number(atMs))
    if (currentFragment().startsWith('#what-if=')) setBottomTab('whatIf')
    const violationIndex = linkedFact === undefined ? -1 : violations.findIndex(item => item.n === Number(linkedFact))
    if (violationIndex >= 0) selectViolation(violationIndex)
  }, [round])
  const divergence = branch?.firstDifference ?? null
  const goToDivergence = (): void => {
    if (divergence === null) return
    if (divergence.own !== null && replayed.facts[divergence.own]?.atMs === divergence.atMs) goTo(divergence.own)
    else seek(divergence.atMs)
  }
  // When the what-if panel is opened by keyboard, focus its selected alternative.
  const [focusRequests, setFocusRequests] = useState(0)
  useLayoutEffect(() => {
    if (focusRequests > 0) document.querySelector<HTMLElement>('.what-if input:checked')?.focus()
  }, [focusRequests])
  const isWhatIfVisible = bottomTab === 'whatIf' && branch === null && view !== 'eyes'
  const showDetails = (): void => {
    if (overview !== null) setSelectedNode(null)
    setOverview(null)
  }
  const showWhatIf = (): void => {
    showDetails()
    setBranch(null)
    if (view === 'eyes') setView('diagram')
    setBottomTab('whatIf')
    setFocusRequests(times => times + 1)
  }
  const tryRule = (): void => {
    const first = walkthrough?.steps[0]?.fact ?? null
    setSelectedNode(null)
    setBranch(null)
    setBottomTab('whatIf')
    branches.choose(ALL_CORRECT_BOTS_KEY)
    // Fork just before the witness's first fact, when the violation could still be avoided.
    if (first !== null) seek(Math.max(0, first.atMs - 1))
  }
  useReplayKeys({
    toggle: cursor.toggle,
    speed: cursor.changeSpeed,
    step: cursor.step,
    home: () => seek(0),
    end: () => seek(round.endMs),
    nextViolation: () => {
      const next = nextViolation(round, walkthroughIndex, index)
      if (next !== null) selectViolation(next)
    },
    stepWitness: direction => {
      const next = walkthrough === null ? null : adjacentWitnessStep(walkthrough, index, direction)
      if (next !== null) goTo(next)
    },
    toggleProjector: () => {
      showDetails()
      toggleProjector()
    },
    selectNode: seat => setSelectedNode(header.nodes[seat] ?? null),
    cycleView: () => {
      if (overview !== null) showDetails()
      else
        setView(current => MAIN_VIEW_KINDS[(MAIN_VIEW_KINDS.indexOf(current) + 1) % MAIN_VIEW_KINDS.length] ?? current)
    },
    toggleBookmark: () => moments.toggle(Math.round(nowMs)),
    jumpToMoment: direction => {
      const ms = moments.adjacentTime(nowMs, direction)
      if (ms !== null) seek(ms)
    },
    whatIf: () => {
      if (isWhatIfVisible) setBottomTab('facts')
      else showWhatIf()
    },
    // If the what-if panel is hidden, show it first.
    open: () => {
      if (isWhatIfVisible) branches.openChosen()
      else if (branch === null) showWhatIf()
    },
    compose: () => {
      if (canFork && overview === null && branch === null && branches.composingAtMs === null) branches.compose()
    },
    goToDivergence: goToDivergence,
    escape: () => {
      if (branch === null) setSelectedNode(null)
      else if (bottomTab === 'whatIf') showWhatIf()
      else setBranch(null)
    },
  })
  return {
    round,
    /** What the first screen is about. Null once the details are shown. */
    overview,
    showDetails,
    showWhatIf,
    cursor,
    moments,
    branches,
    canFork,
    selectedNode,
    setSelectedNode,
    toggleNode: (node: NodeId): void => setSelectedNode(before => (before === node ? null : node)),
    /** The index of the selected violation. */
    walkthroughIndex,
    walkthrough,
    selectViolation,
    tryRule,
    bottomTab,
    setBottomTab,
    view,
    setView,
    isProjector,
    toggleProjector,
    theme: isProjector ? ('light' as const) : ('dark' as const),
    /** Where the open comparison diverges from the round. */
    divergence,
    goToDivergence,
  }
}
