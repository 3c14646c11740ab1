import { describeFact } from '../describe/facts.ts'
import type { Fact } from '../sim/model/facts.ts'
import type { Mission } from '../sim/model/scenario.ts'
import { clockText } from '../i18n/format.ts'
import { csvParts, dialectOf } from './csv-dialect.ts'
import type { Cell, Dialect } from './csv-dialect.ts'
import type { Format } from './format.ts'

export const csv: Format = {
  title: 'a table for spreadsheets, one fact a row',
  byKey: false,
  write({ facts, mission }, { locale = 'en' }) {
    const dialect = dialectOf(locale)
    return { ok: true, parts: csvParts(rows(facts, mission, dialect), dialect) }
  },
}

/** The columns in order, each with the function that computes its cell. */
const columns: { readonly [name: string]: (fact: Fact, mission: Mission, dialect: Dialect) => Cell } = {
  fact: ({ n }) => n,
  at_ms: ({ atMs }) => atMs,
  time: ({ atMs }, _, { point }) => clockText(atMs, 'mm:ss.ttt').replace('.', point),
  node: ({ node }) => node,
  kind: ({ kind }) => kind,
  what: whatOf,
  from: fact => ('from' in fact ? fact.from : fact.kind === 'sent' ? fact.node : null),
  to: fact => ('to' in fact ? fact.to : fact.kind === 'delivered' ? fact.node : null),
  message: fact => ('message' in fact ? fact.message : null),
  request: fact => ('request' in fact ? fact.request : null),
  customer: fact => ('customer' in fact ? fact.customer + 1 : null),
  words: (fact, mission) => describeFact(fact, mission),
  before: ({ before }) => before.join(' '),
  because: ({ because }) => because.join(' '),
}

/**
 * Returns a fact's subtype, such as the kind of message, action, operation, reply or fault, or the violated invariant.
 */
function whatOf(fact: Fact): Cell {
  switch (fact.kind) {
    case 'sent':
    case 'delivered':
      return fact.body.kind
    case 'acted':
      return fact.action.kind
    case 'asked':
    case 'requested':
      return fact.operation.kind
    case 'replied':
      return fact.reply.kind
    case 'lost':
      return fact.reason
    case 'held':
      return fact.why
    case 'caught':
      return fact.how
    case 'timer':
      return fact.name
    case 'fault-started':
    case 'fault-ended':
    case 'fault-turned':
      return fact.type
    case 'breached':
      return fact.claim
    case 'seat-changed':
      return fact.playedBy
    case 'level-changed':
      return fact.level
    default:
      return null
  }
}

function* rows(facts: readonly Fact[], mission: Mission, dialect: Dialect): Generator<Cell[], void, void> {
  yield Object.keys(columns)
  for (const fact of facts) yield Object.values(columns).map(cell => cell(fact, mission, dialect))
}
