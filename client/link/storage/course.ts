// Stores the selected course and the missions that were practised in this browser.

import { tryOr } from './safe-storage.ts'

const courseKey = 'netsplit-course'
const practisedKey = 'netsplit-played'

export const loadCourse = (): string | null => tryOr(() => localStorage.getItem(courseKey), null)

export function saveCourse(course: string): void {
  tryOr(() => localStorage.setItem(courseKey, course), undefined)
}

/** Returns the ids of the missions with a finished practice round in this browser. */
export const loadPractisedMissions = (): Set<string> =>
  new Set(tryOr(() => localStorage.getItem(practisedKey), null)?.split(' '))

export function addPractisedMission(id: string): void {
  tryOr(() => localStorage.setItem(practisedKey, [...loadPractisedMissions().add(id)].join(' ')), undefined)
}
