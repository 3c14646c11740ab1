// Helpers for a mission's decision cards, pictures, debriefs, coach, story and start positions.

import type { ClosingQuestion, PositionModel, StartPosition } from '../../sim/model/start-position.ts'
import type { ClockMs, InboxMessage, MissionTypes, NodeId, PendingRequest, Self } from '../../sim/model/types.ts'
import type {
  BoardContext,
  GoalResult,
  MissingAnswers,
  ReviewedDecision,
  Situation,
} from '../../sim/model/view/play.ts'
import type { GlobalNodeState, GlobalState } from '../../sim/model/view/screen.ts'
import type { LaneState } from '../../sim/model/view/sequence.ts'
import type { Safeguard } from '../../sim/model/view/story.ts'
import type { Fraction } from './checks.ts'
import { majority } from './protocol.ts'

/** The part of a board's context that a picture needs if it does not depend on the decision card. */
export type PictureContext = Pick<BoardContext, 'size' | 'names'>

/** Returns an option whose id is the kind of its action, so a card can have only one of each kind. */
export const actionOption = <const Choice extends { kind: string }>(label: string, choice: Choice) => ({
  id: choice.kind,
  label,
  choice,
})

/** Returns the option of a card with which the student decides to wait. */
export const waitOption = (label: string) => ({ id: 'wait', label, choice: 'wait' }) as const

/** Returns an `actionOption` for an action that takes only a request. */
export const requestOption = <Kind extends string>(label: string, kind: Kind, { n }: PendingRequest) =>
  actionOption(label, { kind, request: n })

/** Returns the key, the event and the times of a card about a request. It is due when the client would give up. */
export const aboutRequest = <Request extends PendingRequest>(request: Request) =>
  ({
    key: `request ${request.n}`,
    event: { on: 'request', request },
    sinceMs: request.atMs,
    deadlineMs: request.deadlineAtMs,
  }) as const

/** Returns the event and the times of a card about a message, which has no deadline. */
export const aboutMessage = <Message extends InboxMessage>(message: Message) =>
  ({ event: { on: 'message', message }, sinceMs: message.atMs, deadlineMs: null }) as const

/** Returns the event and the times of a card about a timer, which has no deadline. */
export const aboutTimer = (name: string, dueMs: ClockMs, sinceMs = dueMs) =>
  ({ event: { on: 'timer', name, dueMs }, sinceMs, deadlineMs: null }) as const

/** Returns what `supporters` lack of a majority. The node does not wait for `others`, such as peers that refused. */
export const awaitMajority = <S extends MissionTypes>(
  self: Self<S>,
  supporters: readonly NodeId[],
  others: readonly NodeId[] = [],
): MissingAnswers => ({
  nodes: self.peers.filter(peer => !supporters.includes(peer) && !others.includes(peer)),
  count: majority(self) - supporters.length,
})

/** Returns that a node needs an answer from each of these peers. */
export const awaitAll = (nodes: readonly NodeId[]): MissingAnswers => ({ nodes, count: nodes.length })

/** Returns the kind of a reviewed action, or `nothing` if the student took none. */
export const kindOf = <Kind extends string>(action: { kind: Kind } | 'nothing'): Kind | 'nothing' =>
  action === 'nothing' ? action : action.kind

/** Returns the message that a decision card is about, if any. */
export const messageOnCard = <S extends MissionTypes>(
  situation: Pick<Situation<S>, 'event'> | null,
): InboxMessage<S['message']> | undefined => (situation?.event.on === 'message' ? situation.event.message : undefined)

/** Returns the request that a decision card is about, if any. */
export const requestOnCard = <S extends MissionTypes>(
  situation: Pick<Situation<S>, 'event'> | null,
): PendingRequest<S['operation']> | undefined =>
  situation?.event.on === 'request' ? situation.event.request : undefined

type Move = { kind: string; message?: number; request?: number } | 'nothing'

/** Returns the message that an action names, if it names one that is still in the inbox. */
export const messageOfAction = <S extends MissionTypes>(
  { inbox }: Self<S>,
  action: Move,
): InboxMessage<S['message']> | undefined =>
  action === 'nothing' ? undefined : inbox.find(({ n }) => n === action.message)

/** Returns the request that an action names, if it names one that is still pending. */
export const requestOfAction = <S extends MissionTypes>(
  { requests }: Self<S>,
  action: Move,
): PendingRequest<S['operation']> | undefined =>
  action === 'nothing' ? undefined : requests.find(({ n }) => n === action.request)

/** Returns the message or request that a reviewed action names or, if the student did nothing, the one on the card. */
export const subjectOfDecision = <S extends MissionTypes>({ self, action, situation }: ReviewedDecision<S>) =>
  action === 'nothing'
    ? { message: messageOnCard(situation), request: requestOnCard(situation) }
    : { message: messageOfAction(self, action), request: requestOfAction(self, action) }

// Queries on the global state of a cluster, for debriefs.

export const nodesWhere = <S extends MissionTypes>(
  { nodes }: GlobalState<S>,
  predicate: (node: GlobalNodeState<S>) => boolean,
): NodeId[] => nodes.filter(predicate).map(({ self }) => self.id)

export const findNode = <S extends MissionTypes>({ nodes }: GlobalState<S>, id: NodeId) =>
  nodes.find(({ self }) => self.id === id)

/** Returns the true state of the given nodes, in the order of `ids`. */
export const nodesInOrder = <S extends MissionTypes>(
  { nodes }: GlobalState<S>,
  ids: readonly NodeId[],
): GlobalNodeState<S>[] => ids.flatMap(id => nodes.filter(({ self }) => self.id === id))

// Helpers for a mission's `play/coach.ts`.

/** A step of a script that lets the student see the effect of the previous one. */
export const PAUSE = { afterMs: 1_000 } as const

/** Returns the steps of a script in which a message arrives after a pause. */
export const receiveAfterPause = <const Message>(from: NodeId, message: Message) => [PAUSE, { from, message }]

// Helpers for a mission's `play/story.ts`.

/** The state of a node that has no part in an incident. */
export const BLANK_LANE: LaneState = { label: '', tone: 'idle' }

/** Formats a safeguard's catalogue entry with the arguments of its sentence. */
export const safeguard = <Values>(
  entry: Pick<Safeguard, 'label' | 'result'> & { sentence(values: Values): string },
  values: NoInfer<Values> & { readonly [name: string]: unknown },
  priority = 0,
): Safeguard => ({ ...entry, sentence: entry.sentence(values), priority })

// Helpers for a mission's `play/positions.ts`.

interface PositionText {
  intro: Pick<StartPosition, 'title' | 'brief' | 'cues'>
  closing: Pick<ClosingQuestion, 'question' | 'answer'>
  picture: { legend: string; lost?: string }
}

/** Adds its text and its closing question to a start position. `ClosingQuestion` documents `rows` and `watch`. */
export const withClosing = <S extends MissionTypes>(
  model: PositionModel<S>,
  { intro, closing, picture }: PositionText,
  rows: ClosingQuestion['picture']['rows'],
  watch: ClosingQuestion['watch'],
): StartPosition<S> => ({ ...model, ...intro, closing: { ...closing, picture: { lost: '', ...picture, rows }, watch } })

/** Compares the share of a node's clients that it served in time with the goal. Returns null if it had none. */
export function describeGoalResult(
  { numerator: count, denominator: total }: Fraction,
  percentMin: number,
  describe: (counts: { count: number; total: number }) => string,
): GoalResult | null {
  return total === 0 ? null : { isReached: 100 * count >= percentMin * total, sentence: describe({ count, total }) }
}
