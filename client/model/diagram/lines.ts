import type { Fact } from '#shared/sim/model/facts.ts'
import type { FactNo, LatencyShape, MessageId, SimMs } from '#shared/sim/model/types.ts'
import type { StagePacket } from '../../stage/scene.ts'
import type { Round } from '../replay/replay.ts'

/**
 * What became of a copy. `late`: it arrived, but was overtaken by a message that was sent later on the same link, was
 * kept back on its way, or took longer than the mission's network takes while nothing is wrong with it. `open`: the
 * round ended before it did, or it goes on as another leg.
 */
type Fate = 'delivered' | 'late' | 'lost' | 'open'

/** One copy of a message on the diagram, or one leg of a copy that was kept back. */
export interface Line {
  packet: StagePacket
  message: MessageId
  /** What the mission calls it. */
  kind: string
  sent: FactNo
  /** The fact that ended the copy: its delivery or its loss; null while it is under way at the end of the round. */
  ended: FactNo | null
  fate: Fate
  /** A second copy of a message that came once already. */
  again: boolean
  /** The first leg: where an axis has no room for waiting, it stands for the whole way. */
  first: boolean
}

/** Longest time in ms that a healthy network of this shape takes; a tail has no longest, so nearly the longest. */
export function usualMsMax(latency: LatencyShape): SimMs {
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
  kept: Set<number>
  overtaken: Set<number>
}

/** All messages of a round, every copy and leg once, by when they left. */
export function linesOf(round: Pick<Round, 'replayed' | 'above' | 'endMs'>): Line[] {
  const { facts, recording } = round.replayed
  const boundMs = usualMsMax(recording.header.settings.latency)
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
      // Where it had arrived already when its node crashed, the loss is the node's: the packet did land.
      const landed = packet.fate !== 'lost' && packet.arriveMs <= round.endMs
      const late =
        copy === 0 && (way.overtaken.has(copy) || way.kept.has(copy) || packet.arriveMs - packet.departMs > boundMs)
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

/** What became of every message, by its identity. */
function waysOf(facts: readonly Fact[]): Map<MessageId, Way> {
  const ways = new Map<MessageId, Way>()
  /** The latest sending of which a link has delivered anything so far. */
  const reached = new Map<string, FactNo>()
  for (const fact of facts) {
    if (fact.kind === 'sent') {
      ways.set(fact.message, {
        sent: fact.n,
        kind: fact.body.kind,
        ends: new Map(),
        kept: new Set(),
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
    } else if (fact.kind === 'held') ways.get(fact.message)?.kept.add(fact.copy)
  }
  return ways
}
