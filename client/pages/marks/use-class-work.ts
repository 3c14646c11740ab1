import { useCallback, useEffect, useRef, useState } from 'preact/hooks'
import type { ClassWork } from '../../../shared/wire/work.ts'
import { askClassWork } from '../../link/api/work.ts'
import type { Access } from '../../link/api/work.ts'

/** What was handed in appears within so long, in ms. */
const ASK_EVERY_MS = 3_000

/** `work`: null until it is here. `trouble`: why the latest question had no answer; null when it had one. */
interface Known {
  work: ClassWork | null
  trouble: string | null
}

/** The work of a class, kept up to date while the page is seen. Who was told no does not ask again by themselves. */
export function useClassWork(access: Access): Known & { refresh: () => Promise<void> } {
  const [known, setKnown] = useState<Known>({ work: null, trouble: null }),
    asking = useRef({ begun: 0, shown: 0, isRefused: false })
  const refresh = useCallback(async (): Promise<void> => {
    const now = asking.current,
      mine = ++now.begun,
      told = await askClassWork(access)
    // An answer that was overtaken is older than what is shown.
    if (mine < now.shown) return
    now.shown = mine
    now.isRefused = !told.ok && told.passing !== true
    setKnown(({ work }) =>
      told.ok
        ? { work: JSON.stringify(work) === JSON.stringify(told.value) ? work : told.value, trouble: null }
        : { work: told.passing === true ? work : null, trouble: told.reason },
    )
  }, [access])
  useEffect(() => {
    const again = (): void => {
      if (!document.hidden && !asking.current.isRefused) void refresh()
    }
    void refresh()
    const timer = setInterval(again, ASK_EVERY_MS)
    document.addEventListener('visibilitychange', again)
    return () => {
      clearInterval(timer)
      document.removeEventListener('visibilitychange', again)
    }
  }, [refresh])
  return { ...known, refresh }
}
