import { factWords } from '../../localized/fact-words.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { Scenario } from '#shared/sim/model/scenario.ts'
import type { FactNo } from '#shared/sim/model/types.ts'

/** Facts whose words are made between two pauses. */
const FACTS_PER_STEP = 500
/** Parts a lower-case text from the next, and stands in no query. */
const gap = '\n'

/**
 * What can be searched for, a fact a text: its words, its kind, its node, and of whatever it is about the identity, the
 * kind and the command. In steps, since a long round takes a while.
 */
export function* searchTexts(facts: readonly Fact[], scenario: Scenario): Generator<void, readonly string[], void> {
  const texts: string[] = []
  for (const fact of facts) {
    texts.push([factWords(fact, scenario), fact.kind, ...partsOf(fact, scenario)].join(gap).toLowerCase())
    if (texts.length % FACTS_PER_STEP === 0) yield
  }
  return texts
}

function partsOf(fact: Fact, scenario: Scenario): string[] {
  switch (fact.kind) {
    case 'sent':
    case 'delivered':
      return [fact.message, fact.body.kind]
    case 'lost':
    case 'held':
    case 'released':
    case 'caught':
      return [fact.message]
    case 'asked':
    case 'requested':
      return [fact.request, fact.operation.kind, scenario.tellOperation?.(fact.operation as never) ?? '']
    case 'replied':
      return [fact.request, scenario.tellReply(fact.reply as never)]
    case 'acted':
      return [fact.action.kind, fact.message ?? '', fact.request ?? '']
    case 'unreached':
    case 'redirected':
    case 'expired':
      return [fact.request]
    case 'breached':
      return [fact.claim]
    default:
      return []
  }
}

/** Facts that hold all words of a query, in order, whatever their case; none for an empty one. */
export function matching(texts: readonly string[], query: string): FactNo[] {
  const words = query
    .toLowerCase()
    .split(/\s+/)
    .filter(word => word !== '')
  if (words.length === 0) return []
  const found: FactNo[] = []
  for (const [n, text] of texts.entries()) if (words.every(word => text.includes(word))) found.push(n)
  return found
}

/** The match after a fact, or before it; round the ends. Null without matches. */
export function matchBeside(matches: readonly FactNo[], from: FactNo, by: 1 | -1): FactNo | null {
  const next = by === 1 ? matches.find(n => n > from) : matches.findLast(n => n < from)
  return next ?? (by === 1 ? matches[0] : matches.at(-1)) ?? null
}
