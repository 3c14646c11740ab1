// Physical clocks cannot order writes, but a counter can (Lamport, "Time, Clocks, and the Ordering of Events in a
// Distributed System", 1978).

import { texts } from '#text/puzzles/quorum-store'
import { UNWRITTEN } from '../../missions/quorum-store/state.ts'
import type { QuorumStoreTypes, VersionedValue } from '../../missions/quorum-store/state.ts'
import { CLOCK_START_MS } from '../../sim/model/limits.ts'
import type { NodeId } from '../../sim/model/types.ts'
import type { Evidence } from '../evidence.ts'
import { NEVER_MS, defineSeries } from '../puzzle.ts'
import type { Explanation, PuzzleLabels } from '../puzzle.ts'
import { isConfirmed, labelsFor, read, returns, write } from './quorum-store.ts'

const t = texts.lastWriteWins
const JUMP_MS = 10_000

/** Each write waits for all replicas, so that only its version can make it lose, and nobody needs a query phase. */
const requestsWith = (secondWriter: NodeId) => [
  write(4_000, 'A', '200', 3),
  write(12_000, secondWriter, '300', 3),
  read(21_000, 'B', 1),
]

function labelsWith(format: (versionedValue: VersionedValue) => string): PuzzleLabels<QuorumStoreTypes> {
  const labels = labelsFor(requestsWith('C'))
  return {
    ...labels,
    state({ disk }) {
      const held = disk.registers['x'] ?? UNWRITTEN
      return { label: format(held), tone: held === UNWRITTEN ? 'idle' : held.value === '200' ? 'active' : 'rival' }
    },
    message: body => (body.kind === 'store' ? format(body.versionedValue) : labels.message(body)),
  }
}

/** A correct clock shows the time of the diagram's axis. */
const timestampOf = ({ version: [clockMs] }: VersionedValue): number => Math.ceil((clockMs - CLOCK_START_MS) / 1_000)

/** The initial value has no timestamp. */
const withTimestamp = ({ value, version }: VersionedValue): string =>
  value === UNWRITTEN.value
    ? texts.labels.state({ value })
    : t.withTimestamp({ value, timestamp: timestampOf({ value, version }) })

const timestampRules = [t.rules.timestamp, t.rules.storeByTimestamp, t.rules.reply]

/** A clock jumped ahead before the first write, or back before the second, and so every replica kept the first. */
const explainWith =
  (text: Explanation['text'], jump: 'ahead' | 'back') =>
  (win: Evidence<QuorumStoreTypes>): Explanation | undefined => {
    const [first, second] = ['200', '300'].map(value =>
      win.sent('store').find(({ body }) => body.versionedValue.value === value),
    )
    if (first === undefined || second === undefined) return undefined
    const at = jump === 'ahead' ? first : second
    const hasJumped = win
      .facts('clock-changed', at.node)
      .some(({ n, byMs }) => n < at.n && (jump === 'ahead' ? byMs > 0 : byMs < 0 && n > first.n))
    const values = { first: timestampOf(first.body.versionedValue), second: timestampOf(second.body.versionedValue) }
    const wasStored = win.facts('stored').some(({ disk }) => disk.registers['x']?.value === '300')
    if (!hasJumped || values.second >= values.first || wasStored) return undefined
    return { at, flaw: t.rules.timestamp, text, values }
  }

export const lastWriteWins = defineSeries<QuorumStoreTypes>({
  missionId: 'quorum-store',
  setup: {
    durationMs: 26_000,
    misconceptions: ['last-clock-wins'],
    timings: { retransmitIntervalMs: NEVER_MS },
    requests: requestsWith('C'),
    tools: { 'clock-ahead': JUMP_MS },
    conditions: [isConfirmed(1, 2, t.conditions.confirmed), returns(2, '200', t.conditions.lost)],
    invariant: 'linearizable',
    rules: timestampRules,
    legend: t.timestampLegend,
    labels: labelsWith(withTimestamp),
  },
  puzzles: [
    {
      id: 'last-write-wins',
      attack: ['clock-ahead A 2400'],
      explain: explainWith(t.lastWriteWins, 'ahead'),
      text: t.lastWriteWins,
    },
    {
      id: 'one-clock',
      requests: requestsWith('A'),
      tools: { 'clock-ahead': JUMP_MS, 'clock-back': JUMP_MS },
      rules: [...timestampRules, t.rules.oneWriter],
      attack: ['clock-back A 6400'],
      explain: explainWith(t.oneClock, 'back'),
      text: t.oneClock,
    },
  ],
  fix: {
    rules: [t.rules.version, t.rules.storeByVersion, t.rules.reply],
    legend: t.versionLegend,
    labels: labelsWith(({ value, version: [version] }) => t.withVersion({ value, version })),
  },
  ending: t.ending,
  source: {
    title: 'When QUORUM Isn’t Enough: How Distributed Clock Skew Silently Discards Data',
    url: 'https://www.mehedees.dev/posts/debugging-silent-update-failures-in-scylla',
  },
})
