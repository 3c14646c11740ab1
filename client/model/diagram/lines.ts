import type { Fact } from '#shared/sim/model/facts.ts'
import type { FactNo, LatencyDistribution, MessageId, SimMs } from '#shared/sim/model/types.ts'
import type { StagePacket } from '../../stage/scene.ts'
import type { ReplayRound } from '../replay/replay.ts'

/**
 * The outcome of a message copy. `late`: it arrived, but was overtaken on its link, held back, or slower than a
 * healthy network allows. `open`: the round ended first, or it continues as another leg.
 */
type Fate = 'delivered' | 'late' | 'lost' | 'open'

/** One copy of a message in the diagram, or one leg of a copy that was held back. */
export interface MessageLine {
  packet: StagePacket
  message: MessageId
  /** The mission's message type. */
  kind: string
  sent: FactNo
  /** The fact of its delivery or loss; null if it was still in flight when the round ended. */
  ended: FactNo | null
  fate: Fate
  /** Whether this is a duplicate, that is, any copy of the message after the first. */
  again: boolean
  /** On the logical axis, the first leg represents the whole transmission. */
  isFirstLeg: boolean
}

/** Returns the highest latency of a healthy network. For the unbounded `tail` shape, returns a high percentile. */
export function healthyLatencyMsMax(latency: LatencyDistribution): SimMs {
  switch (latency.shape) {
    case 'constant':
      return latency.ms
    case 'uniform':
    case 'log-normal':
      return latency.maxMs
    case 'tail':
      return latency.medianMs + 3 * latency.spreadMs
  }
}

interface MessageTrace {
  sent: FactNo
  kind: string
  ends: Map<number, Fact>
  held: Set<number>
  overtaken: Set<number>
}

/** Returns a line for each copy and leg of every message in a round, by departure time. */
export function buildMessageLines(round: Pick<ReplayRound, 'replayed' | 'observer' | 'endMs'>): MessageLine[] {
  const { facts, recording } = round.replayed
  const boundMs = healthyLatencyMsMax(recording.header.settings.latency)
  const traces = traceMessages(facts)
  const byFact = new Map([...traces].map(([message, trace]) => [trace.sent, { message, trace }]))
  return round.observer
    .packetsBetween(0, round.endMs)
    .flatMap((packet): MessageLine[] => {
      const [name = '', leg = '0'] = packet.key.split('/')
      const [sent = '', copyIndexText = '0'] = name.split('.')
      const entry = byFact.get(Number(sent))
      const copyIndex = Number(copyIndexText)
      if (entry === undefined) return []
      const { message, trace } = entry
      const end = trace.ends.get(copyIndex)
      // A message that arrived and was then lost in a crash counts as delivered.
      const hasArrived = packet.fate !== 'lost' && packet.arriveMs <= round.endMs
      const isLate =
        copyIndex === 0 &&
        (trace.overtaken.has(copyIndex) || trace.held.has(copyIndex) || packet.arriveMs - packet.departMs > boundMs)
      const fate: Fate =
        packet.fate === 'lost' ? 'lost' : packet.fate === 'kept' || !hasArrived ? 'open' : isLate ? 'late' : 'delivered'
      return [
        {
          packet,
          message,
          kind: trace.kind,
          sent: trace.sent,
          ended: end?.n ?? null,
          fate,
          again: copyIndex > 0,
          isFirstLeg: leg === '0',
        },
      ]
    })
    .sort((a, b) => a.packet.departMs - b.packet.departMs || a.sent - b.sent)
}

/** Collects the outcome of every message, by message id. */
function traceMessages(facts: readonly Fact[]): Map<MessageId, MessageTrace> {
  const traces = new Map<MessageId, MessageTrace>()
  /** For each link, the latest `sent` fact whose message has been delivered. */
  const latestDeliveredByLink = new Map<string, FactNo>()
  for (const fact of facts) {
    if (fact.kind === 'sent') {
      traces.set(fact.message, {
        sent: fact.n,
        kind: fact.body.kind,
        ends: new Map(),
        held: new Set(),
        overtaken: new Set(),
      })
    } else if (fact.kind === 'delivered' || fact.kind === 'lost') {
      const trace = traces.get(fact.message)
      if (trace === undefined) continue
      trace.ends.set(fact.copy, fact)
      if (fact.kind === 'lost') continue
      const link = `${fact.from} ${fact.node}`
      const latest = latestDeliveredByLink.get(link) ?? -1
      if (latest > trace.sent) trace.overtaken.add(fact.copy)
      else latestDeliveredByLink.set(link, trace.sent)
    } else if (fact.kind === 'held') traces.get(fact.message)?.held.add(fact.copy)
  }
  return traces
}
