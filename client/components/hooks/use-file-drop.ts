import { useWindowEvent } from './use-window-event.ts'

/** Passes files dropped anywhere on the page to `onFile`, and stops the browser from navigating to them. */
export function useFileDrop(onFile: (file: File, ...more: File[]) => void): void {
  useWindowEvent('dragover', event => {
    if (event.dataTransfer?.types.includes('Files')) event.preventDefault()
  })
  useWindowEvent('drop', event => {
    const [file, ...more] = Array.from(event.dataTransfer?.files ?? [])
    if (file === undefined) return
    event.preventDefault()
    onFile(file, ...more)
  })
}
