import { texts } from '#text/lesson-controls'
import type { SessionProps } from '../state/session.ts'

/** Sets whether the projector view draws the running faults, which no node could know. */
export function ProjectorFaultsSwitch({ session, lobby: { projectorHidesFaults } }: SessionProps) {
  const toggle = (): void => void session.command({ kind: 'projector-faults', hidden: !projectorHidesFaults })
  return (
    <button type="button" class="frame-switch" role="switch" aria-checked={!projectorHidesFaults} onClick={toggle}>
      {texts.projectorFaults}
      <i aria-hidden="true" />
    </button>
  )
}
