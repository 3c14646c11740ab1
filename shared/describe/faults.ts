// Joins the faults, which have no text, with their entries in the catalogue.

import { texts } from '#text/faults'
import { intParam, toNodeList } from '../faults/common.ts'
import type { FaultRef } from '../faults/effects.ts'
import { faultRegistry } from '../faults/index.ts'
import type { FaultId, faults } from '../faults/index.ts'
import type { SuggestedFault } from '../faults/suggested.ts'
import { formatText } from '../i18n/message.ts'
import type { TextMessage } from '../i18n/message.ts'
import { fail } from '../sim/model/assert.ts'
import type { Fault, FaultField, FaultParams, FaultPreset } from '../sim/model/fault.ts'
import type { Mission } from '../sim/model/mission.ts'
import type { ActionRefusal, FaultRefusal } from '../sim/model/refusals.ts'
import { describeRefusal, describeUnknownRefusal } from './refusals.ts'

type Labels<Key extends PropertyKey = string> = { readonly [K in Key]: string }
/** Formats a number with a unit that has a plural. */
type AmountMessage = (values: { count: number }) => string
interface ValueByFieldType {
  nodes: readonly string[]
  node: string
  integer: number
  choice: string
}

/** The arguments that the sentence of fault `F` may use. */
type SentenceValues<F extends Fault> = { links: string } & {
  [Name in keyof F['fields']]: ValueByFieldType[F['fields'][Name]['type']]
} & (F extends { sentenceValues(params: FaultParams): infer Computed } ? Computed : unknown)

/** The catalogue entry that every fault needs. */
interface FaultText<Values> {
  title: string
  /** Replaces the title if the fault's parameters are known. Required of a fault that hits a share of the messages. */
  label?: TextMessage<Values>
  sentence: TextMessage<Values>
}

type FaultWithForm = Fault & Required<Pick<Fault, 'presets'>>

/** What the entry of a fault with a form adds. */
interface FormText<F extends FaultWithForm = FaultWithForm> {
  fields: Labels<Exclude<keyof F['fields'], F extends { fixedInForm: infer Fixed } ? keyof Fixed : never>>
  amounts?: { readonly [Name in keyof F['fields']]?: AmountMessage }
  presets: Labels<F['presets'][number]['id']>
  leaderlessPresets?: Labels
  compositionHelp: string
}

type EntryOf<F extends Fault> = FaultText<SentenceValues<F>> &
  (F extends FaultWithForm ? FormText<F> : unknown) &
  (F['fields'] extends { share: unknown } ? { label: unknown } : unknown)

/** The codes that the faults' own validation returns. */
type ValidationCode = NonNullable<ReturnType<Extract<(typeof faults)[FaultId], { validate: unknown }>['validate']>>

/** Looks up a key that may come from a file, and so may be `constructor`. */
const lookUp = <Value>(table: { readonly [key: string]: Value }, key: string): Value | undefined =>
  Object.hasOwn(table, key) ? table[key] : undefined

/** A missing entry, label or preset title is a compile error here, and so is an argument that a fault lacks. */
const textOf = (type: string) =>
  lookUp<FaultText<never> | (FaultText<never> & FormText)>(
    texts.types satisfies { [Id in FaultId]: EntryOf<(typeof faults)[Id]> },
    type,
  )

/** Returns the title of a fault type. */
export const faultTitle = (type: string): string => textOf(type)?.title ?? type

/** Formats the affected links: `from A and B to C`, or `between A and B` if both ends are the same. */
function formatLinks(params: FaultParams): string {
  const from = toNodeList(params['from'])
  const to = toNodeList(params['to'])
  return from.join() === to.join() ? texts.links.between({ nodes: from }) : texts.links.directed({ from, to })
}

/** Formats a message of a fault's own entry. The compiler has matched it with the fault's values in `textOf`. */
function formatWithParams(message: TextMessage<never>, fault: Fault, params: FaultParams): string {
  const fieldValues = Object.entries(fault.fields).map(([name, field]) => {
    if (field.type === 'nodes') return [name, toNodeList(params[name])] as const
    return [name, field.type === 'integer' ? intParam(params, name) : String(params[name])] as const
  })
  const values = { ...Object.fromEntries(fieldValues), links: formatLinks(params), ...fault.sentenceValues?.(params) }
  return formatText(message, values as never)
}

/** Names a running or planned fault, with the share of the messages that it hits, such as `Drop 20%`. */
export function faultLabel({ type, params }: FaultRef): string {
  const fault = lookUp(faultRegistry, type)
  const label = textOf(type)?.label
  return fault && label ? formatWithParams(label, fault, params as FaultParams) : faultTitle(type)
}

/** Describes what a fault does with these parameters, for the class. */
export function describeFault(type: string, params: FaultParams): string {
  const fault = lookUp(faultRegistry, type)
  const text = textOf(type)
  return fault && text ? formatWithParams(text.sentence, fault, params) : texts.unknown({ type })
}

/** Formats the refusal of a fault, or an action's refusal that is not specific to a mission. */
export function describeFaultRefusal(refusal: FaultRefusal | ActionRefusal): string {
  if (refusal.code !== 'invalid') return describeRefusal(refusal, null)
  return lookUp(texts.invalid satisfies Labels<ValidationCode>, refusal.why) ?? describeUnknownRefusal(refusal.why)
}

/** A field of a fault's form. */
export type LabelledField = Extract<FaultField, { type: 'integer' | 'nodes' | 'node' }> & {
  label: string
  amount?: AmountMessage | undefined
}
/** A preset with its titles in missions with and without a leader. */
export type LabelledPreset = FaultPreset & { title: string; leaderlessTitle: string }

/** A fault with the text that its form shows. */
export interface LabelledFault extends Fault {
  type: string
  title: string
  formFields: { readonly [name: string]: LabelledField }
  presets: readonly LabelledPreset[]
  /** Help text on how the fault combines with others. */
  compositionHelp: string
}

function labelField(field: FaultField, label: string, amount?: AmountMessage): LabelledField {
  if (field.type === 'nodes' || field.type === 'node') return { ...field, label }
  if (field.type !== 'integer') return fail(`a form has no control for a ${field.type}`)
  return { ...field, label, amount, unit: lookUp(texts.units, field.unit) ?? field.unit }
}

function labelFault(type: string, fault: FaultWithForm): LabelledFault {
  const text = textOf(type)
  if (text === undefined || !('fields' in text)) return fail(`the form of ${type} has no text`)
  const formFields = Object.fromEntries(
    Object.entries(fault.fields)
      .filter(([name]) => fault.fixedInForm?.[name] === undefined)
      .map(([name, field]) => [name, labelField(field, text.fields[name] ?? name, text.amounts?.[name])]),
  )
  const presets = fault.presets.map(preset => {
    const title = text.presets[preset.id] ?? preset.id
    return { ...preset, title, leaderlessTitle: text.leaderlessPresets?.[preset.id] ?? title }
  })
  return { ...fault, type, title: text.title, formFields, presets, compositionHelp: text.compositionHelp }
}

const hasForm = (fault: Fault): fault is FaultWithForm => fault.presets !== undefined

/** Returns the faults that have a form, with their text, in the order of the fault palette. */
export const labelFaults = (): { readonly [type: string]: LabelledFault } =>
  Object.fromEntries(
    Object.entries(faultRegistry).flatMap(([type, fault]) => (hasForm(fault) ? [[type, labelFault(type, fault)]] : [])),
  )

/** The faults for forms and menus. A simulation takes the plain ones, because these have translated units. */
export const labelledFaults = /* @__PURE__ */ labelFaults()

/** Names a button or preset of a mission where it stands alone, such as `Drop 60%` or `Pause: A short stall`. */
export function suggestedFaultTitle(mission: Pick<Mission, 'faults'>, fault: SuggestedFault): string {
  const { id, type } = fault
  const preset = labelledFaults[type]?.presets.find(item => `${type}/${item.id}` === id)
  if (preset === undefined) return faultLabel(fault)
  return `${faultTitle(type)}: ${mission.faults.leaderTracker === undefined ? preset.leaderlessTitle : preset.title}`
}
