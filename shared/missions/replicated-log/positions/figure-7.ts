import type { ClosingQuestion, StartPosition } from '../../../sim/model/view/position.ts'
import type { NodeId } from '../../../sim/model/types.ts'
import { lastOf } from '../log.ts'
import { withWaits } from '../state.ts'
import type { ReplicatedLog } from '../types.ts'
import { diskWith, LogsWatch } from './logs.ts'
import type { Drawn } from './logs.ts'
import type { PositionWords } from './words-en.ts'

/**
 * Figure 7 of the Raft paper (Ongaro and Ousterhout, 2014, section 5.3). A has the log of its top row, B to G those of
 * (a) to (f). The paper has made A leader of term 8; here the election is still to come.
 */
const LOGS: Drawn = {
  A: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6],
  B: [1, 1, 1, 4, 4, 5, 5, 6, 6],
  C: [1, 1, 1, 4],
  D: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 6],
  E: [1, 1, 1, 4, 4, 5, 5, 6, 6, 6, 7, 7],
  F: [1, 1, 1, 4, 4, 4, 4],
  G: [1, 1, 1, 2, 2, 2, 3, 3, 3, 3, 3],
}
const TERM = 7
/** Those whose logs are at least as up to date as the logs of a majority, and what all of them have. */
const ELECTABLE: readonly NodeId[] = ['A', 'B', 'D', 'E']
const COMMON = LOGS['B'] ?? []

/** For so long two who cannot win have waited already, in ms. They ask first, so every voter has logs to compare. */
const WAITED_MS: { readonly [node: NodeId]: number } = { G: 14_000, F: 5_000 }

const state: StartPosition<ReplicatedLog>['initialState'] = (id, { memory, clockMs }) => {
  const waitedMs = WAITED_MS[id]
  return {
    disk: diskWith(LOGS[id] ?? [], TERM, null),
    memory:
      waitedMs === undefined
        ? memory
        : withWaits({ ...memory, waitsSinceMs: clockMs - waitedMs }, TERM, [0, id === 'F' ? 0 : 100, 100]),
  }
}

function watch(say: PositionWords['figure7']): ReturnType<ClosingQuestion['watch']> {
  const logs = new LogsWatch(LOGS)
  const stood = new Set<NodeId>()
  return {
    onFact(fact) {
      logs.take(fact)
      if (fact.kind === 'acted' && fact.action.kind === 'stand' && logs.elected.length === 0) stood.add(fact.node)
    },
    outcome() {
      const {
        lostFrom,
        elected: [first, ...later],
      } = logs
      const losers = [...stood].filter(node => node !== first?.node)
      const cuts = Object.entries(LOGS).flatMap(([node, terms]) => {
        const from = lostFrom[node]
        return from === undefined ? [] : [{ node, from, terms }]
      })
      const isCommonCut = cuts.some(({ from, terms }) => terms[from] === COMMON[from])
      return {
        verdict:
          first === undefined
            ? say.nobody
            : ELECTABLE.includes(first.node)
              ? say.won(first.node)
              : say.wonWrongly(first.node),
        story: [
          ...(losers.length === 0 ? [] : [say.inVain(losers)]),
          ...(later.length === 0 ? [] : [say.later(later.map(({ node }) => node))]),
          say.cut(cuts.map(({ node, from, terms }) => ({ node, count: terms.length - from }))),
          isCommonCut ? say.commonCut : say.commonKept,
        ].join(' '),
        lostFrom,
      }
    },
  }
}

/** The position in the words of a language. */
export const figure7In = ({ figure7: say, picture }: PositionWords): StartPosition<ReplicatedLog> => ({
  ...say.told,
  nodes: 7,
  minutes: 3,
  seats: ['F', 'G', 'A', 'E', 'C'],
  initialState: state,
  // Once the logs are mended, a second election shows that other nodes can win now.
  faultPlan: [
    {
      do: 'fault',
      atMs: 90_000,
      type: 'crash',
      params: { nodes: ['leader'] },
      durationMs: 20_000,
      when: { kind: 'reached', milestone: 'logs-mended' },
    },
  ],
  milestones: { 'logs-mended': { isReached: disks => disks.every(({ log }) => lastOf(log).term > TERM) } },
  closing: { ...say.closing, picture: { ...picture, rows: LOGS }, watch: () => watch(say) },
})
