// Stores the unsaved edits of lessons in the browser, one draft for each lesson that was opened in the editor.

import { signal } from '@preact/signals'
import type { Cue, LessonPlan } from '#shared/classroom/lesson/plan.ts'
import { upgradeLessonDraft } from '#shared/sim/model/stored-names.ts'
import { sameJson } from '#shared/util/json.ts'
import { tryOr, writeItem } from './safe-storage.ts'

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

const load = (fallback: readonly LessonDraft[]): readonly LessonDraft[] =>
  tryOr<readonly LessonDraft[]>(
    () => JSON.parse(localStorage.getItem(STORAGE_KEY) ?? '[]').map(upgradeLessonDraft),
    fallback,
  )

/** The drafts, newest first. If storage is unavailable, they last until the page is closed. */
export const lessonDrafts = signal(load([]))

export const findDraft = (base: LessonPlan): LessonDraft | undefined =>
  lessonDrafts.value.find(draft => sameJson(draft.base, base))

function replaceDraft(base: LessonPlan, ...added: LessonDraft[]): boolean {
  // Another tab may have stored the draft of another lesson.
  lessonDrafts.value = [...added, ...load(lessonDrafts.peek()).filter(draft => !sameJson(draft.base, base))]
  return writeItem(STORAGE_KEY, JSON.stringify(lessonDrafts.peek()))
}

/** Stores a draft in place of any with the same base. Returns false if storage is unavailable. */
export const storeDraft = (draft: LessonDraft): boolean => replaceDraft(draft.base, draft)

export const discardDraft = (base: LessonPlan): boolean => replaceDraft(base)
