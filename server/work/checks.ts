import type { ClassRecord } from '#shared/classroom/class-record.ts'
import { parseSheetWork } from '#shared/lesson/sheets/sheet-work.ts'
import type { Json } from '#shared/sim/model/types.ts'
import { parseOccasion } from '#shared/wire/work.ts'
import type { WorkItem, ItemKind } from '#shared/wire/work.ts'
import { checkRound } from './homework.ts'

/** A submission to validate. Its size and depth have been checked, but not its content. */
interface Submission {
  readonly record: ClassRecord
  readonly item: WorkItem
  readonly content: Json
  /** Runs a long computation in time slices, so that it does not block the event loop. */
  readonly replay: <R>(steps: Iterator<unknown, R>) => Promise<R>
}

/**
 * The result of a check. `summary` is included in every listing of the submission, so it should be at most a few
 * hundred bytes. `reason` is shown to the submitter.
 */
type CheckResult = { ok: true; summary: Json } | { ok: false; reason: string }

/** Validates a submission before it is stored. */
export type SubmissionCheck = (submission: Submission) => CheckResult | Promise<CheckResult>

/**
 * Returns whether a worksheet's occasion, a round or homework, exists in the class. Every submitted item becomes a
 * column of the gradebook, so arbitrary occasions are refused.
 */
function isAssigned({ round, exercises = [] }: ClassRecord, { name, occasion }: WorkItem): boolean {
  const when = parseOccasion(occasion)
  if (when === null) return false
  return 'round' in when
    ? when.round <= round
    : exercises.some(({ id, sheets }) => id === when.homework && sheets.includes(name))
}

/**
 * Checks that the content is a valid worksheet that matches its item. Counts on the worksheet are not verified here,
 * because readers recompute them.
 */
function checkSheet({ record, item, content }: Submission): CheckResult {
  const parsed = parseSheetWork(content)
  if (!parsed.ok) return { ok: false, reason: parsed.error }
  return parsed.work.sheet === item.name && isAssigned(record, item)
    ? { ok: true, summary: null }
    : { ok: false, reason: 'This is another worksheet than the one that was set.' }
}

/** The check for each kind of item. */
export const submissionChecks: { readonly [K in ItemKind]: SubmissionCheck } = { round: checkRound, sheet: checkSheet }
