import { meanConfidence } from '#shared/classroom/questions/confidence.ts'
import { z } from 'zod'
import { encodeLine, inputsOf } from '#shared/recording/format.ts'
import type { Recording } from '#shared/recording/format.ts'
import type { SimMs } from '#shared/sim/model/types.ts'
import { loadItem, tryOr, writeItem } from '../../storage/safe-storage.ts'
import { groupBy } from '#shared/util/group-by.ts'

/** A bookmarked time in a round. `isLocal`: stored in this browser instead of in the recording. */
export interface Bookmark {
  atMs: SimMs
  text: string
  isLocal: boolean
}
/** A question put to the class during a pause, with this cluster's answers and their mean confidence. */
export interface RecordedQuestion {
  n: number
  atMs: SimMs
  question: string
  answers: readonly { answer: string; count: number; confidencePercent: number | null }[]
}

/** Most local bookmarks per round. */
export const BOOKMARKS_MAX = 100
export const BOOKMARK_CHARS_MAX = 80
/** Recordings up to version 1.1 also have questions to one student about their crash, numbered from here. */
const FIRST_CRASH_QUESTION_NUMBER = 1_000
/** Toggling within this distance of a bookmark removes it. */
const TOGGLE_DISTANCE_MS = 500

/** Returns the bookmarks in the recording: set by the instructor during the round, or embedded on saving. */
export const recordedBookmarks = (recording: Pick<Recording, 'entries'>): Bookmark[] =>
  inputsOf(recording).flatMap(input =>
    input.kind === 'bookmark' ? [{ atMs: input.atMs, text: input.text, isLocal: false }] : [],
  )

/** Returns a recording's questions in time order, with anonymous answer counts. Only a student's last answer counts. */
export function recordedQuestions(recording: Recording): RecordedQuestion[] {
  const predictions = inputsOf(recording).filter(input => input.kind === 'prediction')
  const questions = [...groupBy(predictions, ({ n }) => n)].flatMap(([n, inputs]) => {
    const [first] = inputs
    if (first === undefined || n >= FIRST_CRASH_QUESTION_NUMBER) return []
    const latestBySeat = new Map(inputs.map(input => [input.seat, input]))
    const answers = [...groupBy(latestBySeat.values(), ({ answer }) => answer)]
      .map(([answer, votes]) => ({
        answer,
        count: votes.length,
        confidencePercent: meanConfidence(votes.map(({ confidence }) => confidence)),
      }))
      .toSorted((a, b) => b.count - a.count || a.answer.localeCompare(b.answer))
    return { n, atMs: first.atMs, question: first.question, answers }
  })
  return questions.toSorted((a, b) => a.atMs - b.atMs)
}

/** Merges bookmarks in time order. At equal times the last wins, and a local one wins over a recorded one. */
export function mergeBookmarks(recorded: readonly Bookmark[], local: readonly Bookmark[]): Bookmark[] {
  return [...new Map([...recorded, ...local].map(bookmark => [bookmark.atMs, bookmark])).values()].toSorted(
    (a, b) => a.atMs - b.atMs,
  )
}

/**
 * Returns the local bookmarks with the text of `bookmark` changed. A recorded bookmark is shadowed by a new local one.
 * Returns null if that would exceed the limit.
 */
export function setBookmarkText(local: readonly Bookmark[], bookmark: Bookmark, text: string): Bookmark[] | null {
  if (bookmark.isLocal) return local.map(item => (item.atMs === bookmark.atMs ? { ...item, text } : item))
  return local.length >= BOOKMARKS_MAX
    ? null
    : [...local, { atMs: bookmark.atMs, text, isLocal: true }].toSorted((a, b) => a.atMs - b.atMs)
}

/**
 * Inserts local bookmarks into the text of a recording. They are inputs that produce no facts, so digests stay valid.
 * All other lines are preserved, even in a damaged recording. `entries` must have been parsed from `text`.
 */
export function embedBookmarks(
  text: string,
  { entries }: Pick<Recording, 'entries'>,
  local: readonly Bookmark[],
): string {
  const recorded = recordedBookmarks({ entries })
  const added = local.filter(
    bookmark => !recorded.some(({ atMs, text: note }) => atMs === bookmark.atMs && note === bookmark.text),
  )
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
export function toggleBookmark(bookmarks: readonly Bookmark[], atMs: SimMs): Bookmark[] | null {
  const existing = bookmarks.find(bookmark => Math.abs(bookmark.atMs - atMs) <= TOGGLE_DISTANCE_MS)
  if (existing !== undefined) return bookmarks.filter(bookmark => bookmark !== existing)
  if (bookmarks.length >= BOOKMARKS_MAX) return null
  return [...bookmarks, { atMs, text: '', isLocal: true }].toSorted((a, b) => a.atMs - b.atMs)
}

/** Returns the nearest time after or before `nowMs`, or null if there is none. */
export function adjacentTime(times: readonly SimMs[], nowMs: SimMs, direction: 1 | -1): SimMs | null {
  return (
    (direction === 1
      ? times.filter(ms => ms > nowMs + 1).toSorted((a, b) => a - b)[0]
      : times.filter(ms => ms < nowMs - 1).toSorted((a, b) => b - a)[0]) ?? null
  )
}

const storageKey = (digest: string): string => `netsplit-bookmarks-${digest}`
const storedBookmarksSchema = z
  .array(z.object({ atMs: z.number().min(0), text: z.string().max(BOOKMARK_CHARS_MAX) }))
  .max(BOOKMARKS_MAX)

/** Loads the local bookmarks of the round with this digest. Returns none if storage is unavailable or invalid. */
export function loadBookmarks(digest: string): Bookmark[] {
  const stored = tryOr(() => storedBookmarksSchema.parse(JSON.parse(loadItem(storageKey(digest)) ?? '[]')), [])
  return stored.map(({ atMs, text }) => ({ atMs, text, isLocal: true }))
}

/** Saves the local bookmarks. Returns false if the browser refuses. */
export function saveBookmarks(digest: string, bookmarks: readonly Bookmark[]): boolean {
  const stored = bookmarks.map(({ atMs, text }) => ({ atMs, text: text.slice(0, BOOKMARK_CHARS_MAX) }))
  return writeItem(storageKey(digest), JSON.stringify(stored))
}
