import { createContext } from 'preact'
import type { ComponentChildren } from 'preact'
import { useContext, useErrorBoundary, useMemo, useRef, useState } from 'preact/hooks'
import { texts } from '#text/common'

/** Its identity changes whenever the `resetKey` of an enclosing boundary does. */
const Attempt = createContext<object | null>(null)

interface ErrorBoundaryProps {
  /** When this changes, this boundary and all within it try again. Children that have not failed keep their state. */
  resetKey?: unknown
  children: ComponentChildren
}

/**
 * Replaces a panel with a short message if it throws while rendering, in a computed signal that it reads or in an
 * effect hook. The boundary adds no element around its children.
 *
 * A first error is only logged, because the page's error banner would cover controls that still work. If the panel
 * fails again after the user's retry, the error is reported like an uncaught one, and the banner offers a reload.
 */
export function ErrorBoundary({ resetKey, children }: ErrorBoundaryProps) {
  const outerAttempt = useContext(Attempt)
  const attempt = useMemo(() => ({}), [outerAttempt, resetKey])
  const [failure, setFailure] = useState<{ attempt: object } | null>(null)
  const retriedAttempt = useRef<object | null>(null)
  useErrorBoundary((error: unknown) => {
    setFailure({ attempt })
    if (retriedAttempt.current === attempt) reportError(error)
    else console.error(error)
  })
  const retry = (): void => {
    retriedAttempt.current = attempt
    setFailure(null)
  }
  if (failure?.attempt !== attempt) return <Attempt.Provider value={attempt}>{children}</Attempt.Provider>
  return (
    <div class="panel-error" role="alert">
      <p>{texts.panelError.message}</p>
      <button type="button" class="button button-plain" onClick={retry}>
        {texts.panelError.retry}
      </button>
    </div>
  )
}

/** Gives each child an error boundary of its own, so that one that fails leaves the others on the page. */
export function IsolatedPanels({ children }: { children: readonly ComponentChildren[] }) {
  return children.map(child => (child ? <ErrorBoundary>{child}</ErrorBoundary> : null))
}
