import { BOT_FAULTS, botNodeCounts, completeBotSetup, withBelief } from '#shared/classroom/bot-setup.ts'
import type { BotSetup } from '#shared/classroom/bot-setup.ts'
import { topicHeading } from '#shared/lesson/topic-heading.ts'
import { topics } from '#shared/lesson/topics.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { texts } from '#text/bots'
import { SelectField } from '../../components/forms.tsx'
import { PositionField } from '../../components/position/position-field.tsx'
import './bots.css'

const missionIds = topics.filter(({ hasMission }) => hasMission).map(({ id }) => id)

interface BotSetupFieldsProps {
  /** The mission of `setup`. */
  mission: Mission
  setup: BotSetup
  onChange(setup: BotSetup): void
}

/** The lists that choose a set-up. Every choice gives a valid one. */
export function BotSetupFields({ mission, setup, onChange }: BotSetupFieldsProps) {
  const { misconceptions } = mission.protocol
  const { rules = null, faults, nodes, position } = completeBotSetup(mission, setup)
  const describeBelief = (id: string | null): string => {
    const statement = misconceptions[id ?? '']?.statement
    return statement === undefined ? texts.correctRules : texts.misconception({ statement })
  }
  const needsPosition = misconceptions[rules ?? '']?.position !== undefined
  return (
    <div class="bots-fields">
      <SelectField
        label={texts.mission}
        value={setup.missionId}
        options={missionIds}
        nameOf={id => topicHeading(id).name}
        onChange={missionId => onChange({ missionId, faults })}
      />
      <SelectField
        label={texts.belief}
        labelClass="bots-belief"
        value={rules}
        options={[null, ...Object.keys(misconceptions)]}
        nameOf={describeBelief}
        onChange={id => onChange(withBelief(mission, setup, id ?? undefined))}
      />
      <SelectField
        label={texts.faults}
        value={faults}
        options={BOT_FAULTS}
        nameOf={source => texts.faultSources[source]}
        onChange={source => onChange({ ...setup, faults: source })}
      />
      <SelectField
        label={texts.nodes}
        value={nodes}
        options={botNodeCounts(mission, position)}
        nameOf={String}
        onChange={count => onChange({ ...setup, nodes: count })}
      />
      {!needsPosition && (
        <PositionField
          mission={mission}
          value={position}
          labels={texts.position}
          class="bots-position"
          onChange={id => onChange({ ...setup, position: id, nodes: undefined })}
        />
      )}
    </div>
  )
}
