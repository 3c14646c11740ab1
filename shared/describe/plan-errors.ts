// Formats the validation errors of fault plans.

import { faults } from '../faults/index.ts'
import type { ActualValue, PlanError, PlanExpectedValue } from '../chaos/plan-errors.ts'
import type { FaultRefusal, RefusalFormatters } from '../sim/model/refusals.ts'
import { englishRefusalText as refusals, describeFaultRefusal, formatByCode } from './refusals.ts'

/** The text of fault plan errors in one language. A missing error code is a compile error. */
export interface PlanErrorText {
  expected: RefusalFormatters<PlanExpectedValue>
  actual: RefusalFormatters<Exclude<ActualValue, { code: 'nothing' }>>
  errors: RefusalFormatters<PlanError>
}

const expected: PlanErrorText['expected'] = {
  ...refusals.expected,
  'whole-or-null': range => `${refusals.expected.whole({ ...range, code: 'whole' })}, or null`,
  'one-of-or-null': ({ options }) => `be one of ${options.join(', ')}, or null`,
  'node-or-word': ({ selectors }) => `be a node or one of ${selectors.join(', ')}`,
  'other-step': ({ names }) =>
    names.length === 0 ? 'be another step, and there is none' : `be another step, one of ${names.join(', ')}`,
  milestone: ({ names }) =>
    names.length === 0
      ? 'be a milestone of a start position, and there is none'
      : `be a milestone of a start position, one of ${names.join(', ')}`,
  'own-milestone': ({ position }) =>
    `be a milestone that this round can reach (this one needs the start position ${position})`,
  'no-lock': () => 'be something that can happen in this mission (it has no lock)',
  'step-name': ({ max }) => `be a name of 1 to ${max} letters, digits and dashes`,
  line: ({ max }) => `be a line of 1 to ${max} characters`,
  text: ({ max }) => `be a string of at most ${max} characters`,
  list: ({ max }) => `be a list of at most ${max} values`,
  'fault-name': () => 'be the name of a fault',
  'invariant-or-null': () => 'be the name of an invariant, or null',
  'mission-name-or-null': () => 'be the name of a mission, or null',
  fields: ({ max }) => `be an object of at most ${max} fields`,
  steps: ({ max }) => `be a list of at most ${max} steps`,
  object: () => 'be an object',
  'plain-value': () => 'be a plain value',
  'plain-values': () => 'be a plain value or a list of them',
}

const actualText: PlanErrorText['actual'] = {
  value: ({ text }) => text,
  list: ({ length }) => `a list of ${length}`,
  object: () => 'an object',
  something: () => 'that',
}

/** Describes the requirement on a field, as a phrase that follows "must". */
export const formatExpectation = (expectation: PlanExpectedValue): string => formatByCode(expected, expectation) ?? ''

const english: PlanErrorText = {
  expected,
  actual: actualText,
  errors: {
    'text-too-long': ({ max }) => `The plan has more than ${max} characters.`,
    'not-json': ({ reason }) => `The plan is not valid JSON: ${reason ?? 'it cannot be read'}.`,
    'wrong-shape': () => 'The plan is not of the expected shape.',
    'other-format': ({ actual: value, supported }) =>
      `format ${value.code === 'nothing' ? 'is missing' : `is ${formatByCode(actualText, value)}`}; this program reads ${supported}.`,
    'other-mission': ({ planMission, mission }) =>
      `missionId: this plan was made for ${planMission}, not for ${mission}.`,
    'too-long': ({ chars, max }) =>
      `steps: the plan has ${chars} characters without whitespace; at most ${max} can be sent to a class.`,
    'unknown-field': ({ path }) => `${path}: there is no such field.`,
    'same-name': ({ path, other, name }) => `${path}: ${other} is named ${JSON.stringify(name)} already.`,
    circle: ({ path, names }) => `${path}: these steps wait for each other, so none begins: ${names.join(' > ')}.`,
    'must-be': ({ path, expected: expectation, actual: value }) =>
      `${path === '' ? 'The plan' : path} must ${formatExpectation(expectation)}${value.code === 'nothing' ? '; it is missing' : `, not ${formatByCode(actualText, value)}`}.`,
    refused: ({ path, refusal }) => `${path}: ${describeFaultRefusal(refusal satisfies FaultRefusal, faults)}`,
  },
}

/** Formats a fault plan error in English. An error about a field begins with the field's path. */
export const formatPlanError = (error: PlanError): string => formatByCode(english.errors, error) ?? ''
