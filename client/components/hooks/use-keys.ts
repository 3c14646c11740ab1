import { useLayoutEffect } from 'preact/hooks'

/**
 * Hears the keys that are commands to a page: pressed alone and anew, with no sheet open, and not typed into a field.
 * It listens from the moment at which the page is drawn; a frame later is too late on a slow laptop.
 */
export function useKeys(hear: (event: KeyboardEvent) => void): void {
  useLayoutEffect(() => {
    const down = (event: KeyboardEvent): void => {
      const { ctrlKey, altKey, metaKey, repeat, target } = event
      const isTyped =
        target instanceof HTMLTextAreaElement ||
        (target instanceof HTMLInputElement && target.type !== 'range' && target.type !== 'radio')
      if (!(ctrlKey || altKey || metaKey || repeat || isTyped) && document.querySelector('dialog[open]') === null)
        hear(event)
    }
    addEventListener('keydown', down)
    return () => removeEventListener('keydown', down)
  }, [hear])
}
