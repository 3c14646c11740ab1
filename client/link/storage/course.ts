// Stores the missions that were practised in this browser.

import type { RoundResult } from '#shared/sim/model/results.ts'
import { tryOr } from './safe-storage.ts'
import { STAGES } from '#shared/sim/model/types.ts'
import type { Stage } from '#shared/sim/model/types.ts'

const practisedKey = 'netsplit-played'

/** The most stars in each stage of a mission. A stage is absent until one of its rounds has been played to the end. */
export type StageStars = { [S in Stage]?: RoundResult['stars'] }

/**
 * Returns the missions with a finished practice round in this browser, by id. Each is stored as its id and the stars of
 * its stages in order, such as `election:3::1`.
 */
export function loadPractisedMissions(): Map<string, StageStars> {
  const entries = tryOr(() => localStorage.getItem(practisedKey), null)?.split(' ') ?? []
  return new Map(
    entries.map(entry => {
      const [id = '', ...digits] = entry.split(':')
      const best: StageStars = {}
      for (const [index, stage] of STAGES.entries()) {
        const stars = ([0, 1, 2, 3] as const).find(count => String(count) === digits[index])
        if (stars !== undefined) best[stage] = stars
      }
      return [id, best]
    }),
  )
}

/** Records a finished practice round. `stars` replaces only a lower number. */
export function addPractisedMission(id: string, stage: Stage, stars: RoundResult['stars'] | null): void {
  const practised = loadPractisedMissions()
  const before = practised.get(id) ?? {}
  practised.set(id, stars !== null && stars >= (before[stage] ?? 0) ? { ...before, [stage]: stars } : before)
  const entries = [...practised].map(([mission, best]) => [mission, ...STAGES.map(each => best[each] ?? '')].join(':'))
  tryOr(() => localStorage.setItem(practisedKey, entries.join(' ')), undefined)
}
