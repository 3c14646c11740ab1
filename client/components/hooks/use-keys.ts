import { useLayoutEffect } from 'preact/hooks'

/**
 * Calls `onKey` for keyboard shortcuts. Ignores Ctrl, Alt and Meta combinations, auto-repeat, typing in a field, and
 * keys pressed while a dialog is open. Uses a layout effect, because attaching a frame later misses keys on a slow
 * laptop.
 */
export function useShortcutKeys(onKey: (event: KeyboardEvent) => void): void {
  useLayoutEffect(() => {
    const onKeyDown = (event: KeyboardEvent): void => {
      const { ctrlKey, altKey, metaKey, repeat, target } = event
      const isTyped =
        target instanceof HTMLTextAreaElement ||
        (target instanceof HTMLInputElement && target.type !== 'range' && target.type !== 'radio')
      if (!(ctrlKey || altKey || metaKey || repeat || isTyped) && document.querySelector('dialog[open]') === null)
        onKey(event)
    }
    addEventListener('keydown', onKeyDown)
    return () => removeEventListener('keydown', onKeyDown)
  }, [onKey])
}
