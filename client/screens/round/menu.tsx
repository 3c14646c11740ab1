import type { Signal } from '@preact/signals'
import { Icon } from '../../components/icon.tsx'
import type { IconName } from '../../components/icon.tsx'
import { Menu } from '../../components/menu.tsx'
import type { Theme } from '../../storage/seats.ts'
import { soundOn, toggleSound } from '../../sound/index.ts'
import { texts } from '#text/play'
import { texts as common } from '#text/common'
import { canSignOut } from '../../navigation/sign-out.ts'
import { openSignOutDialog } from '../../components/identity/sign-out.tsx'

export interface MenuItem {
  icon: IconName
  label: string
  note?: string
  onPress: () => void
}

interface PlayMenuProps {
  theme: Signal<Theme>
  items: readonly MenuItem[]
}

/** The last button of the bar. It opens the switches for sound and colours, followed by `items`. */
export function PlayMenu(props: PlayMenuProps) {
  return (
    <Menu class="play-menu" buttonClass="play-tool" name={texts.menu} label={<Icon name="dots" sizePx={24} />}>
      <PlayMenuItems {...props} />
    </Menu>
  )
}

/** Renders only while the menu is open, because `canSignOut` reads the browser's storage. */
function PlayMenuItems({ theme, items }: PlayMenuProps) {
  const otherTheme = theme.value === 'dark' ? 'light' : 'dark'
  const allItems: MenuItem[] = [
    {
      icon: soundOn.value ? 'mute' : 'sound',
      label: soundOn.value ? texts.soundOff : texts.soundOn,
      onPress: toggleSound,
    },
    { icon: 'eye', label: texts[otherTheme], onPress: () => (theme.value = otherTheme) },
    ...items,
  ]
  if (canSignOut()) allItems.push({ icon: 'exit', label: common.signOut.label, onPress: openSignOutDialog })
  return (
    <>
      {allItems.map(({ icon, label, note, onPress }) => (
        <button type="button" class="play-tool" title={note} onClick={() => onPress()}>
          <Icon name={icon} sizePx={20} />
          {label}
        </button>
      ))}
    </>
  )
}
