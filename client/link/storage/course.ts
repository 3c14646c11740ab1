// Stores the selected course and the missions that were practised in this browser.

import type { RoundResult } from '#shared/sim/model/results.ts'
import { tryOr } from './safe-storage.ts'

const courseKey = 'netsplit-course'
const practisedKey = 'netsplit-played'

export const loadCourse = (): string | null => tryOr(() => localStorage.getItem(courseKey), null)

export function saveCourse(course: string): void {
  tryOr(() => localStorage.setItem(courseKey, course), undefined)
}

/**
 * Returns the missions with a finished practice round in this browser: the most stars of each by id, or null if no
 * round was played to its end.
 */
export function loadPractisedMissions(): Map<string, RoundResult['stars'] | null> {
  const entries = tryOr(() => localStorage.getItem(practisedKey), null)?.split(' ') ?? []
  return new Map(
    entries.map(entry => {
      const [id = '', digit] = entry.split(':')
      return [id, ([0, 1, 2, 3] as const).find(stars => String(stars) === digit) ?? null]
    }),
  )
}

/** Records a finished practice round. `stars` replaces only a lower number. */
export function addPractisedMission(id: string, stars: RoundResult['stars'] | null): void {
  const practised = loadPractisedMissions()
  if ((stars ?? -1) >= (practised.get(id) ?? -1)) practised.set(id, stars)
  const entries = [...practised].map(([mission, best]) => (best === null ? mission : `${mission}:${best}`))
  tryOr(() => localStorage.setItem(practisedKey, entries.join(' ')), undefined)
}
