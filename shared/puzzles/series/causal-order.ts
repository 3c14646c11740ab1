// Causal delivery needs a vector, because one number cannot say which operations came first (Birman, Schiper and
// Stephenson, "Lightweight Causal and Atomic Group Multicast", 1991).

import { texts as t } from '#text/puzzles/logical-clocks'
import type { Entry, LogicalClocksTypes, Self, Verb } from '../../missions/logical-clocks/state.ts'
import { fail } from '../../sim/model/assert.ts'
import { NODE_IDS } from '../../sim/model/types.ts'
import type { NodeId, SimMs } from '../../sim/model/types.ts'
import type { LaneState } from '../../sim/model/view/sequence.ts'
import type { ScriptedRequest } from '../../sim/model/workload.ts'
import { sum } from '../../util/arithmetic.ts'
import type { Evidence } from '../evidence.ts'
import { NEVER_MS, defineSeries } from '../puzzle.ts'
import type { Explanation, PuzzleLabels, PuzzleSetup } from '../puzzle.ts'

// The requests and labels for puzzles of the mission `logical-clocks`: one order is created, paid and shipped.

/** The order whose status the bars show. An operation on any other is labelled "other". */
const ORDER = 1

/** The request waits until its node has applied the operation `afterId`. */
const place = (
  atMs: SimMs,
  node: NodeId,
  verb: Verb,
  order: number,
  afterId?: string,
): ScriptedRequest<LogicalClocksTypes> => ({
  atMs,
  node,
  operation: { kind: 'place', verb, order, session: afterId === undefined ? null : { id: afterId, timestamp: [] } },
})

const hasStep = ({ disk }: Self, step: Verb): boolean =>
  disk.log.some(({ verb, order }) => verb === step && order === ORDER)

const nameOf = ({ verb, order }: Pick<Entry, 'verb' | 'order'>): string =>
  order === ORDER && verb !== 'cancel' ? t.labels.operations[verb] : t.labels.operations.other

function statusOf(self: Self): LaneState {
  const { status } = t.labels
  const isCreated = hasStep(self, 'create')
  const isPaid = hasStep(self, 'pay')
  const isShipped = hasStep(self, 'ship')
  if (isPaid && !isCreated) return { label: status.paidFirst, tone: 'strong' }
  if (isShipped && !isPaid) return { label: isCreated ? status.shippedUnpaid : status.shippedFirst, tone: 'strong' }
  if (!isCreated) return { label: status.none, tone: 'idle' }
  return { label: isShipped ? status.shipped : isPaid ? status.paid : status.created, tone: 'active' }
}

/** Returns an operation's vector timestamp, which counts the operation itself as well as its dependencies. */
const vectorOf = ({ origin, seq, dependencies }: Entry): number[] =>
  dependencies.map((count, seat) => (NODE_IDS[seat] === origin ? seq : count))

/** `formatClock` is given a number of operations from each node: those applied, or those that `countsOf` returns. */
const labelsWith = (
  formatClock: (counts: readonly number[]) => string,
  countsOf = ({ dependencies }: Entry) => dependencies,
): PuzzleLabels<LogicalClocksTypes> => ({
  role: () => t.labels.replica,
  state(self) {
    const { log } = self.disk
    const counts = [self.id, ...self.peers].toSorted().map(node => log.filter(({ origin }) => origin === node).length)
    const held = self.inbox.flatMap(({ body }) =>
      body.kind === 'operation' && !log.some(({ id }) => id === body.entry.id) ? nameOf(body.entry) : [],
    )
    const status = statusOf(self)
    const holding = t.labels.holding({ operations: held.join(', ') })
    // A bar has room for the status or for the held operations. A wrong status matters most.
    const { label, tone }: LaneState =
      held.length === 0 || status.tone === 'strong' ? status : { label: holding, tone: 'rival' }
    const clock = formatClock(counts)
    return { label: `${clock} ${label}`.trim(), shortLabel: clock, tone }
  },
  message: body =>
    body.kind === 'operation' ? `${nameOf(body.entry)} ${formatClock(countsOf(body.entry))}`.trim() : '',
  request: operation => (operation.kind === 'place' ? nameOf(operation) : ''),
  reply: () => t.labels.reply,
  // An acknowledgement only stops retransmissions, and the puzzles have none.
  hides: ({ body }) => body.kind === 'ack',
})

/** Hides from a rule every operation whose origin had applied more operations than this node has. */
const withoutHeld = (self: Self): Self => ({
  ...self,
  inbox: self.inbox.filter(({ body }) => body.kind === 'ack' || sum(body.entry.dependencies) <= self.disk.log.length),
})

const holdByCount: NonNullable<PuzzleSetup<LogicalClocksTypes>['replaces']> = ({ misconceptions }) => {
  const onArrival = misconceptions['arrival-order']?.replaces['apply'] ?? fail('no rule applies on arrival')
  const apply: typeof onArrival = {
    ...onArrival,
    when: (self, event) => onArrival.when(withoutHeld(self), event),
    act: (self, event, rng) => onArrival.act(withoutHeld(self), event, rng),
  }
  // A rule applies one operation, which may release a second one.
  return { apply, 'deliver-held': apply }
}

const steps = [
  place(2_000, 'A', 'create', ORDER),
  place(11_000, 'B', 'pay', ORDER, 'A1'),
  place(15_000, 'A', 'ship', ORDER, 'B1'),
]
const commonRules = [t.rules.request, t.rules.send]

/** Returns the arrival of a step at C, if C applied it at once. */
function findAppliedOnArrival(win: Evidence<LogicalClocksTypes>, step: Verb) {
  const arrival = win.delivered('operation', 'C').find(({ body }) => body.entry.verb === step)
  return arrival && hasStep(win.stateAt('C', arrival.atMs), step) ? arrival : undefined
}

function explainOvertaking(win: Evidence<LogicalClocksTypes>): Explanation | undefined {
  const at = findAppliedOnArrival(win, 'ship')
  if (at === undefined || win.delivered('operation', at.node).some(({ n }) => n < at.n)) return undefined
  return { at, flaw: t.rules.applyAtOnce, text: t.causalOrder }
}

/** The sender had applied only the order's creation, and the receiver only the other order's. */
function explainEqualCounts(win: Evidence<LogicalClocksTypes>): Explanation | undefined {
  const at = findAppliedOnArrival(win, 'pay')
  if (at === undefined || sum(at.body.entry.dependencies) !== 1) return undefined
  const { log } = win.stateBefore(at).disk
  if (log.length !== 1 || log[0]?.order === ORDER) return undefined
  return { at, flaw: t.rules.holdByCount, text: t.oneCounter, values: { sender: at.from } }
}

export const causalOrder = defineSeries<LogicalClocksTypes>({
  missionId: 'logical-clocks',
  setup: {
    durationMs: 33_000,
    misconceptions: ['arrival-order'],
    timings: { retransmitIntervalMs: NEVER_MS },
    requests: steps,
    tools: { delay: 17_000 },
    conditions: [
      {
        text: t.conditions.shippedFirst,
        question: t.question,
        node: 'C',
        label: t.labels.status.shippedFirst,
        isReached: self => hasStep(self, 'ship') && !hasStep(self, 'create') && !hasStep(self, 'pay'),
      },
    ],
    invariant: 'causal-delivery',
    rules: [...commonRules, t.rules.applyAtOnce],
    legend: t.legends.arrival,
    labels: labelsWith(() => ''),
  },
  puzzles: [
    {
      id: 'causal-order',
      attack: ['delay A>C op A1 #1', 'delay B>C op B1 #1'],
      explain: explainOvertaking,
      text: t.causalOrder,
    },
    {
      id: 'one-counter',
      misconceptions: [],
      replaces: holdByCount,
      requests: [...steps, place(6_000, 'C', 'create', ORDER + 1)].toSorted((a, b) => a.atMs - b.atMs),
      conditions: [
        {
          text: t.conditions.paidFirst,
          node: 'C',
          label: t.labels.status.paidFirst,
          isReached: self => hasStep(self, 'pay') && !hasStep(self, 'create'),
        },
      ],
      rules: [...commonRules, t.rules.count, t.rules.holdByCount],
      legend: t.legends.count,
      labels: labelsWith(counts => `(${sum(counts)})`),
      attack: ['delay A>C op A1 #1', 'delay C>B op C1 #1'],
      explain: explainEqualCounts,
      text: t.oneCounter,
    },
  ],
  fix: {
    replaces: () => ({}),
    rules: [...commonRules, t.rules.vector, t.rules.holdByVector],
    legend: t.legends.vector,
    labels: labelsWith(counts => `[${counts.join(',')}]`, vectorOf),
  },
  ending: t.ending,
  source: {
    title: 'Stripe CLI, issue 418: Webhooks are being sent in incorrect order',
    url: 'https://github.com/stripe/stripe-cli/issues/418',
    isRelated: true,
  },
})
