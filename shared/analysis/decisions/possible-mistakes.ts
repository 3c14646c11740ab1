// Finds the mistakes that a student could have made in a decision, by asking `judge` about the other answers. Numbers
// that the student enters are sampled at their limits, because there are too many to try.

import type { Field } from '../../sim/model/fields.ts'
import type { Mission } from '../../sim/model/mission.ts'
import type { Mistake } from '../../sim/model/mistake.ts'
import type { Json, Level, Self } from '../../sim/model/types.ts'
import type { PartialAction } from '../../sim/model/view/board.ts'
import type { Situation } from '../../sim/model/view/play.ts'
import { judgeUnprompted, judgeAnswer } from './judge-move.ts'
import { answersTo, completeAction } from './situations.ts'

/** Returns values that a student could enter in a field instead of `value`. */
function otherValuesOf(field: Field, value: Json | undefined, self: Self): readonly Json[] {
  if (field.type === 'integer') return [field.min, field.max]
  if (field.type === 'choice') return field.options
  if (field.type === 'peer') return self.peers
  if (field.type !== 'stamp' || !Array.isArray(value)) return []
  // The Lamport clock, and the first entry of the vector.
  return [0, 1].map(index => value.with(index, Number(value[index]) + 1))
}

/** Returns `action` with every combination of values in the fields that `fixed` lacks, unless the node would refuse. */
function variantsOf(mission: Mission, self: Self, action: PartialAction, fixed: PartialAction): PartialAction[] {
  const spec = mission.protocol.actions[action.kind]
  let variants = [action]
  for (const [name, field] of Object.entries(spec?.fields ?? {})) {
    if (Object.hasOwn(fixed, name)) continue
    const values = otherValuesOf(field, action[name], self)
    const others = variants.flatMap(variant => values.map(value => ({ ...variant, [name]: value })))
    variants = Object.hasOwn(action, name) ? [...variants, ...others] : others
  }
  return variants.filter(variant => !spec?.refusal?.(self, variant))
}

/** Returns the mistakes among the answers to a card. At L0 the student also enters the values of an answer. */
export const possibleMistakesOnCard = (mission: Mission, level: Level, self: Self, situation: Situation): Mistake[] =>
  answersTo(situation).flatMap(answer => {
    const action = completeAction(mission, self, answer)
    return variantsOf(mission, self, action, level === 'L0' ? answer : action).flatMap(
      variant => judgeAnswer(mission, self, situation, variant) ?? [],
    )
  })

/** Returns the mistakes among the other values of a setting that `action` changes. */
export const possibleMistakesInSetting = (mission: Mission, self: Self, action: PartialAction): Mistake[] =>
  variantsOf(mission, self, action, { kind: action.kind }).flatMap(
    variant => judgeUnprompted(mission, self, variant).mistake ?? [],
  )
