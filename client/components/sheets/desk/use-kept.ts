import { useEffect } from 'preact/hooks'
import type { SheetSync } from '../../../model/sheets/keeper.ts'

/** How often a submitted worksheet in a visible tab polls for its grade. */
const GRADE_POLL_INTERVAL_MS = 30_000

/** Saves the worksheet when the page is hidden, and refreshes it when the page becomes visible. */
export function useSheetSync(store: SheetSync): void {
  useEffect(() => {
    const controller = new AbortController()
    const { signal } = controller
    const stopWatching = store.watchTabs()
    const timer = setInterval(() => {
      if (!document.hidden && store.summary.value?.handed) void store.refresh()
    }, GRADE_POLL_INTERVAL_MS)
    document.addEventListener('visibilitychange', () => void (document.hidden ? store.save() : store.refresh()), {
      signal,
    })
    addEventListener('online', () => void store.save(), { signal })
    addEventListener(
      'beforeunload',
      event => {
        const isSafe = !store.isDirty.value || store.isInBrowser.value
        if (!isSafe || store.submitState.value === 'on-its-way') event.preventDefault()
      },
      { signal },
    )
    return () => {
      controller.abort()
      stopWatching()
      clearInterval(timer)
      void store.save()
    }
  }, [store])
}
