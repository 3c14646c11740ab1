// A violation's values are JSON, so the compiler cannot match them with the arguments of its sentence. Tests do that
// instead, by formatting the violations that they produce in every language.

import { formattersFor } from '#shared/i18n/formatters.ts'
import type { FactOf } from '#shared/sim/model/facts.ts'
import type { InvariantText } from '#shared/sim/model/invariant.ts'
import { missionsIn } from './spanish-missions.ts'

type Violation = Pick<FactOf<'violated'>, 'invariant' | 'values'>

/** Formats a violation's sentence, which is in `language`, and lists its errors. */
export function sentenceErrors(
  sentence: InvariantText['sentence'],
  values: Violation['values'],
  language: string,
): string[] {
  const errors = new Set<string>()
  const watchedValues = new Proxy(values, {
    get(_values, name: string) {
      if (values[name] === undefined) errors.add(`uses the missing value ${name}`)
      return values[name]
    },
  })
  // The proxy misses values that a mission copies, and a choice by a missing value silently takes the case `other`.
  const watchChoice =
    <Value>(choose: (value: Value) => string) =>
    (value: Value) => {
      if (value === undefined) errors.add('chooses by a missing value')
      return choose(value)
    }
  const formatters = formattersFor(language)
  const { select, plural } = formatters
  Object.assign(formatters, { select: watchChoice(select), plural: watchChoice(plural) })
  try {
    const text = sentence(watchedValues)
    if (/undefined|NaN|\[object/.test(text)) errors.add(`shows a missing or unformatted value: ${text}`)
    if (!/^\S.*\S\.$/.test(text)) errors.add(`is not a sentence: ${text}`)
  } finally {
    Object.assign(formatters, { select, plural })
  }
  return [...errors]
}

/**
 * Lists the errors in a registered mission's sentence for a violation, in every language. An invariant that only a test
 * defines has no such sentence.
 */
export const violationTextErrors = (missionId: string, { invariant, values }: Violation): string[] =>
  Object.entries(missionsIn).flatMap(([language, missions]) => {
    const text = missions[missionId]?.scoring.invariants[invariant]
    if (text === undefined) return []
    return [text.sentence, text.proof]
      .flatMap(format => (format === undefined ? [] : sentenceErrors(format, values, language)))
      .map(error => `${invariant} (${language}) ${error}`)
  })
