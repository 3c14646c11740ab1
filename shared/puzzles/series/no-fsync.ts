// Replicas that count towards a write quorum before they persist the value. Quorums assume stable storage (Gifford,
// "Weighted Voting for Replicated Data", 1979).

import { texts } from '#text/puzzles/quorum-store'
import { UNWRITTEN } from '../../missions/quorum-store/state.ts'
import type { QuorumStoreTypes } from '../../missions/quorum-store/state.ts'
import type { Evidence } from '../evidence.ts'
import { NEVER_MS, defineSeries } from '../puzzle.ts'
import type { Explanation, PuzzleText } from '../puzzle.ts'
import { isConfirmed, labelsFor, read, returns, write } from './quorum-store.ts'

const t = texts.noFsync

const requests = [write(1_000, 'A', '200', 2), read(12_000, 'C', 2)]

const rulesWith = (storage: PuzzleText) => [texts.rules.write, texts.rules.read, storage, t.rules.powerCut]

/** The quorums overlap in a replica that was counted for the write, and then lost the value with its power. */
const explainWith =
  (flaw: PuzzleText) =>
  (win: Evidence<QuorumStoreTypes>): Explanation | undefined => {
    const [confirmed, returned] = [win.replyTo(0), win.replyTo(1)]
    if (confirmed === undefined || returned === undefined) return undefined
    const [ack] = win.delivered('store-ack', confirmed.node)
    const [response] = win.delivered('query-response', returned.node)
    if (ack === undefined || response === undefined) return undefined
    const counted = [returned.node, response.from].toSorted()
    const at = [...win.sent('store-ack', ack.from), confirmed].find(({ node }) => counted.includes(node))
    if (at === undefined) return undefined
    const wasSaved = win.facts('stored', at.node).some(({ disk }) => disk.registers['x']?.value === '200')
    const lostPower = win.facts('crashed', at.node).some(({ n }) => n > at.n && n < returned.n)
    if (wasSaved || !lostPower) return undefined
    return { at, flaw, text: at === confirmed ? t.unsavedOwnValue : t.unsavedAck, values: { counted } }
  }

export const noFsync = defineSeries<QuorumStoreTypes>({
  missionId: 'quorum-store',
  setup: {
    durationMs: 21_000,
    misconceptions: ['ack-volatile'],
    timings: { retransmitIntervalMs: NEVER_MS },
    parameters: { readQuorum: 2, writeQuorum: 2 },
    requests,
    tools: { 'power-cut': 2_000 },
    stepMs: 2_000,
    conditions: [isConfirmed(0, 1, texts.conditions.confirmed), returns(1, '100', texts.conditions.stale)],
    invariant: 'linearizable',
    rules: rulesWith(t.rules.inMemory),
    legend: texts.legend,
    labels: {
      ...labelsFor(requests),
      state({ disk }, syncedDisk) {
        const { value } = disk.registers['x'] ?? UNWRITTEN
        if (value !== (syncedDisk.registers['x'] ?? UNWRITTEN).value)
          return { label: t.labels.inMemory({ value }), tone: 'rival' }
        return { label: t.labels.onDisk({ value }), tone: value === UNWRITTEN.value ? 'idle' : 'active' }
      },
    },
  },
  puzzles: [
    {
      id: 'no-fsync',
      attack: ['power-cut B 8400', 'power-cut C 8400'],
      explain: explainWith(t.rules.inMemory),
      text: t.noFsync,
    },
    {
      id: 'unsaved-copy',
      replaces: ({ rules }) => ({ ack: rules['ack'] ?? null }),
      rules: rulesWith(t.rules.beforeAck),
      attack: ['power-cut C 2400', 'power-cut A 8400', 'power-cut B 12400'],
      explain: explainWith(t.rules.beforeAck),
      text: t.unsavedCopy,
    },
  ],
  fix: { replaces: () => ({}), rules: rulesWith(t.rules.onDisk) },
  ending: t.ending,
  source: { title: 'Jepsen: NATS 2.12.1 (2025)', url: 'https://jepsen.io/analyses/nats-2.12.1' },
})
