import { attempt } from './attempt.ts'

/** Stores the selected course and the missions that were practised in this browser. */

const courseKey = 'netsplit-course'
const practisedKey = 'netsplit-played'

export const loadCourse = (): string | null => attempt(() => localStorage.getItem(courseKey), null)

export function saveCourse(course: string): void {
  attempt(() => localStorage.setItem(courseKey, course), undefined)
}

/** Returns the ids of the missions with a finished practice round in this browser. */
export const loadPractisedMissions = (): Set<string> =>
  new Set(attempt(() => localStorage.getItem(practisedKey), null)?.split(' '))

export function addPractisedMission(id: string): void {
  attempt(() => localStorage.setItem(practisedKey, [...loadPractisedMissions().add(id)].join(' ')), undefined)
}
