import type { Signal } from '@preact/signals'
import { useEffect, useRef, useState } from 'preact/hooks'
import { Icon } from '../../components/icon.tsx'
import type { IconName } from '../../components/icon.tsx'
import type { Theme } from '../../storage/seats.ts'
import { readKey } from '../../model/read-key.ts'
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

/** The last button of the bar. It opens the switches for sound and colours, followed by `items`. */
export function PlayMenu({ theme, items }: { theme: Signal<Theme>; items: readonly MenuItem[] }) {
  const [isOpen, setOpen] = useState(false)
  const root = useRef<HTMLDivElement>(null)
  const opener = useRef<HTMLButtonElement>(null)
  useEffect(() => {
    const controller = new AbortController()
    const closeIfOutside = ({ target }: Event): void => {
      if (target instanceof Node && root.current?.contains(target) !== true) setOpen(false)
    }
    for (const type of ['pointerdown', 'focusin']) document.addEventListener(type, closeIfOutside, controller)
    return () => controller.abort()
  }, [])
  const close = (): void => {
    setOpen(false)
    opener.current?.focus()
  }
  const closeOnEscape = (event: KeyboardEvent): void => {
    if (!isOpen || readKey(event) !== 'Escape') return
    // The round's own shortcut would also close a drawer or cancel a form.
    event.stopPropagation()
    close()
  }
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
  if (isOpen && canSignOut()) allItems.push({ icon: 'exit', label: common.signOut.label, onPress: openSignOutDialog })
  return (
    <div class="play-menu" ref={root} onKeyDown={closeOnEscape}>
      <button
        type="button"
        class="play-tool"
        ref={opener}
        aria-label={texts.menu}
        aria-expanded={isOpen}
        onClick={() => setOpen(!isOpen)}
      >
        <Icon name="dots" sizePx={24} />
      </button>
      {isOpen && (
        <div class="play-menu-items" role="group" aria-label={texts.menu}>
          {allItems.map(({ icon, label, note, onPress }) => (
            <button
              type="button"
              class="play-tool"
              title={note}
              onClick={() => {
                close()
                onPress()
              }}
            >
              <Icon name={icon} sizePx={20} />
              {label}
            </button>
          ))}
        </div>
      )}
    </div>
  )
}
