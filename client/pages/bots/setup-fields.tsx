import {
  believerChoices,
  BOT_FAULTS,
  botNodeCounts,
  completeBotSetup,
  findInvalidField,
  withBelief,
} from '#shared/classroom/bot-setup.ts'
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
  const { rules = null, believer, faults, nodes, position } = completeBotSetup(mission, setup)
  const describeBelief = (id: string | null): string => {
    const statement = misconceptions[id ?? '']?.statement
    return statement === undefined ? texts.correctRules : texts.misconception({ statement })
  }
  const needsPosition = misconceptions[rules ?? '']?.position !== undefined
  const canChooseBeliever = misconceptions[rules ?? '']?.heldBy === 'one'
  const change = (next: BotSetup): void =>
    onChange(findInvalidField(mission, next) === 'believer' ? { ...next, believer: undefined } : next)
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
        label={canChooseBeliever && believer !== 'all' ? texts.soleBelief : texts.belief}
        labelClass="bots-belief"
        value={rules}
        options={[null, ...Object.keys(misconceptions)]}
        nameOf={describeBelief}
        onChange={id => change(withBelief(mission, setup, id ?? undefined))}
      />
      {canChooseBeliever && (
        <SelectField
          label={texts.heldBy}
          value={believer}
          options={believerChoices(mission, setup)}
          nameOf={choice => texts.believerChoice({ choice })}
          onChange={choice => onChange({ ...setup, believer: choice })}
        />
      )}
      <SelectField
        label={texts.faults}
        value={typeof faults === 'string' ? faults : 'mission'}
        options={BOT_FAULTS}
        nameOf={source => texts.faultSources[source]}
        onChange={source => onChange({ ...setup, faults: source })}
      />
      <SelectField
        label={texts.nodes}
        value={nodes}
        options={botNodeCounts(mission, position)}
        nameOf={String}
        onChange={count => change({ ...setup, nodes: count })}
      />
      {!needsPosition && (
        <PositionField
          mission={mission}
          value={position}
          labels={texts.position}
          class="bots-position"
          onChange={id => change({ ...setup, position: id, nodes: undefined })}
        />
      )}
    </div>
  )
}
