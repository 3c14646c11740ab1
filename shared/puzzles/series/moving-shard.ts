// Three ways to lose a write while a shard moves from A to B to C, and the epochs that give it one owner at a time.

import { texts as t } from '#text/puzzles/sharding'
import { ruleBuilder } from '../../missions/kit/protocol.ts'
import { heldShard, highestEpochOwned, ownerOnMap, servedShard, shardIdOf } from '../../missions/sharding/state.ts'
import type { Action, Self, Shard, ShardingTypes } from '../../missions/sharding/state.ts'
import type { NodeId, SimMs } from '../../sim/model/types.ts'
import type { ScriptedRequest } from '../../sim/model/workload.ts'
import type { Evidence } from '../evidence.ts'
import { NEVER_MS, defineSeries } from '../puzzle.ts'
import type { Explanation, PuzzleLabels, PuzzleText } from '../puzzle.ts'

/** The key that the player knows as x. Node A starts with its shard. */
const KEY = '04'
const SHARD = shardIdOf({ key: KEY })
const WRITTEN = 7
const OFFERS_AT_MS: { readonly [node: NodeId]: SimMs } = { B: 1_000, C: 12_000 }

const rule = ruleBuilder<ShardingTypes>()

/** Replaces the load balancer: B asks A for the shard, and C asks B. A sender also takes the `further` actions. */
const scriptedMoves = (...further: Action[]) => ({
  'gossip-map': null,
  'send-offer': rule({
    on: ['timer idle'],
    category: 'routine',
    act: ({ id }) => [{ kind: 'send-offer', to: id === 'B' ? 'A' : 'B' }],
  }),
  'move-shard': rule({
    on: ['message offer'],
    category: 'decision',
    when: self => heldShard(self, SHARD) !== undefined,
    act: (_self, { message }) => [{ kind: 'move-shard', shardId: String(SHARD), to: message.from }, ...further],
  }),
})

const installEveryCopy = rule({
  on: ['message move'],
  category: 'decision',
  when: (_self, { message }) => !message.handled,
  act: (_self, { message }) => [{ kind: 'install-shard', message: message.n }],
})

const valueIn = (shard: Shard | undefined): number => shard?.values[KEY] ?? 0
const hasPassedOn = (self: Self): boolean => highestEpochOwned(self, SHARD) > 0 && heldShard(self, SHARD) === undefined

const labelsWith = (format: (shard: Shard) => string): PuzzleLabels<ShardingTypes> => ({
  state(self) {
    const shard = servedShard(self, SHARD)
    if (shard !== undefined) {
      const label = hasPassedOn(self) ? t.states.sent({ copy: format(shard) }) : format(shard)
      return { label, tone: valueIn(shard) === WRITTEN ? 'active' : 'rival' }
    }
    if (self.disk.outgoingMove !== null) return { label: t.states.sending, tone: 'idle' }
    return { label: hasPassedOn(self) ? t.states.moved({ owner: ownerOnMap(self, SHARD) }) : '', tone: 'idle' }
  },
  message: body => (body.kind === 'move' ? format(body.shard) : t.messages[body.kind === 'offer' ? 'offer' : 'ack']),
  request: operation => (operation.kind === 'write' ? t.write(operation) : t.read),
  reply: reply => (reply.kind === 'value' ? t.value(reply) : t.stored),
})

const writeThenReadAt = (node: NodeId): ScriptedRequest<ShardingTypes>[] => [
  { atMs: 18_500, node: 'B', operation: { kind: 'write', key: KEY, value: WRITTEN } },
  { atMs: 30_500, node, operation: { kind: 'read', key: KEY } },
]

/** Tells the three flaws apart, because a longer attack can use another puzzle's. `install` is the rule for copies. */
const explainWith =
  (install: PuzzleText) =>
  (win: Evidence<ShardingTypes>): Explanation | undefined => {
    const [write, read] = [win.replyTo(0), win.replyTo(1)]
    if (write === undefined || read === undefined) return undefined
    const nodes = { writer: write.node, reader: read.node }
    for (const copy of win.delivered('move').filter(({ n }) => n < read.n)) {
      const before = win.stateBefore(copy)
      const installed = heldShard(win.stateAt(copy.node, copy.atMs), SHARD)
      if (installed === undefined || valueIn(installed) === WRITTEN) continue
      const found = { at: copy, flaw: install, values: { ...nodes, from: copy.from } }
      if (valueIn(heldShard(before, SHARD)) === WRITTEN) return { ...found, text: t.everyCopy }
      const isServedFrom = [write, read].some(({ node, n }) => node === copy.node && n > copy.n)
      if (hasPassedOn(before) && isServedFrom && write.node !== read.node) return { ...found, text: t.cleanHandover }
    }
    if (!hasPassedOn(win.stateAt(write.node, write.atMs)) || read.reply.epoch <= write.reply.epoch) return undefined
    return { at: write, flaw: t.rules.keepServing, text: t.movingShard, values: nodes }
  }

export const movingShard = defineSeries<ShardingTypes>({
  missionId: 'sharding',
  setup: {
    durationMs: 33_000,
    misconceptions: ['old-copy-will-do'],
    timings: { serviceTimeMs: 0, moveRetryMs: 6_000, idleAfterMs: NEVER_MS },
    prepareNode({ id, memory, clockMs, timings }) {
      memory.idleTimerStartedAtMs = clockMs + (OFFERS_AT_MS[id] ?? NEVER_MS) - timings.idleAfterMs
    },
    requests: writeThenReadAt('C'),
    tools: { delay: 15_000, partition: 2_000 },
    conditions: [
      {
        text: t.conditions.stored,
        question: t.questions.write,
        client: 0,
        reply: { kind: 'stored' },
        before: 1,
        label: t.stored,
      },
      {
        text: t.conditions.stale,
        question: t.questions.read,
        client: 1,
        reply: { kind: 'value', value: 0 },
        label: t.value({ value: 0 }),
      },
    ],
    invariant: 'linearizable',
    rules: [t.rules.move, t.rules.keepServing, t.rules.installMissing],
    legend: t.legend,
    labels: labelsWith(shard => t.value({ value: valueIn(shard) })),
  },
  puzzles: [
    {
      id: 'moving-shard',
      replaces: () => scriptedMoves({ kind: 'keep-serving' }),
      tools: { partition: 2_000 },
      attack: ['partition C 17400'],
      explain: explainWith(t.rules.installMissing),
      text: t.movingShard,
    },
    {
      id: 'every-copy',
      // One delay is too short for A's copy to outlast B's ownership, which is the next puzzle's idea.
      tools: { delay: 8_000, partition: 2_000 },
      replaces: () => ({ ...scriptedMoves({ kind: 'keep-serving' }), 'install-shard': installEveryCopy }),
      rules: [t.rules.move, t.rules.keepServing, t.rules.installAll],
      attack: ['delay B>C move 0 3 #1'],
      explain: explainWith(t.rules.installAll),
      text: t.everyCopy,
    },
    {
      id: 'clean-handover',
      replaces: () => scriptedMoves(),
      requests: writeThenReadAt('B'),
      rules: [t.rules.move, t.rules.stopServing, t.rules.installMissing],
      attack: ['delay A>B move 0 2 #1'],
      explain: explainWith(t.rules.installMissing),
      text: t.cleanHandover,
    },
  ],
  fix: {
    replaces: () => scriptedMoves(),
    rules: [t.rules.move, t.rules.stopServing, t.rules.installNewer],
    legend: t.epochLegend,
    labels: labelsWith(shard => t.valueInEpoch({ value: valueIn(shard), epoch: shard.epoch })),
  },
  ending: t.ending,
  source: {
    title: 'Dgraph issue 4538: Loss of acknowledged inserts with tablet moves',
    url: 'https://github.com/dgraph-io/dgraph/issues/4538',
    isRelated: true,
  },
})
