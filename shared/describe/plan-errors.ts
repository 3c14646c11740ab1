// Formats the validation errors of fault plans.

import { texts } from '#text/plan-errors'
import type { ActualValue, PlanError, PlanExpectedValue } from '../chaos/plan-errors.ts'
import { formatByCode } from '../i18n/message.ts'
import { describeFaultRefusal } from './faults.ts'
import { formatExpectedValue, isExpectedValue } from './refusals.ts'

/** Describes the requirement on a field, as a phrase that follows "must". */
function formatExpectation(expected: PlanExpectedValue): string {
  if (isExpectedValue(expected)) return formatExpectedValue(expected)
  switch (expected.code) {
    case 'whole-or-null':
      return texts.expected[expected.code]({ whole: formatExpectedValue({ ...expected, code: 'whole' }) })
    case 'other-step':
    case 'milestone':
      return texts.expected[expected.code]({ names: expected.names, count: expected.names.length })
    default:
      return formatByCode(texts.expected, expected)
  }
}

/** States what the field at `path` must be, without a full stop. */
export const formatRequirement = (path: string, expected: PlanExpectedValue): string =>
  texts.requirement({ path, expected: formatExpectation(expected) })

const describeActual = (value: ActualValue): { isMissing: boolean; actual: string } =>
  value.code === 'nothing'
    ? { isMissing: true, actual: '' }
    : { isMissing: false, actual: formatByCode(texts.actual, value) }

/** Formats a fault plan error. An error about a field begins with the field's path. */
export function formatPlanError(error: PlanError): string {
  const { errors } = texts
  switch (error.code) {
    case 'other-format':
      return errors[error.code]({ supported: error.supported, ...describeActual(error.actual) })
    case 'same-name':
      return errors[error.code]({ ...error, name: JSON.stringify(error.name) })
    case 'circle':
      return errors[error.code]({ path: error.path, cycle: error.names.join(' > ') })
    case 'must-be':
      return errors[error.code]({
        path: error.path,
        isWholePlan: error.path === '',
        expected: formatExpectation(error.expected),
        ...describeActual(error.actual),
      })
    case 'refused':
      return errors[error.code]({ path: error.path, refusal: describeFaultRefusal(error.refusal) })
    default:
      return formatByCode(errors, error)
  }
}
