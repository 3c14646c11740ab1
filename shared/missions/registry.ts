import type { Mission } from '../sim/model/mission.ts'
import { place as cap } from './cap/place.ts'
import { place as election } from './election/place.ts'
import { place as exactlyOnce } from './exactly-once/place.ts'
import { place as heartbeat } from './heartbeat/place.ts'
import { place as latencyBudget } from './latency-budget/place.ts'
import { place as lease } from './lease/place.ts'
import { place as logicalClocks } from './logical-clocks/place.ts'
import { place as paxos } from './paxos/place.ts'
import { place as quorumStore } from './quorum-store/place.ts'
import { place as replicatedLog } from './replicated-log/place.ts'
import { place as sharding } from './sharding/place.ts'
import type { Place, Stop } from './place.ts'

/** A mission in the words of each language, loaded when it is asked for. Its place in the course is always here. */
export interface MissionEntry {
  en(): Promise<Mission>
  es(): Promise<Mission>
  place: Place
}

/** A mission's own types are known inside its folder only. Its Spanish words must be those that it asks for. */
const register = <Words>(
  load: () => Promise<{ register: unknown; missionIn(words: Words): unknown }>,
  words: () => Promise<{ spanish: Words }>,
  place: Place,
): MissionEntry => ({
  place,
  en: async () => (await load()).register as Mission,
  async es() {
    const [{ missionIn }, { spanish }] = await Promise.all([load(), words()])
    return missionIn(spanish) as Mission
  },
})

/**
 * All missions, each loaded when it is asked for: a student's page takes the one that it plays, in its own language.
 * A mission is one folder and one line here.
 */
export const missionRegistry: { readonly [id: string]: MissionEntry } = {
  heartbeat: register(
    () => import('./heartbeat/index.ts'),
    () => import('./heartbeat/words/es.ts'),
    heartbeat,
  ),
  'logical-clocks': register(
    () => import('./logical-clocks/index.ts'),
    () => import('./logical-clocks/words/es.ts'),
    logicalClocks,
  ),
  'quorum-store': register(
    () => import('./quorum-store/index.ts'),
    () => import('./quorum-store/words/es.ts'),
    quorumStore,
  ),
  election: register(
    () => import('./election/index.ts'),
    () => import('./election/words/es.ts'),
    election,
  ),
  cap: register(
    () => import('./cap/index.ts'),
    () => import('./cap/words/es.ts'),
    cap,
  ),
  sharding: register(
    () => import('./sharding/index.ts'),
    () => import('./sharding/words/es.ts'),
    sharding,
  ),
  lease: register(
    () => import('./lease/index.ts'),
    () => import('./lease/words/es.ts'),
    lease,
  ),
  'exactly-once': register(
    () => import('./exactly-once/index.ts'),
    () => import('./exactly-once/words/es.ts'),
    exactlyOnce,
  ),
  'latency-budget': register(
    () => import('./latency-budget/index.ts'),
    () => import('./latency-budget/words/es.ts'),
    latencyBudget,
  ),
  'replicated-log': register(
    () => import('./replicated-log/index.ts'),
    () => import('./replicated-log/words/es.ts'),
    replicatedLog,
  ),
  paxos: register(
    () => import('./paxos/index.ts'),
    () => import('./paxos/words/es.ts'),
    paxos,
  ),
}

/** All missions as stops of the course, in the order of their classes. */
export const courseStops: readonly Stop[] = Object.entries(missionRegistry)
  .map(([id, { place }]) => ({ id, ...place }))
  .toSorted((one, other) => one.classNumber - other.classNumber)
