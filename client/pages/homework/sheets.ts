// Combines a homework worksheet's answers in this browser with those on the server. The page shows the server's unless
// they were edited here, and asks the student when both have changed.

import { serializeAnswers, withAnswers } from '#shared/lesson/homework/sheets.ts'
import { sheetOf } from '#shared/lesson/sheets/registry.ts'
import type { SheetWork } from '#shared/lesson/sheets/sheet-work.ts'
import { checksumHex } from '#shared/sim/engine/hash.ts'
import { isBlank } from '#shared/lesson/sheets/sheet-work.ts'
import type { Json } from '#shared/sim/model/types.ts'
import { roundItemOf, sheetItemOf } from '#shared/wire/homework.ts'
import type { WorkItem } from '#shared/wire/work.ts'
import { parseWorkForSheet } from '../../model/sheets/draft.ts'
import type { StoredHomework } from './storage.ts'
import { createPieceWriter } from '../../api/work.ts'
import type { Homework } from './homework.ts'

export interface HomeworkSheet {
  work: SheetWork
  /** The version on the server, or null if there is none. */
  remote: SheetWork | null
  /**
   * `conflict`: `remote` has changed since `work` was edited, so the student must choose. `other-form`: `remote` is
   * about another attempt, and its answers do not fit this one.
   */
  relation: 'based-on' | 'conflict' | 'other-form'
}

/**
 * Returns the key under which a worksheet's answers are stored, derived from its set of fields. The fields depend on
 * the played round: attempts that produce the same fields share their answers, and other attempts get their own, so
 * playing again never loses answers.
 */
const formKey = ({ sheet, given: sheetData }: SheetWork): string =>
  `${sheet} ${checksumHex(JSON.stringify(sheetOf(sheet).blank(sheetData)))}`

/** Returns a checksum of a worksheet's answers that does not depend on field order. */
const checksumAnswers = (work: SheetWork): string =>
  checksumHex(JSON.stringify((parseWorkForSheet(work, work.sheet) ?? work).answers))

/** Fills in `blank`, the worksheet of the selected attempt. */
export function resolveSheet(blank: SheetWork, remote: SheetWork | null, stored: StoredHomework): HomeworkSheet {
  const text = stored.answers[formKey(blank)]
  const local = text === undefined ? null : withAnswers(blank, text)
  if (remote === null) return { work: local ?? blank, remote, relation: 'based-on' }
  const isReplaceable = stored.replaceable[blank.sheet]?.includes(checksumAnswers(remote)) === true
  const fitted = formKey(remote) === formKey(blank) ? { ...blank, answers: remote.answers } : null
  const isUnedited = local === null || checksumAnswers(local) === stored.handedIn[blank.sheet]
  if (fitted === null)
    return {
      work: local ?? blank,
      remote,
      relation: isReplaceable || text === undefined || text === '' ? 'other-form' : 'conflict',
    }
  if (local === null || (isUnedited && !isReplaceable)) return { work: fitted, remote, relation: 'based-on' }
  const isBased = isReplaceable || checksumAnswers(local) === checksumAnswers(remote)
  return { work: local, remote, relation: isBased ? 'based-on' : 'conflict' }
}

/** Returns the change that lets this browser's answers replace those of `work` on the server. */
function allowReplacing({ replaceable }: StoredHomework, work: SheetWork): Pick<StoredHomework, 'replaceable'> {
  return {
    replaceable: { ...replaceable, [work.sheet]: [...new Set(replaceable[work.sheet]).add(checksumAnswers(work))] },
  }
}

/** Returns the change that records an edit. The edit is based on the server's version, unless there is a conflict. */
export function recordEdit(stored: StoredHomework, sheet: HomeworkSheet, work: SheetWork): Partial<StoredHomework> {
  return {
    answers: { ...stored.answers, [formKey(work)]: serializeAnswers(work) },
    ...(sheet.remote !== null && sheet.relation !== 'conflict' && allowReplacing(stored, sheet.remote)),
  }
}

/** Returns the change that ends a conflict in favour of one version. */
export function recordChoice(
  stored: StoredHomework,
  { work, remote }: HomeworkSheet,
  which: 'own' | 'rival',
): Partial<StoredHomework> {
  if (remote === null) return {}
  if (which === 'own') return allowReplacing(stored, remote)
  return { answers: Object.fromEntries(Object.entries(stored.answers).filter(([form]) => form !== formKey(work))) }
}

/** Returns the change that records that the server has accepted `work`. */
function recordHandIn({ replaceable, handedIn }: StoredHomework, work: SheetWork): Partial<StoredHomework> {
  const checksum = checksumAnswers(work)
  return {
    replaceable: { ...replaceable, [work.sheet]: [checksum] },
    handedIn: { ...handedIn, [work.sheet]: checksum },
  }
}

// Hands in a student's homework: one piece for the round and one for each worksheet.

/** Returns whether handing in would send the selected attempt. An unchanged round keeps its time, so it is not sent. */
export function isRoundChanged({ selectedAttempt, submittedAttempt }: Homework): boolean {
  return selectedAttempt.value !== null && selectedAttempt.value.code !== submittedAttempt.value?.code
}

/** Returns whether handing in would send this worksheet. Another attempt's data alone is no change by the student. */
export function isSheetChanged(homework: Homework, work: SheetWork): boolean {
  if (isBlank(work)) return false
  const remote = homework.remoteSheet(work.sheet)
  if (remote === null || homework.piece(sheetItemOf(homework.task.exercise, work.sheet))?.hasDraft === true) return true
  return formKey(remote) !== formKey(work) || checksumAnswers(remote) !== checksumAnswers(work)
}

/** `outdated`: the server has something that the page had not shown. It shows it now, and nothing was overwritten. */
type SubmitResult = { is: 'submitted' | 'outdated' } | { is: 'failed'; reason: string }

/** Submits the selected attempt and the non-blank worksheets, where they differ from the server's. Safe to retry. */
export async function submitHomework(homework: Homework, sheets: readonly SheetWork[]): Promise<SubmitResult> {
  const { exercise } = homework.task
  const attempt = homework.selectedAttempt.peek()
  const { answers } = homework.stored.peek()
  const shownRound = homework.submittedAttempt.peek()?.code
  const shownSheets = sheets.map(({ sheet }) => homework.remoteSheet(sheet))
  const seat = await homework.ensureSeat()
  if (!seat.ok) return { is: 'failed', reason: seat.reason }
  const loaded = await homework.refresh()
  if (!loaded.ok) return { is: 'failed', reason: loaded.reason }

  // A version that this browser sent itself is not a conflict, even if the response was lost.
  const hasUnseenRound = ![shownRound, attempt?.code].includes(homework.submittedAttempt.peek()?.code)
  const hasUnseenSheet = sheets.some(({ sheet }, index) => {
    const remote = homework.remoteSheet(sheet)
    const shown = shownSheets[index]
    const known = [shown && checksumAnswers(shown), ...(homework.stored.peek().replaceable[sheet] ?? [])]
    return remote !== null && !known.includes(checksumAnswers(remote))
  })
  if (hasUnseenRound || hasUnseenSheet) return { is: 'outdated' }

  const access = { code: homework.code, key: seat.value.token }
  const baseOf = (item: WorkItem): number => homework.piece(item)?.revision ?? 0
  const writes: { item: WorkItem; base: number; content: Json; work?: SheetWork }[] = sheets
    .filter(work => isSheetChanged(homework, work))
    .map(work => {
      const item = sheetItemOf(exercise, work.sheet)
      // The worksheet schemas guarantee plain JSON.
      return { item, base: baseOf(item), content: { ...work } as Json, work }
    })
  const roundItem = roundItemOf(exercise)
  if (attempt !== null && attempt.code !== homework.submittedAttempt.peek()?.code)
    writes.unshift({ item: roundItem, base: baseOf(roundItem), content: attempt.code })
  for (const { item, base, content, work } of writes) {
    if (work !== undefined) homework.save(allowReplacing(homework.stored.peek(), work))
    const result = await createPieceWriter(access, item, base).submit(content)
    if (!result.ok) return { is: 'failed', reason: result.reason }
    homework.setPiece({ content, ...result.value.piece })
    if (result.value.outcome === 'newer') return { is: 'outdated' }
    if (work !== undefined) homework.save(recordHandIn(homework.stored.peek(), work))
  }
  // The student may have typed on in the meantime.
  homework.save({ isSent: JSON.stringify(homework.stored.peek().answers) === JSON.stringify(answers) })
  return { is: 'submitted' }
}
