import type { Place } from './place.ts'
import { missions } from './registry.ts'

/** A mission as a stop on the way through the course. */
export interface Stop extends Place {
  id: string
}

/** The stops of all missions, in the order of their classes. No mission is loaded for it. */
export async function loadCourse(): Promise<Stop[]> {
  const stops = await Promise.all(
    Object.entries(missions).map(async ([id, mission]) => ({ id, ...(await mission.place()) })),
  )
  return stops.toSorted((one, other) => one.classNumber - other.classNumber)
}
