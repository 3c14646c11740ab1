import type { Fact } from '../../../sim/model/facts.ts'
import type { NodeId, RequestId, SimMs } from '../../../sim/model/types.ts'
import { addTime, newSteps, percentileMs } from '../../percentiles.ts'
import { BUDGET_MS, DEADLINE_MS, UNTUNED } from '../timings.ts'
import type { Policy } from '../timings.ts'
import { PARTS } from '../types.ts'
import type { Message, Part } from '../types.ts'

/** How long the customers of a whole cluster waited, since its settings last changed and before. */

/** The histogram has a column for each so many ms. */
export const COLUMN_MS = 2_000
export const COLUMNS = DEADLINE_MS / COLUMN_MS
/** The latest so many pages are shown: five of them lie beyond the p99. */
export const PAGES_MAX = 500
/** Settings that saw fewer pages were only passed on the way to others, and are nothing to compare with. */
const PAGES_MIN = 30
/** Of fewer pages the p99 is only the slowest. */
export const P99_PAGES_MIN = 100
/** So many earlier settings are remembered. */
const TRIED_MAX = 6

interface Waited {
  ms: number
  /** The parts that had not come within the budget, or before the answer if that was sooner. */
  missed: Part[]
}

/** Some pages in figures. */
export type Spread = {
  pages: number
  columns: number[]
  p50Ms: number
  p99Ms: number
  /** Pages that missed the budget, and how often each part did. */
  missed: number
  missedBy: { [P in Part]: number }
}
/** Settings that a cluster has left, and what came of them. */
type Tried = { policy: Policy; pages: number; p99Ms: number }
/** `now` and `before` are null where there is no page yet. `tried`: the newest first. */
export type Tail = { now: Spread | null; before: Spread | null; tried: Tried[] }

export interface TailState {
  /** By customer. A page that was asked for under other settings is not among them. */
  open: { [client: string]: { request: RequestId; node: NodeId; local: number; dueMs: SimMs; missed: Part[] } }
  waited: Waited[]
  before: Spread | null
  policy: Policy
  tried: Tried[]
}

export const newTail = (): TailState => ({ open: {}, waited: [], before: null, policy: UNTUNED, tried: [] })

function spreadOf(waited: readonly Waited[]): Spread | null {
  const steps = newSteps()
  const columns = Array.from({ length: COLUMNS }, () => 0)
  for (const { ms } of waited) {
    const column = Math.max(0, Math.ceil(ms / COLUMN_MS) - 1)
    columns[column] = (columns[column] ?? 0) + 1
    addTime(steps, ms)
  }
  const [p50Ms, p99Ms] = [percentileMs(steps, 50), percentileMs(steps, 99)]
  const by = (part: Part): number => waited.filter(({ missed }) => missed.includes(part)).length
  if (p50Ms === null || p99Ms === null) return null
  return {
    pages: waited.length,
    columns,
    p50Ms,
    p99Ms,
    missed: waited.filter(({ missed }) => missed.length > 0).length,
    missedBy: { picture: by('picture'), text: by('text'), prices: by('prices') },
  }
}

export function foldTail(state: TailState, fact: Fact): void {
  switch (fact.kind) {
    case 'requested': {
      const { request, node, local, deadlineAtMs } = fact
      const dueMs = deadlineAtMs - DEADLINE_MS + BUDGET_MS
      state.open[fact.customer] = { request, node, local, dueMs, missed: [...PARTS] }
      return
    }
    case 'delivered': {
      const { kind, request, part } = fact.body as Message
      if (kind !== 'part') return
      const open = Object.values(state.open).find(({ node, local }) => node === fact.node && local === request)
      if (open !== undefined && fact.atMs <= open.dueMs) open.missed = open.missed.filter(one => one !== part)
      return
    }
    case 'replied':
    case 'expired': {
      const open = state.open[fact.customer]
      if (open?.request !== fact.request) return
      delete state.open[fact.customer]
      // A customer who left has waited too: to leave them out would make the worst cluster look the best.
      state.waited.push({ ms: fact.kind === 'replied' ? fact.tookMs : DEADLINE_MS, missed: open.missed })
      if (state.waited.length > PAGES_MAX) state.waited.shift()
      return
    }
    case 'chosen': {
      const left = state.waited.length < PAGES_MIN ? null : spreadOf(state.waited)
      if (left !== null) {
        state.before = left
        state.tried = [{ policy: state.policy, pages: left.pages, p99Ms: left.p99Ms }, ...state.tried].slice(
          0,
          TRIED_MAX,
        )
      }
      state.policy = { ...state.policy, ...fact.values }
      state.waited = []
      state.open = {}
      return
    }
    default:
  }
}

export const tailOf = ({ waited, before, tried }: TailState): Tail => ({ now: spreadOf(waited), before, tried })
