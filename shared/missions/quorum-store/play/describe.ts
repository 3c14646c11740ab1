// Puts a node's badge, its messages, the facts and the violations into words, for the instructor and the replay.

import type { KitText } from '#text/missions/kit'
import type { BadgesText, InvariantsText, QuorumStoreText } from '#text/missions/quorum-store'
import { formatByKind } from '../../../i18n/message.ts'
import type { Fact, FactOf } from '../../../sim/model/facts.ts'
import type { InvariantEntry, ViewDefinition } from '../../kit/define-mission.ts'
import { linearizabilityText } from '../../kit/linearizability.ts'
import { describeFactByKind } from '../../kit/view.ts'
import type { Badge, Lane } from '../../kit/view.ts'
import { activeRequests } from '../protocol.ts'
import { currentEpoch, keysInEpoch, quorumSizes, UNWRITTEN } from '../state.ts'
import type { Message, QuorumStoreTypes, Self, Version } from '../state.ts'

/** Returns a message's fields as its text names them. The screens call a version's counter the version. */
function argumentsOf(message: Message) {
  if (message.kind === 'query') return message
  if (message.kind === 'store-ack') return { ...message, version: message.version[0] }
  return { ...message, value: message.versionedValue.value, version: message.versionedValue.version[0] }
}

function badgeOfSubject(
  { registers }: Partial<Self['disk']>,
  key: string,
): Pick<Badge<BadgesText>, 'label' | 'summary'> {
  const { value, version } = registers?.[key] ?? UNWRITTEN
  return { label: `v${version[0]}`, summary: { code: 'holds', key, value } }
}

/**
 * Follows the key that clients use most: the version that the node is storing as a coordinator, or else its replica.
 * A stale replica's segment outlasts those of the other lanes.
 */
function lane(self: Self): Lane<BadgesText> {
  // Concurrent writes have the same counter, and mostly differ in their coordinator, with which a write's id begins.
  const labelOf = ([counter, id]: Version): string => `v${counter}${id.slice(0, 1).toLowerCase()}`
  const [key] = keysInEpoch(currentEpoch(self.timings))
  for (const { request, coordination } of activeRequests(self)) {
    if (request.operation.key !== key || coordination.valueToStore === null) continue
    const { value, version } = coordination.valueToStore
    const code = request.operation.kind === 'write' ? 'writing' : 'writingBack'
    return { fill: 'third', label: labelOf(version), summary: { code, key, value } }
  }
  const { version } = self.disk.registers[key] ?? UNWRITTEN
  return { fill: 'empty', ...badgeOfSubject(self.disk, key), label: labelOf(version) }
}

/** Shows the node's replicas of the current keys, and singles out the key that clients use most. */
function badge(self: Self): Badge<BadgesText> {
  const memory: Partial<Self['memory']> = self.memory
  // A crashed node's memory is an empty object.
  const isCoordinating = Object.keys(memory.coordinations ?? {}).length > 0 && activeRequests(self).length > 0
  const [hotKey] = keysInEpoch(currentEpoch(self.timings))
  const { readQuorum, writeQuorum } = quorumSizes(self.timings)
  return {
    fill: isCoordinating ? 'third' : 'empty',
    ...badgeOfSubject(self.disk, hotKey),
    quorumSize: Math.max(readQuorum, writeQuorum),
    replicas: Object.entries({ [hotKey]: UNWRITTEN, ...self.disk.registers })
      // The epoch follows a key's letter.
      .filter(([key]) => key.slice(1) === hotKey.slice(1))
      .map(([key, { value, version }]) => [key, value, version]),
  }
}

/** In a witness, a disk write names only the key of the violation, and a reply also names its version. */
function describeFact(
  fact: Fact<QuorumStoreTypes>,
  violation: FactOf<'violated'> | undefined,
  { facts, evidence }: QuorumStoreText,
): string | null {
  switch (fact.kind) {
    case 'stored': {
      const registers = Object.entries(fact.disk.registers)
        .filter(([key]) => key === (violation?.values['key'] ?? key))
        .map(([key, { value, version }]) => evidence.register({ key, value, version: version[0] }))
      return registers.length === 0 ? evidence.emptyDisk(fact) : evidence.stored({ node: fact.node, registers })
    }
    case 'replied': {
      const { node, client, reply } = fact
      if (violation === undefined || reply.kind === 'failed') return null
      const values = { node, client: client + 1, key: reply.key, version: reply.version[0] }
      return reply.kind === 'stored'
        ? evidence.acknowledged(values)
        : evidence.returned({ ...values, value: reply.value })
    }
    default:
      return describeFactByKind(facts, fact, { message: argumentsOf })
  }
}

/** Returns the part of a version that sentences show: its counter, without anything that only breaks ties. */
const versionCounter = (version: unknown): string => String(Array.isArray(version) ? (version[0] ?? 0) : version)

/** Returns the text of a session guarantee. A violation across two keys also names the client that saw it. */
const lessonPlanText = (t: InvariantsText['monotonic-reads'] | InvariantsText['monotonic-writes']): InvariantEntry => ({
  ...t,
  sentence(violation: FactOf<'violated'>['values']) {
    const version = versionCounter(violation['version'])
    const newest = versionCounter(violation['newest'])
    const values = {
      client: Number(violation['session']) + 1,
      key: String(violation['key']),
      atMs: Number(violation['atMs']),
      version,
      newest,
      isSameNumber: version === newest,
    }
    return 'reader' in violation && 'seenByReader' in t
      ? t.seenByReader({ ...values, reader: Number(violation['reader']) + 1, written: String(violation['written']) })
      : t.sentence({ ...values, newestMs: Number(violation['newestMs']) })
  },
})

export const createView = (t: QuorumStoreText, kit: KitText): ViewDefinition<QuorumStoreTypes> => ({
  describeMessage: (_self, { from, body }) => formatByKind(t.view.message, { ...argumentsOf(body), peer: from }),
  describeReply: reply => formatByKind(t.view.reply, reply),
  describeOperation: operation => formatByKind(t.view.command, operation),
  describeFact: (fact, violation) => describeFact(fact, violation, t),
  badge,
  lane,
  badgeOfSubject,
  invariants: {
    ...t.invariants,
    linearizable: linearizabilityText(kit, t.invariants.linearizable),
    'read-your-writes': lessonPlanText(t.invariants['read-your-writes']),
    'monotonic-reads': lessonPlanText(t.invariants['monotonic-reads']),
    'monotonic-writes': lessonPlanText(t.invariants['monotonic-writes']),
    'writes-follow-reads': lessonPlanText(t.invariants['writes-follow-reads']),
  },
})
