import { useEffect } from 'preact/hooks'

/** Sets the document's title while it is printed. Browsers propose that title as the name of the PDF file. */
export function usePrintTitle(title: string): void {
  useEffect(() => {
    const controller = new AbortController()
    const { signal } = controller
    const screenTitle = document.title
    const restore = (): void => {
      document.title = screenTitle
    }
    addEventListener('beforeprint', () => (document.title = title), { signal })
    addEventListener('afterprint', restore, { signal })
    return () => {
      controller.abort()
      if (document.title === title) restore()
    }
  }, [title])
}
