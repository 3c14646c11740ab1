import type { ComponentChildren } from 'preact'
import { TopBar } from '../../components/panels.tsx'
import type { TopBarProps } from '../../components/panels.tsx'

interface FrameProps extends TopBarProps {
  /** Stays in sight while the page scrolls. */
  notice?: ComponentChildren
  children: ComponentChildren
}

/** What the screen shows of the page. None of it is printed. */
export function Frame({ left, right, notice, children }: FrameProps) {
  return (
    <div class="sheet-frame ws-screen">
      <TopBar left={left} right={right} />
      <main>
        {notice}
        {children}
      </main>
    </div>
  )
}
