import type { RefObject } from 'preact'
import { useLayoutEffect, useState } from 'preact/hooks'

/** Steps of the binary search, which finds the scale to within 1%. */
const SEARCH_STEPS = 7

/**
 * Sets the element's CSS property `--fit` to the largest scale up to 1 at which its content does not overflow, and
 * returns it. The element's font size must depend on that property, and its own size must not. Fits again when
 * `inputs` change, when the element is resized and when a font or late content arrives.
 */
export function useFittedText(ref: RefObject<HTMLElement | null>, inputs: readonly unknown[]): number {
  const [scale, setScale] = useState(1)
  useLayoutEffect(() => {
    const element = ref.current
    if (element === null) return
    const tryScale = (candidate: number): boolean => {
      element.style.setProperty('--fit', String(candidate))
      return element.scrollHeight <= element.clientHeight && element.scrollWidth <= element.clientWidth
    }
    const fit = (): void => {
      if (tryScale(1)) return setScale(1)
      let best = 0
      for (let step = 1; step <= SEARCH_STEPS; step++) if (tryScale(best + 2 ** -step)) best += 2 ** -step
      // If no scale helps, something other than the text overflows.
      best ||= 1
      tryScale(best)
      setScale(best)
    }
    fit()
    const observer = new ResizeObserver(fit)
    observer.observe(element)
    const contentObserver = new MutationObserver(fit)
    contentObserver.observe(element, { childList: true, subtree: true })
    document.fonts.addEventListener('loadingdone', fit)
    return () => {
      observer.disconnect()
      contentObserver.disconnect()
      document.fonts.removeEventListener('loadingdone', fit)
    }
  }, inputs)
  return scale
}
