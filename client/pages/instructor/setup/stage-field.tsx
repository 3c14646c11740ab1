import { STAGES } from '#shared/sim/model/types.ts'
import { texts } from '#text/stages'
import { StoredLevelNotice } from '../../../components/class/stored-level-notice.tsx'
import { SegmentedField } from '../../../components/index.ts'
import { switchToSingleRound } from '../lobby/activity.ts'
import type { SessionProps } from '../state/session.ts'
import { selectStage } from './round-setup.ts'

/** Selects the stage of a single round. A lesson sets the stage of each of its rounds. */
export function StageField({ session, lobby }: SessionProps) {
  const { stage = 'guided' } = lobby
  return (
    <SegmentedField
      class="setup-field"
      label={texts.label}
      value={stage}
      options={STAGES.map(value => ({ value, label: texts.names[value] }))}
      onChange={next => {
        switchToSingleRound({ session, lobby })
        selectStage({ session, lobby }, next)
      }}
    >
      <small>{stage === 'challenge' ? session.selectedMission()?.stages.challenge.title : texts.notes[stage]}</small>
      {stage !== 'challenge' && (
        <StoredLevelNotice level={lobby.level} onReset={() => selectStage({ session, lobby }, stage)} />
      )}
    </SegmentedField>
  )
}
