import { signal } from '@preact/signals'
import { missions } from '#shared/missions/registry.ts'
import type { Scenario } from '#shared/sim/model/scenario.ts'
import { language } from '../texts/language.ts'

/**
 * The missions, in the words of the page's language. Each is loaded when a page needs it.
 */

const loaded = signal<{ readonly [id: string]: Scenario }>({})
const loading = new Map<string, Promise<Scenario | null>>()

async function load(id: string): Promise<Scenario | null> {
  const mission = Object.hasOwn(missions, id) ? missions[id] : undefined
  if (mission === undefined) return null
  const scenario = await mission[language]()
  loaded.value = { ...loaded.value, [id]: scenario }
  return scenario
}

/**
 * Loads a mission; null for one that nobody here knows. Rejects when the network fails, and may be asked again then.
 */
export function loadMission(id: string): Promise<Scenario | null> {
  const begun = loading.get(id) ?? load(id)
  loading.set(id, begun)
  begun.catch(() => loading.delete(id))
  return begun
}

/** A mission, as soon as it is loaded: whoever draws with it is drawn anew then. */
export function missionNow(id: string): Scenario | null {
  const known = Object.hasOwn(loaded.value, id) ? (loaded.value[id] ?? null) : null
  if (known === null)
    loadMission(id).catch(() => {
      /* The page says that the network is lost. */
    })
  return known
}

/** After this long, in ms, a mission that could not be loaded is tried again. */
const loadAgainMs = 1_000
const insist = (id: string): Promise<unknown> =>
  loadMission(id).catch(() =>
    new Promise(done => {
      setTimeout(done, loadAgainMs)
    }).then(() => insist(id)),
  )

/** What to wait for until a mission is loaded, which never rejects; null when it is here. */
export const missionToCome = (id: string): Promise<unknown> | null => (missionNow(id) === null ? insist(id) : null)

/** Loads all of them, in the order of the registry. */
export async function loadAll(): Promise<{ readonly [id: string]: Scenario }> {
  const all = await Promise.all(Object.keys(missions).map(async id => [id, await loadMission(id)] as const))
  return Object.fromEntries(all.flatMap(([id, scenario]) => (scenario === null ? [] : [[id, scenario]])))
}
