import { useRef } from 'preact/hooks'
import type { Stop } from '#shared/missions/place.ts'
import { stopOf, courseStops, getCourseEntryText } from '../../localized/course.ts'
import { layOut, STOP_WIDTH } from '../../model/course/map-layout.ts'
import { nextStop, stopsIn } from '../../model/course/ready-courses.ts'
import type { Progress } from '../../model/course/ready-courses.ts'
import { texts } from '../../texts/course.ts'
import { useSize } from '../hooks/use-size.ts'
import { Icon } from '../icon.tsx'
import { lightOf, MissionMark } from './mission-mark.tsx'
import './course.css'

const layout = layOut(courseStops)
/**
 * Smallest cell sizes, in px, that fit a mission with its question on one line and on two. In smaller cells the
 * question appears only in the summary below the map.
 */
const roomyCells = [
  { width: 300, height: 58 },
  { width: 215, height: 74 },
]

export interface CourseMapProps {
  progress: Progress
  /** The id of the selected mission. */
  chosen: string
  /** Returns a mission's duration on this page. */
  minutesOf: (stop: Stop) => number
  onChoose: (stop: Stop) => void
}

/**
 * Draws the missions grouped by course part, each to the right of its prerequisites. They form one radio group, which
 * the arrow keys traverse in course order.
 */
export function CourseMap(props: CourseMapProps) {
  const { progress, chosen } = props
  const { columns, rows, bands, cells, ways } = layout
  const chosenLast = ways.toSorted((one, other) => Number(one.to === chosen) - Number(other.to === chosen))
  const land = useRef<HTMLDivElement>(null)
  const { width, height } = useSize(land)
  const isTight = !roomyCells.some(cell => width / columns >= cell.width && height / rows >= cell.height)
  return (
    <div
      class={isTight ? 'course-map is-tight' : 'course-map'}
      style={{ '--columns': columns, '--rows': rows, '--stop-width': `${STOP_WIDTH * 100}%` }}
    >
      <div class="course-parts" aria-hidden="true">
        {bands.map(band => (
          <span key={band.part} style={{ gridRow: `span ${band.rows}` }}>
            {texts.parts[band.part]}
          </span>
        ))}
      </div>
      <div class="course-land" ref={land} role="radiogroup" aria-label={texts.title}>
        <svg class="course-ways" viewBox={`0 0 ${columns} ${rows}`} preserveAspectRatio="none" aria-hidden="true">
          {chosenLast.map(({ from, to, points }) => (
            <polyline
              key={`${from} ${to}`}
              class={to === chosen ? 'is-chosen' : progress.played.has(from) ? 'is-open' : undefined}
              points={points.join(' ')}
            />
          ))}
        </svg>
        {cells.map(({ stop, column, row }) => (
          <MapStop key={stop.id} {...props} stop={stop} area={`${row + 1} / ${column + 1}`} />
        ))}
      </div>
    </div>
  )
}

function MapStop({ stop, area, progress, chosen, minutesOf, onChoose }: CourseMapProps & { stop: Stop; area: string }) {
  const light = lightOf(stop, progress)
  const number = stopsIn(courseStops, progress.course).indexOf(stop) + 1
  const { name, question } = getCourseEntryText(stop)
  return (
    <label class={`course-stop is-${light}${stop.id === chosen ? ' is-chosen' : ''}`} style={{ gridArea: area }}>
      <input type="radio" name="stop" value={stop.id} checked={stop.id === chosen} onChange={() => onChoose(stop)} />
      <MissionMark stop={stop} light={light} />
      <span class="course-stop-words">
        <b>{name}</b> <span class="course-question">{question}</span>{' '}
        <small>
          {number > 0 && <i>{number}</i>} {light !== 'ahead' && <Icon name={light === 'played' ? 'check' : 'right'} />}
          {light === 'played' ? texts.played : texts.minutes(minutesOf(stop))}
        </small>{' '}
        <small class="course-unseen">
          {light === 'next' && texts.isNext} {texts.parts[stop.part]}. {describePrerequisites(stop, progress)}
        </small>
      </span>
    </label>
  )
}

/** Describes a mission's prerequisites and whether they have been played. */
function describePrerequisites({ needs }: Stop, { played }: Progress): string {
  const names = (ids: readonly string[]): string =>
    ids
      .flatMap(id => stopOf(id) ?? [])
      .map(need => getCourseEntryText(need).name)
      .join(texts.and)
  const missing = needs.filter(id => !played.has(id))
  if (needs.length === 0) return texts.needsNothing
  return missing.length === 0 ? texts.needsPlayed(names(needs)) : texts.needsFirst(names(missing))
}

/** Shows the selected mission and its prerequisites below the map. */
export function ChosenLine({ stop, progress }: { stop: Stop; progress: Progress }) {
  const { name, question } = getCourseEntryText(stop)
  const next = nextStop(courseStops, progress)
  return (
    <p class="course-chosen">
      <b>{stop !== next ? `${name}.` : progress.played.size === 0 ? texts.beginWith(name) : texts.next(name)}</b>{' '}
      {question} <span>{describePrerequisites(stop, progress)}</span> {next === null && <span>{texts.through}</span>}
    </p>
  )
}
