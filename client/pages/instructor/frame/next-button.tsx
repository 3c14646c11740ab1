import { texts } from '#text/instructor-frame'
import { useKeyActions } from '../../../keys/bindings.ts'
import type { KeyAction } from '../../../keys/bindings.ts'
import type { NavAction } from '../lesson/navigation.ts'

/** Binds Space to `action`, and the other keys of `keyAction`, which are a clicker's, to `clickerAction`. */
export function useNextKeys(action: NavAction, clickerAction = action, keyAction: KeyAction = 'next'): void {
  useKeyActions({ [keyAction]: (key: string) => (key === ' ' ? action : clickerAction).run() })
}

interface NextButtonProps {
  action: NavAction
  clickerAction?: NavAction | undefined
  keyAction?: KeyAction
}

/** The page's only yellow button, with its keys. */
export function NextButton({ action, clickerAction, keyAction }: NextButtonProps) {
  useNextKeys(action, clickerAction, keyAction)
  return (
    <button type="button" class="button button-primary frame-next" aria-keyshortcuts="Space" onClick={action.run}>
      <span>{action.label}</span>
      <kbd aria-hidden="true">{texts.space}</kbd>
    </button>
  )
}
