import { signal } from '@preact/signals'
import type * as InClass from './in-class.tsx'

/** The reveal needs the whole simulation, which a class's page does not load at first. */
const loaded = signal<typeof InClass | null>(null)

/** The reveal's parts, as soon as they are here: whoever draws with them is drawn anew then. */
export function revealParts(): typeof InClass | null {
  if (loaded.value === null)
    import('./in-class.tsx').then(
      parts => {
        loaded.value = parts
      },
      () => {
        /* The page says that the network is lost, and the debrief goes on without the picture. */
      },
    )
  return loaded.value
}
