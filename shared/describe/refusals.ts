// Formats refusals: the reasons why an action or a fault was rejected. The student page loads this module, so it
// contains only the generic messages. Each mission and fault defines the text of its own refusals.

import { texts } from '#text/refusals'
import { formatByCode } from '../i18n/message.ts'
import type { Mission } from '../sim/model/mission.ts'
import type { ActionRefusal, ExpectedValue, FaultRefusal, Refusal } from '../sim/model/refusals.ts'

type GenericRefusal = ActionRefusal | Exclude<FaultRefusal, { code: 'invalid' }>

const isGeneric = (refusal: Refusal): refusal is GenericRefusal => Object.hasOwn(texts.reasons, refusal.code)

/** Returns whether this is a requirement that `formatExpectedValue` knows. */
export const isExpectedValue = (expected: { code: string }): expected is ExpectedValue =>
  Object.hasOwn(texts.expected, expected.code)

/** Describes the requirement on a value, as a phrase that follows "must". */
export function formatExpectedValue(expected: ExpectedValue): string {
  if (!isExpectedValue(expected)) return texts.unknownExpectation
  if (expected.code !== 'whole') return formatByCode(texts.expected, expected)
  return texts.expected.whole({ ...expected, unit: expected.unit === '' ? null : expected.unit })
}

/** Names that come from the rejected input are quoted and escaped. */
function describeGeneric(refusal: GenericRefusal): string {
  switch (refusal.code) {
    case 'must-be':
      return texts.reasons[refusal.code]({ name: refusal.name, expected: formatExpectedValue(refusal.expected) })
    case 'unknown-field':
    case 'unknown-parameter':
      return texts.reasons[refusal.code]({ name: JSON.stringify(refusal.name) })
    case 'unknown-fault':
      return texts.reasons[refusal.code]({ type: JSON.stringify(refusal.type) })
    case 'fault-active':
      return texts.reasons[refusal.code]({ id: JSON.stringify(refusal.id) })
    default:
      return formatByCode(texts.reasons, refusal)
  }
}

/** Formats a code that this version does not know. */
export const describeUnknownRefusal = (code: string): string => texts.unknown({ code })

/** Formats a rejected action. `mission` supplies mission-specific text; null uses only generic text. */
export function describeRefusal(refusal: Refusal, mission: Pick<Mission, 'protocol'> | null): string {
  const ownTexts = mission?.protocol.refusals ?? {}
  if (Object.hasOwn(ownTexts, refusal.code)) return formatByCode<{ code: string }>(ownTexts, refusal)
  return isGeneric(refusal) ? describeGeneric(refusal) : describeUnknownRefusal(refusal.code)
}

/** Formats the reason why a request failed. A string is an error that the connection has already localised. */
export const describeRequestFailure = (reason: string | Refusal): string =>
  typeof reason === 'string' ? reason : describeRefusal(reason, null)
