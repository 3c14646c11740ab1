import { describeFact } from '#shared/describe/facts.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { FactNo } from '#shared/sim/model/types.ts'

/** Facts indexed between two yields. */
const FACTS_PER_STEP = 500
/** Separates a fact's terms. It cannot occur in a query term. */
const SEPARATOR = '\n'

/**
 * Builds one lower-case search text per fact, from its description, its kind, and the id, kind and command of its
 * subject. Yields periodically, because a long round takes a while.
 */
export function* buildSearchIndex(facts: readonly Fact[], mission: Mission): Generator<void, readonly string[], void> {
  const texts: string[] = []
  for (const fact of facts) {
    texts.push([describeFact(fact, mission), fact.kind, ...searchTermsOf(fact, mission)].join(SEPARATOR).toLowerCase())
    if (texts.length % FACTS_PER_STEP === 0) yield
  }
  return texts
}

function searchTermsOf(fact: Fact, mission: Mission): string[] {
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
      return [fact.request, fact.operation.kind, mission.view.describeOperation?.(fact.operation as never) ?? '']
    case 'replied':
      return [fact.request, mission.view.describeReply(fact.reply as never)]
    case 'acted':
      return [fact.action.kind, fact.message ?? '', fact.request ?? '']
    case 'unreachable':
    case 'redirected':
    case 'expired':
      return [fact.request]
    case 'violated':
      return [fact.invariant]
    default:
      return []
  }
}

/** Returns the facts that contain every term of the query, ignoring case. An empty query matches nothing. */
export function searchFacts(texts: readonly string[], query: string): FactNo[] {
  const terms = query
    .toLowerCase()
    .split(/\s+/)
    .filter(term => term !== '')
  if (terms.length === 0) return []
  const matches: FactNo[] = []
  for (const [n, text] of texts.entries()) if (terms.every(term => text.includes(term))) matches.push(n)
  return matches
}

/** Returns the next or previous match, wrapping around, or null if there are none. */
export function adjacentMatch(matches: readonly FactNo[], from: FactNo, direction: 1 | -1): FactNo | null {
  const next = direction === 1 ? matches.find(n => n > from) : matches.findLast(n => n < from)
  return next ?? (direction === 1 ? matches[0] : matches.at(-1)) ?? null
}
