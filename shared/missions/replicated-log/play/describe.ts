// Puts a node's badge, its messages, the facts and the violations into words.

import type { KitText } from '#text/missions/kit'
import type { BadgesText, ReplicatedLogText, ViewText } from '#text/missions/replicated-log'
import { formatByKind } from '../../../i18n/message.ts'
import type { Fact, FactOf } from '../../../sim/model/facts.ts'
import type { InboxMessage, NodeId } from '../../../sim/model/types.ts'
import type { ViewDefinition } from '../../kit/define-mission.ts'
import { linearizabilityText } from '../../kit/linearizability.ts'
import { majority } from '../../kit/protocol.ts'
import { ROLE_FILL } from '../../kit/raft.ts'
import { describeFactByKind, withArguments } from '../../kit/view.ts'
import type { Badge, Lane } from '../../kit/view.ts'
import { entryIdAt, lastEntryId, termAt } from '../log.ts'
import type {
  ActionInFact,
  Command,
  Memory,
  Message,
  ReplicatedLogFactTypes,
  ReplicatedLogTypes,
  Reply,
  Self,
} from '../state.ts'

/** Enough for the longest log in Figure 7 of the paper. */
const BADGE_ENTRIES_MAX = 12

/** Returns the arguments with which a message names the `count` entries that follow `index`. */
export const entriesAfter = (index: number, count: number) => ({ first: index + 1, last: index + count, count })

/** Quotes a command. Adds its client if it would look the same as `other`, as two reads can. */
function quote(command: Command, t: ViewText, other: Command = null): string {
  if (command === null) return t.noOp
  const text = formatByKind(t.command, command)
  const isAmbiguous = other !== null && text === formatByKind(t.command, other)
  return isAmbiguous ? t.quotedWithClient({ ...command, command: text }) : t.quoted({ command: text })
}

const describeReply = ({ operation, value, index }: Reply, t: ViewText): string =>
  formatByKind(t.reply, { ...operation, result: value ?? 0, index })

function describeMessage({ from, body }: InboxMessage<Message>, t: ViewText): string {
  switch (body.kind) {
    case 'request-vote':
      return t.requestVote({ node: from, term: body.term })
    case 'vote':
      return body.granted ? t.voteGranted({ node: from }) : t.voteDenied({ node: from })
    case 'pre-vote':
      return t.preVote({ node: from, term: body.term + 1 })
    case 'pre-vote-granted':
      return t.preVoteGranted({ node: from })
    case 'pre-vote-denied':
      return t.preVoteDenied({ node: from })
    case 'append-entries':
      return body.commands.length === 0
        ? t.heartbeat({ node: from })
        : t.appendEntries({
            node: from,
            ...entriesAfter(body.prevLog.index, body.commands.length),
            term: body.entriesTerm,
          })
    case 'append-accepted':
      return t.appendAccepted({ node: from, matchIndex: body.matchIndex })
    case 'append-rejected':
      return t.appendRejected({ node: from, index: body.prevLogIndex, term: body.term })
  }
}

/** Summarises a node for the instructor view. The memory of a crashed node is empty. */
function badge(self: Self): Badge<BadgesText> {
  const { disk } = self
  const memory: Partial<Memory> = self.memory
  const { role = 'follower', commitIndex = 0 } = memory
  const omitted = Math.max(0, disk.log.length - BADGE_ENTRIES_MAX)
  return {
    fill: ROLE_FILL[role],
    isLeader: role === 'leader',
    label: `T${disk.term}`,
    summary: { code: role, length: disk.log.length },
    quorumSize: majority(self),
    recentItems: disk.log.slice(omitted).map(({ term }, offset) => {
      const index = omitted + offset + 1
      return [index, term, index <= commitIndex]
    }),
  }
}

const lane = ({ disk: { term }, memory: { role } }: Self): Lane<BadgesText> => ({
  fill: ROLE_FILL[role],
  isLeader: role === 'leader',
  label: `T${term}`,
  summary: { code: 'role', role },
})

/** Returns an action's fields as its text names them. */
const actionArguments = (action: ActionInFact) =>
  action.kind === 'apply' ? { ...action, ...entriesAfter(action.lastApplied, action.commands.length) } : action

/** Returns a message's fields as its text names them. */
function messageArguments(message: Message, t: ViewText) {
  if (message.kind === 'request-vote') return { ...message, log: t.log(message.lastLog) }
  if (message.kind === 'pre-vote') return { ...message, nextTerm: message.term + 1, log: t.log(message.lastLog) }
  if (message.kind !== 'append-entries') return message
  const prevLogIndex = message.prevLog.index
  return { ...message, prevLogIndex, ...entriesAfter(prevLogIndex, message.commands.length) }
}

/**
 * Describes a fact. A disk write or an apply covers many entries, so as evidence for a violation it is described by the
 * entry at that violation's index.
 */
function describeFact(
  fact: Fact<ReplicatedLogFactTypes>,
  violation: FactOf<'violated'> | undefined,
  { facts: t, view }: ReplicatedLogText,
): string | null {
  const { index, term, entryTerm = term } = violation?.values ?? {}
  if (fact.kind === 'stored') {
    const {
      node,
      disk: { log },
    } = fact
    if (log.length === 0) return t.storedNothing({ node })
    if (typeof index !== 'number') return t.storedLog({ node, ...lastEntryId(log) })
    const entry = log[index - 1]
    if (entry === undefined) return t.storedTooFew({ node, length: log.length, index })
    return entry.term === entryTerm
      ? t.storedEntry({
          node,
          ...entryIdAt(log, index),
          command: quote(entry.command, view),
          previousTerm: termAt(log, index - 1) ?? 0,
        })
      : t.storedOtherTerm({ node, ...entryIdAt(log, index), expectedTerm: Number(entryTerm) })
  }
  if (fact.kind === 'acted' && fact.action.kind === 'apply' && typeof index === 'number') {
    const command = fact.action.commands[index - fact.action.lastApplied - 1]
    if (command !== undefined) return t.appliedEntry({ node: fact.node, index, command: quote(command, view) })
  }
  return describeFactByKind(t, fact, {
    action: actionArguments,
    message: (message: Message) => messageArguments(message, view),
  })
}

/** The values of a violation in which two nodes disagree about an index. */
interface Disagreement {
  index: number
  first: NodeId
  second: NodeId
  firstCommand: Command
  secondCommand: Command
}

function invariantText({ invariants: t, view }: ReplicatedLogText, kit: KitText) {
  const quoteBoth = ({ firstCommand, secondCommand }: Disagreement) => ({
    firstCommand: quote(firstCommand, view, secondCommand),
    secondCommand: quote(secondCommand, view, firstCommand),
  })
  return {
    ...kit.raft.invariants,
    ...t,
    'log-matching': {
      ...t['log-matching'],
      sentence: (values: Disagreement & { term: number; firstPrevTerm: number; secondPrevTerm: number }) =>
        values.firstPrevTerm === values.secondPrevTerm
          ? t['log-matching'].sentence({ ...values, ...quoteBoth(values) })
          : t['log-matching'].differentPredecessors({ ...values, isSameNode: values.first === values.second }),
    },
    'state-machine-safety': withArguments(t['state-machine-safety'], quoteBoth),
    linearizable: linearizabilityText(kit, t.linearizable),
  }
}

export const createView = (t: ReplicatedLogText, kit: KitText): ViewDefinition<ReplicatedLogTypes> => ({
  describeMessage: (_self, message) => describeMessage(message, t.view),
  describeReply: reply => describeReply(reply, t.view),
  describeOperation: operation => formatByKind(t.view.command, operation),
  describeFact: (fact: Fact<ReplicatedLogFactTypes>, violation) => describeFact(fact, violation, t),
  badge,
  lane,
  invariants: invariantText(t, kit),
})
