// Reads lessons from files, and from the links and the browser's storage in which version 1.1 saved them.

import type { LessonPlan } from '#shared/classroom/lesson/plan.ts'
import { LESSONS_FILE_BYTES_MAX, parseLessonsFile } from '#shared/lesson/plans/lessons-file.ts'
import type { LessonsParseResult } from '#shared/lesson/plans/lessons-file.ts'
import { parseLessonPlan } from '#shared/lesson/plans/plan-file.ts'
import type { LessonParseResult } from '#shared/lesson/plans/plan-file.ts'
import { decodeText } from '#shared/util/decode-text.ts'
import { loadItem, storeItem } from './safe-storage.ts'
import { decodeFragment } from './packed-fragment.ts'

/** One lesson on each line, newest first. All classes shared them, so an import does not delete them. */
const BROWSER_LESSONS_KEY = 'netsplit-session-plans'
const PREFIX = '#session='

const importedTitlesKey = (code: string): string => `netsplit-imported-lessons-${code}`

const loadLines = (key: string): string[] => loadItem(key)?.split('\n') ?? []

/** Returns the lessons in those texts that this version can parse. */
export const parseLessonPlans = (texts: readonly string[]): LessonPlan[] =>
  texts.map(parseLessonPlan).flatMap(parsed => (parsed.ok ? [parsed.plan] : []))

/** Returns the browser's lessons that a class has yet to import, oldest first. */
export function findBrowserLessons(code: string): LessonPlan[] {
  const imported = loadLines(importedTitlesKey(code))
  return parseLessonPlans(loadLines(BROWSER_LESSONS_KEY))
    .filter(({ title = '' }) => !imported.includes(title))
    .toReversed()
}

/** Records that a class has one of the browser's lessons, so that it is not imported again after a deletion. */
export function markImported(code: string, { title = '' }: LessonPlan): void {
  const key = importedTitlesKey(code)
  storeItem(key, [...loadLines(key), title].join('\n'))
}

/** Parses the plan in a `#session=` fragment. Returns null if the fragment cannot be decoded. Never rejects. */
export async function decodeLessonFragment(hash: string): Promise<LessonParseResult | null> {
  const text = await decodeFragment(PREFIX, hash)
  return text === null ? null : parseLessonPlan(text)
}

/** Parses the lessons in a local file. Returns null if the file cannot be read. Never rejects. */
export async function readLessonsFile(file: Blob): Promise<LessonsParseResult | null> {
  if (file.size > LESSONS_FILE_BYTES_MAX) return { ok: false, error: { code: 'too-many-lessons' } }
  const bytes = await file.arrayBuffer().catch(() => null)
  if (bytes === null) return null
  const text = decodeText(new Uint8Array(bytes))
  return text === null ? { ok: false, error: { code: 'not-text' } } : parseLessonsFile(text)
}
