// What the demo page shows and says at each moment of the tour. Every sentence takes its facts from the class's status.

import { DEMO_PARTITION_MS, DEMO_STUDENT_COUNT } from '#shared/wire/demo.ts'
import type { Moment, TourStatus } from '#shared/wire/demo.ts'
import { texts } from '#text/demo'

/** The views that every class has. */
export const CLASS_VIEWS = ['instructor', 'student', 'projector'] as const
export type ClassView = (typeof CLASS_VIEWS)[number]
export type View = ClassView | 'replay' | 'linked'

export const STEP_COUNT = 5

export interface Scene {
  /** From 1 to `STEP_COUNT`. Absent outside the tour. */
  step?: number
  /** Absent if the view stays as it is. */
  view?: View
  title: string
  text?: string
  /** The main button. Absent while the card is to be answered, and while the class moves on by itself. */
  next?: { label: string; to: Moment | 'next-frame' | 'restart' | 'return' | 'own-class' }
  /** Where Back leads. */
  back?: Moment | 'previous-frame'
  /** The cluster that the instructor view shows. */
  cluster?: string
  /** Selects the part of the instructor view that the text talks about. */
  highlight?: string
}

/** Returns the scene of the tour's first three moments. */
function sceneBeforeAnswer({ moment, visitor, partition, read, wasWarned }: TourStatus): Scene {
  const { healthy, split, card } = texts
  // The partition takes effect a tick after the press.
  if (partition === null)
    return {
      step: 1,
      view: 'instructor',
      title: healthy.title,
      text: healthy.text({ count: DEMO_STUDENT_COUNT }),
      next: { label: healthy.next({ ms: DEMO_PARTITION_MS }), to: 'split' },
      highlight: '.quick-fault',
    }
  if (moment === 'split' || read === null)
    return {
      step: 1,
      view: 'instructor',
      title: split.title(partition),
      text: [split.text(visitor), ...(read === null ? [] : [split.isWaiting])].join(' '),
      next: { label: split.next(visitor), to: 'card' },
      back: 'healthy',
      cluster: visitor.cluster,
    }
  const text = wasWarned ? card.warned : card.text(read)
  return { step: 2, view: 'student', title: card.title({ ...visitor, ...read }), text, back: 'healthy' }
}

/** Returns the scene for a status of the class. */
export function sceneOf(status: TourStatus): Scene {
  const { isOnScript, moment, read, answer, incident, story } = status
  const { offScript, answered, violation, whatIf, replay } = texts
  if (!isOnScript) {
    const title = status.hasHealedEarly ? offScript.healed : offScript.title
    const to = incident === null ? 'restart' : 'return'
    return { title, text: offScript.text, next: { label: offScript[to], to } }
  }
  if (read === null || answer === null) return sceneBeforeAnswer(status)
  if (incident === null) {
    const title = answer === 'return' || answer === 'writeBack' ? answered[answer](read) : answered[answer]
    return { step: 2, view: 'student', title }
  }
  if (story === null)
    return {
      step: 3,
      view: 'instructor',
      title: incident.isOwn ? violation.ownTitle(incident) : violation.classmateTitle({ answer }),
      text: violation[incident.isOwn ? (answer === 'return' ? 'returned' : 'wroteBack') : 'classmate'](incident),
      next: { label: violation.next, to: 'story' },
      back: 'card',
      cluster: incident.cluster,
      highlight: '.live-incident',
    }
  if (moment === 'replay')
    return {
      step: 5,
      view: 'replay',
      title: replay.title(incident),
      text: replay.text(incident),
      next: { label: replay.next, to: 'own-class' },
      back: 'story',
    }
  const scene = { step: 4, view: 'projector', back: story.frame > 0 ? 'previous-frame' : 'violation' } as const
  if (story.frame === story.lastFrame)
    return {
      ...scene,
      title: whatIf.title(incident),
      text: whatIf.text(incident),
      next: { label: whatIf.next, to: 'replay' },
    }
  return {
    ...scene,
    title: texts.story.title(incident),
    text: texts.story.text,
    next: { label: texts.story.next, to: 'next-frame' },
  }
}
