// Matches the runbook (the lesson's timed list of notes and faults for the instructor) against the fault plans, so that
// nobody injects by hand a fault that a plan already injects.

import type { Cue, Lesson } from '#shared/sim/model/view/screen.ts'
import type { MissionStep, PlanCondition, PlanStep } from '#shared/sim/model/plan.ts'
import type { SimMs } from '#shared/sim/model/types.ts'
import type { ObservedFault } from '../cluster/fault-effects.ts'
import { fitsRound } from '#shared/chaos/mission-plan.ts'

export type RunbookEntry = Omit<Cue, 'text'> & { atMs: SimMs; cue: string; faultType?: string }

/** How much earlier than its runbook entry a fault may start and still match it, in simulated ms. */
const EARLY_MS_MAX = 30_000

/**
 * The status of an entry's fault. `comes`: a plan will start it. `waits`: a plan is waiting for its condition. `now`: a
 * plan started it and it is active. `done`: it has ended, or was started by hand.
 */
export interface RunbookEntryStatus {
  state: 'comes' | 'waits' | 'now' | 'done'
  atMs: SimMs
  /** The condition that the plan is waiting for. */
  when?: PlanCondition
}

/** Returns the cues of a plan's steps, in the order of their times. */
export function fitRunbookToPlan(cues: Lesson['cues'], steps: readonly MissionStep[]): RunbookEntry[] {
  const entry = (id: string | undefined, rest: { atMs: SimMs; faultType?: string }): RunbookEntry[] => {
    const cue = cues[id ?? '']
    return cue === undefined ? [] : [{ ...cue, cue: cue.text, ...rest }]
  }
  const ofSteps = steps
    .filter(step => step.do === 'fault')
    .flatMap(step => [
      ...entry(step.cues?.start, { atMs: step.atMs, faultType: step.type }),
      ...entry(step.cues?.end, { atMs: step.atMs + (step.durationMs ?? Infinity) }),
    ])
  return [...entry('opening', { atMs: 0 }), ...ofSteps].toSorted((a, b) => a.atMs - b.atMs)
}

/** The server gives manually started faults ids such as `h12` or `h12-DEVICE`. */
const isManual = ({ id }: Pick<ObservedFault, 'id'>): boolean => /^h\d+(?:-|$)/.test(id)

/**
 * Returns the status of the entry's fault, or null if neither a plan nor the instructor has taken care of it. Times in
 * `upcoming` are relative to the start of the round.
 */
export function runbookEntryStatus(
  runbook: readonly RunbookEntry[],
  entry: RunbookEntry,
  faults: readonly Pick<ObservedFault, 'id' | 'type' | 'startedMs' | 'endedMs'>[],
  upcoming: readonly { step: PlanStep; atMs: SimMs }[],
  nowMs: SimMs,
): RunbookEntryStatus | null {
  if (entry.faultType === undefined) return null
  const untilMs = runbook.find(({ atMs }) => atMs > entry.atMs)?.atMs ?? Infinity
  const isInWindow = (atMs: SimMs): boolean => atMs >= entry.atMs - EARLY_MS_MAX && atMs < untilMs
  const sameType = faults.filter(fault => fault.type === entry.faultType && fault.startedMs <= nowMs)
  const candidates = upcoming.filter(
    ({ step, atMs }) => step.do === 'fault' && step.type === entry.faultType && isInWindow(atMs),
  )
  const planned = candidates.find(({ atMs }) => atMs >= entry.atMs) ?? candidates.at(-1)
  // A fault plan may have several faults of one type. The entry matches the first one that starts at or after the
  // entry's time, however late, provided that it starts before the next entry for that type.
  const nextSameTypeMs =
    runbook.find(({ atMs, faultType }) => atMs > entry.atMs && faultType === entry.faultType)?.atMs ?? Infinity
  const started =
    sameType.find(fault => !isManual(fault) && fault.startedMs >= entry.atMs && fault.startedMs < nextSameTypeMs) ??
    sameType.find(fault => isManual(fault) && isInWindow(fault.startedMs)) ??
    (planned === undefined ? sameType.findLast(fault => isInWindow(fault.startedMs)) : undefined)
  if (started !== undefined)
    return {
      state: !isManual(started) && (started.endedMs === null || started.endedMs > nowMs) ? 'now' : 'done',
      atMs: started.startedMs,
    }
  if (planned === undefined) return null
  const { step, atMs } = planned
  return step.do === 'fault' && step.when !== undefined && atMs < nowMs
    ? { state: 'waits', atMs, when: step.when }
    : { state: 'comes', atMs }
}

/**
 * An entry and its due time. The time is null while a plan is waiting to start this entry's fault or an earlier one.
 */
export interface ScheduledEntry {
  entry: RunbookEntry
  atMs: SimMs | null
}

/**
 * Schedules the runbook for a round that ends at `endMs`. If a plan starts a fault late, its entry and the notes that
 * follow it are delayed by the same amount.
 */
export function scheduleRunbook(
  runbook: readonly RunbookEntry[],
  endMs: SimMs,
  ...[faults, upcoming, nowMs]: [
    faults: Parameters<typeof runbookEntryStatus>[2],
    upcoming: Parameters<typeof runbookEntryStatus>[3],
    nowMs: SimMs,
  ]
): ScheduledEntry[] {
  let delayMs: number | null = 0
  let lastMs = 0
  return runbook.flatMap((entry): ScheduledEntry[] => {
    const status = runbookEntryStatus(runbook, entry, faults, upcoming, nowMs)
    if (entry.faultType !== undefined)
      delayMs =
        status?.state === 'waits' || (delayMs === null && (status === null || status.state === 'comes'))
          ? null
          : Math.max(0, (status?.atMs ?? 0) - entry.atMs)
    const atMs: SimMs | null = delayMs === null ? null : Math.max(lastMs, entry.atMs + delayMs)
    if (entry.faultType !== undefined && !fitsRound(entry.atMs, endMs)) return []
    if (entry.atMs >= endMs || (atMs !== null && atMs >= endMs)) return []
    lastMs = atMs ?? lastMs
    return [{ entry, atMs }]
  })
}

export const firstSentence = (text: string): string => /^.*?[.?!](?= |$)/.exec(text)?.[0] ?? text

/**
 * Drops each entry with a fault for which `isCaused` returns false, together with the notes (entries without a fault)
 * that follow it.
 */
export function filterFaultsWithTheirNotes(
  entries: readonly ScheduledEntry[],
  isCaused: (entry: RunbookEntry) => boolean,
): ScheduledEntry[] {
  let isIncluded = true
  return entries.filter(({ entry }) => {
    if (entry.faultType !== undefined) isIncluded = isCaused(entry)
    return isIncluded
  })
}
