import { LESSON_BYTES_MAX, LESSON_FORMAT } from '#shared/classroom/lesson/plan.ts'
import type { FieldConstraint, LessonPlanError } from '#shared/lesson/plans/plan-file.ts'
import { formatText } from '#shared/i18n/message.ts'
import { texts as commonTexts } from '#text/common'
import { texts } from '#text/lesson-plans'

const t = texts.wrong

function formatExpectation(expected: FieldConstraint): string {
  switch (expected.is) {
    case 'type':
      return Object.entries(t.type).find(([type]) => type === expected.type)?.[1] ?? t.type.number
    case 'max':
    case 'min':
      return formatText(t[expected.is][expected.of], expected)
    case 'multiple':
      return t.multiple(expected)
    case 'one-of':
      return t.oneOf({ values: expected.values.join(', ') })
    case 'distinct':
      return t.distinct
    case 'faults':
      return t.faults
    case 'absent':
      return t.absent({ name: expected.name })
  }
}

function formatPlace({ step, cue }: LessonPlanError): string {
  if (step === undefined) return t.inPlan
  return cue === undefined ? t.inStep({ step: step + 1 }) : t.inCue({ step: step + 1, cue: cue + 1 })
}

/** Describes a lesson plan's validation error: where it is and what was expected. */
export function formatLessonPlanError(error: LessonPlanError): string {
  switch (error.code) {
    case 'not-text':
      return commonTexts.notText
    case 'not-json':
      return error.line === null ? t['not-json'] : t.badLine({ line: error.line })
    case 'not-a-plan':
      return t['not-a-plan']({ format: LESSON_FORMAT })
    case 'too-large':
      return t['too-large']({ kilobytes: LESSON_BYTES_MAX / 1000 })
    case 'unknown':
      return t.unknown({
        place: formatPlace(error),
        what: t.what[error.what],
        value: error.unknownName,
        known: error.known.join(', '),
      })
    case 'field':
      return `${formatPlace(error)}${error.field === '' ? '' : `: "${error.field}"`} ${formatExpectation(error.expected)}.`
  }
}
