import type { ComponentChildren } from 'preact'
import { TopBar } from '../../components/panels.tsx'
import type { TopBarProps } from '../../components/panels.tsx'

/** What the screen shows of the page. None of it is printed. */
export function Frame({ left, right, children }: TopBarProps & { children: ComponentChildren }) {
  return (
    <div class="sheet-frame ws-screen">
      <TopBar left={left} right={right} />
      <main>{children}</main>
    </div>
  )
}
