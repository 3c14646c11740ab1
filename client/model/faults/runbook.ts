import type { Lesson } from '#shared/sim/model/shown/screen.ts'
import type { PlanCondition, PlanStep } from '#shared/sim/model/plan.ts'
import type { SimMs } from '#shared/sim/model/types.ts'
import type { FaultSeen } from '../cluster/fault-effects.ts'
import { fitsRound } from '#shared/chaos/mission-plan.ts'

/** The runbook beside what breaks by itself: nobody should do by hand what a plan does. */

export type RunbookEntry = Lesson['runbook'][number]

/** A plan may do what an entry asks for so much earlier than the entry says it, in simulated ms. */
const earlierMsMost = 30_000

/**
 * `comes`: a plan will do it. `waits`: a plan would, but its condition does not hold yet. `now`: a plan has, and it
 * still acts. `done`: it was, by a plan or by hand.
 */
export interface Already {
  how: 'comes' | 'waits' | 'now' | 'done'
  atMs: SimMs
  /** What the plan waits for. */
  when?: PlanCondition
}

/** The room names faults that were set off by hand so: `h12`, or `h12-DEVICE`. */
const byHand = ({ id }: Pick<FaultSeen, 'id'>): boolean => /^h\d+(?:-|$)/.test(id)

/**
 * Whether what an entry of the runbook asks for is done already, or comes by itself; null where it is the instructor's
 * to do. `coming`: planned steps, in the round's time.
 */
export function already(
  runbook: readonly RunbookEntry[],
  entry: RunbookEntry,
  faults: readonly Pick<FaultSeen, 'id' | 'type' | 'startedMs' | 'endedMs'>[],
  coming: readonly { step: PlanStep; atMs: SimMs }[],
  nowMs: SimMs,
): Already | null {
  if (entry.does === undefined) return null
  const untilMs = runbook.find(({ atMs }) => atMs > entry.atMs)?.atMs ?? Infinity
  const isThen = (atMs: SimMs): boolean => atMs >= entry.atMs - earlierMsMost && atMs < untilMs
  const same = faults.filter(fault => fault.type === entry.does && fault.startedMs <= nowMs)
  const near = coming.filter(({ step, atMs }) => step.do === 'fault' && step.type === entry.does && isThen(atMs))
  const planned = near.find(({ atMs }) => atMs >= entry.atMs) ?? near.at(-1)
  // A plan may have several faults of a sort: the entry is about the first from its time on, however long that waited,
  // until another entry asks for the same.
  const againMs = runbook.find(({ atMs, does }) => atMs > entry.atMs && does === entry.does)?.atMs ?? Infinity
  const ran =
    same.find(fault => !byHand(fault) && fault.startedMs >= entry.atMs && fault.startedMs < againMs) ??
    same.find(fault => byHand(fault) && isThen(fault.startedMs)) ??
    (planned === undefined ? same.findLast(fault => isThen(fault.startedMs)) : undefined)
  if (ran !== undefined)
    return { how: !byHand(ran) && (ran.endedMs === null || ran.endedMs > nowMs) ? 'now' : 'done', atMs: ran.startedMs }
  if (planned === undefined) return null
  const { step, atMs } = planned
  return step.do === 'fault' && step.when !== undefined && atMs < nowMs
    ? { how: 'waits', atMs, when: step.when }
    : { how: 'comes', atMs }
}

/** An entry with the time at which it is due; null while a plan waits with what it, or one before it, is about. */
export interface Due {
  entry: RunbookEntry
  atMs: SimMs | null
}

/**
 * The runbook of a round that ends at `endMs`, in the round's own time: where a plan is late with a fault, what is
 * said of it and right after it comes as much later.
 */
export function dueIn(
  runbook: readonly RunbookEntry[],
  endMs: SimMs,
  ...[faults, coming, nowMs]: [
    faults: Parameters<typeof already>[2],
    coming: Parameters<typeof already>[3],
    nowMs: SimMs,
  ]
): Due[] {
  let lateMs: number | null = 0
  let lastMs = 0
  return runbook.flatMap((entry): Due[] => {
    const by = already(runbook, entry, faults, coming, nowMs)
    if (entry.does !== undefined)
      lateMs =
        by?.how === 'waits' || (lateMs === null && (by === null || by.how === 'comes'))
          ? null
          : Math.max(0, (by?.atMs ?? 0) - entry.atMs)
    const atMs: SimMs | null = lateMs === null ? null : Math.max(lastMs, entry.atMs + lateMs)
    if (entry.does !== undefined && !fitsRound(entry.atMs, endMs)) return []
    if (entry.atMs >= endMs || (atMs !== null && atMs >= endMs)) return []
    lastMs = atMs ?? lastMs
    return [{ entry, atMs }]
  })
}

/** The first sentence alone, for what comes next. */
export const firstSentence = (text: string): string => /^.*?[.?!](?= |$)/.exec(text)?.[0] ?? text

/** Without the entries about a fault that nobody causes (`isCaused`), and without what is said right after them. */
export function onlyCaused(due: readonly Due[], isCaused: (entry: RunbookEntry) => boolean): Due[] {
  let isKept = true
  return due.filter(({ entry }) => {
    if (entry.does !== undefined) isKept = isCaused(entry)
    return isKept
  })
}
