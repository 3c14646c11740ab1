import { texts } from '#text/instructor-frame'
import { useKeyActions } from '../../../keys/bindings.ts'
import type { KeyAction } from '../../../keys/bindings.ts'
import type { NavAction } from '../lesson/navigation.ts'

/** The page's only yellow button. Binds the keys of `keyAction` to it. */
export function NextButton({ action, keyAction = 'next' }: { action: NavAction; keyAction?: KeyAction }) {
  useKeyActions({ [keyAction]: action.run })
  return (
    <button type="button" class="button button-primary frame-next" aria-keyshortcuts="Space" onClick={action.run}>
      <span>{action.label}</span>
      <kbd aria-hidden="true">{texts.space}</kbd>
    </button>
  )
}
