import { clockText } from '../../../i18n/format.ts'
import type { PlanStep } from '../../../sim/model/plan.ts'
import type { Closing, Position } from '../../../sim/model/shown/position.ts'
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
 * without the plan A gets to (e), and commits it with entry 3.
 */
const LOGS: Drawn = { A: [1, 2, 4], B: [1, 2], C: [1, 2], D: [1], E: [1, 3] }
const TERM = 4,
  MAJORITY = 3
/** For so long E is away, and A can decide in peace. In ms. */
const AWAY_MS = 30_000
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

/**
 * E stands as it comes back, and then waits a minute for votes. B, C and D wait two minutes: with the usual timeouts,
 * voters who take 20 s for a key would stand themselves before E has won, again and again.
 */
const state: Position<ReplicatedLog>['state'] = (id, { memory, clockMs, timings }) => {
  const disk = diskWith(LOGS[id] ?? [], TERM, id === 'E' ? null : 'A'),
    known = { ...memory, commit: 1, applied: 1 },
    patient = (timeoutMs: number): Disk => ({ ...disk, timing: { timeoutMs, beatMs: (timings as Timing).beatMs } }),
    ok = { atMs: clockMs, term: TERM, says: 'ok' } as const,
    match = { B: 2, C: 2, D: 1 }
  if (id === 'E') return { disk: patient(AWAY_MS), memory: withWaits(known, TERM, [0, 100]) }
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
    disk: patient(2 * AWAY_MS),
    memory: withWaits({ ...known, leader: 'A', heard: { A: { ...ok, says: 'append' } } }, TERM, [100, 100]),
  }
}

function watch(say: PositionWords['figure8']): ReturnType<Closing['watch']> {
  const logs = new LogsWatch(LOGS),
    holders = (): NodeId[] => logs.holders(OLD.index, OLD.term),
    time = (atMs: SimMs): string => clockText(atMs, 'm:ss')
  /** The first commit of the old entry. It is sound if it came with a newer entry that a majority had. */
  let commit: { node: NodeId; atMs: SimMs; isSound: boolean } | null = null,
    cutAtMs: SimMs | null = null
  return {
    take(fact) {
      logs.take(fact)
      if (fact.kind === 'stored' && fact.atMs > 0 && holders().length < MAJORITY) cutAtMs ??= fact.atMs
      if (fact.kind !== 'acted') return
      const action = fact.action as Acted
      if (action.kind !== 'commit' || action.index < OLD.index || !holders().includes(fact.node)) return
      const isSound =
        logs.termHeld(fact.node, MAJORITY) >= TERM && logs.holders(action.index, action.term).length >= MAJORITY
      commit ??= { node: fact.node, atMs: fact.atMs, isSound }
    },
    ending() {
      const how =
          commit === null
            ? cutAtMs === null
              ? 'open'
              : 'waited'
            : commit.isSound
              ? 'kept'
              : cutAtMs === null
                ? 'lucky'
                : 'lost',
        [first] = logs.elected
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
export const figure8In = ({ figure8: say, picture }: PositionWords): Position<ReplicatedLog> => ({
  ...say.told,
  nodes: 5,
  minutes: 5,
  seats: ['A', 'E', 'B', 'C'],
  state,
  chaos,
  milestones: {
    'new-term-on-majority': {
      isReached: disks => disks.filter(({ log }) => lastOf(log).term > TERM).length >= MAJORITY,
    },
  },
  closing: { ...say.closing, picture: { ...picture, rows: LOGS }, watch: () => watch(say) },
})
