import { useEffect } from 'preact/hooks'
import type { SheetKeeper } from '../../../model/sheets/keeper.ts'

/** A sheet that was handed in, and is looked at, asks for its mark so often, in ms. */
const MARK_EVERY_MS = 30_000

/** Ties a keeper to the life of the page: it saves when the page is hidden, and asks for news when it shows. */
export function useKept(keeper: SheetKeeper): void {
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
