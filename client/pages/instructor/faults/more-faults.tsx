import { useRef } from 'preact/hooks'
import { faultTitle } from '#shared/describe/faults.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { faultIcon } from '../../../components/fault-icons.ts'
import { Icon } from '../../../components/index.ts'
import { groupByFaultGroup } from '../../../model/faults/groups.ts'
import { disallowedReason } from '../../../model/faults/preview.ts'
import { texts as all } from '#text/instructor-view'
import { ProjectorFaultsSwitch } from '../class/projector-faults-switch.tsx'
import { useKeyboardFocus } from '../round/keyboard-focus.ts'
import type { SessionProps } from '../state/session.ts'
import { faults } from './fault-commands.ts'

const texts = all.faults

interface MoreFaultsProps extends SessionProps {
  mission: Mission
  onChoose: (type: string) => void
}

/** Offers the faults that suit the mission, and folds the others away. Choosing one opens its settings. */
export function MoreFaults({ session, lobby, mission, onChoose }: MoreFaultsProps) {
  const panel = useRef<HTMLElement>(null)
  useKeyboardFocus(panel, '.fault-key')
  const { suggested } = mission.faults
  const others = Object.values(faults).filter(({ type }) => !suggested.includes(type))
  const renderButton = (type: string) => {
    const refusal = faults[type] && disallowedReason(faults[type], mission)
    return (
      <button
        type="button"
        key={type}
        class={refusal ? 'fault-key is-refused' : 'fault-key'}
        data-fault={type}
        title={refusal ?? undefined}
        onClick={() => onChoose(type)}
      >
        <Icon name={faultIcon(type)} sizePx={16} />
        <span>{faultTitle(type)}</span>
      </button>
    )
  }
  return (
    <section class="stage-cover more-faults" aria-label={texts.more} ref={panel}>
      <h2 class="frame-label">{texts.suggested}</h2>
      <div class="fault-choices">{suggested.map(renderButton)}</div>
      <details>
        <summary>{texts.others}</summary>
        <div class="fault-groups">
          {groupByFaultGroup(others).map(({ title, types }) => (
            <div key={title} role="group" aria-label={title}>
              <h3 class="frame-label">{title}</h3>
              <div>{types.map(renderButton)}</div>
            </div>
          ))}
        </div>
      </details>
      <ProjectorFaultsSwitch session={session} lobby={lobby} />
    </section>
  )
}
