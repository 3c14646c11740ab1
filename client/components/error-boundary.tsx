import { createContext } from 'preact'
import type { ComponentChildren } from 'preact'
import { useContext, useErrorBoundary, useMemo, useState } from 'preact/hooks'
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
 * effect hook. The error is reported like an uncaught one. The boundary adds no element around its children.
 */
export function ErrorBoundary({ resetKey, children }: ErrorBoundaryProps) {
  const outerAttempt = useContext(Attempt)
  const attempt = useMemo(() => ({}), [outerAttempt, resetKey])
  const [failure, setFailure] = useState<{ attempt: object } | null>(null)
  useErrorBoundary((error: unknown) => {
    setFailure({ attempt })
    reportError(error)
  })
  if (failure?.attempt !== attempt) return <Attempt.Provider value={attempt}>{children}</Attempt.Provider>
  return (
    <div class="panel-error" role="alert">
      <p>{texts.panelError.message}</p>
      <button type="button" class="button button-plain" onClick={() => setFailure(null)}>
        {texts.panelError.retry}
      </button>
    </div>
  )
}
