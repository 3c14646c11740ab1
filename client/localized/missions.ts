// Loads missions on demand, in the page's language.

import { signal } from '@preact/signals'
import { missionRegistry } from '#shared/missions/registry.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { language } from '../texts/language.ts'

const loaded = signal<{ readonly [id: string]: Mission }>({})
const loading = new Map<string, Promise<Mission | null>>()

async function load(id: string): Promise<Mission | null> {
  const loaders = Object.hasOwn(missionRegistry, id) ? missionRegistry[id] : undefined
  if (loaders === undefined) return null
  const mission = await loaders[language]()
  loaded.value = { ...loaded.value, [id]: mission }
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

/**
 * Returns a promise that resolves once the mission has loaded, or null if it already has. The promise stays pending if
 * the file is missing, because the loader then reloads the page.
 */
export const waitForMission = (id: string): Promise<unknown> | null =>
  getMissionIfLoaded(id) === null ? loadMission(id).catch(() => new Promise(() => {})) : null

/** Loads all missions, keyed by id in registry order. */
export async function loadAllMissions(): Promise<{ readonly [id: string]: Mission }> {
  const entries = await Promise.all(Object.keys(missionRegistry).map(async id => [id, await loadMission(id)] as const))
  return Object.fromEntries(entries.flatMap(([id, mission]) => (mission === null ? [] : [[id, mission]])))
}
