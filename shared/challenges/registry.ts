import { missionRegistry } from '../missions/registry.ts'
import type { Challenge, ChallengeDefinition } from './challenge.ts'

/** Builds an entry. It hides the challenge's own types. */
const register = (load: () => Promise<{ challenge: unknown }>) => async () =>
  (await load()).challenge as ChallengeDefinition

/** All challenges, by the id of their mission. They are loaded on demand. */
const challengeRegistry: { readonly [missionId: string]: () => Promise<ChallengeDefinition> } = {
  'quorum-store': register(() => import('./quorum-store.ts')),
  heartbeat: register(() => import('./heartbeat.ts')),
  cap: register(() => import('./cap.ts')),
  election: register(() => import('./election.ts')),
  lease: register(() => import('./lease.ts')),
  'exactly-once': register(() => import('./exactly-once.ts')),
  'latency-budget': register(() => import('./latency-budget.ts')),
}

/** The ids of the missions that have a challenge. */
export const challengeIds: readonly string[] = Object.keys(challengeRegistry)

/** Loads a mission's challenge in the page's language. Resolves to null if it has none, or the id is unknown. */
export async function loadChallenge(missionId: string): Promise<Challenge | null> {
  if (!challengeIds.includes(missionId)) return null
  const [definition, mission] = await Promise.all([
    challengeRegistry[missionId]?.(),
    missionRegistry[missionId]?.load(),
  ])
  return definition && mission ? { ...definition, mission } : null
}
