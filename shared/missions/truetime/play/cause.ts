// The class's debrief of a violation in `truetime`. A wrong timestamp or commit is pictured with each node's interval,
// and a wrong answer to a read with each node's latest versions.

import type { PlayText } from '#text/missions/truetime'
import type { FactOf } from '../../../sim/model/facts.ts'
import type { CauseCell, CauseRow, CauseScene, TracedCause } from '../../../sim/model/view/cause.ts'
import type { GlobalState } from '../../../sim/model/view/screen.ts'
import { culpritAt, otherNodeOf } from '../../kit/cause-facts.ts'
import type { CausePictures } from '../../kit/mistakes.ts'
import { harmfulMistake, isMove } from '../blame.ts'
import type { ReplyFact } from '../blame.ts'
import { masterTimestamp } from '../clock.ts'
import type { Interval } from '../clock.ts'
import type { Mistake } from '../protocol.ts'
import { findNewWrite, intervalNow, versionAt, versionsOf } from '../queries.ts'
import { isMaster, keyOf } from '../state.ts'
import type { AnswerDetails, Self, TrueTimeFactTypes, TrueTimeTypes } from '../state.ts'

type Cause = TracedCause<TrueTimeTypes, Mistake>
type Scene = CauseScene<TrueTimeTypes>
type State = GlobalState<TrueTimeTypes>
type CauseText = PlayText['cause']
type Move = FactOf<'acted', TrueTimeFactTypes>['action']

/** What the pictures of the different moves do not have in common. */
interface MovePicture extends Pick<CausePictures<TrueTimeTypes>, 'columns' | 'rowsOf'> {
  outcome: { heading: string; value: string }
  /** The culprit's cell that shows the mistake. Default: all. */
  column?: number
  /** Replaces `rowsOf` for the decision. */
  rows?: readonly CauseRow[]
}

/** Returns a row for each node. A time master's shows true time. */
const rowsWith =
  (cellsOf: (self: Self) => CauseCell[], t: CauseText) =>
  (state: State): CauseRow[] =>
    state.nodes.map(({ self, state: status }) => {
      if (isMaster(self))
        return {
          node: self.id,
          cells: [{ label: String(masterTimestamp(self.clockMs)), note: t.master, fill: 'muted' }],
        }
      return { node: self.id, cells: status === 'crashed' ? [{ label: '' }] : cellsOf(self) }
    })

const intervalCells = (interval: Interval | null, { disk }: Self, note?: string): CauseCell[] => [
  ...[interval?.earliest, interval?.latest].map(bound => ({ label: String(bound ?? ''), ...(note && { note }) })),
  { label: String(disk.lastUsed) },
]

const intervalPicture = (t: CauseText) => ({
  columns: t.intervalColumns,
  rowsOf: rowsWith(self => intervalCells(intervalNow(self), self), t),
})

function wrongTimestamp(cause: Cause, move: Extract<Move, { kind: 'assign' }>, t: CauseText): MovePicture {
  const { node, decision } = cause
  const isReused = harmfulMistake(cause.mistake, cause.violation).code === 'reusedTimestamp'
  // The rule is about the interval at the write's arrival, which has moved on since.
  function cellsOf(self: Self): CauseCell[] {
    const write = self.id === node ? findNewWrite(self, move.request) : undefined
    return intervalCells(write?.interval ?? intervalNow(self), self, write && t.onArrival)
  }
  return {
    ...intervalPicture(t),
    rows: rowsWith(cellsOf, t)(cause.stateAt(decision)),
    outcome: { heading: t.timestamp, value: String(move.timestamp) },
    column: isReused ? 2 : 1,
  }
}

/** Pictures two versions of each key. The culprit's are the one that it returned and the one that the read falls on. */
function wrongAnswer({ node }: Cause, move: AnswerDetails, t: CauseText): MovePicture {
  function cellsOf(self: Self): CauseCell[] {
    const versions = versionsOf(self)
    const visible = self.id === node ? versionAt(versions, move.timestamp) : undefined
    const involved = versions.filter(
      version => version === visible || (self.id === node && version.value === move.value),
    )
    return (involved.length === 2 ? involved : versions.slice(-2)).map(({ value, timestamp, isCommitted }) => ({
      label: t.version({ key: keyOf(self.id), value, timestamp }),
      fill: isCommitted ? 'solid' : 'outlined',
    }))
  }
  return {
    columns: t.versionColumns,
    rowsOf: rowsWith(cellsOf, t),
    outcome: { heading: t.readAt({ timestamp: move.timestamp }), value: `${move.key} = ${move.value}` },
  }
}

function pictureMove(cause: Cause, move: Move, t: CauseText): MovePicture | null {
  switch (move.kind) {
    case 'assign':
      return wrongTimestamp(cause, move, t)
    case 'commit':
      return {
        ...intervalPicture(t),
        outcome: { heading: t.commitsAt, value: String(move.timestamp) },
        column: 0,
      }
    case 'answer-client':
    case 'answer-peer':
      return wrongAnswer(cause, move, t)
    default:
      return null
  }
}

function replyScene(fact: ReplyFact, isWrong: boolean, t: CauseText): Scene {
  const { node, reply } = fact
  const { key, version } = reply
  if (reply.kind === 'committed')
    return {
      fact,
      title: t.commitsWrite({ node }),
      outcome: { node, sources: [node], heading: t.commitsAt, value: String(version.timestamp), isWrong },
    }
  return {
    fact,
    title: t.repliesToRead({ node }),
    outcome: {
      node,
      sources: [node],
      heading: t.readAt({ timestamp: reply.timestamp }),
      value: `${key} = ${version.value}`,
      isWrong,
    },
  }
}

/** Returns the moment at which the request after an early commit met a node whose `latest` was still too low. */
function nextRequestScene({ facts }: Cause, { node, request, reply }: ReplyFact, t: CauseText): Scene | null {
  const fact = facts.find(other => other.kind === 'acted' && other.request === request)
  const timestamp = reply.kind === 'value' ? reply.timestamp : reply.version.timestamp
  if (fact === undefined) return null
  return {
    fact,
    title: t.startsRequest({ node }),
    outcome: { node, sources: [node], heading: t.timestamp, value: String(timestamp), isWrong: true },
  }
}

/** Returns whether a reply is for a write whose node chose a timestamp below its `latest`. */
const hadLowTimestamp = ({ facts }: Cause, { request }: ReplyFact): boolean =>
  facts
    .filter(isMove)
    .some(
      ({ action, ...fact }) => fact.request === request && action.kind === 'assign' && action.timestamp < action.latest,
    )

export function explainCause(cause: Cause, t: CauseText): CausePictures<TrueTimeTypes> | null {
  const { node, decision, witness, violation } = cause
  const replies = witness.filter(fact => fact.kind === 'replied')
  const [first, last] = [replies[0], replies.at(-1)]
  if (!isMove(decision) || first === undefined || last === undefined) return null
  const move = pictureMove(cause, decision.action, t)
  const isEarlyCommit = decision.action.kind === 'commit'
  const effect = isEarlyCommit ? nextRequestScene(cause, last, t) : replyScene(last, true, t)
  // The question would have two right answers if the later request's node broke a rule too.
  if (move === null || effect === null || (isEarlyCommit && hadLowTimestamp(cause, last))) return null
  const { outcome, column, rows, ...picture } = move
  const { 'external-consistency': order, 'no-stale-read': stale, 'snapshot-read': snapshot } = t.symptoms
  const hasContext = !isEarlyCommit && first !== last && first.request !== decision.request
  return {
    ...(violation.invariant === 'snapshot-read' ? snapshot : violation.invariant === 'no-stale-read' ? stale : order),
    ...picture,
    picturedMistake: harmfulMistake(cause.mistake, violation),
    otherNode: otherNodeOf(culpritAt(cause), last.node, first.node),
    decision: {
      fact: decision,
      ...(rows && { rows }),
      outcome: { ...outcome, node, sources: [node] },
      evidence: { nodes: [node], ...(column !== undefined && { column }) },
    },
    ...(hasContext && { fault: replyScene(first, false, t) }),
    effect,
  }
}
