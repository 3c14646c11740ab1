import { attempt } from './attempt.ts'

/** What this browser remembers of the course: which ready one it follows, and which missions were practised here. */

const courseKey = 'netsplit-course'
const practisedKey = 'netsplit-played'

export const keptCourse = (): string | null => attempt(() => localStorage.getItem(courseKey), null)

export function keepCourse(course: string): void {
  attempt(() => localStorage.setItem(courseKey, course), undefined)
}

/** The ids of the missions of which a practice round was ended here. */
export const keptPractised = (): Set<string> =>
  new Set(attempt(() => localStorage.getItem(practisedKey), null)?.split(' '))

export function keepPractised(id: string): void {
  attempt(() => localStorage.setItem(practisedKey, [...keptPractised().add(id)].join(' ')), undefined)
}
