import { useEffect } from 'preact/hooks'
import type { SheetKeeper } from '../../../model/sheets/keeper.ts'

/** How often a submitted worksheet in a visible tab polls for its grade. */
const MARK_EVERY_MS = 30_000

/** Saves the worksheet when the page is hidden, and refreshes it when the page becomes visible. */
export function useSheetSync(keeper: SheetKeeper): void {
  useEffect(() => {
    const listening = new AbortController()
    const { signal } = listening
    const stopWatching = keeper.watchTabs()
    const timer = setInterval(() => {
      if (!document.hidden && keeper.head.value?.handed) void keeper.refresh()
    }, MARK_EVERY_MS)
    document.addEventListener('visibilitychange', () => void (document.hidden ? keeper.save() : keeper.refresh()), {
      signal,
    })
    addEventListener('online', () => void keeper.save(), { signal })
    addEventListener(
      'beforeunload',
      event => {
        const isSafe = !keeper.isAhead.value || keeper.isInBrowser.value
        if (!isSafe || keeper.handIn.value === 'on-its-way') event.preventDefault()
      },
      { signal },
    )
    return () => {
      listening.abort()
      stopWatching()
      clearInterval(timer)
      void keeper.save()
    }
  }, [keeper])
}
