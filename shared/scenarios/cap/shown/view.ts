import type { Scenario } from '../../../sim/model/scenario.ts'
import type { Panel, PeerView, StudentView, Told } from '../../../sim/model/shown/screen.ts'
import type { Letter, NodeId } from '../../../sim/model/types.ts'
import { heardView } from '../../last-heard.ts'
import { balanceOf, ownPart, partOf } from '../account.ts'
import { openThread } from '../chat.ts'
import { inquiryOf, isSilent, timeOf, unanswered } from '../state.ts'
import { lackOf, lenderAwaited, lendersFor } from '../steps.ts'
import type { Cap, Message, Request, Self } from '../types.ts'
import type { CapWords } from '../words/en.ts'

type Say = CapWords['screen']

/** So many lines of a thread fit below the customers. */
const LINES_MAX = 4

function chatPanel(self: Self, { chat }: Say): Panel {
  const lines = openThread(self)
  return {
    kind: 'thread',
    title: chat.title,
    note: lines.length === 0 ? chat.empty : lines.some(({ isHeld }) => isHeld) ? chat.held : null,
    posts: lines.slice(-LINES_MAX).map(({ id, depth, post, isHeld }) => ({
      key: id,
      depth,
      author: post === null ? null : (chat.authors[post.author] ?? ''),
      text: post === null ? chat.missing : (chat.topics[post.topic]?.[depth] ?? ''),
      isHeld,
    })),
  }
}

function peerView(self: Self, peer: NodeId, say: Say): PeerView {
  const part = partOf(self.disk.lists, peer)
  return {
    ...heardView(self.memory.heardAtMs, peer, isSilent(self, peer) ? say.held(part) : say.holds(part)),
    patienceMs: timeOf(self, 'silenceMs'),
  }
}

function view(self: Self, say: Say): StudentView {
  const short = self.requests.find(request => lackOf(self, request) > 0),
    silent = self.peers.filter(peer => isSilent(self, peer))
  return {
    role: say.holds(ownPart(self)),
    fill: 'empty',
    pennant: false,
    plate: [
      { label: say.plate.part, value: String(ownPart(self)), where: 'disk' },
      { label: say.plate.balance, value: String(balanceOf(self.disk.lists)), where: 'disk' },
    ],
    peers: Object.fromEntries(self.peers.map(peer => [peer, peerView(self, peer, say)])),
    panels: [chatPanel(self, say)],
    ring: null,
    now: silent.length === 0 || self.requests.length === 0 ? null : say.silent(silent),
    aim: short === undefined ? null : (lendersFor(self, short)[0] ?? null),
  }
}

function tellLetter(self: Self, { from, message }: Letter<Message>, say: Say): Told {
  switch (message.kind) {
    case 'ask-lists':
      return { text: say.asksLists(from), why: null, stale: false }
    case 'ask-loan':
      return { text: say.asksLoan(from, message.amount), why: say.youHold(ownPart(self)), stale: false }
    case 'news':
    case 'lists':
    case 'loan':
      return { text: say.sends[message.kind](from, partOf(message.lists, from)), why: null, stale: false }
  }
}

/** What the node knows that bears on a customer: facts, never the answer. */
function holdOf(self: Self, request: Request, say: Say): string {
  switch (request.operation.kind) {
    case 'withdraw': {
      const lack = lackOf(self, request),
        lender = lenderAwaited(self, request)
      if (lack <= 0) return say.youHold(ownPart(self))
      return lender === null ? say.lacks(ownPart(self), lack) : say.awaits(lender, lack)
    }
    case 'balance': {
      const missing = unanswered(self, request),
        balance = balanceOf(self.disk.lists)
      if (inquiryOf(self, request) === undefined) return say.nobodyAsked(balance)
      return missing.length === 0 ? say.allTold(balance) : say.notTold(balance, missing)
    }
    case 'read':
      return openThread(self).some(({ isHeld }) => isHeld) ? say.hasGap : say.needsNobody
    case 'deposit':
    case 'post':
      return say.needsNobody
  }
}

/** All that a screen says, in the words of a language. */
export const tellingIn = (
  say: Say,
): Pick<Scenario<Cap>, 'view' | 'tellLetter' | 'tellRequest' | 'tellReply' | 'tellOperation' | 'badge'> => ({
  view: self => view(self, say),
  tellLetter: (self, letter) => tellLetter(self, letter, say),
  tellRequest: (self, request) => ({ command: say.command(request.operation), hold: holdOf(self, request, say) }),
  tellReply: say.replied,
  tellOperation: say.command,
  badge({ disk }, { id }) {
    const part = ownPart({ id, disk })
    return { fill: 'empty', pennant: false, tab: String(part), words: say.holds(part) }
  },
})
