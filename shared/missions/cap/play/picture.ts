// What a board of `cap` shows, before it is laid out. The round, the coach and the debrief all describe their pictures
// in this form, and `board.ts` draws them.

import type { PlayText } from '#text/missions/cap'
import { formatByKind } from '../../../i18n/message.ts'
import type { NodeId } from '../../../sim/model/types.ts'
import type { PartialAction } from '../../../sim/model/view/board.ts'
import type { BoardContext } from '../../../sim/model/view/play.ts'
import { sumBy } from '../../../util/arithmetic.ts'
import { requestOnCard } from '../../kit/play.ts'
import {
  balanceToReport,
  changedPeers,
  currentThread,
  isSilent,
  nextRequestStep,
  pendingLender,
  postsToHold,
  queryExpiresAtMs,
  queryFor,
  unansweredPeers,
} from '../protocol.ts'
import type { ThreadItem } from '../protocol.ts'
import { balanceOf, localShare, shareOf } from '../state.ts'
import type { CapTypes, Request, Self } from '../state.ts'

/** A peer's answer to the latest balance query. `changed` means that it had a new deposit or payment. */
export type Confirmation = 'confirmed' | 'changed' | 'pending'

/** One node's share of the account. */
export interface Share {
  id: NodeId
  amount: number
  /** `silent` means that the amount is only the last one heard. `down` is for the debrief. */
  state: 'own' | 'known' | 'silent' | 'down'
  confirmation?: Confirmation
}

export interface Picture {
  /** From left to right. The student's node is first, and silent or unreachable peers are last. */
  shares: readonly Share[]
  /** The nodes that a partition separates from the student's. */
  cutOff?: readonly NodeId[]
  /** The label over the whole account. */
  balance: string
  /** What the client in focus wants. The compact board shows either the bank or the chat. */
  subject: 'withdraw' | 'balance' | 'read' | null
  /** The amount of the withdrawal in focus. */
  withdrawal?: number
  /** The peer that has been asked for a loan. */
  lender?: NodeId
  /** Posts that each reply to the one before. */
  thread: readonly ThreadItem[]
  /** The ids of the posts that the node has withheld. */
  heldIds?: readonly string[]
  /** Whether to tick the posts that the client gets. Only the debrief does. */
  ticksShownPosts?: boolean
  /** Whether no card is shown, which leaves room for the words of the chat. */
  isIdle?: boolean
  /** Whether to leave out the coins that a withdrawal lacks. */
  isUnguided?: boolean
  /** One line about the request in focus, or about what has just happened. */
  note?: string
  /** Marks `balance` and any debts or, in the chat, the missing post as what went wrong. */
  isFault?: boolean
  /** The number of the withdrawal for which touching a peer's share asks for a loan. */
  borrowsFor?: number
  /** Present if the student can explore what the silent peers may have done. */
  assumesSpent?: boolean
}

/** How long the board mentions the node's last reply or loan. */
const OUTCOME_VISIBLE_MS = 4_000

/** Returns a post after its ancestors. The chain starts at the thread's first post, or at one that is missing. */
export function chainTo(thread: readonly ThreadItem[], id: string | null | undefined): ThreadItem[] {
  const item = thread.find(other => other.id === id)
  return item === undefined ? [] : [...chainTo(thread, item.post?.parent), item]
}

/** Returns the part of the current thread that a read turns on: the chain to the first reply that could be withheld. */
function visibleThread(self: Self): ThreadItem[] {
  const thread = currentThread(self)
  return chainTo(thread, (postsToHold(thread)[0] ?? thread[0])?.id)
}

export const borrowAction = (request: number, lender: NodeId): PartialAction<CapTypes> => ({
  kind: 'borrow',
  request,
  lender,
})

function confirmationOf(self: Self, request: Request, peer: NodeId): Confirmation {
  if (unansweredPeers(self, request).includes(peer)) return 'pending'
  return changedPeers(self, request).includes(peer) ? 'changed' : 'confirmed'
}

function knownShares(self: Self, request: Request | undefined): Share[] {
  const isQueried = request?.operation.kind === 'balance' && queryFor(self, request) !== undefined
  const peers = self.peers.map((id): Share => ({
    id,
    amount: shareOf(self.disk.ledgers, id),
    state: isSilent(self, id) ? 'silent' : 'known',
    ...(isQueried && { confirmation: confirmationOf(self, request, id) }),
  }))
  return [
    { id: self.id, amount: localShare(self), state: 'own' },
    ...peers.filter(({ state }) => state === 'known'),
    ...peers.filter(({ state }) => state === 'silent'),
  ]
}

/** Returns what the node knows, with `request` in focus. */
export function knownPicture(self: Self, request: Request | undefined, { board: t }: PlayText): Picture {
  const base = {
    shares: knownShares(self, request),
    balance: t.unconfirmedBalance({ amount: balanceOf(self.disk.ledgers) }),
    thread: visibleThread(self),
  }
  switch (request?.operation.kind) {
    case 'withdraw': {
      const lender = pendingLender(self, request)
      return { ...base, subject: 'withdraw', withdrawal: request.operation.amount, ...(lender !== null && { lender }) }
    }
    case 'balance': {
      const isConfirmed = base.shares.slice(1).every(({ confirmation }) => confirmation === 'confirmed')
      const balance = isConfirmed ? t.balance({ amount: balanceToReport(self, request) }) : base.balance
      return { ...base, subject: 'balance', balance }
    }
    case 'read':
      return { ...base, subject: 'read' }
    default:
      return { ...base, subject: null }
  }
}

export const heldIdsOf = (thread: readonly ThreadItem[]): string[] => postsToHold(thread).map(({ id }) => id)

/** Returns the picture as it would be if every silent peer had paid out its share. */
function withSilentSharesSpent(picture: Picture, { board: t }: PlayText): Picture {
  const shares = picture.shares.map(share => (share.state === 'silent' ? { ...share, amount: 0 } : share))
  return {
    ...picture,
    shares,
    balance: t.unconfirmedBalance({ amount: sumBy(shares, ({ amount }) => amount) }),
  }
}

/** Says how the query for a request stands. */
function describeQuery(self: Self, request: Request, { board: t }: PlayText): string | undefined {
  const query = queryFor(self, request)
  if (query === undefined) return undefined
  const expiresAtMs = queryExpiresAtMs(self, request)
  if (expiresAtMs === null) return t.alreadyAsked({ peers: query.asked })
  return t.timeLeft({ seconds: Math.max(0, Math.ceil((expiresAtMs - self.clockMs) / 1_000)) })
}

/** Returns the picture of a round: what the node knows, what it has just done, and what the student can touch. */
export function livePicture(
  self: Self,
  { situation, explored, isUnguided = false }: BoardContext<CapTypes>,
  t: PlayText,
): Picture {
  // A request on which the student waits has no card, but its answers should be seen to arrive.
  const request = requestOnCard(situation) ?? self.requests.find(pending => queryFor(self, pending) !== undefined)
  const known = knownPicture(self, request, t)
  const { lastOutcome } = self.memory
  const outcome = lastOutcome !== null && self.clockMs - lastOutcome.atMs < OUTCOME_VISIBLE_MS ? lastOutcome : null
  const isAboutChat = situation === null && (outcome?.kind === 'shown' || outcome?.kind === 'held')
  const step = request && nextRequestStep(self, request)
  // Once the node can serve the request, a countdown or a timeout would suggest waiting or giving up.
  const isServable = step === 'pay' || step === 'reply-consistent'
  const note =
    (request && !isServable ? describeQuery(self, request, t) : undefined) ??
    (outcome && formatByKind(t.board.outcomes, outcome))
  const assumesSpent = explored['spent'] === 1 && step !== 'reply-consistent'
  return {
    ...(assumesSpent ? withSilentSharesSpent(known, t) : known),
    assumesSpent,
    isIdle: situation === null,
    ...(request?.operation.kind === 'withdraw' && { borrowsFor: request.n }),
    isUnguided,
    ...(note !== null && { note }),
    ...(isAboutChat && { subject: 'read', heldIds: outcome.kind === 'held' ? heldIdsOf(known.thread) : [] }),
  }
}
