import { missions } from '#shared/missions/index.ts'
import { replicatedLog } from '#shared/missions/replicated-log/index.ts'
import type {
  Action,
  AppendEntries,
  Entry,
  Message,
  ReplicatedLogTypes,
  Self,
} from '#shared/missions/replicated-log/state.ts'
import { nodeIds } from '#shared/sim/create-world.ts'
import { ALWAYS_MIN_RNG } from '#shared/sim/engine/rng.ts'
import type { ActionSpec } from '#shared/sim/model/mission.ts'
import type { Effects } from '#shared/sim/model/mission-model.ts'

export const mission = missions['replicated-log']!

/** Returns a log of no-ops with the given terms. */
const logOf = (terms: readonly number[]): Entry[] =>
  terms.map((term, offset) => ({ writeNumber: offset + 1, term, command: null }))

/** Returns an AppendEntries with `count` no-ops of `entryTerm`. */
export const appendEntries = (
  term: number,
  [prevLogIndex, prevLogTerm]: [number, number],
  count = 0,
  entryTerm = term,
  leaderCommit = 0,
): AppendEntries => ({
  kind: 'append-entries',
  term,
  prevLog: { index: prevLogIndex, term: prevLogTerm },
  entriesTerm: entryTerm,
  commands: Array.from({ length: count }, () => null),
  leaderCommit,
})

/** Creates node A outside any simulation. No rule runs, and the messages that it sends are collected in `sent`. */
export function createNode(terms: readonly number[], term = terms.at(-1) ?? 0, nodes = 5) {
  const [id = 'A', ...peers] = nodeIds(nodes)
  const timings = replicatedLog.setup.timings('L2')
  const self: Self = {
    id,
    peers,
    clockMs: 0,
    timings,
    inbox: [],
    requests: [],
    memory: replicatedLog.protocol.initialState({
      id,
      peers,
      clockMs: 0,
      timings,
      restarted: false,
      rng: ALWAYS_MIN_RNG,
    }).memory,
    disk: { term, votedFor: null, log: logOf(terms), writeCount: terms.length },
  }
  const sent: [to: string, message: Message][] = []
  const ignore = (): void => undefined
  const out: Effects<ReplicatedLogTypes> = {
    send: (to, message) => void sent.push([to, message]),
    reply: ignore,
    redirect: ignore,
    choose: ignore,
    sync: ignore,
  }
  function perform(action: Action): void {
    const message = self.inbox.find(({ n }) => 'message' in action && n === action.message)
    if (message !== undefined) message.handled = true
    ;(replicatedLog.protocol.actions[action.kind] as ActionSpec<ReplicatedLogTypes, Action>).perform(self, action, out)
  }
  function deliver(from: string, body: Message): number {
    const n = self.inbox.push({ n: self.inbox.length + 1, from, body, atMs: self.clockMs, handled: false })
    replicatedLog.protocol.onDelivery(self, from, body)
    return n
  }
  return {
    self,
    sent,
    perform,
    deliver,
    terms: () => self.disk.log.map(entry => entry.term),
    /** Becomes the leader of the next term. */
    winElection(): void {
      perform({ kind: 'start-election' })
      for (const peer of peers) deliver(peer, { kind: 'vote', term: self.disk.term, granted: true })
      perform({ kind: 'become-leader' })
      sent.length = 0
    },
    /** Returns those of the actions that a correct node could take. */
    allowed: (...actions: Action[]): Action[] =>
      actions.filter(action => replicatedLog.protocol.judge(self, { on: 'start', restarted: false }, action) === null),
  }
}
