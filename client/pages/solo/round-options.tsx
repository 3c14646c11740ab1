import { LEVELS } from '#shared/sim/model/types.ts'
import type { Level } from '#shared/sim/model/types.ts'
import { findStartPosition } from '#shared/sim/model/start-position.ts'
import { SegmentedControl } from '../../components/controls.tsx'
import { selectCourse, selectedCourse } from '../../components/course/selected-course.ts'
import { PositionField } from '../../components/position/position-field.tsx'
import { COURSES } from '../../model/course/progress.ts'
import { isSeed, ROUND_LENGTHS_MINUTES } from '../../solo/choice-url.ts'
import type { SoloChoice } from '../../solo/solo-game.ts'
import { texts as common } from '#text/common'
import { texts as courseTexts } from '#text/course'
import { texts as playTexts } from '#text/play'
import { texts } from '#text/solo'
import { seatCountOf } from '#shared/sim/create-world.ts'
import { texts as stageTexts } from '#text/stages'

type RoleSelection = Pick<SoloChoice, 'mission' | 'stage' | 'role'>

/** Returns the selected role, or else that of the stage. Undefined if the mission has no roles. */
export function selectedRole({ mission, stage = 'guided', role }: RoleSelection): string | undefined {
  const roles = Object.keys(mission.lesson.roles ?? {})
  return roles.find(candidate => candidate === role) ?? mission.stages[stage].role ?? roles[0]
}

/** Selects the role to practise and describes it. */
export function RolePicker({ choice, onChange }: { choice: RoleSelection; onChange: (role: string) => void }) {
  const { roles = {} } = choice.mission.lesson
  const role = selectedRole(choice)
  if (role === undefined) return null
  return (
    <div class="solo-short">
      <span>{texts.role}</span>
      <SegmentedControl
        label={texts.role}
        value={role}
        onChange={onChange}
        options={Object.entries(roles).map(([value, { name }]) => ({ value, label: name }))}
      />
      <small>{roles[role]?.description}</small>
    </div>
  )
}

interface RoundOptionsProps {
  choice: SoloChoice
  onChange: (change: Partial<SoloChoice>) => void
  /** The seed as typed, which may be invalid. */
  seedText: string
  onSeedInput: (text: string) => void
}

/** The settings that a stage presets. */
function PresetFields({ choice, onChange }: Pick<RoundOptionsProps, 'choice' | 'onChange'>) {
  const { mission } = choice
  const position = findStartPosition(mission, choice.position)
  const { min, max } = mission.setup.nodes
  const sizes = Array.from({ length: max - min + 1 }, (_, index) => min + index)
  return (
    <>
      <PositionField
        class="solo-short"
        mission={mission}
        value={choice.position}
        labels={texts.position}
        onChange={(id, next) =>
          onChange({
            position: id,
            nodes: next?.nodes ?? Math.max(min, choice.nodes),
            ...(next && { minutes: next.minutes }),
          })
        }
      />
      <div>
        <span>{texts.level}</span>
        <SegmentedControl
          label={texts.level}
          value={choice.level}
          onChange={(level: Level) => onChange({ level })}
          options={LEVELS.map(value => ({ value, label: common.levels[value] }))}
        />
        <small>{playTexts.levels[choice.level]}</small>
      </div>
      <div class="solo-short">
        <span>{texts.size}</span>
        {position === undefined ? (
          <SegmentedControl
            label={texts.size}
            value={choice.nodes}
            onChange={nodes => onChange({ nodes })}
            options={sizes.map(value => ({ value, label: String(seatCountOf(mission, value)) }))}
          />
        ) : (
          <p>{texts.seatAt({ node: position.seats[0] ?? '', nodes: seatCountOf(mission, position.nodes) })}</p>
        )}
      </div>
      <div class="solo-short">
        <span>{texts.minutes}</span>
        <SegmentedControl
          label={texts.minutes}
          value={choice.minutes}
          onChange={minutes => onChange({ minutes })}
          options={ROUND_LENGTHS_MINUTES.map(value => ({ value, label: texts.minutesOf({ minutes: value }) }))}
        />
      </div>
      <label class="solo-tick">
        <input
          type="checkbox"
          checked={choice.chaos}
          onChange={event => onChange({ chaos: event.currentTarget.checked })}
        />
        <b>{texts.chaos}</b>
        <small>{texts.chaosNote}</small>
      </label>
    </>
  )
}

/** The settings of a solo round that most players never change. A challenge fixes those on which its goal depends. */
export function RoundOptions({ choice, onChange, seedText, onSeedInput }: RoundOptionsProps) {
  const isSeedValid = isSeed(Number(seedText))
  return (
    <div class="solo-dials">
      {choice.stage === 'challenge' ? (
        <small>{stageTexts.fixed}</small>
      ) : (
        <PresetFields choice={choice} onChange={onChange} />
      )}
      <label class="solo-seed">
        <span>{texts.seed}</span>
        <input
          class="field mono"
          inputMode="numeric"
          value={seedText}
          aria-invalid={!isSeedValid}
          onInput={event => onSeedInput(event.currentTarget.value.replaceAll(/\D/g, '').slice(0, 6))}
        />
        <small role={isSeedValid ? undefined : 'alert'}>{isSeedValid ? texts.seedNote : texts.seedWrong}</small>
      </label>
      <div>
        <span>{courseTexts.ready}</span>
        <SegmentedControl
          label={courseTexts.ready}
          value={selectedCourse.value}
          onChange={selectCourse}
          options={COURSES.map(value => ({ value, label: courseTexts.courses[value].name }))}
        />
      </div>
    </div>
  )
}
