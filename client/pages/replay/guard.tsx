import type { ComponentChildren } from 'preact'
import { useErrorBoundary } from 'preact/hooks'
import { texts } from '#text/replay'

/** Keeps an error in one view from taking the page down. A recording is a file from anywhere, and can hold anything. */
export function Guard({ children }: { children: ComponentChildren }) {
  const [error]: [unknown, unknown] = useErrorBoundary(console.error)
  return error === undefined ? <>{children}</> : <p class="replay-note">{texts.failed.view}</p>
}
