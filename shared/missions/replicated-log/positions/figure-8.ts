// The fault plan steers this position with link failures and milestones instead of fixed times, because a student may
// take 2 s or 20 s for a step. Node A is partitioned where the paper crashes it, so that it still remembers what it
// committed when the entry is overwritten.

import { formatClock } from '../../../i18n/format.ts'
import type { PlanStep } from '../../../sim/model/plan.ts'
import type { ClosingQuestion, StartPosition } from '../../../sim/model/view/position.ts'
import type { NodeId, SimMs } from '../../../sim/model/types.ts'
import { lastOf } from '../log.ts'
import { withWaits } from '../state.ts'
import type { Acted, Disk, ReplicatedLog, Timing } from '../types.ts'
import { diskWith, LogsWatch } from './logs.ts'
import type { Drawn } from './logs.ts'
import type { PositionWords } from './words-en.ts'

/**
 * Figure 8 of the Raft paper (Ongaro and Ousterhout, 2014, section 5.4.2), at its moment (c), with A to E for S1 to S5.
 * A leads term 4 and has copied entry 2, of term 2, to a majority. The plan leads on to (d), where E overwrites it;
 * that of `figure-8e` leads to (e), where A commits it with entry 3.
 */
const LOGS: Drawn = { A: [1, 2, 4], B: [1, 2], C: [1, 2], D: [1], E: [1, 3] }
const TERM = 4
const MAJORITY = 3
/** For so long E is away, in ms. A can decide until it hears of E's election, some 15 s later. */
const AWAY_MS = 12_000
/** The least timeout of E, in ms; that of B, C and D is twice as long. */
const PATIENCE_MS = 30_000
/** The entry in question. */
const OLD = { index: 2, term: 2 }

/**
 * Who is elected is left to no timeout: B, C and D hear only E, who votes for none of them, so E alone can get a
 * majority, however long anybody takes. In the paper A crashes. Here it is cut off, which is the same to the others,
 * and it still knows what it committed when that is cut from its log.
 */
const chaos: readonly PlanStep[] = [
  { do: 'fault', id: 'a-is-gone', atMs: 0, type: 'partition', params: { side: ['A'] }, durationMs: null },
  { do: 'fault', id: 'e-is-away', atMs: 0, type: 'partition', params: { side: ['E'] }, durationMs: AWAY_MS },
  {
    do: 'fault',
    id: 'only-e',
    atMs: 0,
    type: 'one-way',
    params: { from: ['B', 'C', 'D'], to: ['B', 'C', 'D'] },
    durationMs: null,
  },
  // From then on A cannot be elected again, and bring its entry back.
  { do: 'halt', atMs: AWAY_MS, when: { kind: 'reached', milestone: 'new-term-on-majority' } },
]

/** On the way to (e) it is A who comes back first. E does when a majority has entry 3, and gets no votes. */
const chaosOfE: readonly PlanStep[] = [
  { do: 'fault', id: 'a-is-away', atMs: 0, type: 'partition', params: { side: ['A'] }, durationMs: AWAY_MS },
  { do: 'fault', id: 'e-is-gone', atMs: 0, type: 'partition', params: { side: ['E'] }, durationMs: null },
  { do: 'halt', atMs: 5 * AWAY_MS, when: { kind: 'reached', milestone: 'own-term-on-majority' } },
]

/** Customers come when there is a leader who can serve them: nobody is lost by waiting at the start. */
const clientsOf = (node: NodeId): NonNullable<StartPosition<ReplicatedLog>['firstRequests']> =>
  [1, 2, 3].map(client => ({
    atMs: AWAY_MS + client * 5_000,
    node,
    operation: { kind: 'write', customer: client, number: 1, key: 'x', value: 10 * client },
  }))

/**
 * E stands as it comes back, and then waits a minute for votes. B, C and D wait two minutes: with the usual timeouts,
 * voters who take 20 s for a key would stand themselves before E has won, again and again.
 */
const state: StartPosition<ReplicatedLog>['initialState'] = (id, { memory, clockMs, timings }) => {
  const disk = diskWith(LOGS[id] ?? [], TERM, id === 'E' ? null : 'A')
  const known = { ...memory, commit: 1, applied: 1 }
  const patient = (timeoutMs: number): Disk => ({ ...disk, timing: { timeoutMs, beatMs: (timings as Timing).beatMs } })
  const ok = { atMs: clockMs, term: TERM, says: 'ok' } as const
  const match = { B: 2, C: 2, D: 1 }
  if (id === 'E')
    return {
      disk: patient(PATIENCE_MS),
      memory: withWaits({ ...known, waitsSinceMs: clockMs + AWAY_MS - PATIENCE_MS }, TERM, [0, 100]),
    }
  if (id === 'A')
    return {
      disk,
      memory: {
        ...known,
        role: 'leader',
        leader: 'A',
        heard: { B: ok, C: ok, D: ok },
        match,
        // Not at time 0: a fork into other rules, as par is, has to come before the decision.
        copiedAtMs: clockMs + 2_000,
        sent: { ...match, E: 1 },
      },
    }
  return {
    disk: patient(2 * PATIENCE_MS),
    memory: withWaits({ ...known, leader: 'A', heard: { A: { ...ok, says: 'append' } } }, TERM, [100, 100]),
  }
}

function watch(say: PositionWords['figure8']): ReturnType<ClosingQuestion['watch']> {
  const logs = new LogsWatch(LOGS)
  const holders = (): NodeId[] => logs.holders(OLD.index, OLD.term)
  const time = (atMs: SimMs): string => formatClock(atMs, 'm:ss')
  /** The first commit of the old entry. It is sound if it came with a newer entry that a majority had. */
  let commit: { node: NodeId; atMs: SimMs; isSound: boolean } | null = null
  let cutAtMs: SimMs | null = null
  return {
    onFact(fact) {
      logs.take(fact)
      if (fact.kind === 'stored' && fact.atMs > 0 && holders().length < MAJORITY) cutAtMs ??= fact.atMs
      if (fact.kind !== 'acted') return
      const action = fact.action as Acted
      if (action.kind !== 'commit' || action.index < OLD.index || !holders().includes(fact.node)) return
      const isSound =
        logs.termHeld(fact.node, MAJORITY) >= TERM && logs.holders(action.index, action.term).length >= MAJORITY
      commit ??= { node: fact.node, atMs: fact.atMs, isSound }
    },
    outcome() {
      const how =
        commit === null
          ? cutAtMs === null
            ? 'open'
            : 'waited'
          : commit.isSound
            ? 'kept'
            : cutAtMs === null
              ? 'lucky'
              : 'lost'
      const [first] = logs.elected
      const events = [
        ...(commit === null ? [] : [{ atMs: commit.atMs, text: say.committed(commit.node, time(commit.atMs)) }]),
        ...(first === undefined
          ? []
          : [{ atMs: first.atMs, text: say.elected(first.node, first.term, time(first.atMs)) }]),
        ...(cutAtMs === null ? [] : [{ atMs: cutAtMs, text: say.cut(time(cutAtMs)) }]),
      ].toSorted((a, b) => a.atMs - b.atMs)
      return {
        verdict: say.verdicts[how],
        story: [...events.map(({ text }) => text), say.atEnd(holders().length)].join(' '),
        lostFrom: logs.lostFrom,
      }
    },
  }
}

/** The position in the words of a language. */
export const figure8In = ({ figure8: say, picture }: PositionWords): StartPosition<ReplicatedLog> => ({
  ...say.told,
  nodes: 5,
  minutes: 5,
  seats: ['A', 'E', 'B', 'C'],
  initialState: state,
  firstRequests: clientsOf('E'),
  faultPlan: chaos,
  milestones: {
    'new-term-on-majority': {
      isReached: disks => disks.filter(({ log }) => lastOf(log).term > TERM).length >= MAJORITY,
    },
  },
  closing: { ...say.closing, picture: { ...picture, rows: LOGS }, watch: () => watch(say) },
})

/** The same position with the paper's other ending. */
export function figure8eIn(words: PositionWords): StartPosition<ReplicatedLog> {
  const position = figure8In(words)
  const { answer, ...told } = words.figure8e
  return {
    ...position,
    ...told,
    minutes: 3,
    seats: ['A', 'B', 'C', 'D'],
    firstRequests: clientsOf('A'),
    faultPlan: chaosOfE,
    milestones: {
      'own-term-on-majority': {
        isReached: disks => disks.filter(({ log }) => lastOf(log).term >= TERM).length >= MAJORITY,
      },
    },
    closing: { ...position.closing, answer },
  }
}
