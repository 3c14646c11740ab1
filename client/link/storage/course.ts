import { attempt } from './attempt.ts'

/** Stores the selected course and the missions that were practised in this browser. */

const courseKey = 'netsplit-course'
const practisedKey = 'netsplit-played'

export const keptCourse = (): string | null => attempt(() => localStorage.getItem(courseKey), null)

export function keepCourse(course: string): void {
  attempt(() => localStorage.setItem(courseKey, course), undefined)
}

/** Returns the ids of the missions with a finished practice round in this browser. */
export const keptPractised = (): Set<string> =>
  new Set(attempt(() => localStorage.getItem(practisedKey), null)?.split(' '))

export function keepPractised(id: string): void {
  attempt(() => localStorage.setItem(practisedKey, [...keptPractised().add(id)].join(' ')), undefined)
}
