// A stylesheet that fails to load is never requested again, so it is bundled with the page.
import '../../../components/stage/cluster-map.css'
import { useEffect } from 'preact/hooks'
import { signal } from '@preact/signals'
import type * as InClass from './in-class.tsx'
import type { Mission } from '#shared/sim/model/mission.ts'
import { preload } from '../../../link/page/auto-reload.ts'

/** The debrief needs the whole simulation, which is not in the class page's initial bundle. */
const debriefModule = signal<typeof InClass | null>(null)

async function load(): Promise<void> {
  debriefModule.value = await import('./in-class.tsx')
}

/** Returns the debrief module, or null while it loads. A component that calls this re-renders when it arrives. */
export function getDebriefModule(): typeof InClass | null {
  // On failure, the page already reports the lost connection, and the debrief renders without its summary.
  if (debriefModule.value === null) load().catch(() => undefined)
  return debriefModule.value
}

/**
 * Preloads and warms up the debrief during a round; pass null otherwise. A random delay lets the stage load first and
 * spreads the students' requests.
 */
export function usePreloadDebrief(mission: Mission | null): void {
  const module = debriefModule.value
  useEffect(() => {
    if (mission === null) return
    const timer = setTimeout(() => void preload(load), 5_000 + Math.random() * 10_000)
    const controller = new AbortController()
    // Rejects if the round ends first.
    module?.warmUpDebrief(mission, controller.signal).catch(() => undefined)
    return () => {
      clearTimeout(timer)
      controller.abort()
    }
  }, [mission, module])
}
