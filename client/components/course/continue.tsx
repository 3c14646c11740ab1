import { topicHeading } from '#shared/lesson/topic-heading.ts'
import { texts } from '#text/course'
import { pathTo } from '../../navigation/paths.ts'
import { isPostponed, pathOf } from '../../model/course/items.ts'
import type { CourseItem } from '../../model/course/items.ts'
import { Icon } from '../icon.tsx'
import './continue.css'

type ContinueProps = {
  /** What comes next, in a few words. */
  note: string
} & ({ href: string; autofocus: boolean } | { onClick: () => void; opensDialog: boolean })

/** The button that leads through the course. */
export function Continue(props: ContinueProps) {
  const label = (
    <>
      <Icon name="play" />
      <span>
        <b>{texts.continue}</b> <small>{props.note}</small>
      </span>
    </>
  )
  const classes = 'button button-primary continue'
  return 'href' in props ? (
    <a class={classes} href={props.href} autofocus={props.autofocus}>
      {label}
    </a>
  ) : (
    <button
      type="button"
      class={classes}
      aria-haspopup={props.opensDialog ? 'dialog' : undefined}
      onClick={props.onClick}
    >
      {label}
    </button>
  )
}

/** Names an item without loading its mission. */
export function nameOfItem(item: CourseItem): string {
  if (item.kind === 'challenge') return texts.steps.challenge.name
  if (item.kind !== 'round') return item.puzzle.isFixed ? texts.toFix : item.puzzle.text.title
  if (item.position !== undefined) return texts.finalRound
  return item.isFirst ? texts.steps.play.name : texts.otherRole
}

interface ContinueToProps {
  item: CourseItem | null
  /** The topic on screen. Any other is named. */
  topicId: string
  autofocus?: boolean
}

/** Leads to an item, or without one to the course page. */
export function ContinueTo({ item, topicId, autofocus = false }: ContinueToProps) {
  if (item === null) return <Continue autofocus={autofocus} href={pathTo('/course')} note={texts.toProgress} />
  const name = nameOfItem(item)
  const inTopic = isPostponed(item) ? texts.harderInTopic : texts.inTopic
  const note = item.topicId === topicId ? name : inTopic({ topic: topicHeading(item.topicId).name, name })
  return <Continue autofocus={autofocus} href={pathTo(pathOf(item))} note={note} />
}
