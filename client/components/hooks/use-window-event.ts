import { useLayoutEffect, useRef } from 'preact/hooks'

/** Listens to an event of the window while the component is mounted. It always calls the latest `listener`. */
export function useWindowEvent<Type extends keyof WindowEventMap>(
  type: Type,
  listener: (event: WindowEventMap[Type]) => void,
  { capture = false } = {},
): void {
  const latest = useRef(listener)
  latest.current = listener
  useLayoutEffect(() => {
    const forward = (event: WindowEventMap[Type]): void => latest.current(event)
    addEventListener(type, forward, capture)
    return () => removeEventListener(type, forward, capture)
  }, [type, capture])
}
