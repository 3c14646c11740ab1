import { missionRegistry } from '#shared/missions/registry.ts'
import type { Mission } from '#shared/sim/model/mission.ts'

/** All missions in Spanish. */
export const spanishMissions: { readonly [id: string]: Mission } = Object.fromEntries(
  await Promise.all(Object.entries(missionRegistry).map(async ([id, mission]) => [id, await mission.es()])),
)
