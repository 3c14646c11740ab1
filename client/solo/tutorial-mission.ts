// The tutorial's mission: three nodes exchange hellos. It uses the same screen and simulation as the other missions,
// but the student performs every action by hand.

import { messageField, peerField } from '#shared/sim/model/fields.ts'
import { findInboxIndex } from '#shared/sim/engine/inbox.ts'
import type { PeerView, StudentView } from '#shared/sim/model/view/screen.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { ClockMs, NodeId, Self as AnySelf } from '#shared/sim/model/types.ts'
import { texts } from '../texts/solo.ts'

export interface TutorialProtocol {
  disk: object
  memory: { of: { [peer: NodeId]: PeerState } }
  message: { kind: 'hello' | 'reply' }
  action:
    | { kind: 'hello'; peer: NodeId }
    | { kind: 'doubt'; peer: NodeId }
    | { kind: 'answer'; message: number }
    | { kind: 'trust'; message: number }
  operation: { kind: 'none' }
  reply: { kind: 'none' }
  refusal: never
}
/** `helloSentAtMs` is set while a hello is unanswered. `greeted` says whether one was ever sent. */
interface PeerState {
  belief: 'alive' | 'suspected'
  lastHeardAtMs: ClockMs | null
  helloSentAtMs: ClockMs | null
  greeted: boolean
}
export type TutorialSelf = AnySelf<TutorialProtocol>

/** Time without a reply after which a peer may be suspected. */
export const SUSPECT_AFTER_MS = 8_000

const t = texts.tutorial.mission
const getPeerState = (self: TutorialSelf, id: NodeId): PeerState =>
  self.memory.of[id] ?? { belief: 'alive', lastHeardAtMs: null, helloSentAtMs: null, greeted: false }
/** Returns a peer that is believed alive although its reply is overdue, or null. */
const findOverduePeer = (self: TutorialSelf): NodeId | null =>
  self.peers.find(id => {
    const { helloSentAtMs, belief } = getPeerState(self, id)
    return helloSentAtMs !== null && belief === 'alive' && self.clockMs - helloSentAtMs >= SUSPECT_AFTER_MS
  }) ?? null
/** Returns the first peer that has not been greeted, or null. */
const nextPeerToGreet = (self: TutorialSelf): NodeId | null =>
  self.peers.find(id => !getPeerState(self, id).greeted) ?? null
const senderOf = (self: TutorialSelf, messageId: number): NodeId =>
  self.inbox[findInboxIndex(self.inbox, messageId)]?.from ?? ''

function peerView(self: TutorialSelf, id: NodeId): PeerView {
  const { belief, lastHeardAtMs } = getPeerState(self, id)
  return {
    belief: belief === 'suspected' ? 'suspected' : lastHeardAtMs === null ? 'silent' : 'alive',
    lastHeardAtMs,
    suspectAfterMs: 60_000,
    fill: 'empty',
    isLeader: false,
    note: null,
  }
}

function describeNextStep(self: TutorialSelf): string | null {
  const overduePeer = findOverduePeer(self)
  const ungreeted = self.peers.filter(id => !getPeerState(self, id).greeted)
  return overduePeer !== null ? t.owes(overduePeer) : ungreeted.length > 0 ? t.notGreeted(ungreeted.join(' ')) : null
}

function view(self: TutorialSelf): StudentView {
  const awaitedPeer = self.peers.find(
    id => getPeerState(self, id).helloSentAtMs !== null && getPeerState(self, id).belief === 'alive',
  )
  const fromMs = awaitedPeer === undefined ? null : getPeerState(self, awaitedPeer).helloSentAtMs
  const respondedPeers = self.peers.filter(id => getPeerState(self, id).lastHeardAtMs !== null)
  const suspectedPeers = self.peers.filter(id => getPeerState(self, id).belief === 'suspected')
  return {
    role: '',
    fill: 'empty',
    isLeader: false,
    defaultTarget: findOverduePeer(self) ?? nextPeerToGreet(self),
    prompt: describeNextStep(self),
    suggestedAction: findOverduePeer(self) === null ? 'hello' : 'doubt',
    statePanel: [
      { label: t.heard, value: respondedPeers.join(' ') || t.nobody, where: 'memory' },
      { label: t.doubted, value: suspectedPeers.join(' ') || t.nobody, where: 'memory' },
    ],
    peers: Object.fromEntries(self.peers.map(id => [id, peerView(self, id)])),
    countdown:
      awaitedPeer === undefined || fromMs === null
        ? null
        : { label: t.wait(awaitedPeer), fromMs, dueMs: fromMs + SUSPECT_AFTER_MS },
    panels: [
      {
        kind: 'table',
        title: t.panel,
        head: [t.peer, t.state],
        empty: '',
        rows: self.peers.map(id => {
          const { belief, lastHeardAtMs, helloSentAtMs } = getPeerState(self, id)
          return {
            key: id,
            cells: [
              id,
              belief === 'suspected'
                ? t.isDoubted
                : helloSentAtMs !== null
                  ? t.awaitingReply
                  : lastHeardAtMs === null
                    ? t.isUnknown
                    : t.hasReplied,
            ],
            ...(findOverduePeer(self) === id ? { highlighted: true as const } : {}),
          }
        }),
      },
    ],
  }
}

export const tutorialMission: Mission<TutorialProtocol> = {
  id: 'tutorial',
  version: 1,
  title: t.title,
  lesson: { brief: '', ruleCard: { title: t.title, rules: t.rules }, runbook: [], questions: [], glossary: {} },
  workload: {
    clientCount: () => 0,
    thinkTimeMs: () => [8_000, 16_000],
    deadlineMs: 20_000,
    stickyPercent: 50,
    operation: () => ({ kind: 'none' }),
  },
  setup: {
    nodes: { min: 3, defaultCount: 3, max: 3 },
    timings: () => ({ patienceMs: SUSPECT_AFTER_MS }),
    speed: () => 1,
    latency: { shape: 'log-normal', medianMs: 1_600, minMs: 1_200, maxMs: 2_500 },
  },
  protocol: {
    initialState: (_id, peers) => ({
      disk: {},
      memory: {
        of: Object.fromEntries(
          peers.map((id): [NodeId, PeerState] => [
            id,
            { belief: 'alive', lastHeardAtMs: null, helloSentAtMs: null, greeted: false },
          ]),
        ),
      },
    }),
    messages: {
      hello: { glyph: 'H', family: 'ask', name: 'HELLO', subject: () => 'hello' },
      reply: { glyph: 'Y', family: 'answer', name: 'HELLO_BACK', subject: () => 'hello' },
    },
    refusals: {},
    onDelivery(self, from, message) {
      const peerState = self.memory.of[from]
      if (peerState === undefined) return
      peerState.lastHeardAtMs = self.clockMs
      if (message.kind === 'reply') peerState.helloSentAtMs = null
    },
    actions: {
      answer: {
        shortcut: 4,
        fields: { message: messageField('hello') },
        label: () => t.answer,
        consequence: (_self, on) => (on !== null && 'from' in on ? texts.tutorial.to(on.from) : ''),
        isOffered: (_self, on) => on !== null && 'body' in on && on.body.kind === 'hello' && !on.handled,
        perform(self, action, out) {
          out.send(senderOf(self, action.message), { kind: 'reply' })
        },
      },
      trust: {
        shortcut: 3,
        fields: { message: messageField('reply') },
        label: () => t.trust,
        consequence: (_self, on) => (on !== null && 'from' in on ? t.again(on.from) : ''),
        // A reply that arrived before the suspicion does not refute it.
        isOffered(self, on) {
          if (on === null || !('body' in on)) return false
          const { belief, helloSentAtMs } = getPeerState(self, on.from)
          return belief === 'suspected' && helloSentAtMs === null
        },
        perform(self, action) {
          const peerState = self.memory.of[senderOf(self, action.message)]
          if (peerState !== undefined) peerState.belief = 'alive'
        },
      },
      hello: {
        shortcut: 1,
        fields: { peer: peerField() },
        label: () => t.hello,
        isOffered: self => nextPeerToGreet(self) !== null,
        perform(self, action, out) {
          const peerState = self.memory.of[action.peer]
          if (peerState !== undefined) {
            peerState.helloSentAtMs = self.clockMs
            peerState.greeted = true
          }
          out.send(action.peer, { kind: 'hello' })
        },
      },
      doubt: {
        shortcut: 2,
        fields: { peer: peerField() },
        label: () => t.doubt,
        consequence: (_self, _on, to) => (to === null || to === undefined ? '' : t.tooLong(to)),
        isOffered: self => findOverduePeer(self) !== null,
        perform(self, action) {
          const peerState = self.memory.of[action.peer]
          if (peerState !== undefined) peerState.belief = 'suspected'
        },
      },
    },
    timers: () => ({}),
    rules: {
      answer: {
        on: ['message hello'],
        category: 'handler',
        sentence: t.answerRule,
        when: () => true,
        act: (_self, event) => (event.on === 'message' ? [{ kind: 'answer', message: event.message.n }] : []),
      },
    },
    levels: { L0: [], L1: [], L2: [], L3: [] },
    misconceptions: {},
    allows: () => true,
  },
  faults: {
    allowsClockFaults: false,
    plan: [],
    randomLimits: {},
  },
  scoring: {
    invariants: {},
    metrics: {},
  },
  view: {
    student: view,
    describeMessage: (_self, { from, body }) => ({
      text: body.kind === 'hello' ? t.greets(from) : t.answers(from),
      why: null,
      stale: false,
    }),
    describeRequest: () => ({ command: '', waitReason: '' }),
    describeReply: () => '',
    badge: () => ({ fill: 'empty', isLeader: false, tab: '', summary: '' }),
  },
  debrief: {},
}
