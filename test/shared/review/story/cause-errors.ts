// Checks the fault that a cause names against the bare facts. It does not use the disturbances that `RoundTrace`
// records: a message was disturbed if it did not arrive exactly once, when it would have on a link without faults.

import { createWorld } from '#shared/sim/create-world.ts'
import type { FactOf } from '#shared/sim/model/facts.ts'
import { faultFreeLatencyMs } from '#shared/sim/network/links.ts'
import type { RoundStory } from '#shared/review/story/story.ts'

/** Returns what is untrue about the fault of a violation's story, or null. */
export function findCauseError({ cause, reality }: RoundStory): string | null {
  const { mission, recording, trace, incident, scene, diagram } = reality
  const { fault, effect } = cause!
  const world = createWorld(mission, recording.header.seed, recording.header.settings)
  const facts = trace.facts.slice(0, effect.n)
  const sequelOf = (sent: FactOf<'sent'>) =>
    facts.slice(sent.n).filter(fact => 'message' in fact && fact.message === sent.message)
  function wasLostOrLate(sent: FactOf<'sent'>): boolean {
    const dueMs = sent.atMs + faultFreeLatencyMs(world, sent.message)
    const ending = sequelOf(sent).find(({ kind }) => kind === 'delivered' || kind === 'lost')
    return ending?.kind === 'lost' || (ending ?? effect).atMs > dueMs
  }

  if (fault === null) {
    const requests = [incident.decision, ...incident.witness].filter(fact => trace.requestOf(fact) !== undefined)
    const involved = [...scene.messages, ...requests.flatMap(fact => trace.exchangeOf(fact))]
    const disturbed = involved.find(({ sent }) => wasLostOrLate(sent))
    return disturbed === undefined ? null : `no fault is named, but "${disturbed.sent.message}" was lost or late`
  }
  const end = facts.slice(fault.n).find(fact => fact.kind === 'fault-ended' && fact.fault === fault.fault) ?? effect
  const wasSlowed = (sent: FactOf<'sent'>): boolean =>
    fault.type === 'latency' &&
    sent.n > fault.n &&
    sent.n < end.n &&
    fault.links.some(([from, to]) => from === sent.node && to === sent.to) &&
    sent.arrivals[0]! > faultFreeLatencyMs(world, sent.message)
  const touchedMessage = scene.messages.some(
    ({ sent }) => wasSlowed(sent) || sequelOf(sent).some(({ because }) => because.includes(fault.n)),
  )
  const nodes = [
    ...scene.messages.flatMap(({ sent }) => [sent.node, sent.to]),
    ...[...diagram.requests, ...diagram.marks, ...incident.witness].map(({ node }) => node),
  ]
  const touchedNode = fault.links.length === 0 && fault.nodes.some(node => nodes.includes(node))
  return touchedMessage || touchedNode ? null : `the ${fault.type} touched nothing in the story`
}
