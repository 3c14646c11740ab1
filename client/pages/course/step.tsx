import { loadChallenge } from '#shared/challenges/registry.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { findStartPosition } from '#shared/sim/model/start-position.ts'
import { texts } from '#text/course'
import { nameOfItem } from '../../components/course/continue.tsx'
import { useLoaded } from '../../components/hooks/use-loaded.ts'
import { Icon } from '../../components/icon.tsx'
import { Stars } from '../../components/stars.tsx'
import { pathTo } from '../../navigation/paths.ts'
import { roundId } from '../../storage/progress.ts'
import type { Progress } from '../../storage/progress.ts'
import { getMissionIfLoaded } from '../../loader/missions.ts'
import { countMissingStars, isPostponed, listOptionalRounds, pathOf, starsOf } from '../../model/course/items.ts'
import type { CourseItem } from '../../model/course/items.ts'
import type { Step } from '../../model/course/outline.ts'

const STEP_ICONS = { break: 'power', play: 'eye', challenge: 'flag' } as const

interface RowProps {
  path: string
  title: string
  stars: number
  isNext?: boolean
  /** Why Continue passes over it, or what is left to finish it. */
  note: string | null
}

function Row({ path, title, stars, isNext = false, note }: RowProps) {
  return (
    <li>
      <a href={pathTo(path)} class={isNext ? 'is-next' : undefined}>
        <span>
          {title} {note !== null && <small>{note}</small>}
        </span>{' '}
        {isNext && <b>{texts.next}</b>} {(!isNext || stars > 0) && <Stars stars={stars} />}
      </a>
    </li>
  )
}

/** A round has a general name until its mission has loaded. */
function titleOf(item: CourseItem, mission: Mission | null): string {
  if (item.kind !== 'round' || mission === null) return nameOfItem(item)
  const roleName = mission.lesson.soloRounds?.[item.stage]
  return findStartPosition(mission, item.position)?.title ?? roleName ?? mission.play.goal.replace(/\.$/, '')
}

function noteOf(item: CourseItem, progress: Progress): string | null {
  if (isPostponed(item)) return texts.harder
  const count = countMissingStars(item, progress)
  const wasPlayed = starsOf(item, progress) > 0 || item.id in progress.rounds
  return wasPlayed && count > 0 ? texts.missingStars({ count }) : null
}

interface StepSectionProps {
  topicId: string
  step: Step
  next: CourseItem | null
  progress: Progress
}

/** One step of a topic: its icon, its name, and a link to each of its items. */
export function StepSection({ topicId, step: { kind, items }, next, progress }: StepSectionProps) {
  const mission = getMissionIfLoaded(topicId)
  const challenge = useLoaded(() => (kind === 'challenge' ? loadChallenge(topicId) : undefined), [topicId, kind])
  return (
    <section class="course-step">
      <header>
        <Icon name={STEP_ICONS[kind]} sizePx={48} />
        <h2>{texts.steps[kind].name}</h2>
        <p>{texts.steps[kind].note}</p>
      </header>
      <ul>
        {items.map(item => (
          <Row
            path={pathOf(item)}
            title={challenge?.text.title ?? titleOf(item, mission)}
            stars={starsOf(item, progress)}
            isNext={item === next}
            note={noteOf(item, progress)}
          />
        ))}
        {kind === 'play' &&
          mission &&
          listOptionalRounds(mission).map(({ position, title }) => (
            <Row
              path={`/solo?mission=${topicId}&position=${position}`}
              title={title}
              stars={progress.rounds[roundId(topicId, position)] ?? 0}
              note={texts.optional}
            />
          ))}
      </ul>
    </section>
  )
}
