// Imports a file of lessons, and says what came of it.

import { SAVED_LESSONS_MAX } from '#shared/classroom/lesson/plan.ts'
import type { LessonsFileError } from '#shared/lesson/plans/lessons-file.ts'
import { texts } from '#text/lesson-files'
import { texts as planTexts } from '#text/lesson-plans'
import { readLessonsFile } from '../../../../storage/lesson-import.ts'
import type { InstructorSession } from '../../state/session.ts'
import { addLessons } from '../saved-lessons.ts'
import { formatLessonPlanError } from './format-error.ts'

export interface Feedback {
  kind: 'info' | 'error'
  text: string
}

export function formatLessonsFileError(error: LessonsFileError): string {
  switch (error.code) {
    case 'no-lessons':
      return texts.empty
    case 'too-many-lessons':
      return texts.tooLarge({ max: SAVED_LESSONS_MAX })
    case 'bad-lesson': {
      const { title, number } = error
      const why = formatLessonPlanError(error.error)
      return title === null ? texts.badUntitled({ number, why }) : texts.bad({ title, why })
    }
    default:
      return formatLessonPlanError(error)
  }
}

/** Adds all lessons of a file that the class lacks, or none. Never rejects. */
export async function importLessons(session: InstructorSession, file: File): Promise<Feedback> {
  const refuse = (why: string): Feedback => ({ kind: 'error', text: `${file.name}: ${why}` })
  const parsed = await readLessonsFile(file)
  if (parsed === null) return refuse(planTexts.wrong.unreadable)
  if (!parsed.ok) return refuse(`${formatLessonsFileError(parsed.error)} ${texts.nothingImported}`)
  const result = await addLessons(session, parsed.plans)
  // Without an answer, the server may have stored them all.
  if (!result.ok) return refuse(result.isTransient ? result.reason : `${result.reason} ${texts.nothingImported}`)
  const { added, renamed, knownCount } = result.value
  const sentences = [
    texts.imported({ count: added.length }),
    ...(knownCount > 0 ? [texts.known({ count: knownCount })] : []),
    ...(renamed.length > 0
      ? [texts.renamed({ count: renamed.length, titles: renamed.map(title => texts.quote({ title })) })]
      : []),
  ]
  return { kind: 'info', text: sentences.join(' ') }
}
