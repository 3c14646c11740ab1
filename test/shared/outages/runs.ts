// Plays the outages on bots, and returns what their points measure.

import { playAhead } from '#server/demo/seed-search.ts'
import { botSetupOfOutage } from '#shared/classroom/bot-setup.ts'
import { missions } from '#shared/missions/index.ts'
import type { Outage, OutageVersion } from '#shared/outages/index.ts'

/** Plays the whole run of the page `/bots`. */
export function measureBots(outage: Outage, version: OutageVersion, seed = outage.seed): number {
  const facts = [...playAhead(botSetupOfOutage(outage, version), seed)].flat()
  return outage.point.measure(facts, missions[outage.missionId]!)
}
