import { describeFact } from '../describe/facts.ts'
import { formatClock } from '../i18n/format.ts'
import { toSingleLine, toChunks, terminalSafeJson } from './format.ts'
import type { ExportFormat, RoundToExport } from './format.ts'
import { VectorClocks } from '../analysis/causality/vector-clocks.ts'

/**
 * Exports a log for ShiViz (Beschastnikh et al., "Visualizing distributed system executions", 2020). The first line is
 * ShiViz's default parser expression. The second is the delimiter between executions, which is empty. ShiViz reads both
 * lines from an uploaded file and skips them in a pasted log.
 *
 * Each fact that belongs to a node is an event on that node. Clients are not ShiViz hosts: a dependency that a client
 * carries from one node's reply to its next request appears as an arrow between the two nodes. Facts without a node,
 * such as message losses and faults, are omitted and create no dependencies.
 */
export const shivizFormat: ExportFormat = {
  title: 'a log with vector clocks, for ShiViz',
  supportsKey: false,
  write: round => ({ ok: true, chunks: toChunks(shivizLines(round)) }),
}

/** ShiViz's default regular expression for parsing a log. */
export const SHIVIZ_PARSER = String.raw`(?<event>.*)\n(?<host>\S*) (?<clock>{.*})`

function* shivizLines({ facts, mission, header }: RoundToExport): Generator<string, void, void> {
  const clocks = new VectorClocks(facts, header.nodes)
  yield SHIVIZ_PARSER
  yield ''
  for (const fact of facts) {
    if (fact.node === null) continue
    // Replace braces, which ShiViz could mistake for a vector clock.
    const description = toSingleLine(describeFact(fact, mission)).replaceAll('{', '(').replaceAll('}', ')')
    const clock = clocks.clockOf(fact.n)
    const entries = header.nodes.flatMap((node, seat) =>
      (clock[seat] ?? 0) === 0 ? [] : [[node, clock[seat]] as const],
    )
    yield `${formatClock(fact.atMs, 'mm:ss.ttt')} ${description} Fact ${fact.n}.`
    yield `${fact.node} ${terminalSafeJson(Object.fromEntries(entries))}`
  }
}
