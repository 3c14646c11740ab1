import type { Mission } from '../sim/model/mission.ts'
import { missionRegistry, courseStops } from './registry.ts'

/** All missions, loaded, in the order of the registry. */
export const missions: { readonly [id: string]: Mission } = Object.fromEntries(
  await Promise.all(Object.entries(missionRegistry).map(async ([id, mission]) => [id, await mission.en()])),
)

/** The mission that a class begins with until its instructor chooses another: the first of the course. */
export const FIRST_MISSION = courseStops[0]?.id ?? ''
