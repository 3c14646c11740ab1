// Combines a homework worksheet's answers in this browser with those on the server. The page shows the server's unless
// they were edited here, and asks the student when both have changed.

import { serializeAnswers, withAnswers } from '#shared/lesson/homework/sheets.ts'
import { sheetOf } from '#shared/lesson/sheets/registry.ts'
import type { SheetWork } from '#shared/lesson/sheets/sheet-work.ts'
import { checksumHex } from '#shared/sim/engine/hash.ts'
import { parseWorkForSheet } from '../../model/sheets/draft.ts'
import type { StoredHomework } from './storage.ts'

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
export const checksumAnswers = (work: SheetWork): string =>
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
export function allowReplacing({ replaceable }: StoredHomework, work: SheetWork): Pick<StoredHomework, 'replaceable'> {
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
export function recordHandIn({ replaceable, handedIn }: StoredHomework, work: SheetWork): Partial<StoredHomework> {
  const checksum = checksumAnswers(work)
  return {
    replaceable: { ...replaceable, [work.sheet]: [checksum] },
    handedIn: { ...handedIn, [work.sheet]: checksum },
  }
}
