import { useEffect, useState } from 'preact/hooks'
import { signal } from '@preact/signals'
import type * as InClass from './in-class.tsx'
import type { Mission } from '#shared/sim/model/mission.ts'
import { preload } from '../../loader/lazy-import.ts'

/** The debrief needs the whole simulation, which is not in the class page's initial bundle. */
const debriefModule = signal<typeof InClass | null>(null)

async function load(): Promise<void> {
  debriefModule.value = await import('./in-class.tsx')
}

/** Loads the debrief module. Returns null until it arrives. */
export function useDebriefModule(): typeof InClass | 'failed' | null {
  const [hasFailed, setFailed] = useState(false)
  useEffect(() => {
    load().catch(() => setFailed(true))
  }, [])
  return debriefModule.value ?? (hasFailed ? 'failed' : null)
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
