import { useEffect, useRef, useState } from 'preact/hooks'
import type { GradingScale } from '#shared/classroom/grading-scale.ts'
import { DEFAULT_SCALE } from '#shared/lesson/term/homework-levels.ts'
import { saveGradingScale } from '../../../link/api/homework.ts'
import { retryWithBackoff } from '../../../link/api/work.ts'
import type { ClassWorkProps } from '../../../link/api/work.ts'
import { loadCachedScale } from '../../../model/grading/term-cache.ts'

/**
 * Returns the class's grading scale from the server. A change shows at once and is saved in the background. `errorText`
 * says why the latest one was not saved.
 */
export function useGradingScale({ access, work, refresh }: ClassWorkProps): {
  scale: GradingScale
  errorText: string | null
  setScale: (scale: GradingScale) => void
} {
  const [local] = useState(() => loadCachedScale(access.code))
  const [pending, setPending] = useState<GradingScale | null>(null)
  const [errorText, setErrorText] = useState<string | null>(null)
  const latest = useRef({ scale: local, request: Promise.resolve() }).current
  const send = async (scale: GradingScale): Promise<void> => {
    if (scale !== latest.scale) return
    const result = await retryWithBackoff(async () => {
      const attempt = await saveGradingScale(access, scale)
      setErrorText(attempt.ok ? null : attempt.reason)
      return attempt
    })
    if (!result.ok) return
    await refresh()
    if (scale === latest.scale) setPending(null)
  }
  const setScale = (scale: GradingScale): void => {
    setPending(scale)
    latest.scale = scale
    // One request at a time, so that an earlier number never overtakes a later one.
    latest.request = latest.request.then(() => send(scale))
  }
  useEffect(() => {
    if (work.scale === undefined && JSON.stringify(local) !== JSON.stringify(DEFAULT_SCALE)) setScale(local)
  }, [])
  return { scale: pending ?? work.scale ?? local, errorText, setScale }
}
