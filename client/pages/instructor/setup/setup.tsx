import { useRef } from 'preact/hooks'
import { ROUND_MINUTES_DEFAULT } from '#shared/classroom/round-length.ts'
import { lazyComponent } from '../../../components/hooks/use-loaded.ts'
import { Button, Notice, SegmentedField, SelectField, Icon } from '../../../components/index.ts'
import { texts as directTexts } from '#text/lesson-controls'
import { texts } from '#text/instructor'
import { loadedPlan } from '../faults/plans.ts'
import { switchToSingleRound } from '../lobby/activity.ts'
import { selectMission, selectStage, updateSetup } from './round-setup.ts'
import type { RoundSetup } from './round-setup.ts'
import type { SessionProps } from '../state/session.ts'
import { ParameterFields } from '../../../components/parameter-fields.tsx'
import { PositionField } from '../../../components/position/position-field.tsx'
import { clusterSizeRange } from '#shared/classroom/cluster-size.ts'
import { nodeCountOf } from '#shared/sim/create-world.ts'
import { texts as stageTexts } from '#text/stages'
import { ROUND_STAGES } from '#shared/sim/model/types.ts'
import { topicHeading } from '#shared/lesson/topic-heading.ts'
import { findTopic, missionTopics } from '#shared/lesson/topics.ts'
import './setup.css'
import { StoredLevelNotice } from '../../../components/class/stored-level-notice.tsx'
import { TopicIcon } from '../../../components/course/topic-icon.tsx'
import { getMissionIfLoaded } from '../../../loader/missions.ts'

const t = texts.setup

/** Selectable round lengths, in real minutes. */
const ROUND_MINUTES_OPTIONS: readonly number[] = [3, 4, 5, 8, 10]

/** Form for the coming rounds. While a lesson runs, it has only the settings that the lesson does not override. */
export function SetupForm({ session, lobby }: SessionProps) {
  const mission = session.selectedMission()
  const update = (change: Partial<RoundSetup>): void => updateSetup({ session, lobby }, change)
  // A lesson would override these settings.
  const updateSingleRound = (change: Partial<RoundSetup>): void => {
    switchToSingleRound({ session, lobby })
    update(change)
  }
  const { min, max } =
    mission === null ? { min: lobby.clusterSize, max: lobby.clusterSize } : clusterSizeRange(mission, lobby.position)
  const sizes = Array.from({ length: max - min + 1 }, (_, index) => min + index)
  const sizeField = (
    <SegmentedField
      class="setup-field"
      label={t.nodes}
      value={lobby.clusterSize}
      onChange={clusterSize => update({ clusterSize })}
      options={sizes.map(value => ({ value, label: String(value) }))}
    />
  )
  const parameters = mission !== null && (
    <ParameterFields
      mission={mission}
      nodes={nodeCountOf(mission, lobby.clusterSize)}
      chosen={lobby.chosen}
      onChange={chosen => update({ chosen })}
    />
  )
  if (session.runningPlan.value !== null)
    return (
      <div class="setup">
        {sizeField}
        {parameters}
        <small>{t.setByLesson}</small>
      </div>
    )
  return (
    <div class="setup">
      {mission !== null && (
        <PositionField
          class="setup-field setup-position"
          mission={mission}
          value={lobby.position}
          labels={t.position}
          onChange={(id, position) => {
            const { classMinutes = ROUND_MINUTES_DEFAULT } = mission.stages[lobby.stage ?? 'guided']
            updateSingleRound({ position: id, minutes: position?.minutes ?? classMinutes })
          }}
        />
      )}
      <div class="setup-pair">
        {sizeField}
        <SelectField
          class="setup-minutes"
          label={directTexts.minutes.label}
          labelClass="setup-field"
          value={lobby.minutes}
          options={[...new Set([...ROUND_MINUTES_OPTIONS, lobby.minutes])].toSorted((a, b) => a - b)}
          nameOf={minutes => directTexts.minutes.option({ minutes })}
          onChange={minutes => updateSingleRound({ minutes })}
        />
      </div>
      {parameters}
    </div>
  )
}

/** The list of faults. Loaded on demand, to keep the outages out of the initial bundle. */
export const RoundFaultsField = lazyComponent(async () => (await import('./round-faults.tsx')).RoundFaults)

/** Offers the fault plan of the link that opened the page, for a single round of the plan's mission. */
export function LinkedPlanOffer({ session, lobby }: SessionProps) {
  const linked = loadedPlan.value
  if (linked === null) return null
  const { plan, error } = linked
  if (plan === null) return <Notice kind="error">{error}</Notice>
  const use = async (): Promise<void> => {
    switchToSingleRound({ session, lobby })
    if (plan.missionId !== null && plan.missionId !== lobby.missionId) selectMission({ session, lobby }, plan.missionId)
    if (await session.command({ kind: 'plan', plan })) loadedPlan.value = null
  }
  const text = t.useLink({ title: plan.title })
  return (
    <Button icon="open" label={`${text}. ${texts.plans.use}`} onClick={() => void use()}>
      {text}
    </Button>
  )
}

/** Selects the stage of a single round. A lesson sets the stage of each of its rounds. */
export function StageField({ session, lobby }: SessionProps) {
  const { stage = 'guided' } = lobby
  return (
    <SegmentedField
      class="setup-field"
      label={stageTexts.label}
      value={stage}
      options={ROUND_STAGES.map(value => ({ value, label: stageTexts.names[value] }))}
      onChange={next => {
        switchToSingleRound({ session, lobby })
        selectStage({ session, lobby }, next)
      }}
    >
      <small>{stageTexts.notes[stage]}</small>
      <StoredLevelNotice level={lobby.level} onReset={() => selectStage({ session, lobby }, stage)} />
    </SegmentedField>
  )
}

interface MissionFieldProps {
  current: string
  onChoose(id: string): void
}

/** Selects a mission. The list lies invisibly over a picture of the choice. */
export function MissionField({ current, onChoose }: MissionFieldProps) {
  const isOpenedByPointer = useRef(false)
  // Choosing a mission applies its defaults immediately, so start loading all missions in the background.
  const isLoading = missionTopics.map(({ id }) => getMissionIfLoaded(id)).includes(null)
  const currentTopic = findTopic(current)
  const choose = (list: HTMLSelectElement): void => {
    // A focused list would take the next Space.
    if (isOpenedByPointer.current) list.blur()
    onChoose(list.value)
  }
  return (
    <div class="mission-field">
      <span class="frame-label" aria-hidden="true">
        {texts.setup.mission}
      </span>
      <div class="mission-choice">
        {currentTopic !== undefined && (
          <p aria-hidden="true">
            <TopicIcon topic={currentTopic} />
            <span>
              <b>{topicHeading(currentTopic.id).name}</b> {topicHeading(currentTopic.id).question}
            </span>
            <Icon name="down" />
          </p>
        )}
        <select
          aria-label={texts.setup.mission}
          disabled={isLoading}
          value={current}
          onPointerDown={() => (isOpenedByPointer.current = true)}
          onBlur={() => (isOpenedByPointer.current = false)}
          onChange={event => choose(event.currentTarget)}
        >
          {missionTopics.map(topic => (
            <option key={topic.id} value={topic.id}>
              {`${topicHeading(topic.id).name}: ${topicHeading(topic.id).question}`}
            </option>
          ))}
        </select>
      </div>
    </div>
  )
}
