import { buildActionPanel } from '#client/model/student/actions.ts'
import { missions } from '#shared/missions/index.ts'
import { replicatedLog } from '#shared/missions/replicated-log/index.ts'
import type { Action, Append, Entry, Message, ReplicatedLog, Self } from '#shared/missions/replicated-log/types.ts'
import { nodeIds } from '#shared/sim/create.ts'
import { MIN_RNG } from '#shared/sim/engine/rng.ts'
import type { ActionSpec, Effects } from '#shared/sim/model/mission.ts'
import type { Level } from '#shared/sim/model/types.ts'

export const mission = missions['replicated-log']!

/** A log of empty entries of these terms. */
const logOf = (terms: readonly number[]): Entry[] =>
  terms.map((term, place) => ({ written: place + 1, term, command: null }))

/** A leader's letter of term `term`, with `count` entries of the term `of` after the entry `prev`. */
export const append = (term: number, [index, before]: [number, number], count = 0, of = term, commit = 0): Append => ({
  kind: 'append',
  term,
  prev: { index, term: before },
  of,
  commands: Array.from({ length: count }, () => null),
  commit,
})

/** Node A by itself, without a world: it is handed letters, and what it sends is kept. No rule runs. */
export function node(terms: readonly number[], term = terms.at(-1) ?? 0, nodes = 5) {
  const [id = 'A', ...peers] = nodeIds(nodes)
  const timings = replicatedLog.timings('L2')
  const self: Self = {
    id,
    peers,
    clockMs: 0,
    timings,
    inbox: [],
    requests: [],
    memory: replicatedLog.initialState(id, peers, 0, timings, false, MIN_RNG).memory,
    disk: { term, votedFor: null, log: logOf(terms), written: terms.length },
  }
  const sent: [to: string, message: Message][] = []
  const nothing = (): void => undefined
  const out: Effects<ReplicatedLog> = {
    send: (to, message) => void sent.push([to, message]),
    reply: nothing,
    redirect: nothing,
    choose: nothing,
    sync: nothing,
  }
  function does(action: Action): void {
    const message = self.inbox.find(({ n }) => 'letter' in action && n === action.letter)
    if (message !== undefined) message.handled = true
    ;(replicatedLog.actions[action.kind] as ActionSpec<ReplicatedLog, Action>).perform(self, action, out)
  }
  function hears(from: string, body: Message): number {
    const n = self.inbox.push({ n: self.inbox.length + 1, from, body, atMs: self.clockMs, handled: false })
    replicatedLog.onDelivery(self, from, body)
    return n
  }
  return {
    self,
    sent,
    does,
    hears,
    terms: () => self.disk.log.map(entry => entry.term),
    /** Wins the next term. */
    leads(): void {
      does({ kind: 'stand' })
      for (const peer of peers) hears(peer, { kind: 'vote', term: self.disk.term, granted: true })
      does({ kind: 'lead' })
      sent.length = 0
    },
    /** Those of these actions that good play allows. */
    allowed: (...actions: Action[]): Action[] =>
      actions.filter(action => replicatedLog.allows(self, { on: 'start', restarted: false }, action)),
    desk: (level: Level = 'L2') =>
      buildActionPanel(
        mission,
        self,
        level,
        { message: null, request: null, pinnedMessage: null, lastColumn: null },
        null,
      ),
  }
}
