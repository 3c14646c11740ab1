import { SESSION_BYTES_MAX, SESSION_FORMAT } from '#shared/classroom/session/plan.ts'
import type { FieldConstraint, SessionPlanError } from '#shared/lesson/sessions/plan-file.ts'
import { formatText } from '#shared/i18n/message.ts'
import { texts } from '#text/session'

const t = texts.wrong

function formatExpectation(expected: FieldConstraint): string {
  switch (expected.is) {
    case 'type':
      return Object.entries(t.type).find(([type]) => type === expected.type)?.[1] ?? t.type.number
    case 'max':
    case 'min':
      return formatText(t[expected.is][expected.of], expected)
    case 'one-of':
      return t.oneOf({ values: expected.values.join(', ') })
    case 'absent':
      return t.absent({ name: expected.name })
  }
}

/** Describes a session plan's validation error: where it is and what was expected. */
export function formatSessionPlanError(error: SessionPlanError): string {
  switch (error.code) {
    case 'not-json':
      return t['not-json']
    case 'not-a-plan':
      return t['not-a-plan']({ format: SESSION_FORMAT })
    case 'too-large':
      return t['too-large']({ bytes: SESSION_BYTES_MAX })
    case 'unknown':
      return t.unknown({ what: t.what[error.what], value: error.unknownName, known: error.known.join(', ') })
    case 'field': {
      const where = error.step === null ? t.inPlan : t.inStep({ step: error.step })
      return `${where}${error.field === '' ? '' : `: "${error.field}"`} ${formatExpectation(error.expected)}.`
    }
  }
}
