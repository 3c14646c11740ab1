// Stores the unsaved edits of lessons in the browser, one draft for each lesson that was opened in the editor.

import { signal } from '@preact/signals'
import type { Cue, LessonPlan } from '#shared/classroom/lesson/plan.ts'
import { embedFaults } from '#shared/lesson/plans/upgrade.ts'
import { upgradeLessonDraft } from '#shared/sim/model/stored-names.ts'
import { sameJson } from '#shared/util/json.ts'
import { tryOr, watchStorage, writeItem } from './safe-storage.ts'
import { reportWrite } from './unsaved-work.ts'

/** A cue in a draft. `origin` is its index among all cues of the draft's base, and absent if it is new. */
export type DraftCue = Cue & { origin?: number }

export interface LessonDraft {
  /** The lesson as it was opened. */
  base: LessonPlan
  /** The edited lesson, which may be invalid. Its cues are `DraftCue`s. */
  plan: LessonPlan
  /** The selected cue, or a whole step. */
  selected: { step: number; cue?: number | undefined }
}

const STORAGE_KEY = 'netsplit-lesson-drafts'

function upgrade(stored: unknown): LessonDraft {
  // The cast is safe because only this module writes the entry.
  const { base, plan, selected } = upgradeLessonDraft(stored) as LessonDraft
  return { base: embedFaults(base), plan: embedFaults(plan), selected }
}

const load = (fallback: readonly LessonDraft[]): readonly LessonDraft[] =>
  tryOr<readonly LessonDraft[]>(() => JSON.parse(localStorage.getItem(STORAGE_KEY) ?? '[]').map(upgrade), fallback)

/** The entry as this tab last read it. */
let lastRead = load([])
let isStored = true

/** The drafts of all tabs, newest first. If storage is unavailable, they last until the page is closed. */
export const lessonDrafts = signal(lastRead)

const findIn = (drafts: readonly LessonDraft[], base: LessonPlan): LessonDraft | undefined =>
  drafts.find(draft => sameJson(draft.base, base))

export const findDraft = (base: LessonPlan): LessonDraft | undefined => findIn(lessonDrafts.value, base)

/** Takes over the drafts that another tab has stored or discarded, and keeps those that this one could not store. */
export function followStoredDrafts(): void {
  const [before, stored] = [lastRead, load(lastRead)]
  if (sameJson(before, stored)) return
  lastRead = stored
  const isChanged = ({ base }: LessonDraft): boolean => !sameJson(findIn(before, base), findIn(stored, base))
  lessonDrafts.value = [...stored.filter(isChanged), ...lessonDrafts.peek().filter(draft => !isChanged(draft))]
}
watchStorage(followStoredDrafts)

/** Returns whether some draft exists only in this page's memory. */
export const hasUnstoredDraft = (): boolean => !isStored

function replaceDraft(base: LessonPlan, ...added: LessonDraft[]): void {
  followStoredDrafts()
  const drafts = [...added, ...lessonDrafts.peek().filter(draft => !sameJson(draft.base, base))]
  lessonDrafts.value = drafts
  isStored = writeItem(STORAGE_KEY, JSON.stringify(drafts)) || drafts.length === 0
  lastRead = load(lastRead)
  reportWrite(isStored, { kind: 'lesson' })
}

/** Stores a draft in place of any with the same base. */
export const storeDraft = (draft: LessonDraft): void => replaceDraft(draft.base, draft)

export const discardDraft = (base: LessonPlan): void => replaceDraft(base)
