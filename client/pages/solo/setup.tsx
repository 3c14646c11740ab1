import { useEffect, useRef, useState } from 'preact/hooks'
import { missionHeading } from '#shared/lesson/mission-heading.ts'
import type { CourseEntry } from '#shared/missions/meta.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { Level } from '#shared/sim/model/types.ts'
import { findStartPosition } from '#shared/sim/model/start-position.ts'
import { MissionConceptCardLinks } from '../../components/cards/card-links.tsx'
import { Button } from '../../components/controls.tsx'
import { CourseMap } from '../../components/course/course-map.tsx'
import { getMissionStatus, MissionIcon } from '../../components/course/mission-icon.tsx'
import { Wordmark } from '../../components/stage/brand.tsx'
import { isStaticSite, pathTo } from '../../link/page/paths.ts'
import { courseEntries, findCourseEntry } from '../../localized/course.ts'
import { getMissionIfLoaded, waitForMission } from '../../localized/missions.ts'
import { nextMission } from '../../model/course/built-in-courses.ts'
import type { CourseProgress } from '../../model/course/built-in-courses.ts'
import { defaultsForMission, isSeed, parseSoloChoice, randomSeed } from '../../solo/choice-url.ts'
import type { SoloChoice } from '../../solo/solo-game.ts'
import { texts } from '#text/solo'
import { localProgress } from './load.ts'
import { RolePicker, RoundOptions, selectedRole } from './round-options.tsx'
import './setup.css'

/** The help level that the player has chosen for each mission since the page loaded, by mission id. */
const chosenLevels = new Map<string, Level>()

const initialChoice = (mission: Mission): SoloChoice => ({
  ...defaultsForMission(mission),
  minutes: 3,
  seed: randomSeed(),
  chaos: true,
  hidden: false,
  ...parseSoloChoice(location.search, { [mission.id]: mission }),
})

/** Returns the few words above the selected mission's name, which say where it stands in the player's course. */
function describeStanding(entry: CourseEntry, progress: CourseProgress): string {
  const status = getMissionStatus(entry, progress)
  return texts.standing[status === 'next' && progress.played.size === 0 ? 'first' : status]
}

/** The selected mission and the button that starts it. */
function SelectedMission({ choice, progress }: { choice: SoloChoice; progress: CourseProgress }) {
  const entry = findCourseEntry(choice.mission.id)
  if (entry === undefined) return null
  const { name, question } = missionHeading(entry.id)
  return (
    <section class="solo-selected">
      <MissionIcon entry={entry} status={getMissionStatus(entry, progress)} />
      <div aria-live="polite">
        <small>{describeStanding(entry, progress)}</small>
        <h2>{name}</h2>
      </div>
      <p>{findStartPosition(choice.mission, choice.position)?.title ?? question}</p>
      <Button kind="primary" type="submit" icon="play">
        {texts.start}
      </Button>
    </section>
  )
}

interface SoloSetupProps {
  defaultMission: Mission
  previousChoice: SoloChoice | null
  /** Whether to move on from `previousChoice` to the next mission that has not been played. */
  selectsNext: boolean
  onStart: (choice: SoloChoice) => void
}

/** The mission map with the player's stars, one button to start, and the settings folded away. */
export function SoloSetup({ defaultMission, previousChoice, selectsNext, onStart }: SoloSetupProps) {
  const progress = localProgress()
  const [choice, setChoice] = useState(() => previousChoice ?? initialChoice(defaultMission))
  const [seedText, setSeedText] = useState(String(choice.seed))
  const [areOptionsOpen, setOptionsOpen] = useState(false)
  const requestedId = useRef(choice.mission.id)
  const change = (next: Partial<SoloChoice>): void => {
    if (next.level !== undefined) chosenLevels.set(choice.mission.id, next.level)
    setChoice({ ...choice, ...next })
  }
  const selectMission = async (id: string): Promise<void> => {
    requestedId.current = id
    await waitForMission(id)
    const mission = getMissionIfLoaded(id)
    if (mission === null || requestedId.current !== id) return
    setChoice(current => ({ ...current, ...defaultsForMission(mission, chosenLevels.get(id)) }))
  }
  useEffect(() => {
    const next = selectsNext ? nextMission(courseEntries, progress) : null
    if (next !== null) void selectMission(next.id)
  }, [])
  const start = (event: Event): void => {
    event.preventDefault()
    const seed = Number(seedText)
    if (isSeed(seed)) onStart({ ...choice, seed, role: selectedRole(choice) })
    else setOptionsOpen(true)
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
          <a class="link" href={pathTo('/lab')}>
            {texts.toLab}
          </a>
          {!isStaticSite && (
            <a class="link" href={pathTo('/')}>
              {texts.toJoin}
            </a>
          )}
        </div>
      </header>
      <main>
        <form class="solo-choice" onSubmit={start}>
          <SelectedMission choice={choice} progress={progress} />
          <section class="solo-course" aria-label={texts.mission}>
            <CourseMap
              progress={progress}
              selectedId={choice.mission.id}
              onChoose={({ id }) => void selectMission(id)}
            />
          </section>
          <section class="solo-options">
            <RolePicker choice={choice} onChange={role => change({ role })} />
            <details open={areOptionsOpen} onToggle={event => setOptionsOpen(event.currentTarget.open)}>
              <summary>{texts.options}</summary>
              <RoundOptions choice={choice} onChange={change} seedText={seedText} onSeedInput={setSeedText} />
            </details>
            <MissionConceptCardLinks mission={choice.mission.id} />
          </section>
        </form>
      </main>
    </div>
  )
}
