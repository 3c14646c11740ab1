import { spanishFaults } from '../faults/spanish.ts'
import type { PlanError } from '../chaos/plan-errors.ts'
import type { PlanErrorText } from './plan-errors.ts'
import { formatByCode } from './refusals.ts'
import { describeFaultRefusal, spanish as refusals } from './refusals-es.ts'

const expected: PlanErrorText['expected'] = {
  ...refusals.expected,
  'whole-or-null': range => `${refusals.expected.whole({ ...range, code: 'whole' })}, o null`,
  'one-of-or-null': ({ options }) => `ser uno de ${options.join(', ')}, o null`,
  'node-or-word': ({ selectors }) => `ser un nodo o uno de ${selectors.join(', ')}`,
  'other-step': ({ names }) =>
    names.length === 0 ? 'ser otro paso, y no hay ninguno' : `ser otro paso, uno de ${names.join(', ')}`,
  milestone: ({ names }) =>
    names.length === 0
      ? 'ser un hito de una posición inicial, y no hay ninguno'
      : `ser un hito de una posición inicial, uno de ${names.join(', ')}`,
  'own-milestone': ({ position }) =>
    `ser un hito que esta ronda pueda alcanzar (este necesita la posición inicial ${position})`,
  'no-lock': () => 'ser algo que pueda ocurrir en esta misión (no tiene cerrojo)',
  'step-name': ({ max }) => `ser un nombre de 1 a ${max} letras, cifras y guiones`,
  line: ({ max }) => `ser una línea de 1 a ${max} caracteres`,
  text: ({ max }) => `ser un texto de como mucho ${max} caracteres`,
  list: ({ max }) => `ser una lista de como mucho ${max} valores`,
  'fault-name': () => 'ser el nombre de un fallo',
  'invariant-or-null': () => 'ser el nombre de un invariante, o null',
  'mission-name-or-null': () => 'ser el nombre de una misión, o null',
  fields: ({ max }) => `ser un objeto de como mucho ${max} campos`,
  steps: ({ max }) => `ser una lista de como mucho ${max} pasos`,
  object: () => 'ser un objeto',
  'plain-value': () => 'ser un valor simple',
  'plain-values': () => 'ser un valor simple o una lista de ellos',
}

const actualText: PlanErrorText['actual'] = {
  value: ({ text }) => text,
  list: ({ length }) => `una lista de ${length}`,
  object: () => 'un objeto',
  something: () => 'eso',
}

const spanish: PlanErrorText = {
  expected,
  actual: actualText,
  errors: {
    'text-too-long': ({ max }) => `El plan tiene más de ${max} caracteres.`,
    'not-json': ({ reason }) => `El plan no es JSON: ${reason ?? 'no se puede leer'}.`,
    'wrong-shape': () => 'El plan no tiene la forma esperada.',
    'other-format': ({ actual: value, supported }) =>
      `${value.code === 'nothing' ? 'falta format' : `format es ${formatByCode(actualText, value)}`}; este programa lee ${supported}.`,
    'other-mission': ({ planMission, mission }) =>
      `missionId: este plan se hizo para ${planMission}, no para ${mission}.`,
    'too-long': ({ chars, max }) =>
      `steps: el plan tiene ${chars} caracteres sin contar espacios; a una clase se pueden enviar como mucho ${max}.`,
    'unknown-field': ({ path }) => `${path}: no existe ese campo.`,
    'same-name': ({ path, other, name }) => `${path}: ${other} ya se llama ${JSON.stringify(name)}.`,
    circle: ({ path, names }) =>
      `${path}: estos pasos se esperan unos a otros, así que no empieza ninguno: ${names.join(' > ')}.`,
    'must-be': ({ path, expected: expectation, actual: value }) =>
      `${path === '' ? 'El plan' : path} tiene que ${formatByCode(expected, expectation)}${value.code === 'nothing' ? '; falta' : `, no ${formatByCode(actualText, value)}`}.`,
    refused: ({ path, refusal }) => `${path}: ${describeFaultRefusal(refusal, spanishFaults)}`,
  },
}

/** Formats a fault plan error in Spanish. */
export const formatPlanError = (error: PlanError): string => formatByCode(spanish.errors, error) ?? ''
