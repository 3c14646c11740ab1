// Loads missions on demand, in the page's language.

import { signal } from '@preact/signals'
import { missionRegistry } from '#shared/missions/registry.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { MissionsById } from '#shared/sim/model/missions-by-id.ts'

/** The ids of all missions, in registry order. */
export const missionIds: readonly string[] = Object.keys(missionRegistry)

const loaded = signal<MissionsById>({})
const loading = new Map<string, Promise<Mission | null>>()

async function load(id: string): Promise<Mission | null> {
  const mission = missionIds.includes(id) ? ((await missionRegistry[id]?.load()) ?? null) : null
  if (mission !== null) loaded.value = { ...loaded.value, [id]: mission }
  return mission
}

/** Loads a mission, or resolves to null for an unknown id. Rejects if its file is missing. */
export function loadMission(id: string): Promise<Mission | null> {
  const pending = loading.get(id) ?? load(id)
  loading.set(id, pending)
  return pending
}

/**
 * Returns a mission if it has loaded. Otherwise starts loading it and returns null. Components that call this re-render
 * when it has loaded.
 */
export function getMissionIfLoaded(id: string): Mission | null {
  const cached = Object.hasOwn(loaded.value, id) ? (loaded.value[id] ?? null) : null
  if (cached === null)
    loadMission(id).catch(() => {
      /* The loader reports the failure. */
    })
  return cached
}

/** Returns whether a mission exists and has yet to arrive. It starts the download, as `getMissionIfLoaded` does. */
export const isMissionLoading = (id: string): boolean => missionIds.includes(id) && getMissionIfLoaded(id) === null

/**
 * Returns a promise that resolves once the mission has loaded, or null if it already has. The promise stays pending if
 * the file is missing, because the loader then reloads the page.
 */
export const waitForMission = (id: string): Promise<unknown> | null =>
  getMissionIfLoaded(id) === null ? loadMission(id).catch(() => new Promise(() => {})) : null

/** Loads the missions with the given ids, in that order. Unknown ids are left out. */
export async function loadMissions(ids: readonly string[]): Promise<MissionsById> {
  const entries = await Promise.all(ids.map(async id => [id, await loadMission(id)] as const))
  return Object.fromEntries(entries.flatMap(([id, mission]) => (mission === null ? [] : [[id, mission]])))
}
