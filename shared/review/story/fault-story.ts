// What a fault of the instructor's did in a round. It is the point of that round, even if it provoked no rule.

import { texts as t } from '#text/story'
import { FaultEffects } from '../../analysis/fault-effects.ts'
import { exposureAtNode, exposureOfMessage } from '../../analysis/incidents/exposure.ts'
import { actsOnNodes, contextAt, fitToDiagram, intervalAround } from '../../analysis/incidents/involvement.ts'
import type { Evidence } from '../../analysis/incidents/involvement.ts'
import type { TracedFault } from '../../analysis/round-trace.ts'
import { describeFaultEffect } from '../../describe/fault-effects.ts'
import { fail } from '../../sim/model/assert.ts'
import type { Fact } from '../../sim/model/facts.ts'
import type { TracedRun } from './diagram.ts'
import { draftFault } from './steps.ts'
import type { Draft } from './steps.ts'

/** How much of the traffic the diagram shows, from the first message that follows the fault's first effect. */
const WINDOW_MS = 12_000
const MESSAGES_MAX = 14

/** Sums up the messages that a fault hit, and the requests and new leaders meanwhile. Null if there are none. */
export function describeCounts({ mission, recording, trace }: TracedRun, fault: TracedFault | null): string | null {
  if (fault === null) return null
  const effects = new FaultEffects(mission, trace.nodes, recording.header.seed)
  for (const fact of trace.facts) effects.onFact(fact)
  const circumstances = { exposed: 0, actsOnNodes: actsOnNodes(fault) }
  return describeFaultEffect(effects.countsOf(fault.start.n), circumstances).counts || null
}

/** Drafts the story of one of `rankFaults` by itself: its first effect, and its counts. */
export function draftFaultAlone(run: TracedRun, fault: TracedFault | null, last: Fact, verdict: string | null) {
  const { mission, trace } = run
  const disturbances = trace.messages.flatMap(message => message.disturbances.filter(other => other.fault === fault))
  const first = disturbances.find(({ kind }) => kind === 'lost') ?? disturbances[0]
  const node = fault !== null && actsOnNodes(fault) ? fault.start.nodes[0] : undefined
  const exposure =
    fault !== null && node !== undefined
      ? exposureAtNode(trace, fault, node, last)
      : exposureOfMessage(trace, first ?? fail('the fault hit neither a node nor a message'), last)
  const onset = 'message' in exposure ? exposure.message : exposure.start
  const later = trace.messages.filter(({ sent }) => sent.n >= onset.n)
  const messages = later.filter(({ sent }) => sent.atMs <= (later[0]?.sent.atMs ?? 0) + WINDOW_MS)
  const hit = messages.filter(message => message.disturbances.some(other => other.fault === fault))
  const essential = { messages: hit.filter(({ sent }) => sent === onset), requests: [] }
  const wanted = [...new Set([...hit.slice(0, MESSAGES_MAX / 2), ...messages])].slice(0, MESSAGES_MAX)
  const drawn = fitToDiagram(mission, trace, essential, { messages: wanted, requests: [] })
  const interval = intervalAround(
    drawn,
    drawn.messages.length > 0 ? [onset.atMs] : [onset.atMs, onset.atMs + WINDOW_MS],
  )
  const evidence: Evidence = {
    ...drawn,
    ...interval,
    arrowCount: drawn.messages.length,
    context: [],
    harmDetail: null,
    violationFacts: [],
    complaintFacts: [],
    harmed: undefined,
    harmedNode: null,
  }
  const context = { ...contextAt(mission, trace, onset), node: null }
  const told = { ...draftFault(run, context, exposure, evidence), atMs: interval.toMs }
  const counts = describeCounts(run, fault)
  const drafts: Draft[] =
    counts === null
      ? [{ ...told, note: verdict }]
      : [told, { ...told, kind: 'result', heading: t.headings.result, sentence: counts, note: verdict, facts: [] }]
  return { context, evidence, drafts }
}
