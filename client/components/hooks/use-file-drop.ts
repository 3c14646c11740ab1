import { useEffect, useRef } from 'preact/hooks'

/** Passes files dropped anywhere on the page to `onFile`, and stops the browser from navigating to them. */
export function useFileDrop(onFile: (file: File, ...more: File[]) => void): void {
  const latest = useRef(onFile)
  latest.current = onFile
  useEffect(() => {
    const onDragOver = (event: DragEvent): void => {
      if (event.dataTransfer?.types.includes('Files')) event.preventDefault()
    }
    const onDrop = (event: DragEvent): void => {
      const [file, ...more] = Array.from(event.dataTransfer?.files ?? [])
      if (file === undefined) return
      event.preventDefault()
      latest.current(file, ...more)
    }
    addEventListener('dragover', onDragOver)
    addEventListener('drop', onDrop)
    return () => {
      removeEventListener('dragover', onDragOver)
      removeEventListener('drop', onDrop)
    }
  }, [])
}
