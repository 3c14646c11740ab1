// The address that opens one of a class's lessons in the editor.

import { replaceUrl } from '../storage/history-entry.ts'
import { pathTo } from './paths.ts'

const PARAM = 'lesson'

export const lessonPath = (classCode: string, title: string): string =>
  pathTo(`/instructor?${new URLSearchParams({ [PARAM]: title })}#${classCode}`)

/** Returns the lesson title in the URL, if any, and removes it, so that a reload does not open the editor again. */
export function takeLessonTitleFromUrl(): string | null {
  const url = new URL(location.href)
  const title = url.searchParams.get(PARAM)
  if (title === null) return null
  url.searchParams.delete(PARAM)
  replaceUrl(url)
  return title
}
