import { z } from 'zod'
import { CRASH_QUESTIONS_FROM } from '#shared/seat/prediction.ts'
import { encodeLine, inputsOf } from '#shared/recording/format.ts'
import type { Recording } from '#shared/recording/format.ts'
import type { SimMs } from '#shared/sim/model/types.ts'

/** A moment of a round that somebody marked. `own`: in this browser; the others stand in the recording. */
export interface Bookmark {
  atMs: SimMs
  text: string
  own: boolean
}
/**
 * What the class was asked while the world stood still, and what students of this cluster thought. `surePercent`: how
 * sure they were, on average.
 */
export interface Asked {
  n: number
  atMs: SimMs
  question: string
  answers: readonly { answer: string; count: number; surePercent: number }[]
}

/** No more are kept of a round, and none longer, in characters. */
export const BOOKMARKS_MAX = 100
export const BOOKMARK_CHARS_MAX = 80
/** A second mark this near takes the first one away, in ms. */
const SAME_MS = 500

/** Bookmarks that stand in the recording: set by the instructor while it was played, or saved with it. */
export const recordedBookmarks = (recording: Pick<Recording, 'entries'>): Bookmark[] =>
  inputsOf(recording).flatMap(input =>
    input.kind === 'bookmark' ? [{ atMs: input.atMs, text: input.text, own: false }] : [],
  )

/**
 * The questions of a recording in order, with their answers; of a student who answered again, the last one. Nobody is
 * named.
 */
export function askedIn(recording: Recording): Asked[] {
  const questions = new Map<
    number,
    { atMs: SimMs; question: string; given: Map<number, { answer: string; confidence: number }> }
  >()
  for (const input of inputsOf(recording)) {
    if (input.kind !== 'prediction' || input.n >= CRASH_QUESTIONS_FROM) continue
    const asked = questions.get(input.n) ?? {
      atMs: input.atMs,
      question: input.question,
      given: new Map<number, { answer: string; confidence: number }>(),
    }
    asked.given.set(input.seat, { answer: input.answer, confidence: input.confidence })
    questions.set(input.n, asked)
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

/**
 * All marks in order of time. Of several at one moment the last counts, and this browser's own more than one of the
 * recording.
 */
export function allBookmarks(recorded: readonly Bookmark[], own: readonly Bookmark[]): Bookmark[] {
  return [...new Map([...recorded, ...own].map(mark => [mark.atMs, mark])).values()].toSorted((a, b) => a.atMs - b.atMs)
}

/**
 * The own marks with another note at this one. A mark of the recording stays as it is: an own one takes its place. Null
 * where there is no room.
 */
export function notedBookmark(own: readonly Bookmark[], mark: Bookmark, text: string): Bookmark[] | null {
  if (mark.own) return own.map(one => (one.atMs === mark.atMs ? { ...one, text } : one))
  return own.length >= BOOKMARKS_MAX
    ? null
    : [...own, { atMs: mark.atMs, text, own: true }].toSorted((a, b) => a.atMs - b.atMs)
}

/**
 * The text of a recording with own marks written into it, as inputs of their own, which make no facts and leave every
 * digest. All other lines stay as they are, those of a damaged recording too. `entries`: those that were read from the
 * text.
 */
export function withBookmarks(text: string, { entries }: Pick<Recording, 'entries'>, own: readonly Bookmark[]): string {
  const recorded = recordedBookmarks({ entries })
  const added = own.filter(mark => !recorded.some(({ atMs, text: note }) => atMs === mark.atMs && note === mark.text))
  if (added.length === 0) return text
  const lines = text.split('\n')
  // From the last to the first: no line moves before it was found. The header stands above the entries.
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

/** The marks with one more at a time, or without the one that is there. Null where there is no room. */
export function toggledBookmark(marks: readonly Bookmark[], atMs: SimMs): Bookmark[] | null {
  const there = marks.find(mark => Math.abs(mark.atMs - atMs) <= SAME_MS)
  if (there !== undefined) return marks.filter(mark => mark !== there)
  if (marks.length >= BOOKMARKS_MAX) return null
  return [...marks, { atMs, text: '', own: true }].toSorted((a, b) => a.atMs - b.atMs)
}

/** The next moment after a time, or the last one before it; null beyond the ends. */
export function momentBeside(times: readonly SimMs[], nowMs: SimMs, by: 1 | -1): SimMs | null {
  return (
    (by === 1
      ? times.filter(ms => ms > nowMs + 1).toSorted((a, b) => a - b)[0]
      : times.filter(ms => ms < nowMs - 1).toSorted((a, b) => b - a)[0]) ?? null
  )
}

/** What of a browser's storage is used. */
export type Keeping = Pick<Storage, 'getItem' | 'setItem'>
const keyOf = (digest: string): string => `netsplit-bookmarks-${digest}`
const kept = z.array(z.object({ atMs: z.number().min(0), text: z.string().max(BOOKMARK_CHARS_MAX) })).max(BOOKMARKS_MAX)

/**
 * The own bookmarks of the round with this digest; none where the browser keeps nothing, or something else stands
 * there.
 */
export function keptBookmarks(digest: string, storage: Keeping): Bookmark[] {
  try {
    return kept
      .parse(JSON.parse(storage.getItem(keyOf(digest)) ?? '[]'))
      .map(({ atMs, text }) => ({ atMs, text, own: true }))
  } catch {
    return []
  }
}

/** Keeps them. False where the browser refuses. */
export function keepBookmarks(digest: string, marks: readonly Bookmark[], storage: Keeping): boolean {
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
