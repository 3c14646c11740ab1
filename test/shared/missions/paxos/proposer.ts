import { paxos } from '#shared/missions/paxos/index.ts'
import type { Action, Message, PaxosTypes, Self } from '#shared/missions/paxos/state.ts'
import { ALWAYS_MIN_RNG } from '#shared/sim/engine/rng.ts'
import type { ActionSpec } from '#shared/sim/model/mission.ts'

export const flight = 7

/** Returns node C of five, without a network. Its client wants north, and it has sent Prepare for ballot 13. */
export function proposer() {
  const peers = ['A', 'B', 'D', 'E']
  const timings = paxos.setup.timings('L2')
  const self: Self = {
    ...paxos.protocol.initialState({ id: 'C', peers, clockMs: 0, timings, restarted: false, rng: ALWAYS_MIN_RNG }),
    id: 'C',
    peers,
    clockMs: 0,
    inbox: [],
    requests: [
      { n: 1, operation: { kind: 'assign-gate', flight, requestedValue: 'north' }, atMs: 0, deadlineAtMs: 60_000 },
    ],
    timings,
  }
  const sent: Message[] = []
  const noop = (): void => undefined
  const out = {
    send: (_to: string, message: Message) => void sent.push(message),
    reply: noop,
    redirect: noop,
    choose: noop,
    sync: noop,
  }
  const perform = (action: Action): void =>
    (paxos.protocol.actions[action.kind] as ActionSpec<PaxosTypes, Action>).perform(self, action, out)
  const deliver = (from: string, body: Message): number => {
    paxos.protocol.onDelivery(self, from, body)
    return self.inbox.push({ n: self.inbox.length + 1, from, body, atMs: 0, handled: false })
  }
  perform({ kind: 'prepare', request: 1 })
  return { self, sent, perform, deliver }
}

/** Returns the mistake in an action. In Paxos, it does not depend on the event. */
export const judge = (self: Self, action: Action) =>
  paxos.protocol.judge(self, { on: 'start', restarted: false }, action)
