import { useLayoutEffect, useMemo, useState } from 'preact/hooks'

/** Tracks whether a media query matches, for example while a phone is rotated. */
export function useMediaQuery(query: string): boolean {
  const list = useMemo(() => matchMedia(query), [query])
  const [, setLastChange] = useState<Event | null>(null)
  // An ordinary effect runs a frame later, and would miss a change in between.
  useLayoutEffect(() => {
    list.addEventListener('change', setLastChange)
    return () => list.removeEventListener('change', setLastChange)
  }, [list])
  return list.matches
}

/** Tracks whether the user points with a finger, and so probably has neither a mouse nor keys. */
export const useIsTouchScreen = (): boolean => useMediaQuery('(pointer: coarse)')
