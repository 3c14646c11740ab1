import { SESSION_BYTES_MAX, SESSION_FORMAT } from '#shared/classroom/session/plan.ts'
import type { Expected, SessionError } from '#shared/lesson/sessions/read-plan.ts'
import { texts } from '../../../../texts/session.ts'

const words = texts.wrong

function expectedWords(expected: Expected): string {
  switch (expected.is) {
    case 'type':
      return Object.entries(words.type).find(([type]) => type === expected.type)?.[1] ?? words.type.number
    case 'most':
    case 'least':
      return words[expected.is][expected.of](expected.bound)
    case 'one-of':
      return words.oneOf(expected.values.join(', '))
    case 'absent':
      return words.absent(expected.name)
  }
}

/** Describes a session plan's validation error: where it is and what was expected. */
export function sessionErrorWords(error: SessionError): string {
  switch (error.code) {
    case 'not-json':
      return words['not-json']
    case 'not-a-plan':
      return words['not-a-plan'](SESSION_FORMAT)
    case 'too-large':
      return words['too-large'](SESSION_BYTES_MAX)
    case 'unknown':
      return words.unknown(words.what[error.what], error.found, error.known.join(', '))
    case 'field': {
      const where = error.step === null ? words.inPlan : words.inStep(error.step)
      return `${where}${error.field === '' ? '' : `: "${error.field}"`} ${expectedWords(error.expected)}.`
    }
  }
}
