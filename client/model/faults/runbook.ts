// Matches the instructor's runbook against the fault plans, so that nobody injects by hand a fault that a plan injects.

import type { Lesson } from '#shared/sim/model/shown/screen.ts'
import type { PlanCondition, PlanStep } from '#shared/sim/model/plan.ts'
import type { SimMs } from '#shared/sim/model/types.ts'
import type { FaultSeen } from '../cluster/fault-effects.ts'
import { fitsRound } from '#shared/chaos/mission-plan.ts'

export type RunbookEntry = Lesson['runbook'][number]

/** How much earlier than its runbook entry a fault may start and still match it, in simulated ms. */
const EARLY_MS_MAX = 30_000

/**
 * The status of an entry's fault. `comes`: a plan will start it. `waits`: a plan is waiting for its condition. `now`: a
 * plan started it and it is active. `done`: it has ended, or was started by hand.
 */
export interface Already {
  how: 'comes' | 'waits' | 'now' | 'done'
  atMs: SimMs
  /** The condition that the plan is waiting for. */
  when?: PlanCondition
}

/** The server gives manually started faults ids such as `h12` or `h12-DEVICE`. */
const byHand = ({ id }: Pick<FaultSeen, 'id'>): boolean => /^h\d+(?:-|$)/.test(id)

/**
 * Returns the status of the entry's fault, or null if neither a plan nor the instructor has taken care of it. Times in
 * `upcoming` are relative to the start of the round.
 */
export function already(
  runbook: readonly RunbookEntry[],
  entry: RunbookEntry,
  faults: readonly Pick<FaultSeen, 'id' | 'type' | 'startedMs' | 'endedMs'>[],
  coming: readonly { step: PlanStep; atMs: SimMs }[],
  nowMs: SimMs,
): Already | null {
  if (entry.faultType === undefined) return null
  const untilMs = runbook.find(({ atMs }) => atMs > entry.atMs)?.atMs ?? Infinity
  const isThen = (atMs: SimMs): boolean => atMs >= entry.atMs - EARLY_MS_MAX && atMs < untilMs
  const same = faults.filter(fault => fault.type === entry.faultType && fault.startedMs <= nowMs)
  const near = coming.filter(({ step, atMs }) => step.do === 'fault' && step.type === entry.faultType && isThen(atMs))
  const planned = near.find(({ atMs }) => atMs >= entry.atMs) ?? near.at(-1)
  // A plan may have several faults of one type. The entry matches the first from its time on, however late, up to the
  // next entry for that type.
  const againMs =
    runbook.find(({ atMs, faultType: does }) => atMs > entry.atMs && does === entry.faultType)?.atMs ?? Infinity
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

/**
 * An entry and its due time. The time is null while a plan is waiting to start this entry's fault or an earlier one.
 */
export interface Due {
  entry: RunbookEntry
  atMs: SimMs | null
}

/**
 * Schedules the runbook for a round that ends at `endMs`. If a plan starts a fault late, its entry and the notes that
 * follow it are delayed by the same amount.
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
    if (entry.faultType !== undefined)
      lateMs =
        by?.how === 'waits' || (lateMs === null && (by === null || by.how === 'comes'))
          ? null
          : Math.max(0, (by?.atMs ?? 0) - entry.atMs)
    const atMs: SimMs | null = lateMs === null ? null : Math.max(lastMs, entry.atMs + lateMs)
    if (entry.faultType !== undefined && !fitsRound(entry.atMs, endMs)) return []
    if (entry.atMs >= endMs || (atMs !== null && atMs >= endMs)) return []
    lastMs = atMs ?? lastMs
    return [{ entry, atMs }]
  })
}

export const firstSentence = (text: string): string => /^.*?[.?!](?= |$)/.exec(text)?.[0] ?? text

/** Drops each entry whose fault fails `isCaused`, together with the notes that follow it. */
export function onlyCaused(due: readonly Due[], isCaused: (entry: RunbookEntry) => boolean): Due[] {
  let isIncluded = true
  return due.filter(({ entry }) => {
    if (entry.faultType !== undefined) isIncluded = isCaused(entry)
    return isIncluded
  })
}
