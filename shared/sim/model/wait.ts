// Card notes: the decision to wait, and a press that met a warning. Both are actions of every mission, so that they are
// sent, recorded and replayed like any other. They are not in `Protocol.actions`: they change nothing, no rule takes
// them, and only a decision card sends them.

import { integerField } from './fields.ts'
import type { ActionModel, MissionModel } from './mission-model.ts'
import type { MissionTypes } from './types.ts'

type Spec = ActionModel<MissionTypes, MissionTypes['action']>

/** The kinds of the two actions. No mission may use them for actions of its own. */
export const WAIT_KIND = 'wait'
export const WARNED_KIND = 'warned'

/**
 * The number of values that identify a situation. Few await a student at once, and each bit lengthens a homework code.
 */
export const SITUATION_HASH_COUNT = 4096

/** A bound on the answers of one card, including those of nested options. */
const ANSWERS_MAX = 64

const situation = integerField('', '', 0, SITUATION_HASH_COUNT - 1, SITUATION_HASH_COUNT / 2)
const inert = { label: () => '', isOffered: () => false, perform: () => undefined }
const noteSpecs = new Map<string, Spec>([
  [WAIT_KIND, { ...inert, fields: { situation } }],
  [WARNED_KIND, { ...inert, fields: { situation, answer: integerField('', '', 0, ANSWERS_MAX - 1, 0) } }],
])

/** Returns whether an action only records a press: a wait, or one that met a warning. */
export const isCardNote = (action: { readonly kind: string }): boolean =>
  noteSpecs.has(action.kind) && 'situation' in action

/** Returns whether an action is the decision to wait. */
export const isWait = (action: { readonly kind: string }): boolean => action.kind === WAIT_KIND && 'situation' in action

/** Returns the specification of a kind of action, or undefined if a node cannot take it. `kind` may be untrusted. */
export function actionSpecOf({ protocol }: Pick<MissionModel, 'protocol'>, kind: string): Spec | undefined {
  if (Object.hasOwn(protocol.actions, kind)) return protocol.actions[kind]
  return noteSpecs.get(kind)
}
