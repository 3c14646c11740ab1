import type { HeartbeatText } from '#text/missions/heartbeat'
import type { NodeId } from '../../../sim/model/types.ts'
import type { ActionButtons } from '../../kit/view.ts'
import { hasFinishedJob, hasResult, needsWorker } from '../jobs.ts'
import {
  estimateTimeoutMs,
  hasManualTimeout,
  peerState,
  refutesSuspicion,
  suspects,
  timeoutMsFor,
} from '../protocol.ts'
import type { Action, HeartbeatTypes, Self } from '../state.ts'

/** Returns the actions that replace the manual timeouts of `peers` with adaptive ones. */
const resetToAdaptive = (self: Self, peers: readonly NodeId[]): Action[] =>
  peers
    .filter(peer => hasManualTimeout(self, peer))
    .map(peer => ({
      kind: 'adapt-timeout',
      peer,
      timeoutMs: estimateTimeoutMs(self, peer) ?? peerState(self, peer).adaptiveTimeoutMs,
    }))

export const createButtons = (t: HeartbeatText['buttons']): ActionButtons<HeartbeatTypes> => ({
  heartbeat: { label: t.heartbeat },
  suspect: {
    label: t.suspect,
    isOffered: self => self.peers.some(peer => !suspects(self, peer)),
  },
  'return-results': { label: t.returnResults, isOffered: hasFinishedJob },
  dispatch: {
    label: t.dispatch,
    isOffered: needsWorker,
  },
  // A running job has no button, so that the clients do not distract from the silent peers.
  reply: {
    label: t.reply,
    isOffered: (self, request) => hasResult(self, request) || needsWorker(self, request),
  },
  trust: {
    label: t.trust,
    isOffered: refutesSuspicion,
  },
  'set-timeout': {
    label: t.setTimeout,
    fields: { timeoutMs: { label: t.timeoutField } },
    currentValues: (self, to) => (to !== null && self.peers.includes(to) ? { timeoutMs: timeoutMsFor(self, to) } : {}),
    resetToAuto: (self, to) => resetToAdaptive(self, to === null ? [] : [to]),
  },
  'set-all-timeouts': {
    label: t.setAllTimeouts,
    fields: { timeoutMs: { label: t.timeoutField } },
    currentValues: self => ({ timeoutMs: Math.max(...self.peers.map(peer => timeoutMsFor(self, peer))) }),
    resetToAuto: self => resetToAdaptive(self, self.peers),
  },
  'set-interval': {
    label: t.setInterval,
    fields: { intervalMs: { label: t.intervalField } },
    currentValues: self => ({ intervalMs: self.disk.heartbeatIntervalMs }),
  },
  // A student takes this action only through a slider's reset button.
  'adapt-timeout': {
    label: t.adaptTimeout,
    fields: { timeoutMs: { label: t.timeoutField } },
    isNeverOffered: true,
  },
})
