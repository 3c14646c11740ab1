import { fail } from '../../sim/model/assert.ts'
import { integerField, messageField, peerField } from '../../sim/model/fields.ts'
import { findInboxIndex } from '../../sim/engine/inbox.ts'
import type { Mission } from '../../sim/model/mission.ts'
import { clears, doubtAtMs, isSetByHand, knownOf, silentMs, timing, tunedMs, waitMs } from './state.ts'
import { INTERVAL_MS, TIMEOUT_MS } from './types.ts'
import type { Action, Heartbeat, Known, Self } from './types.ts'
import type { HeartbeatWords } from './words/en.ts'
import { isMessage } from '../usual/in-hand.ts'

const seconds = (ms: number): number => Math.round(ms / 1_000)
const known = (self: Self, id: string): Known => knownOf(self, id) ?? fail(`${id} is no peer of ${self.id}`)

/** Whom the student would suspect next: of those believed alive, the one whose time runs out first. */
function nextInDoubt(self: Self): string | null {
  const due = self.peers.flatMap(id => {
    const atMs = doubtAtMs(self, id)
    return atMs === null ? [] : [{ id, atMs }]
  })
  return due.toSorted((a, b) => a.atMs - b.atMs)[0]?.id ?? null
}

/** Has the rule set these peers' timeouts again, of which only those that were set by hand need it. */
const handBack = (self: Self, peers: readonly string[]): Action[] =>
  peers
    .filter(id => isSetByHand(self, id))
    .map(id => ({ kind: 'tune', peer: id, timeoutMs: tunedMs(self, id) ?? known(self, id).timeoutMs }))

/** The verbs of the mission; what they do is the same in every language. */
export const actionsIn = (say: HeartbeatWords['keys']): Mission<Heartbeat>['actions'] => ({
  beat: {
    shortcut: 6,
    fields: {},
    label: () => say.beat,
    consequence: self => say.toAll(self.memory.beat + 1),
    isOffered: () => true,
    perform(self, _action, out) {
      const { memory } = self
      memory.beat++
      memory.beatAtMs = self.clockMs
      for (const to of self.peers) out.send(to, { kind: 'beat', beat: memory.beat })
    },
  },
  suspect: {
    shortcut: 2,
    fields: { peer: peerField() },
    label: () => say.suspect,
    consequence(self, _on, to) {
      const id = to ?? nextInDoubt(self)
      return id === null ? say.nobodyLeft : say.silent(id, seconds(silentMs(self, id)))
    },
    isOffered: self => self.peers.some(id => knownOf(self, id)?.belief === 'alive'),
    warning(self, { peer: id }) {
      const agoMs = self.clockMs - (knownOf(self, id)?.heardAtMs ?? -Infinity)
      return agoMs < timing(self, 'earnedMs') ? say.tooSoon(id, seconds(agoMs)) : null
    },
    perform(self, action) {
      const one = known(self, action.peer)
      one.belief = 'suspected'
      one.suspectedAtMs = self.clockMs
    },
  },
  trust: {
    shortcut: 1,
    fields: { letter: messageField('beat') },
    label: () => say.trust,
    consequence: (_self, on) => (isMessage(on) ? say.again(on.from) : ''),
    isOffered: (self, on) => isMessage(on) && clears(self, on),
    perform(self, action) {
      known(
        self,
        (self.inbox[findInboxIndex(self.inbox, action.letter)] ?? fail(`letter ${action.letter} is not in the inbox`))
          .from,
      ).belief = 'alive'
    },
  },
  'set-timeout': {
    shortcut: 3,
    fields: {
      peer: peerField(),
      timeoutMs: integerField(say.timeout, 'ms', TIMEOUT_MS.min, TIMEOUT_MS.most, 15_000, 1_000),
    },
    label: () => say.waitOne,
    consequence: (_self, _on, to) => (to === null || to === undefined ? say.forOne : say.forPeer(to)),
    currentValues: (self, to) =>
      to === null || knownOf(self, to) === undefined ? {} : { timeoutMs: waitMs(self, to) },
    resetToAuto: (self, to) => handBack(self, to === null ? [] : [to]),
    isOffered: () => true,
    perform(self, action, out) {
      self.disk.waitsMs[action.peer] = action.timeoutMs
      out.sync()
    },
  },
  'set-all': {
    shortcut: 4,
    fields: { timeoutMs: integerField(say.timeout, 'ms', TIMEOUT_MS.min, TIMEOUT_MS.most, 15_000, 1_000) },
    label: () => say.waitAll,
    consequence: () => say.forAll,
    currentValues: self => ({ timeoutMs: Math.max(...self.peers.map(id => waitMs(self, id))) }),
    resetToAuto: self => handBack(self, self.peers),
    isOffered: () => true,
    perform(self, action, out) {
      for (const id of self.peers) self.disk.waitsMs[id] = action.timeoutMs
      out.sync()
    },
  },
  'set-interval': {
    shortcut: 5,
    fields: { intervalMs: integerField(say.interval, 'ms', INTERVAL_MS.min, INTERVAL_MS.most, 6_000, 1_000) },
    label: () => say.beatEvery,
    consequence: self => say.every(seconds(self.disk.intervalMs)),
    currentValues: self => ({ intervalMs: self.disk.intervalMs }),
    isOffered: () => true,
    perform(self, action, out) {
      self.disk.intervalMs = action.intervalMs
      out.sync()
    },
  },
  tune: {
    fields: {
      peer: peerField(),
      timeoutMs: integerField(say.timeout, 'ms', TIMEOUT_MS.min, 2 * TIMEOUT_MS.most, 15_000),
    },
    label: () => say.tune,
    consequence: (_self, _on, to) => (to === null || to === undefined ? say.forOne : say.forPeer(to)),
    // The rule's own verb. By hand it only gives back what was taken, and a slider has a button for that.
    isOffered: () => false,
    perform(self, action, out) {
      known(self, action.peer).timeoutMs = action.timeoutMs
      if (!isSetByHand(self, action.peer)) return
      delete self.disk.waitsMs[action.peer]
      out.sync()
    },
  },
})
