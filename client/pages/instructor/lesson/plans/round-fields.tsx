// The fields of a lesson's round: its mission, type, size, parameters and faults, and a rehearsal with bots.

import { useLayoutEffect, useState } from 'preact/hooks'
import { outageOfChoice } from '#shared/chaos/fault-choice.ts'
import type { FaultChoice } from '#shared/chaos/fault-choice.ts'
import { clusterSizeRange } from '#shared/classroom/cluster-size.ts'
import type { Cue, LessonPlan, RoundCue } from '#shared/classroom/lesson/plan.ts'
import { ROUND_MINUTES_MAX } from '#shared/classroom/limits.ts'
import { minutesToSimulatedMs, roundMinutesOf } from '#shared/classroom/round-length.ts'
import { stepsOfClassRound } from '#shared/classroom/stage-setup.ts'
import { withMission } from '#shared/lesson/plans/change-topic.ts'
import { earlierRoundsOf, isChallengeCue, roundsBefore, stageOfCue } from '#shared/lesson/plans/cues.ts'
import { faultsOfRound } from '#shared/lesson/plans/round-setup.ts'
import type { ScheduledRound } from '#shared/lesson/plans/round-setup.ts'
import { missionIdOfRound, withFaults } from '#shared/lesson/plans/rounds.ts'
import { findTopic, missionTopics } from '#shared/lesson/topics.ts'
import type { Outage } from '#shared/outages/index.ts'
import { nodeCountOf, parameterRange, seatCountOf } from '#shared/sim/create-world.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { ROUND_STAGES, STAGES } from '#shared/sim/model/types.ts'
import { clamp } from '#shared/util/arithmetic.ts'
import { texts as instructorTexts } from '#text/instructor'
import { texts } from '#text/lesson-plans'
import { texts as stageTexts } from '#text/stages'
import { FaultsField } from '../../../../components/faults/faults-field.tsx'
import { lazyComponent } from '../../../../components/hooks/use-loaded.ts'
import { Button, Checkbox, SelectField } from '../../../../components/index.ts'
import { ParameterFields } from '../../../../components/parameter-fields.tsx'
import { PositionField } from '../../../../components/position/position-field.tsx'
import { getMissionIfLoaded } from '../../../../loader/missions.ts'
import type { FaultsRound } from '../../../../model/faults/chosen-faults.ts'
import type { InstructorSession } from '../../state/session.ts'
import { missionName } from '../names.ts'
import { LateField, MinutesField } from './step-fields.tsx'

const t = texts.edit

const Rehearsal = lazyComponent(async () => (await import('./rehearsal.tsx')).Rehearsal)

interface RoundFieldsProps {
  session: InstructorSession
  plan: LessonPlan
  round: RoundCue
  /** Undefined while the mission loads, and for a challenge that is not played as a round. */
  scheduled: ScheduledRound | undefined
  onChange(cue: Cue): void
}

export function RoundFields({ scheduled, ...props }: RoundFieldsProps) {
  const { plan, round, onChange } = props
  const missionId = missionIdOfRound(plan, round)
  const mission = getMissionIfLoaded(missionId)
  const loaded = mission && scheduled && { ...props, mission, scheduled }
  return (
    <div class="plan-step plan-round">
      <div class="plan-row">
        <SelectField
          label={t.mission}
          value={missionId}
          options={missionTopics.map(({ id }) => id)}
          nameOf={missionName}
          onChange={id => onChange(withMission(round, id))}
        />
        {round.isPractice !== true && (
          <SelectField
            label={stageTexts.label}
            labelClass="plan-stage"
            value={stageOfCue(round)}
            options={findTopic(missionId)?.hasChallenge || isChallengeCue(round) ? STAGES : ROUND_STAGES}
            nameOf={stage => stageTexts.names[stage]}
            onChange={stage => onChange({ ...round, stage })}
          />
        )}
        {loaded && <SizeField {...loaded} />}
        {!isChallengeCue(round) && (
          <MinutesField
            value={roundMinutesOf(round)}
            max={ROUND_MINUTES_MAX}
            onChange={minutes => onChange({ ...round, minutes: roundMinutesOf({ minutes }) })}
          />
        )}
        <LateField cue={round} onChange={onChange} />
      </div>
      {round.minutes > ROUND_MINUTES_MAX && (
        <small>{t.shortenedRound({ minutes: round.minutes, max: ROUND_MINUTES_MAX })}</small>
      )}
      <p class="plan-warning" role="status">
        {scheduled && describeWarning(scheduled)}
      </p>
      {loaded && <FaultsAndOptions {...loaded} />}
    </div>
  )
}

function describeWarning({ setup, sizeBefore, unplayable }: ScheduledRound): string {
  if (unplayable !== null) return t.unplayable({ setting: unplayable })
  return setup.clusterSize === sizeBefore ? '' : t.otherSeats({ size: setup.clusterSize, before: sizeBefore })
}

interface LoadedProps extends RoundFieldsProps {
  mission: Mission
  scheduled: ScheduledRound
}

/** Returns the round with a cluster size, or null for the class's. Parameters that this size rules out are reset. */
function withClusterSize(mission: Mission, round: RoundCue, size: number | null, sizeBefore: number): RoundCue {
  const { clusterSize: _before, ...rest } = round
  const allowed = Object.entries(round.chosen ?? {}).filter(([name, value]) => {
    const [min, max] = parameterRange(mission, nodeCountOf(mission, size ?? sizeBefore), name)
    return value >= min && value <= max
  })
  return { ...rest, ...(size && { clusterSize: size }), ...(round.chosen && { chosen: Object.fromEntries(allowed) }) }
}

function SizeField({ mission, round, scheduled: { setup, sizeBefore }, onChange }: LoadedProps) {
  const { min, max } = clusterSizeRange(mission, setup.position)
  const sizes = Array.from({ length: max - min + 1 }, (_, index) => min + index)
  const { clusterSize = null } = round
  return (
    <SelectField
      label={t.nodes}
      labelClass="plan-nodes"
      value={clusterSize}
      options={[...new Set([null, ...sizes, clusterSize])]}
      nameOf={size => (size === null ? t.classSize({ size: clamp(sizeBefore, min, max) }) : String(size))}
      onChange={size => onChange(withClusterSize(mission, round, size, sizeBefore))}
    />
  )
}

/** Returns the round from another start position, which has its own number of nodes. */
function withStartPosition(round: RoundCue, position: string | undefined): RoundCue {
  const { position: _before, clusterSize, ...rest } = round
  return position === undefined ? { ...rest, ...(clusterSize && { clusterSize }) } : { ...rest, position }
}

/** Returns the round with the mission, size, parameters and faults of an outage. */
function withOutage(round: RoundCue, { id, nodes, chosen }: Outage, mission: Mission): RoundCue {
  const { stage, ...rest } = withMission(round, mission.id)
  const settings = { clusterSize: seatCountOf(mission, nodes), chosen, faults: { outage: id } }
  return { ...rest, ...(stage && stage !== 'challenge' && { stage }), ...settings }
}

/** Returns the handler of the list of faults. An outage is applied once its mission has loaded. */
function useFaultChoice({ round, onChange }: RoundFieldsProps): (faults: FaultChoice) => void {
  const [outage, setOutage] = useState<Outage | undefined>(undefined)
  const mission = outage && getMissionIfLoaded(outage.missionId)
  useLayoutEffect(() => {
    if (!outage || !mission) return
    setOutage(undefined)
    onChange(withOutage(round, outage, mission))
  }, [outage, mission])
  return faults => {
    const chosen = outageOfChoice(faults)
    setOutage(chosen)
    if (chosen === undefined) onChange(withFaults(round, faults))
  }
}

/** Describes the round for the list of faults. The mission's own faults depend on the round's number in the term. */
function faultsRoundOf({ session, plan, mission, scheduled: { at, setup } }: LoadedProps): FaultsRound {
  const running = session.runningPlan.value
  const latestRound = session.link.lobby.value?.roundNumber ?? 0
  const earlierRounds = running === null ? latestRound : earlierRoundsOf(running, latestRound)
  const durationMs = minutesToSimulatedMs(mission, setup.level, Math.max(1, roundMinutesOf(setup)))
  return {
    mission,
    nodes: nodeCountOf(mission, setup.clusterSize),
    position: setup.position,
    durationMs,
    missionSteps: stepsOfClassRound(mission, setup, earlierRounds + roundsBefore(plan, at).length + 1, durationMs),
  }
}

function FaultsAndOptions(props: LoadedProps) {
  const { session, mission, round, scheduled, onChange } = props
  const [isRehearsing, setRehearsing] = useState(false)
  const chooseFaults = useFaultChoice(props)
  const faultsRound = faultsRoundOf(props)
  const faults = faultsOfRound(round, scheduled.setup)
  const { chosen = {}, isPractice = false, isVoted = false } = round
  return (
    <div class="plan-halves">
      <div class="plan-step">
        {!isPractice && (
          <FaultsField
            {...faultsRound}
            audience="class"
            access={session.access}
            value={faults}
            onChange={chooseFaults}
          />
        )}
        {!isPractice && faults === 'mission' && <small>{t.otherFaults}</small>}
      </div>
      <div class="plan-step">
        {!isPractice && scheduled.unplayable === null && (
          <Button icon="bot" opensDialog onClick={() => setRehearsing(true)}>
            {texts.rehearsal.open}
          </Button>
        )}
        {!isChallengeCue(round) && (
          <>
            <PositionField
              mission={mission}
              value={round.position}
              labels={instructorTexts.setup.position}
              onChange={id => onChange(withStartPosition(round, id))}
            />
            <div>
              <Checkbox
                class="plan-check"
                label={t.pausedVote}
                checked={isVoted}
                onChange={isOn => onChange({ ...round, isVoted: isOn })}
              />
              <Checkbox
                class="plan-check"
                label={t.practice}
                checked={isPractice}
                onChange={isOn => onChange({ ...round, isPractice: isOn })}
              />
            </div>
          </>
        )}
        <ParameterFields
          mission={mission}
          nodes={faultsRound.nodes}
          chosen={chosen}
          onChange={parameters => onChange({ ...round, chosen: parameters })}
        />
      </div>
      {isRehearsing && (
        <Rehearsal
          round={faultsRound}
          faults={faults}
          settings={{ stage: scheduled.setup.stage, chosen }}
          // The plan may name nodes, which a smaller cluster would lack.
          onTake={plan => onChange({ ...round, clusterSize: scheduled.setup.clusterSize, faults: { plan } })}
          onClose={() => setRehearsing(false)}
        />
      )}
    </div>
  )
}
