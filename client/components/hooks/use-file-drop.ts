import { useEffect, useRef } from 'preact/hooks'

/** Files that are dropped anywhere on the page are taken, instead of the browser leaving for them. */
export function useFileDrop(onFile: (file: File, ...more: File[]) => void): void {
  const latest = useRef(onFile)
  latest.current = onFile
  useEffect(() => {
    const over = (event: DragEvent): void => {
      if (event.dataTransfer?.types.includes('Files')) event.preventDefault()
    }
    const drop = (event: DragEvent): void => {
      const [file, ...more] = Array.from(event.dataTransfer?.files ?? [])
      if (file === undefined) return
      event.preventDefault()
      latest.current(file, ...more)
    }
    addEventListener('dragover', over)
    addEventListener('drop', drop)
    return () => {
      removeEventListener('dragover', over)
      removeEventListener('drop', drop)
    }
  }, [])
}
