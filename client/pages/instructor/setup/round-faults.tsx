import { useEffect } from 'preact/hooks'
import { outageIdOf, planOfChoice } from '#shared/chaos/fault-choice.ts'
import type { FaultChoice } from '#shared/chaos/fault-choice.ts'
import { faultChoiceOf } from '#shared/classroom/class-faults.ts'
import { minutesToSimulatedMs } from '#shared/classroom/round-length.ts'
import { nodeCountOf } from '#shared/sim/create-world.ts'
import { FaultsField } from '../../../components/faults/faults-field.tsx'
import { takeStoredNoFaults } from '../faults/plans.ts'
import type { InstructorSession, SessionProps } from '../state/session.ts'
import { missionStepsOf } from './round-setup.ts'

/** Returns the faults of the class's next round, or null until the server has sent them. */
export function chosenFaults(session: InstructorSession): FaultChoice | null {
  const sent = session.faults.value
  return sent && faultChoiceOf({ ...(sent.plan && { plan: sent.plan }), ...(sent.outage && { outage: sent.outage }) })
}

/** The list of faults for the next single round. */
export function RoundFaults({ session, lobby }: SessionProps) {
  const mission = session.selectedMission()
  const value = chosenFaults(session)
  const choose = (choice: FaultChoice): void => {
    const id = outageIdOf(choice)
    void session.command(id === undefined ? { kind: 'plan', plan: planOfChoice(choice) } : { kind: 'outage', id })
  }
  useEffect(() => {
    if (value !== null && takeStoredNoFaults() && value === 'mission') choose('none')
  }, [value === null])
  if (mission === null || value === null) return null
  return (
    <FaultsField
      mission={mission}
      nodes={nodeCountOf(mission, lobby.clusterSize)}
      position={lobby.position}
      durationMs={minutesToSimulatedMs(mission, lobby.level, lobby.minutes)}
      missionSteps={missionStepsOf(mission, lobby)}
      audience="class"
      access={session.access}
      value={value}
      onChange={choose}
    />
  )
}
