import { useRef, useState } from 'preact/hooks'
import type { Mission } from '#shared/sim/model/scenario.ts'
import { LEVELS } from '#shared/sim/model/types.ts'
import type { Level } from '#shared/sim/model/types.ts'
import { Wordmark } from '../../components/stage/brand.tsx'
import { MissionCards } from '../../components/cards/card-links.tsx'
import { Button, Segmented } from '../../components/controls.tsx'
import { ChosenLine, CourseMap } from '../../components/course/course-map.tsx'
import { follow } from '../../components/course/followed.ts'
import { stopOf } from '../../localized/course.ts'
import { missionNow, missionToCome } from '../../localized/missions.ts'
import { COURSES } from '../../model/course/ready-courses.ts'
import { choiceIn, freshSeed, isSeed, LENGTHS } from '../../solo/choice-address.ts'
import type { SoloChoice } from '../../solo/solo-game.ts'
import { texts as common } from '../../texts/common.ts'
import { texts as courseTexts } from '../../texts/course.ts'
import { texts } from '../../texts/solo.ts'
import { texts as playTexts } from '../../texts/play.ts'
import { pathTo } from '../../link/page/paths.ts'
import { RoleChoice, roleIn } from './role-choice.tsx'
import { progressHere } from './opening.ts'
import './choose.css'
import { findPosition } from '#shared/sim/model/shown/position.ts'
import { PositionField } from '../../components/position/position-field.tsx'

/** The setup form for a solo round: mission, help level, faults and whether a peer has a hidden misconception. */
export function Choose({
  offered,
  before,
  onStart,
  onPractice,
}: {
  offered: Mission
  before: SoloChoice | null
  onStart: (choice: SoloChoice) => void
  onPractice: () => void
}) {
  const progress = progressHere()
  const [choice, setChoice] = useState<SoloChoice>(
    () =>
      before ?? {
        mission: offered,
        level: offered.defaultLevel ?? 'L2',
        nodes: offered.nodes.defaultCount,
        minutes: 3,
        seed: freshSeed(),
        chaos: true,
        hidden: false,
        ...choiceIn(location.search, { [offered.id]: offered }),
      },
  )
  const [seedText, setSeedText] = useState(String(choice.seed))
  const seed = Number(seedText)
  const change = (next: Partial<SoloChoice>): void => setChoice({ ...choice, ...next })
  const { mission } = choice
  const stop = stopOf(mission.id)
  const position = findPosition(mission, choice.position)
  const sizes = Array.from({ length: mission.nodes.max - mission.nodes.min + 1 }, (_, at) => mission.nodes.min + at)
  const wanted = useRef(mission.id)
  const pick = async (id: string): Promise<void> => {
    wanted.current = id
    await missionToCome(id)
    const next = missionNow(id)
    if (next === null || wanted.current !== id) return
    setChoice(now => ({
      ...now,
      mission: next,
      position: undefined,
      level: next.defaultLevel ?? now.level,
      nodes: Math.max(next.nodes.min, Math.min(next.nodes.max, now.nodes)),
    }))
  }
  return (
    <div class="solo">
      <header class="topbar">
        <a class="solo-home" href={pathTo('/')}>
          <Wordmark sizePx={28} />
        </a>
        <div class="topbar-left">
          <h1>{texts.title}</h1>
        </div>
        <div class="topbar-right">
          <a class="link" href={pathTo('/')}>
            {texts.toJoin}
          </a>
        </div>
      </header>
      <main>
        <form
          class="solo-choice"
          onSubmit={event => {
            event.preventDefault()
            if (isSeed(seed)) onStart({ ...choice, seed, role: roleIn(choice) })
          }}
        >
          <section class="solo-course" aria-label={texts.mission}>
            <div class="solo-course-head">
              <p class="solo-lead">{texts.lead}</p>
              <Segmented
                label={courseTexts.ready}
                value={progress.course}
                onChange={follow}
                options={COURSES.map(value => ({ value, label: courseTexts.courses[value].name }))}
              />
            </div>
            <CourseMap
              progress={progress}
              chosen={mission.id}
              minutesOf={() => choice.minutes}
              onChoose={({ id }) => void pick(id)}
            />
            <div class="solo-brief">
              {stop !== undefined && <ChosenLine stop={stop} progress={progress} />}
              <p class="quiet">{(position ?? mission.lesson).brief}</p>
              <MissionCards mission={mission.id} />
            </div>
          </section>
          <section class="solo-dials">
            <PositionField
              class="solo-short"
              mission={mission}
              value={choice.position}
              labels={texts.position}
              onChange={(id, next) =>
                change({ position: id, ...(next && { nodes: next.nodes, minutes: next.minutes, hidden: false }) })
              }
            />
            <RoleChoice choice={choice} onChange={role => change({ role })} />
            <div>
              <span>{texts.level}</span>
              <Segmented
                label={texts.level}
                value={choice.level}
                onChange={(level: Level) => change({ level })}
                options={LEVELS.map(value => ({ value, label: common.levels[value] }))}
              />
              <small>
                {choice.mission.defaultLevel === choice.level && <b>{texts.madeFor(choice.level)} </b>}
                {playTexts.levels[choice.level]}
              </small>
            </div>
            <div class="solo-short">
              <span>{texts.size}</span>
              {position === undefined ? (
                <Segmented
                  label={texts.size}
                  value={choice.nodes}
                  onChange={nodes => change({ nodes })}
                  options={sizes.map(value => ({ value, label: String(value) }))}
                />
              ) : (
                <p>{texts.seatAt(position.seats[0] ?? '', position.nodes)}</p>
              )}
            </div>
            <div class="solo-short">
              <span>{texts.minutes}</span>
              <Segmented
                label={texts.minutes}
                value={choice.minutes}
                onChange={minutes => change({ minutes })}
                options={LENGTHS.map(value => ({ value, label: texts.minutesOf(value) }))}
              />
            </div>
            {position === undefined && (
              <label class="solo-tick">
                <input
                  type="checkbox"
                  checked={choice.hidden}
                  onChange={event => change({ hidden: event.currentTarget.checked })}
                />
                <b>{texts.hidden}</b>
                <small>{texts.hiddenNote}</small>
              </label>
            )}
            <label class="solo-tick">
              <input
                type="checkbox"
                checked={choice.chaos}
                onChange={event => change({ chaos: event.currentTarget.checked })}
              />
              <b>{texts.chaos}</b>
              <small>{texts.chaosNote}</small>
            </label>
            <label class="solo-seed">
              <span>{texts.seed}</span>
              <input
                class="field mono"
                inputMode="numeric"
                value={seedText}
                aria-invalid={!isSeed(seed)}
                onInput={event => setSeedText(event.currentTarget.value.replaceAll(/\D/g, '').slice(0, 6))}
              />
              <small role={isSeed(seed) ? undefined : 'alert'}>{isSeed(seed) ? texts.seedNote : texts.seedWrong}</small>
            </label>
            <div class="solo-go">
              <Button kind="primary" type="submit" icon="play">
                {texts.start}
              </Button>
              <Button onClick={onPractice}>{texts.tryFirst}</Button>
            </div>
          </section>
        </form>
      </main>
    </div>
  )
}
