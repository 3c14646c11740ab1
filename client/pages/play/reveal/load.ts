// A stylesheet that fails to load is never requested again, so it is bundled with the page.
import '../../../components/stage/true-map.css'
import { useEffect } from 'preact/hooks'
import { signal } from '@preact/signals'
import type * as InClass from './in-class.tsx'
import type { Mission } from '#shared/sim/model/scenario.ts'
import { loadAhead } from '../../../link/page/updates.ts'

/** The debrief needs the whole simulation, which is not in the class page's initial bundle. */
const loaded = signal<typeof InClass | null>(null)

async function load(): Promise<void> {
  loaded.value = await import('./in-class.tsx')
}

/** Returns the debrief module, or null while it loads. A component that calls this re-renders when it arrives. */
export function getDebriefModule(): typeof InClass | null {
  // On failure, the page already reports the lost connection, and the debrief renders without its summary.
  if (loaded.value === null) load().catch(() => undefined)
  return loaded.value
}

/**
 * Preloads and warms up the debrief during a round; pass null otherwise. A random delay lets the stage load first and
 * spreads the students' requests.
 */
export function usePreloadDebrief(mission: Mission | null): void {
  const parts = loaded.value
  useEffect(() => {
    if (mission === null) return
    const timer = setTimeout(() => void loadAhead(load), 5_000 + Math.random() * 10_000)
    const mine = new AbortController()
    // Rejects if the round ends first.
    parts?.warmUp(mission, mine.signal).catch(() => undefined)
    return () => {
      clearTimeout(timer)
      mine.abort()
    }
  }, [mission, parts])
}
