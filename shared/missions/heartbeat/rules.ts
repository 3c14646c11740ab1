import type { Rule } from '../../sim/model/mission.ts'
import { NODE_IDS } from '../../sim/model/types.ts'
import type { NodeEvent, NodeId, Trigger } from '../../sim/model/types.ts'
import { clears, doubtAtMs, doubted, doubtName, isSetByHand, knownOf, tunedMs } from './state.ts'
import type { Heartbeat, Self } from './types.ts'
import { english } from './words/en.ts'

type Event = NodeEvent<Heartbeat>
type HeartbeatRule = Rule<Heartbeat>

const doubts: readonly Trigger[] = NODE_IDS.map((peer): Trigger => `timer ${doubtName(peer)}`)
export const senderOf = (event: Event): NodeId | null => (event.on === 'message' ? event.message.from : null)
const messageOf = (event: Event): number => (event.on === 'message' ? event.message.n : -1)
const inDoubt = (event: Event): NodeId | null => (event.on === 'timer' ? doubted(event.name) : null)

/** Whether the timeout of the peer that an alarm names has run out, and it is still believed alive. */
function ranOut(self: Self, event: Event): boolean {
  const peer = inDoubt(event)
  const dueMs = peer === null ? null : doubtAtMs(self, peer)
  return dueMs !== null && self.clockMs >= dueMs
}

/** In the order in which they are asked: who is heard is trusted again before its timeout is tuned. */
export const rules = {
  beat: {
    on: ['start', 'timer beat'],
    category: 'routine',
    sentence: english.rules.beat,
    when: () => true,
    act: () => [{ kind: 'beat' }],
  },
  trust: {
    on: ['message beat'],
    category: 'decision',
    sentence: english.rules.trust,
    when: (self, event) => event.on === 'message' && clears(self, event.message),
    act: (_self, event) => [{ kind: 'trust', letter: messageOf(event) }],
  },
  tune: {
    on: ['message beat'],
    category: 'handler',
    sentence: english.rules.tune,
    when(self, event) {
      const peer = senderOf(event) ?? ''
      const wanted = isSetByHand(self, peer) ? null : tunedMs(self, peer)
      return wanted !== null && wanted !== knownOf(self, peer)?.timeoutMs
    },
    act: (self, event) => [
      { kind: 'tune', peer: senderOf(event) ?? '', timeoutMs: tunedMs(self, senderOf(event) ?? '') ?? 0 },
    ],
  },
  suspect: {
    on: doubts,
    category: 'decision',
    sentence: english.rules.suspect,
    when: ranOut,
    act: (_self, event) => [{ kind: 'suspect', peer: inDoubt(event) ?? '' }],
  },
} as const satisfies { [id: string]: HeartbeatRule }

/** What runs by itself at each level; a bot runs all. At L2 the machine measures, and the student believes. */
export const levels = { L0: [], L1: ['beat'], L2: ['beat', 'tune'], L3: Object.keys(rules) } as const
