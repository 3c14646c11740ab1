import { missions } from '#shared/missions/index.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { textsIn as kitTextsIn } from '#text/missions/kit'

async function loadInSpanish(id: string): Promise<Mission> {
  const { createMission } = await import(`#shared/missions/${id}/index.ts`)
  const { textsIn } = await import(`#text/missions/${id}`)
  return createMission(textsIn('es'), kitTextsIn('es'))
}

/** All missions in Spanish. */
export const spanishMissions: { readonly [id: string]: Mission } = Object.fromEntries(
  await Promise.all(Object.keys(missions).map(async id => [id, await loadInSpanish(id)])),
)

export const missionsIn = { en: missions, es: spanishMissions }
