import type { FaultChoice } from '#shared/chaos/fault-choice.ts'
import {
  believerChoices,
  botMinutes,
  botSetupOfOutage,
  outageOf,
  botNodeCounts,
  completeBotSetup,
  findInvalidField,
  withBelief,
} from '#shared/classroom/bot-setup.ts'
import type { BotSetup } from '#shared/classroom/bot-setup.ts'
import { minutesToSimulatedMs } from '#shared/classroom/round-length.ts'
import { stepsOfClassRound } from '#shared/classroom/stage-setup.ts'
import { topicHeading } from '#shared/lesson/topic-heading.ts'
import { topics } from '#shared/lesson/topics.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { texts } from '#text/bots'
import { FaultsField } from '../../components/faults/faults-field.tsx'
import { SelectField } from '../../components/forms.tsx'
import { ParameterFields } from '../../components/parameter-fields.tsx'
import { PositionField } from '../../components/position/position-field.tsx'
import './bots.css'

const missionIds = topics.filter(({ hasMission }) => hasMission).map(({ id }) => id)

interface BotSetupFieldsProps {
  /** The mission of `setup`. */
  mission: Mission
  setup: BotSetup
  onChange(setup: BotSetup): void
}

/** All the fields of a set-up, one below the other. Every choice gives a valid one. */
export const BotSetupFields = (props: BotSetupFieldsProps) => (
  <>
    <ClusterFields {...props} />
    <FaultFields {...props} />
  </>
)

/** Resets the parameters and the believer, if a change of size has left no room for them. */
function mend(mission: Mission, setup: BotSetup): BotSetup {
  const field = findInvalidField(mission, setup)
  return field === 'chosen' || field === 'believer' ? mend(mission, { ...setup, [field]: undefined }) : setup
}

/** Names a misconception by its id, or the correct rules for null. */
export function describeBelief({ protocol }: Mission, id: string | null): string {
  const statement = protocol.misconceptions[id ?? '']?.statement
  return statement === undefined ? texts.correctRules : texts.misconception({ statement })
}

/** The lists of the mission, the belief and the cluster. */
export function ClusterFields({ mission, setup, onChange }: BotSetupFieldsProps) {
  const { misconceptions } = mission.protocol
  const { rules = null, believer, nodes, position } = completeBotSetup(mission, setup)
  const needsPosition = misconceptions[rules ?? '']?.position !== undefined
  const canChooseBeliever = misconceptions[rules ?? '']?.heldBy === 'one'
  const change = (next: BotSetup): void => onChange(mend(mission, next))
  return (
    <div class="bots-fields">
      <SelectField
        label={texts.mission}
        value={setup.missionId}
        options={missionIds}
        nameOf={id => topicHeading(id).name}
        onChange={missionId =>
          onChange({ missionId, faults: outageOf(setup) === undefined ? setup.faults : 'mission' })
        }
      />
      <SelectField
        label={canChooseBeliever && believer !== 'all' ? texts.soleBelief : texts.belief}
        labelClass="bots-belief"
        value={rules}
        options={[null, ...Object.keys(misconceptions)]}
        nameOf={id => describeBelief(mission, id)}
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

/** The faults, with an outage's story, and the cluster's parameters. */
export function FaultFields({ mission, setup, onChange }: BotSetupFieldsProps) {
  const { faults, chosen = {}, believer, nodes, position } = completeBotSetup(mission, setup)
  const durationMs = minutesToSimulatedMs(mission, 'L2', botMinutes(mission, position))
  const chooseFaults = (choice: FaultChoice): void => {
    const next = { ...setup, faults: choice }
    const outage = outageOf(next)
    if (outage !== undefined) onChange(botSetupOfOutage(outage))
    // An edited outage is a plan, under which only one bot would hold the belief by default.
    else onChange(outageOf(setup) === undefined ? next : { ...next, believer })
  }
  return (
    <div class="bots-faults">
      <FaultsField
        mission={mission}
        nodes={nodes}
        position={position}
        durationMs={durationMs}
        missionSteps={stepsOfClassRound(mission, { stage: 'guided', position }, 1, durationMs)}
        audience="bots"
        value={faults}
        onChange={chooseFaults}
      />
      <ParameterFields
        mission={mission}
        nodes={nodes}
        chosen={chosen}
        onChange={values => onChange({ ...setup, chosen: values })}
      />
    </div>
  )
}
