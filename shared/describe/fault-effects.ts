// Puts the counted effect of a fault into words, for the instructor view and the replay.

import { texts } from '#text/fault-effects'
import { requestCountOf } from '../sim/model/availability.ts'
import type { FaultCounts } from '../sim/model/results.ts'

export interface FaultEffectText {
  /** The messages and the requests. */
  counts: string
  /** Null if the facts support no conclusion. */
  outcome: { kind: 'exposed' | 'meanwhile' | 'withstood'; text: string } | null
}

/** In its `aftermath`, a fault has ended so recently that a harm could still count for it. */
export type FaultProgress = 'running' | 'aftermath' | 'over'

interface Circumstances {
  /** The number of incidents that the fault exposed. */
  exposed: number
  phase: FaultProgress
  /** Whether it acts on nodes or their clocks, and so tests the protocol even if it touches no message. */
  actsOnNodes: boolean
}

function describeOutcome(counts: FaultCounts, circumstances: Circumstances): FaultEffectText['outcome'] {
  const { dropped, delayed, duplicated, violations, complaints, later, requests } = counts
  const { exposed, phase, actsOnNodes } = circumstances
  if (exposed > 0) return { kind: 'exposed', text: texts.exposed({ count: exposed }) }
  if (violations > 0) return { kind: 'meanwhile', text: texts.violations({ count: violations }) }
  const isTested = actsOnNodes || dropped + delayed + duplicated > 0
  if (!isTested) return null
  if (later.violations > 0) return { kind: 'meanwhile', text: texts.violationsLater({ count: later.violations }) }
  // A protocol that served few of its clients has stayed safe, but has not kept working.
  const hasKeptServing = 2 * requests.served > requestCountOf(requests)
  if (complaints + later.complaints > 0 || !hasKeptServing)
    return { kind: 'meanwhile', text: texts.noViolation({ complaints }) }
  return { kind: 'withstood', text: texts.withstood({ isOpen: phase !== 'over' }) }
}

/** Describes what a fault did, and whether the protocol withstood it. */
export function describeFaultEffect(counts: FaultCounts, circumstances: Circumstances): FaultEffectText {
  const messages = (['dropped', 'delayed', 'duplicated'] as const).flatMap(kind =>
    counts[kind] > 0 ? texts[kind]({ count: counts[kind] }) : [],
  )
  // A paused node's messages count only once it has handled them.
  if (messages.length === 0 && !circumstances.actsOnNodes) messages.push(texts.noMessages)
  const all = requestCountOf(counts.requests)
  const requests = all === 0 ? [] : [texts.served({ served: counts.requests.served, all })]
  if (counts.waiting > 0)
    requests.push(texts.waiting({ count: counts.waiting, isRunning: circumstances.phase === 'running' }))
  return { counts: [...messages, ...requests].join(' '), outcome: describeOutcome(counts, circumstances) }
}
