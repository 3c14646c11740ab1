// Puts a node's badge, its messages, the facts and the violations into words.

import type { BadgesText, ByzantineText, FactsText } from '#text/missions/byzantine'
import type { Fact } from '../../../sim/model/facts.ts'
import { NODE_IDS } from '../../../sim/model/types.ts'
import type { NodeId } from '../../../sim/model/types.ts'
import type { ViewDefinition } from '../../kit/define-mission.ts'
import { describeFactByKind, withArguments } from '../../kit/view.ts'
import type { Badge, Lane } from '../../kit/view.ts'
import { commanderIn, isCommander, movesOf } from '../state.ts'
import type { ByzantineFactTypes, ByzantineTypes, Self } from '../state.ts'

/** Shows only who commands and what the army does, because students may see the instructor's screen. */
function badge(self: Self): Badge<BadgesText> {
  const { battle, decision } = movesOf(self)
  return {
    fill: decision === null ? 'empty' : 'full',
    isLeader: isCommander(self),
    label: '',
    summary: { code: 'battle', battle, decision },
  }
}

/**
 * Gives each decision a shade of its own, so that disagreement shows. A lane may not read the clock, so a general
 * enters a battle with its first move or message in it. The command passes by the clock, which is no change of leader.
 */
function lane({ id, peers, disk: { moves }, memory: { notes } }: Self): Lane<BadgesText> {
  const battle = Math.max(moves.battle, notes.battle)
  const decision = moves.battle === battle ? moves.decision : null
  const commands = commanderIn([id, ...peers].toSorted(), battle) === id
  if (decision === null) return { fill: 'empty', label: '', summary: { code: commands ? 'commander' : 'undecided' } }
  return { fill: decision === 'attack' ? 'full' : 'third', label: '', summary: { code: 'decided', decision } }
}

/** Returns the general whom a client stands for. */
const generalOf = (client: number): NodeId => NODE_IDS[client] ?? '?'

function describeFact(fact: Fact<ByzantineFactTypes>, t: FactsText): string | null {
  if (fact.kind === 'secret-roles') {
    const traitors = Object.keys(fact.roles)
    return t.battleBegins({ battle: fact.period, traitors, traitorCount: traitors.length })
  }
  if (fact.kind === 'requested') return t.asks({ node: fact.node, ...fact.operation })
  if (fact.kind === 'replied') return t.answers({ node: fact.node, ...fact.reply })
  if (fact.kind === 'asked') return t.waits({ general: generalOf(fact.client), to: fact.to })
  if (fact.kind === 'unreachable') return t.unreachable({ general: generalOf(fact.client), to: fact.to })
  if (fact.kind === 'expired') return t.unanswered({ general: generalOf(fact.client) })
  if (fact.kind === 'complained') return t.complains({ general: generalOf(fact.client) })
  return describeFactByKind(t, fact, {
    action: (action: ByzantineFactTypes['action']) =>
      action.kind === 'betray'
        ? { ...action, lies: Object.entries(action.lies).map(([to, lie]) => t.lies[lie]({ to })) }
        : action,
  })
}

/** Gives the sentence of a violation the number of its traitors. */
const countTraitors = ({ traitors }: { traitors: NodeId[] }) => ({ traitorCount: traitors.length })

export const createView = (t: ByzantineText): ViewDefinition<ByzantineTypes> => ({
  describeMessage: (_self, { from, body }) => t.view.message({ ...body, from }),
  describeReply: ({ order }) => t.view.orders[order ?? 'none'],
  describeOperation: t.view.request,
  describeFact: (fact: Fact<ByzantineFactTypes>) => describeFact(fact, t.facts),
  badge,
  lane,
  invariants: {
    ...t.invariants,
    agreement: withArguments(t.invariants.agreement, countTraitors),
    validity: withArguments(t.invariants.validity, countTraitors),
  },
})
