import { describeFact } from '../describe/facts.ts'
import type { Fact } from '../sim/model/facts.ts'
import type { Mission } from '../sim/model/mission.ts'
import { formatClock } from '../i18n/format.ts'
import { csvChunks, csvDialectFor } from './csv-dialect.ts'
import type { CsvCell, CsvDialect } from './csv-dialect.ts'
import type { ExportFormat } from './format.ts'

export const csvFormat: ExportFormat = {
  title: 'a table for spreadsheets, one fact per row',
  supportsKey: false,
  write({ facts, mission }, { locale = 'en' }) {
    const dialect = csvDialectFor(locale)
    return { ok: true, chunks: csvChunks(rows(facts, mission, dialect), dialect) }
  },
}

/** The columns in order, each with the function that computes its cell. */
const columns: { readonly [name: string]: (fact: Fact, mission: Mission, dialect: CsvDialect) => CsvCell } = {
  fact: ({ n }) => n,
  at_ms: ({ atMs }) => atMs,
  time: ({ atMs }, _, { decimalMark }) => formatClock(atMs, 'mm:ss.ttt').replace('.', decimalMark),
  node: ({ node }) => node,
  kind: ({ kind }) => kind,
  what: subtypeOf,
  from: fact => ('from' in fact ? fact.from : fact.kind === 'sent' ? fact.node : null),
  to: fact => ('to' in fact ? fact.to : fact.kind === 'delivered' ? fact.node : null),
  message: fact => ('message' in fact ? fact.message : null),
  request: fact => ('request' in fact ? fact.request : null),
  client: fact => ('client' in fact ? fact.client + 1 : null),
  words: (fact, mission) => describeFact(fact, mission),
  before: ({ before }) => before.join(' '),
  because: ({ because }) => because.join(' '),
}

/**
 * Returns a fact's subtype, such as the kind of message, action, operation, reply or fault, or the violated invariant.
 */
function subtypeOf(fact: Fact): CsvCell {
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
    case 'fault-toggled':
      return fact.type
    case 'violated':
      return fact.invariant
    case 'seat-changed':
      return fact.playedBy
    case 'level-changed':
      return fact.level
    default:
      return null
  }
}

function* rows(facts: readonly Fact[], mission: Mission, dialect: CsvDialect): Generator<CsvCell[], void, void> {
  yield Object.keys(columns)
  for (const fact of facts) yield Object.values(columns).map(cell => cell(fact, mission, dialect))
}
