import type { ComponentChildren } from 'preact'
import { TopBar } from '../../components/panels.tsx'
import type { TopBarProps } from '../../components/panels.tsx'

interface SheetPageFrameProps extends TopBarProps {
  /** Stays visible while the page scrolls. */
  notice?: ComponentChildren
  children: ComponentChildren
}

/** On-screen layout of the page. It is hidden in print. */
export function SheetPageFrame({ left, right, notice, children }: SheetPageFrameProps) {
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
