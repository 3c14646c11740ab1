import { missions } from '#shared/missions/registry.ts'
import type { Scenario } from '#shared/sim/model/scenario.ts'

/** All missions in Spanish. */
export const inSpanish: { readonly [id: string]: Scenario } = Object.fromEntries(
  await Promise.all(Object.entries(missions).map(async ([id, mission]) => [id, await mission.es()])),
)
