import { z } from 'zod'
import { CRASH_QUESTIONS_FROM } from '#shared/seat/prediction.ts'
import { encodeLine, inputsOf } from '#shared/recording/format.ts'
import type { Recording } from '#shared/recording/format.ts'
import type { SimMs } from '#shared/sim/model/types.ts'

/** A bookmarked time in a round. `isLocal`: stored in this browser instead of in the recording. */
export interface Bookmark {
  atMs: SimMs
  text: string
  own: boolean
}
/** A question put to the class during a pause, with this cluster's answers and their mean confidence. */
export interface RecordedQuestion {
  n: number
  atMs: SimMs
  question: string
  answers: readonly { answer: string; count: number; surePercent: number }[]
}

/** Most local bookmarks per round. */
export const BOOKMARKS_MAX = 100
export const BOOKMARK_CHARS_MAX = 80
/** Toggling within this distance of a bookmark removes it. */
const SAME_MS = 500

/** Returns the bookmarks in the recording: set by the instructor during the round, or embedded on saving. */
export const recordedBookmarks = (recording: Pick<Recording, 'entries'>): Bookmark[] =>
  inputsOf(recording).flatMap(input =>
    input.kind === 'bookmark' ? [{ atMs: input.atMs, text: input.text, own: false }] : [],
  )

/** Returns a recording's questions in time order, with anonymous answer counts. Only a student's last answer counts. */
export function recordedQuestions(recording: Recording): RecordedQuestion[] {
  const questions = new Map<
    number,
    { atMs: SimMs; question: string; given: Map<number, { answer: string; confidence: number }> }
  >()
  for (const input of inputsOf(recording)) {
    if (input.kind !== 'prediction' || input.n >= CRASH_QUESTIONS_FROM) continue
    const entry = questions.get(input.n) ?? {
      atMs: input.atMs,
      question: input.question,
      given: new Map<number, { answer: string; confidence: number }>(),
    }
    entry.given.set(input.seat, { answer: input.answer, confidence: input.confidence })
    questions.set(input.n, entry)
  }
  return [...questions]
    .map(([n, { atMs, question, given }]) => {
      const by = new Map<string, number[]>()
      for (const { answer, confidence } of given.values()) by.set(answer, [...(by.get(answer) ?? []), confidence])
      const answers = [...by].map(([answer, sure]) => ({
        answer,
        count: sure.length,
        surePercent: Math.round(sure.reduce((sum, one) => sum + one, 0) / sure.length),
      }))
      return {
        n,
        atMs,
        question,
        answers: answers.toSorted((a, b) => b.count - a.count || a.answer.localeCompare(b.answer)),
      }
    })
    .toSorted((a, b) => a.atMs - b.atMs)
}

/** Merges bookmarks in time order. At equal times the last wins, and a local one wins over a recorded one. */
export function allBookmarks(recorded: readonly Bookmark[], own: readonly Bookmark[]): Bookmark[] {
  return [...new Map([...recorded, ...own].map(mark => [mark.atMs, mark])).values()].toSorted((a, b) => a.atMs - b.atMs)
}

/**
 * Returns the local bookmarks with the text of `bookmark` changed. A recorded bookmark is shadowed by a new local one.
 * Returns null if that would exceed the limit.
 */
export function notedBookmark(own: readonly Bookmark[], mark: Bookmark, text: string): Bookmark[] | null {
  if (mark.own) return own.map(one => (one.atMs === mark.atMs ? { ...one, text } : one))
  return own.length >= BOOKMARKS_MAX
    ? null
    : [...own, { atMs: mark.atMs, text, own: true }].toSorted((a, b) => a.atMs - b.atMs)
}

/**
 * Inserts local bookmarks into the text of a recording. They are inputs that produce no facts, so digests stay valid.
 * All other lines are preserved, even in a damaged recording. `entries` must have been parsed from `text`.
 */
export function withBookmarks(text: string, { entries }: Pick<Recording, 'entries'>, own: readonly Bookmark[]): string {
  const recorded = recordedBookmarks({ entries })
  const added = own.filter(mark => !recorded.some(({ atMs, text: note }) => atMs === mark.atMs && note === mark.text))
  if (added.length === 0) return text
  const lines = text.split('\n')
  // Insert from last to first, so that earlier indices stay valid. Line 0 is the header.
  for (const { atMs, text: note } of added.toSorted((a, b) => b.atMs - a.atMs)) {
    const later = entries.findIndex(entry => entry.t === 'closed' || (entry.t === 'input' && entry.input.atMs > atMs))
    lines.splice(
      (later < 0 ? entries.length : later) + 1,
      0,
      encodeLine({ t: 'input', input: { kind: 'bookmark', atMs, text: note } }),
    )
  }
  return lines.join('\n')
}

/** Adds a bookmark at `atMs`, or removes the one that is there. Returns null if the limit is reached. */
export function toggledBookmark(marks: readonly Bookmark[], atMs: SimMs): Bookmark[] | null {
  const there = marks.find(mark => Math.abs(mark.atMs - atMs) <= SAME_MS)
  if (there !== undefined) return marks.filter(mark => mark !== there)
  if (marks.length >= BOOKMARKS_MAX) return null
  return [...marks, { atMs, text: '', own: true }].toSorted((a, b) => a.atMs - b.atMs)
}

/** Returns the nearest time after or before `nowMs`, or null if there is none. */
export function momentBeside(times: readonly SimMs[], nowMs: SimMs, by: 1 | -1): SimMs | null {
  return (
    (by === 1
      ? times.filter(ms => ms > nowMs + 1).toSorted((a, b) => a - b)[0]
      : times.filter(ms => ms < nowMs - 1).toSorted((a, b) => b - a)[0]) ?? null
  )
}

export type BookmarkStorage = Pick<Storage, 'getItem' | 'setItem'>
const keyOf = (digest: string): string => `netsplit-bookmarks-${digest}`
const storedBookmarksSchema = z
  .array(z.object({ atMs: z.number().min(0), text: z.string().max(BOOKMARK_CHARS_MAX) }))
  .max(BOOKMARKS_MAX)

/** Loads the local bookmarks of the round with this digest. Returns none if storage is unavailable or invalid. */
export function loadBookmarks(digest: string, storage: BookmarkStorage): Bookmark[] {
  try {
    return storedBookmarksSchema
      .parse(JSON.parse(storage.getItem(keyOf(digest)) ?? '[]'))
      .map(({ atMs, text }) => ({ atMs, text, own: true }))
  } catch {
    return []
  }
}

/** Saves the local bookmarks. Returns false if the browser refuses. */
export function saveBookmarks(digest: string, marks: readonly Bookmark[], storage: BookmarkStorage): boolean {
  try {
    storage.setItem(
      keyOf(digest),
      JSON.stringify(marks.map(({ atMs, text }) => ({ atMs, text: text.slice(0, BOOKMARK_CHARS_MAX) }))),
    )
    return true
  } catch {
    return false
  }
}
