// Lists what classes have stored that a round can take its faults from: finished rounds, and the rounds of lessons.

import type { FaultPlan } from '#shared/chaos/plan.ts'
import type { LessonPlan } from '#shared/classroom/lesson/plan.ts'
import { language } from '#language'
import { topicHeading } from '#shared/lesson/topic-heading.ts'
import type { PlayedRound } from '#shared/wire/rounds.ts'
import { texts } from '#text/fault-list'
import type { ClassAccess } from '../../api/http.ts'
import { fetchLessons } from '../../api/lessons.ts'
import { fetchRounds } from '../../api/rounds.ts'
import { isStaticSite } from '../../navigation/paths.ts'
import { parseLessonPlans } from '../../storage/lesson-import.ts'
import { loadSavedClasses } from '../../storage/saved-classes.ts'

/** How many of the browser's latest classes a page without a class asks. */
const SAVED_CLASSES_MAX = 3

const dateFormat = new Intl.DateTimeFormat(language, { dateStyle: 'medium', timeStyle: 'short' })

export interface EarlierRound {
  played: PlayedRound
  name: string
  note: string
}

interface StoredFaults {
  /** Latest first. */
  rounds: EarlierRound[]
  lessonRounds: { name: string; plan: FaultPlan }[]
  /** Whether a request to the page's own class has failed. */
  isIncomplete: boolean
}

function describeRound(played: PlayedRound, classTitle: string): EarlierRound {
  const { round, mission, startedAtMs } = played
  const date = startedAtMs === undefined ? '' : dateFormat.format(startedAtMs)
  return {
    played,
    name: texts.rounds.name({ round, mission: topicHeading(mission).name }),
    note: [classTitle, date].filter(part => part !== '').join(' · '),
  }
}

/** Returns the rounds that have a plan of their own. The list offers every other choice anyway. */
const roundsWithPlans = ({ title = '', steps }: LessonPlan): StoredFaults['lessonRounds'] =>
  steps
    .flatMap(({ cues }) => cues.flatMap(cue => (cue.kind === 'round' && cue.isPractice !== true ? [cue] : [])))
    .flatMap(({ faults }, index) =>
      typeof faults === 'object' && 'plan' in faults
        ? [{ name: texts.lessonRound({ lesson: title, round: index + 1 }), plan: faults.plan }]
        : [],
    )

async function fetchOfClass(access: ClassAccess, classTitle: string): Promise<StoredFaults> {
  const [rounds, lessons] = await Promise.all([fetchRounds(access.code, access.key), fetchLessons(access)])
  return {
    rounds: typeof rounds === 'string' ? [] : rounds.map(played => describeRound(played, classTitle)),
    lessonRounds: lessons.ok ? parseLessonPlans(lessons.value).flatMap(roundsWithPlans) : [],
    isIncomplete: typeof rounds === 'string' || !lessons.ok,
  }
}

/** Fetches the stored faults of a class, or else of the classes that this browser has saved. Never rejects. */
export async function fetchStoredFaults(access: ClassAccess | undefined): Promise<StoredFaults> {
  if (access !== undefined) return fetchOfClass(access, '')
  const saved = isStaticSite ? [] : loadSavedClasses().slice(0, SAVED_CLASSES_MAX)
  const lists = await Promise.all(saved.map(({ code, secret, title }) => fetchOfClass({ code, key: secret }, title)))
  // A saved class may have been deleted since, which is no error here.
  return {
    rounds: lists.flatMap(({ rounds }) => rounds),
    lessonRounds: lists.flatMap(({ lessonRounds }) => lessonRounds),
    isIncomplete: false,
  }
}
