import { signal } from '@preact/signals'
import { texts } from '#text/session'
import { Button } from '../../../components/index.ts'
import { Menu } from '../../../components/menu.tsx'
import { KEY_MAP } from '../../../keys/key-map.ts'
import { enterFullScreen } from '../../../link/page/full-screen.ts'
import { getTabItem, setTabItem } from '../../../link/storage/tab-storage.ts'
import { ProjectorLink } from '../class/class-actions.tsx'
import type { SessionProps } from '../state/session.ts'

/**
 * Whether this page shows the projector view instead of the instructor view. Persisted so that a reload does not
 * project student names.
 */
export const isOneScreenMode = signal(getTabItem('one-screen') !== null)

/** Switches between the instructor view and the projector view in full screen. */
export function toggleOneScreenMode(): void {
  isOneScreenMode.value = !isOneScreenMode.value
  setTabItem('one-screen', isOneScreenMode.value ? 'on' : null)
  if (isOneScreenMode.value) enterFullScreen()
  else document.exitFullscreen?.().catch(() => undefined)
}

/** Blanks the projector view, or restores it. */
export function toggleBlank({ session, lobby }: SessionProps): void {
  void session.command({ kind: 'blank', on: lobby.isProjectorBlank !== true })
}

/** Opens or blanks the projector view, or shows it in this tab. Its label says when the projector is blank. */
export function ProjectorMenu(props: SessionProps) {
  const t = texts.presenter
  const isBlank = props.lobby.isProjectorBlank === true
  return (
    <Menu label={isBlank ? t.isBlank : t.menu}>
      <ProjectorLink session={props.session} kind="quiet" />
      <Button kind="quiet" pressed={isBlank} onClick={() => toggleBlank(props)}>
        {t.blank} <kbd>{KEY_MAP.blank[0]}</kbd>
      </Button>
      <Button kind="quiet" title={t.oneScreenHint} onClick={toggleOneScreenMode}>
        {t.oneScreen} <kbd>{KEY_MAP.oneScreen[0]}</kbd>
      </Button>
    </Menu>
  )
}
