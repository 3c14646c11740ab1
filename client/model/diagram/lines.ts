import type { Fact } from '#shared/sim/model/facts.ts'
import type { FactNo, LatencyDistribution, MessageId, SimMs } from '#shared/sim/model/types.ts'
import type { StagePacket } from '../../stage/scene.ts'
import type { Round } from '../replay/replay.ts'

/**
 * The outcome of a message copy. `late`: it arrived, but was overtaken on its link, held back, or slower than a healthy
 * network allows. `open`: the round ended first, or it continues as another leg.
 */
type Fate = 'delivered' | 'late' | 'lost' | 'open'

/** One copy of a message in the diagram, or one leg of a copy that was held back. */
export interface Line {
  packet: StagePacket
  message: MessageId
  /** The mission's message type. */
  kind: string
  sent: FactNo
  /** The fact of its delivery or loss; null if it was still in flight when the round ended. */
  ended: FactNo | null
  fate: Fate
  /** Any copy after the first. */
  again: boolean
  /** On the logical axis, the first leg represents the whole transmission. */
  first: boolean
}

/** Returns the highest latency of a healthy network. For the unbounded `tail` shape, returns a high percentile. */
export function healthyLatencyMsMax(latency: LatencyDistribution): SimMs {
  switch (latency.shape) {
    case 'constant':
      return latency.ms
    case 'uniform':
    case 'log-normal':
      return latency.mostMs
    case 'tail':
      return latency.medianMs + 3 * latency.spreadMs
  }
}

interface Way {
  sent: FactNo
  kind: string
  ends: Map<number, Fact>
  held: Set<number>
  overtaken: Set<number>
}

/** Returns a line for each copy and leg of every message in a round, by departure time. */
export function linesOf(round: Pick<Round, 'replayed' | 'above' | 'endMs'>): Line[] {
  const { facts, recording } = round.replayed
  const boundMs = healthyLatencyMsMax(recording.header.settings.latency)
  const ways = waysOf(facts)
  const byFact = new Map([...ways].map(([message, way]) => [way.sent, { message, way }]))
  return round.above
    .packetsBetween(0, round.endMs)
    .flatMap((packet): Line[] => {
      const [name = '', leg = '0'] = packet.key.split('/')
      const [sent = '', copyText = '0'] = name.split('.')
      const found = byFact.get(Number(sent))
      const copy = Number(copyText)
      if (found === undefined) return []
      const { message, way } = found
      const end = way.ends.get(copy)
      // A message that arrived and was then lost in a crash counts as delivered.
      const landed = packet.fate !== 'lost' && packet.arriveMs <= round.endMs
      const late =
        copy === 0 && (way.overtaken.has(copy) || way.held.has(copy) || packet.arriveMs - packet.departMs > boundMs)
      const fate: Fate =
        packet.fate === 'lost' ? 'lost' : packet.fate === 'kept' || !landed ? 'open' : late ? 'late' : 'delivered'
      return [
        {
          packet,
          message,
          kind: way.kind,
          sent: way.sent,
          ended: end?.n ?? null,
          fate,
          again: copy > 0,
          first: leg === '0',
        },
      ]
    })
    .sort((a, b) => a.packet.departMs - b.packet.departMs || a.sent - b.sent)
}

/** Collects the outcome of every message, by message id. */
function waysOf(facts: readonly Fact[]): Map<MessageId, Way> {
  const ways = new Map<MessageId, Way>()
  /** For each link, the latest `sent` fact whose message has been delivered. */
  const reached = new Map<string, FactNo>()
  for (const fact of facts) {
    if (fact.kind === 'sent') {
      ways.set(fact.message, {
        sent: fact.n,
        kind: fact.body.kind,
        ends: new Map(),
        held: new Set(),
        overtaken: new Set(),
      })
    } else if (fact.kind === 'delivered' || fact.kind === 'lost') {
      const way = ways.get(fact.message)
      if (way === undefined) continue
      way.ends.set(fact.copy, fact)
      if (fact.kind === 'lost') continue
      const link = `${fact.from} ${fact.node}`
      const latest = reached.get(link) ?? -1
      if (latest > way.sent) way.overtaken.add(fact.copy)
      else reached.set(link, way.sent)
    } else if (fact.kind === 'held') ways.get(fact.message)?.held.add(fact.copy)
  }
  return ways
}
