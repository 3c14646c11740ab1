// What the screens show of a node: its badge, its messages and requests, and the facts.

import type { BadgesText, CapText, FactsText, InvariantsText } from '#text/missions/cap'
import { formatByKind } from '../../../i18n/message.ts'
import type { Fact } from '../../../sim/model/facts.ts'
import type { InvariantEntry, ViewDefinition } from '../../kit/define-mission.ts'
import { describeFactByKind, withArguments } from '../../kit/view.ts'
import type { Badge, Lane } from '../../kit/view.ts'
import { containsOrphan, CONVERGE_WITHIN_MS, POST_WITHIN_MS } from '../invariants.ts'
import { ledgerOf, localShare, shareOf } from '../state.ts'
import type { CapTypes, Self } from '../state.ts'

function badge(self: Self): Badge<BadgesText> {
  const share = localShare(self)
  return { fill: 'empty', label: String(share), summary: { code: 'share', share } }
}

/** Shows the node's share, and whether its latest reply gave up availability or consistency. */
function lane(self: Self): Lane<BadgesText> {
  const share = localShare(self)
  const outcome = self.memory.lastOutcome?.kind
  if (outcome === 'refused') return { fill: 'full', label: '', summary: { code: 'refused' } }
  if (outcome === 'marked') return { fill: 'third', label: '', summary: { code: 'marked' } }
  return { fill: 'empty', label: '', summary: { code: 'ownShare', share } }
}

const badgeOfSubject = ({ posts = [] }: Partial<Self['disk']>, subject: string): Partial<Badge<BadgesText>> =>
  subject === 'chat' ? { label: String(posts.length), summary: { code: 'posts', count: posts.length } } : {}

function describeFact(fact: Fact<CapTypes>, t: FactsText): string | null {
  if (fact.kind !== 'stored') return describeFactByKind(t, fact)
  const { node, disk } = fact
  return t.stored({ ...ledgerOf(disk.ledgers, node), node, share: shareOf(disk.ledgers, node) })
}

/** A violation lists every balance that the account had during the read. There is at least one. */
const freshnessText = (t: InvariantsText['fresh-or-marked']): InvariantEntry =>
  withArguments(t, ({ balances }: { balances: number[] }) => ({
    balances: balances.map(String).reduce((earlier, later) => t.sequence({ earlier, later })),
  }))

interface LivenessText<Values> extends Pick<InvariantEntry, 'name' | 'prevention'> {
  statement(values: { withinMs: number }): string
  sentence(values: Values): string
}

/** Returns the text of a liveness property, with its time bound. */
const livenessText = <Values>(t: LivenessText<Values>, withinMs: number): InvariantEntry => ({
  ...t,
  statement: t.statement({ withinMs }),
  sentence: (values: Values) => t.sentence({ ...values, withinMs }),
})

export const createView = ({ view: t, facts, invariants }: CapText): ViewDefinition<CapTypes> => ({
  describeMessage: (_self, { from, body }) => formatByKind(t.message, { ...body, peer: from }),
  describeReply: reply => (containsOrphan(reply) ? t.replyWithOrphan : formatByKind(t.reply, reply)),
  describeOperation: operation => formatByKind(t.operation, operation),
  describeFact: fact => describeFact(fact, facts),
  badge,
  lane,
  badgeOfSubject,
  invariants: {
    ...invariants,
    'fresh-or-marked': freshnessText(invariants['fresh-or-marked']),
    'chat-open': livenessText(invariants['chat-open'], POST_WITHIN_MS),
    'same-lists': livenessText(invariants['same-lists'], CONVERGE_WITHIN_MS),
  },
})
