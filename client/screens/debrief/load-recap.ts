import { signal } from '@preact/signals'
import { preload } from '../../link/loader/lazy-import.ts'
import type * as Player from './recap-player.tsx'

/** Null until it has loaded. */
export const recapModule = signal<typeof Player | null>(null)
export const isStageLoaded = signal(false)

/** Loads the recap and its stage. The debrief can do without either, so a failure shows no notice. Never rejects. */
export const preloadRecap = (): Promise<unknown> =>
  Promise.all([
    preload(async () => (recapModule.value = await import('./recap-player.tsx'))),
    preload(async () => {
      await import('../../stage/mount.ts')
      isStageLoaded.value = true
    }),
  ])
