// A style that was lost on its way is never asked for again, so it comes with the page.
import '../../../components/stage/true-map.css'
import { useEffect } from 'preact/hooks'
import { signal } from '@preact/signals'
import type * as InClass from './in-class.tsx'
import type { Scenario } from '#shared/sim/model/scenario.ts'
import { loadAhead } from '../../../link/page/updates.ts'

/** The reveal needs the whole simulation, which a class's page does not load at first. */
const loaded = signal<typeof InClass | null>(null)

async function load(): Promise<void> {
  loaded.value = await import('./in-class.tsx')
}

/** The reveal's parts, as soon as they are here: whoever draws with them is drawn anew then. */
export function revealParts(): typeof InClass | null {
  // Without them the page says that the network is lost, and the debrief goes on without the picture.
  if (loaded.value === null) load().catch(() => undefined)
  return loaded.value
}

/** Gets the reveal ready while a round runs (else null): after the stage, and not on all laptops at once. */
export function useRevealReady(scenario: Scenario | null): void {
  const parts = loaded.value
  useEffect(() => {
    if (scenario === null) return
    const timer = setTimeout(() => void loadAhead(load), 5_000 + Math.random() * 10_000)
    const mine = new AbortController()
    // It fails when the round ends first.
    parts?.warmUp(scenario, mine.signal).catch(() => undefined)
    return () => {
      clearTimeout(timer)
      mine.abort()
    }
  }, [scenario, parts])
}
