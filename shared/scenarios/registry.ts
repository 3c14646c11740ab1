import type { Scenario } from '../sim/model/scenario.ts'

/** A mission in the words of each language, loaded when it is asked for. */
export interface Mission {
  en(): Promise<Scenario>
  es(): Promise<Scenario>
}

/** A mission's own types are known inside its folder only. Its Spanish words must be those that it asks for. */
const mission = <Words>(
  load: () => Promise<{ mission: unknown; missionIn(words: Words): unknown }>,
  words: () => Promise<{ spanish: Words }>,
): Mission => ({
  en: async () => (await load()).mission as Scenario,
  async es() {
    const [{ missionIn }, { spanish }] = await Promise.all([load(), words()])
    return missionIn(spanish) as Scenario
  },
})

/**
 * All missions, in the order of the lesson, each loaded when it is asked for: a student's page takes the one that it
 * plays, in its own language. A mission is one folder and one line here.
 */
export const missions: { readonly [id: string]: Mission } = {
  heartbeat: mission(
    () => import('./heartbeat/index.ts'),
    () => import('./heartbeat/words/es.ts'),
  ),
  'logical-clocks': mission(
    () => import('./logical-clocks/index.ts'),
    () => import('./logical-clocks/words/es.ts'),
  ),
  'quorum-store': mission(
    () => import('./quorum-store/index.ts'),
    () => import('./quorum-store/words/es.ts'),
  ),
  election: mission(
    () => import('./election/index.ts'),
    () => import('./election/words/es.ts'),
  ),
  cap: mission(
    () => import('./cap/index.ts'),
    () => import('./cap/words/es.ts'),
  ),
}
