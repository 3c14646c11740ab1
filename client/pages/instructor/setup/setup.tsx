import { useState, useRef } from 'preact/hooks'
import type { FaultPlan } from '#shared/chaos/plan.ts'
import { expandChosenPlan } from '#shared/chaos/repeat-plan.ts'
import { minutesToSimulatedMs, ROUND_MINUTES_DEFAULT } from '#shared/classroom/round-length.ts'
import { Button, FilePicker, SegmentedField, SelectField, Icon } from '../../../components/index.ts'
import { texts as directTexts } from '#text/lesson-controls'
import { texts } from '#text/instructor'
import { nameOfChoice } from '../../../model/faults/chosen-faults.ts'
import {
  createRandomPlan,
  downloadPlan,
  loadedPlan,
  readPlanFile,
  setAutoRunPlan,
  shouldAutoRunPlan,
} from '../faults/plans.ts'
import { hasNoPlannedFaults } from '#shared/lesson/plans/rounds.ts'
import { lessonInLobby, setLessonFaults, switchToSingleRound } from '../lobby/activity.ts'
import { faultSourceOf, missionStepsOf, updateSetup, selectStage } from './round-setup.ts'
import type { FaultSource, RoundSetup } from './round-setup.ts'
import type { InstructorSession, SessionProps } from '../state/session.ts'
import { ParameterFields } from '../../../components/parameter-fields.tsx'
import { PositionField } from '../../../components/position/position-field.tsx'
import { clusterSizeRange } from '#shared/classroom/cluster-size.ts'
import { nodeCountOf } from '#shared/sim/create-world.ts'
import { texts as stageTexts } from '#text/stages'
import { ROUND_STAGES } from '#shared/sim/model/types.ts'
import { topicHeading } from '#shared/lesson/topic-heading.ts'
import { findTopic, missionTopics } from '#shared/lesson/topics.ts'
import type { LobbyView } from '../../../room/lobby-view.ts'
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
      <FaultSourceField session={session} lobby={lobby} />
    </div>
  )
}

/** Selects the fault plan of the next rounds: the mission's, a random one, or a file. */
function FaultSourceField({ session, lobby }: SessionProps) {
  const [error, setError] = useState<string | null>(null)
  const mission = session.selectedMission()
  const applyPlan = async (plan: FaultPlan | null): Promise<void> => {
    switchToSingleRound({ session, lobby })
    if (await session.command({ kind: 'plan', plan })) setAutoRunPlan(true)
  }
  const lesson = lessonInLobby({ session, lobby })
  const choose = (source: FaultSource): void => {
    setError(null)
    if (lesson !== null && source === 'mission') return setLessonFaults(session, source)
    switchToSingleRound({ session, lobby })
    if (source === 'mission') void applyPlan(null)
    else if (source === 'random' && mission !== null) void applyPlan(createRandomPlan(mission, lobby.clusterSize))
  }
  const load = async (file: File): Promise<void> => {
    const cluster = mission ? { mission, nodes: nodeCountOf(mission, lobby.clusterSize) } : { nodes: lobby.clusterSize }
    const result = await readPlanFile(file, { ...cluster, position: lobby.position ?? null })
    setError(result.error)
    if (result.plan !== null) await applyPlan(result.plan)
  }
  const lessonSource = lesson !== null && hasNoPlannedFaults(lesson) ? 'none' : 'mission'
  const source = lesson === null ? faultSourceOf(session) : lessonSource
  const chosenPlan = session.plan.value
  const linkedPlan = loadedPlan.value
  return (
    <SegmentedField
      class="setup-field setup-breaker"
      label={t.breaker}
      value={source}
      onChange={choose}
      options={[
        { value: 'mission', label: t.who.mission },
        { value: 'random', label: t.who.random },
        ...(source === 'file' ? [{ value: 'file' as const, label: t.who.file }] : []),
      ]}
    >
      <div class="setup-file">
        <FilePicker
          label={texts.plans.fromFile}
          kind="button button-quiet"
          icon="open"
          accept=".json,application/json"
          onFile={file => {
            void load(file)
          }}
        />
        {source === 'random' && (
          <Button kind="quiet" icon="again" onClick={() => choose('random')}>
            {t.another}
          </Button>
        )}
        {(source === 'random' || source === 'file') && chosenPlan !== null && (
          <Button kind="quiet" icon="save" label={texts.plans.saveThis} onClick={() => downloadPlan(chosenPlan)}>
            {t.save}
          </Button>
        )}
      </div>
      {linkedPlan !== null && (
        <div class="setup-file">
          {linkedPlan.plan === null ? (
            <p class="setup-error" role="alert">
              {linkedPlan.error}
            </p>
          ) : (
            <Button
              icon="open"
              label={`${t.useLink({ title: linkedPlan.plan.title })}. ${texts.plans.use}`}
              onClick={() => void applyPlan(linkedPlan.plan).then(() => (loadedPlan.value = null))}
            >
              {t.useLink({ title: linkedPlan.plan.title })}
            </Button>
          )}
        </div>
      )}
      {error !== null && (
        <p class="setup-error" role="alert">
          {error}
        </p>
      )}
      <small>{lesson === null ? describeFaultPlan(session, lobby) : t.inLesson[lessonSource]}</small>
    </SegmentedField>
  )
}

/** Returns a sentence about the faults that the next round will inject automatically. */
export function describeFaultPlan(session: InstructorSession, lobby: LobbyView): string {
  const plan = session.plan.value
  const mission = session.selectedMission()
  if (mission === null) return t.ofNobody
  const durationMs = minutesToSimulatedMs(mission, lobby.level, lobby.minutes)
  const steps =
    plan === null
      ? missionStepsOf(mission, lobby)
      : expandChosenPlan(plan, mission, nodeCountOf(mission, lobby.clusterSize), durationMs)
  const count = steps.filter(step => step.do === 'fault' && step.atMs < durationMs).length
  if (count === 0) return t.ofNobody
  const faultsText = t.faults({ count })
  const title = plan === null ? '' : nameOfChoice({ plan })
  switch (faultSourceOf(session)) {
    case 'none':
      return t.ofNobody
    case 'mission':
      return t.ofMission
    case 'random':
      return t.ofRandom({ faults: faultsText, plan: title })
    case 'file':
      return t.ofFile({ faults: faultsText, plan: title })
  }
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

/** Turns off the planned faults of a lesson that is about to start, or of single rounds. */
export function OwnFaultsField({ session, lobby }: SessionProps) {
  const lesson = lessonInLobby({ session, lobby })
  if (lesson === null && session.runningPlan.value !== null) return null
  const isOn = lesson === null ? !shouldAutoRunPlan.value : hasNoPlannedFaults(lesson)
  const toggle = (): void => {
    if (lesson === null) setAutoRunPlan(isOn)
    else setLessonFaults(session, isOn ? 'mission' : 'none')
  }
  return (
    <label class="own-faults" title={lesson === null ? texts.setup.ofNobody : texts.setup.inLesson.none}>
      <input type="checkbox" checked={isOn} onChange={toggle} />
      {texts.setup.ownFaults}
    </label>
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
