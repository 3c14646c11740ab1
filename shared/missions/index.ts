import type { Mission } from '../sim/model/mission.ts'
import { missionRegistry, courseEntries } from './registry.ts'

/** All missions in English, loaded eagerly, in the order of the registry. */
export const missions: { readonly [id: string]: Mission } = Object.fromEntries(
  await Promise.all(Object.entries(missionRegistry).map(async ([id, mission]) => [id, await mission.en()])),
)

/** The id of the course's first mission, which is the default for a new class. */
export const FIRST_MISSION_ID = courseEntries[0]?.id ?? ''
