import { describe, expect, test, vi } from 'vitest'
import {
  BOOKMARKS_MAX,
  BOOKMARK_CHARS_MAX,
  mergeBookmarks,
  recordedQuestions,
  saveBookmarks,
  loadBookmarks,
  adjacentTime,
  setBookmarkText,
  recordedBookmarks,
  toggleBookmark,
  embedBookmarks,
} from '#client/model/replay/bookmarks.ts'
import type { Bookmark } from '#client/model/replay/bookmarks.ts'
import { encodeRecording } from '#shared/recording/format.ts'
import type { Recording } from '#shared/recording/format.ts'
import { missions } from '#shared/missions/index.ts'
import type { Input } from '#shared/sim/model/inputs.ts'
import { play } from '../../../shared/analysis/scripted-students.ts'
import { parseReplayable } from '../../../shared/recording/parse-replayable.ts'
import { parseRecording, replay } from '../../../helpers/recordings.ts'

const prediction = (atMs: number, seat: number, n: number, answer: string, confidence: number | null): Input => ({
  kind: 'prediction',
  atMs,
  seat,
  n,
  question: `Question ${n}?`,
  answer,
  confidence,
})
const recordWith = (inputs: readonly Input[]): Recording =>
  play(missions['heartbeat']!, {
    seed: 2,
    level: 'L2',
    strategy: 'idle',
    minutes: 1,
    chaos: false,
    extraInputs: inputs,
  }).recording

function fakeStorage(refuses = false): Pick<Storage, 'getItem' | 'setItem'> & { items: Map<string, string> } {
  const items = new Map<string, string>()
  return {
    items,
    getItem: key => items.get(key) ?? null,
    setItem: (key, value) => {
      if (refuses) throw new Error('quota')
      items.set(key, value)
    },
  }
}

describe('bookmarks and questions', () => {
  test("replays a crash prediction of version 1.1, and does not list it as a class's question", () => {
    const stored = { ...prediction(9_000, 0, 1_000, 'Timeouts', 95), option: 1 }
    const recording = parseReplayable(encodeRecording(recordWith([stored])))!
    expect(recording.entries).toContainEqual({ t: 'input', input: stored })
    expect(replay(recording).digest).toBe(replay(recordWith([])).digest)
    expect(recordedQuestions(recording)).toEqual([])
  })

  test('averages only the confidences that students chose', () => {
    const recording = recordWith([
      prediction(9_000, 0, 1, 'yes', 95),
      prediction(9_000, 1, 1, 'yes', null),
      prediction(9_000, 2, 1, 'no', null),
    ])
    expect(recordedQuestions(recording)[0]?.answers).toEqual([
      { answer: 'yes', count: 2, confidencePercent: 95 },
      { answer: 'no', count: 1, confidencePercent: null },
    ])
  })

  test("lists questions anonymously, with each student's last answer", () => {
    const recording = recordWith([
      prediction(9_000, 0, 1, 'D leads', 90),
      prediction(9_000, 1, 1, 'nobody', 40),
      prediction(9_000, 2, 1, 'D leads', 50),
      prediction(9_000, 1, 1, 'D leads', 70),
      { kind: 'bookmark', atMs: 12_000, text: 'Here' },
      prediction(30_000, 2, 2, 'yes', 100),
    ])
    expect(recordedQuestions(recording)).toEqual([
      { n: 1, atMs: 9_000, question: 'Question 1?', answers: [{ answer: 'D leads', count: 3, confidencePercent: 70 }] },
      { n: 2, atMs: 30_000, question: 'Question 2?', answers: [{ answer: 'yes', count: 1, confidencePercent: 100 }] },
    ])
    expect(recordedBookmarks(recording)).toEqual([{ atMs: 12_000, text: 'Here', isLocal: false }])
    // Questions and bookmarks do not affect the digest.
    expect(replay(recording).digest).toBe(replay(recordWith([])).digest)
    expect([recordedQuestions(recordWith([])), recordedBookmarks(recordWith([]))]).toEqual([[], []])
  })

  test('toggles a bookmark at a nearby time and enforces the limit', () => {
    const once = toggleBookmark([], 5_000)
    expect(once).toEqual([{ atMs: 5_000, text: '', isLocal: true }])
    expect(toggleBookmark(once ?? [], 5_400)).toEqual([])
    expect(toggleBookmark(once ?? [], 4_000)?.map(({ atMs }) => atMs)).toEqual([4_000, 5_000])
    const full: Bookmark[] = Array.from({ length: BOOKMARKS_MAX }, (_, n) => ({
      atMs: n * 2_000,
      text: '',
      isLocal: true,
    }))
    expect(toggleBookmark(full, 999_000)).toBeNull()
    expect(toggleBookmark(full, 2_000)).toHaveLength(BOOKMARKS_MAX - 1)
    expect([
      adjacentTime([5, 90, 40], 40, 1),
      adjacentTime([5, 90, 40], 40, -1),
      adjacentTime([5], 5, 1),
      adjacentTime([], 5, -1),
    ]).toEqual([90, 5, null, null])
  })

  test('stores bookmarks by digest, reports storage failures and ignores invalid data', () => {
    const store = fakeStorage()
    vi.stubGlobal('localStorage', store)
    const bookmarks: Bookmark[] = [{ atMs: 7, text: 'x'.repeat(200), isLocal: true }]
    expect(saveBookmarks('d1', bookmarks)).toBe(true)
    expect(loadBookmarks('d1')).toEqual([{ atMs: 7, text: 'x'.repeat(BOOKMARK_CHARS_MAX), isLocal: true }])
    expect(loadBookmarks('d2')).toEqual([])
    for (const bad of [
      '{',
      '[{"atMs":-1,"text":""}]',
      '{"atMs":1}',
      JSON.stringify(Array.from({ length: BOOKMARKS_MAX + 1 }, () => ({ atMs: 1, text: '' }))),
    ]) {
      store.items.set('netsplit-bookmarks-bad', bad)
      expect(loadBookmarks('bad')).toEqual([])
    }
    vi.stubGlobal('localStorage', fakeStorage(true))
    expect(saveBookmarks('d1', bookmarks)).toBe(false)
  })

  test('embeds local bookmarks in a recording without changing its digests', () => {
    const recording = recordWith([{ kind: 'bookmark', atMs: 12_000, text: '' }, prediction(30_000, 2, 1, 'yes', 100)])
    const text = encodeRecording(recording)
    const { endMs, digest } = replay(recording)
    const local: Bookmark[] = [
      { atMs: 0, text: 'The start', isLocal: true },
      { atMs: 12_000, text: 'Here it begins', isLocal: true },
      { atMs: 30_000, text: '', isLocal: true },
      { atMs: endMs, text: 'The "end"\n', isLocal: true },
    ]
    const parsed = parseRecording(embedBookmarks(text, recording, local))
    if (!parsed.ok) throw new Error(parsed.error)
    const played = replay(parsed.recording, parsed.damage)
    expect([played.damage, played.digestOk, played.digest, played.digestsCompared > 0, played.closed]).toEqual([
      null,
      true,
      digest,
      true,
      true,
    ])
    expect(mergeBookmarks(recordedBookmarks(parsed.recording), [])).toEqual(
      local.map(bookmark => ({ ...bookmark, isLocal: false })),
    )
    expect(embedBookmarks(text, recording, [])).toBe(text)
    // Saving again from the same browser adds no duplicates.
    const again = encodeRecording(parsed.recording)
    expect(embedBookmarks(again, parsed.recording, local)).toBe(again)
    expect(mergeBookmarks(recordedBookmarks(parsed.recording), local)).toEqual(local)
  })

  test('embeds bookmarks before the damage in a damaged recording', () => {
    const recording = recordWith(Array.from({ length: 14 }, (_, n) => prediction(n * 4_000, 0, n + 1, 'yes', 50)))
    const lines = encodeRecording(recording).split('\n')
    const text = [...lines.slice(0, 12), 'x', ...lines.slice(13)].join('\n')
    const damaged = parseRecording(text)
    if (!damaged.ok) throw new Error(damaged.error)
    const saved = embedBookmarks(text, damaged.recording, [{ atMs: 50_000, text: 'Late', isLocal: true }])
    const parsed = parseRecording(saved)
    expect(
      saved
        .split('\n')
        .filter(line => !line.includes('bookmark'))
        .join('\n'),
    ).toBe(text)
    expect(
      parsed.ok && [parsed.damage?.slice(0, 18), recordedBookmarks(parsed.recording).map(bookmark => bookmark.text)],
    ).toEqual(['Line 14 is damaged', ['Late']])
  })

  test('shadows a recorded bookmark with a local one when its text is edited', () => {
    const recorded: Bookmark = { atMs: 5_000, text: '', isLocal: false }
    const local = setBookmarkText([], recorded, 'Who leads?') ?? []
    expect(mergeBookmarks([recorded], local)).toEqual([{ atMs: 5_000, text: 'Who leads?', isLocal: true }])
    expect(setBookmarkText(local, local[0]!, 'Nobody leads')).toEqual([
      { atMs: 5_000, text: 'Nobody leads', isLocal: true },
    ])
    expect(mergeBookmarks([recorded], [])).toEqual([recorded])
    expect(
      setBookmarkText(
        Array.from({ length: BOOKMARKS_MAX }, (_, n) => ({ atMs: n * 2_000 + 1, text: '', isLocal: true })),
        recorded,
        'x',
      ),
    ).toBeNull()
  })
})
