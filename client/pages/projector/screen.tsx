import type { ComponentChildren } from 'preact'
import { formatClassCode, Logo } from '../../components/index.ts'
import { getJoinBaseUrl, stripProtocol } from '../../api/origins.ts'
import { ErrorBoundary } from '../../components/error-boundary.tsx'
import './screen.css'

interface ScreenProps {
  class: string
  title: string
  subtitle?: ComponentChildren
  /** Stands at the right end of the title's line. */
  aside?: ComponentChildren
  /** The contents of the dark bar at the bottom. */
  footer?: ComponentChildren
  children?: ComponentChildren
}

/** The frame of the projector view during and after a round. It scales to its space and never scrolls. */
export function Screen({ class: className, title, subtitle, aside, footer, children }: ScreenProps) {
  return (
    <main class="projector">
      <div class={`projector-screen ${className}`}>
        <header>
          <Logo sizePx={66} />
          <h1 style={{ '--characters': title.length }}>{title}</h1>
          {aside}
          {subtitle !== undefined && <p>{subtitle}</p>}
        </header>
        <div class="projector-body">
          <ErrorBoundary resetKey={title}>{children}</ErrorBoundary>
        </div>
        {footer !== undefined && <footer data-theme="dark">{footer}</footer>}
      </div>
    </main>
  )
}

/** Shows latecomers the address and the class code. */
export function JoinAddress({ code }: { code: string }) {
  return (
    <>
      {stripProtocol(getJoinBaseUrl())} <b class="mono">{formatClassCode(code)}</b>
    </>
  )
}
