// The class's debrief of a violation in `crdt`: for each replica, whether it holds the tag in question and whether it
// has seen it.

import type { PlayText } from '#text/missions/crdt'
import { linesOf } from '../../../i18n/message.ts'
import type { FactOf } from '../../../sim/model/facts.ts'
import type { NodeId } from '../../../sim/model/types.ts'
import type { CauseRow, CauseScene, TracedCause } from '../../../sim/model/view/cause.ts'
import type { GlobalState } from '../../../sim/model/view/screen.ts'
import { culpritAt, otherNodeOf } from '../../kit/cause-facts.ts'
import type { CausePictures } from '../../kit/mistakes.ts'
import { covers, includesTag, isSameTag, tagName } from '../or-set.ts'
import type { ItemState } from '../or-set.ts'
import { lackingNodeOf, openQuestion } from '../protocol.ts'
import type { Mistake } from '../protocol.ts'
import { stateOf } from '../state.ts'
import type { CrdtTypes, OwnAdd } from '../state.ts'

type Cause = TracedCause<CrdtTypes, Mistake>
type Scene = CauseScene<CrdtTypes>

function rowOf(node: NodeId, { tags, seen }: ItemState, { item, tag }: OwnAdd, t: PlayText): CauseRow {
  const isSeen = covers(seen, tag)
  return {
    node,
    cells: [
      {
        label: t.cause.content({
          ...t.items[item],
          tagCount: tags.length,
          tags: tags.slice(0, 3).map(tagName).join(' '),
        }),
        fill: includesTag(tags, tag) ? 'solid' : 'outlined',
      },
      { label: isSeen ? t.cause.yes : t.cause.no, fill: isSeen ? 'outlined' : 'muted' },
    ],
  }
}

const rowsAt = ({ nodes }: GlobalState<CrdtTypes>, subject: OwnAdd, t: PlayText): CauseRow[] =>
  nodes.map(({ self }) => rowOf(self.id, stateOf(self.disk, subject.item), subject, t))

/** Returns the scene of the add that created the tag, unless that add preceded the round. */
function addScene({ facts }: Cause, { item, tag }: OwnAdd, t: PlayText): Scene | undefined {
  const fact = facts.find(
    (other): other is FactOf<'replied', CrdtTypes> =>
      other.kind === 'replied' &&
      other.reply.kind === 'added' &&
      other.reply.item === item &&
      isSameTag(other.reply.tag, tag),
  )
  if (fact === undefined) return undefined
  const { node, client } = fact
  return {
    fact,
    title: t.cause.adds({ node, ...t.items[item] }),
    outcome: {
      node,
      sources: [node],
      heading: t.cause.client({ number: client + 1 }),
      value: t.cause.addedAs({ tag: tagName(tag) }),
    },
  }
}

/** Returns the scene of the last remove of the item between the add of the tag and the decision, if there was one. */
function removeScene(
  { facts, decision }: Cause,
  { item }: OwnAdd,
  added: Scene | undefined,
  t: PlayText,
): Scene | undefined {
  const fact = facts
    .slice(added?.fact.n ?? 0, decision.n)
    .findLast(other => other.kind === 'replied' && other.reply.kind === 'removed' && other.reply.item === item)
  if (fact?.kind !== 'replied') return undefined
  const { node, client } = fact
  return {
    fact,
    title: t.cause.removes({ node, ...t.items[item] }),
    outcome: { node, sources: [node], heading: t.cause.client({ number: client + 1 }), value: t.cause.done },
  }
}

/** Returns the scene of the wrong read or, if no client noticed, of the two replicas that disagree. */
function effectScene({ witness, violation }: Cause, { item }: OwnAdd, t: PlayText): Scene {
  const fact = witness.at(-1) ?? violation
  if (fact.kind !== 'replied' || fact.reply.kind !== 'value') return { fact, title: t.cause.disagree }
  const { node, client, reply } = fact
  const isShown = reply.state.tags.length > 0
  return {
    fact,
    title: t.cause.answers({ node }),
    outcome: {
      node,
      sources: [node],
      heading: t.cause.client({ number: client + 1 }),
      value: t.cause.shown({ isPresent: isShown, ...t.items[item] }),
      isWrong: true,
    },
  }
}

/** Returns the parts of an explanation that depend only on the tag. */
function commonParts(cause: Cause, subject: OwnAdd, t: PlayText) {
  const added = addScene(cause, subject, t)
  const update = removeScene(cause, subject, added, t) ?? added
  return {
    columns: [t.cause.holds, t.cause.hasSeen({ tag: tagName(subject.tag) })],
    rowsOf: (state: GlobalState<CrdtTypes>) => rowsAt(state, subject, t),
    effect: effectScene(cause, subject, t),
    // The update that the decision was about explains more than the fault does.
    ...(update !== undefined && { fault: update }),
  }
}

function explainVerdict(cause: Cause, verdict: 'keep' | 'drop', t: PlayText): CausePictures<CrdtTypes> | null {
  const { node, decision, violation } = cause
  const self = culpritAt(cause)
  const question = openQuestion(self)
  const [received] = self.memory.queue
  if (question === undefined || received === undefined) return null
  const { from, tag, item } = question
  const parts = commonParts(cause, question, t)
  return {
    ...parts,
    ...(violation.invariant === 'convergence' ? t.cause.symptoms.diverged : t.cause.symptoms[verdict]),
    otherNode: otherNodeOf(self, from),
    decision: {
      fact: decision,
      // The sender's row shows the state that it sent, which may have changed since.
      rows: parts
        .rowsOf(cause.stateAt(decision))
        .map(row => (row.node === from ? rowOf(from, received.state, { item, tag }, t) : row)),
      outcome: {
        node,
        sources: [node, from].toSorted(),
        heading: t.cause.merge,
        value: t.cause.verdicts[verdict]({ tag: tagName(tag) }),
      },
      evidence: { nodes: [lackingNodeOf(self, question)], column: 1 },
    },
  }
}

function explainEarlyAnswer(cause: Cause, request: number, t: PlayText): CausePictures<CrdtTypes> | null {
  const { node, decision } = cause
  const self = culpritAt(cause)
  const operation = self.requests.find(({ n }) => n === request)?.operation
  if (operation?.kind !== 'read-own') return null
  return {
    ...commonParts(cause, operation, t),
    ...t.cause.symptoms.answer,
    otherNode: otherNodeOf(self, operation.tag.origin),
    decision: {
      fact: decision,
      notes: { [node]: linesOf(t.cause.presents({ tag: tagName(operation.tag) })) },
      evidence: { nodes: [node], column: 1 },
    },
  }
}

/** Returns null for a second sale of the seat, because a start position has its own closing question. */
export function explainCause(cause: Cause, t: PlayText): CausePictures<CrdtTypes> | null {
  const { decision, violation } = cause
  if (decision.kind !== 'acted' || violation.invariant === 'one-booking') return null
  const { action } = decision
  if (action.kind === 'decide') return explainVerdict(cause, action.verdict, t)
  return action.kind === 'answer' ? explainEarlyAnswer(cause, action.request, t) : null
}
