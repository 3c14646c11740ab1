// Retries, and banks that recognise only some duplicates (Helland, "Idempotence Is Not a Medical Condition", 2012).

import { texts } from '#text/puzzles/exactly-once'
import { formatByKind } from '../../i18n/message.ts'
import { ITEM_PRICES } from '../../missions/exactly-once/state.ts'
import type { Charge, ExactlyOnceTypes, Self } from '../../missions/exactly-once/state.ts'
import { ruleBuilder } from '../../missions/kit/protocol.ts'
import type { SimMs } from '../../sim/model/types.ts'
import type { ScriptedRequest } from '../../sim/model/workload.ts'
import type { Evidence } from '../evidence.ts'
import { defineSeries } from '../puzzle.ts'
import type { Explanation, PuzzleLabels, PuzzleText, PuzzleTimer, ReplyCondition, StateCondition } from '../puzzle.ts'

// The shop A sells tea and coats, and the bank B charges.

type Item = 'coat' | 'tea'

/** The coat comes first, so that its total remains when a label is cut short. */
const ITEMS: readonly Item[] = ['coat', 'tea']

/** The only purchase of a client, who is counted from 1. */
const buy = (atMs: SimMs, item: Item, client: number): ScriptedRequest<ExactlyOnceTypes> => ({
  atMs,
  node: 'A',
  operation: { kind: 'pay', client, purchaseNumber: 1, item, bank: 'B' },
})

const totalFor = ({ disk }: Self, item: Item): number =>
  disk.ledger.filter(({ amount }) => amount === ITEM_PRICES[item]).length * ITEM_PRICES[item]

const isCharged = (item: Item, total: number, text: PuzzleText): StateCondition<ExactlyOnceTypes> => ({
  text,
  node: 'B',
  label: texts.labels.totals[item]({ total }),
  isReached: self => totalFor(self, item) === total,
})

const isPaid = (client: number, text: PuzzleText): ReplyCondition<ExactlyOnceTypes> => ({
  text,
  client,
  reply: { kind: 'paid' },
  label: texts.labels.paid,
})

/** The shop's earliest timeout among its purchases of one item. */
const retryTimer = (item: Item): PuzzleTimer<ExactlyOnceTypes> => ({
  node: 'A',
  label: texts.labels.timers[item],
  read({ requests, memory, disk: { initialTimeoutMs: limitMs } }) {
    const startsMs = requests.flatMap(({ n, operation }) =>
      operation.item === item ? (memory.attempts[n]?.timerStartedAtMs ?? []) : [],
    )
    return startsMs.length === 0 ? null : { dueMs: Math.min(...startsMs) + limitMs, limitMs }
  },
})

const bankRule = ruleBuilder<ExactlyOnceTypes>('bank')

/** Returns the rules of a bank that compares one field of a charge with its last ledger entry, and with no other. */
const comparingWithLast = (field: keyof Charge) => () => ({
  'book-distinct': null,
  'ack-duplicate': null,
  book: bankRule({
    on: ['timer service'],
    category: 'decision',
    when: ({ memory }) => memory.queue.length > 0,
    act: ({ disk, memory }) => [
      { kind: disk.ledger.at(-1)?.[field] === memory.queue[0]?.[field] ? 'ack-duplicate' : 'book' },
    ],
  }),
})

/** Shortens the id of client 2's purchase, `c2-1`, to `2`, and the fresh key of its second attempt, `k2A2`, to `2b`. */
function formatKey(key: string): string {
  const [, request, attempt] = /^k(\d+)A(\d+)$/.exec(key) ?? []
  return request === undefined ? key.replace(/^c|-1$/g, '') : `${request}${'abcdefgh'.charAt(Number(attempt) - 1)}`
}

/** `describeKnown` words what the bank compares a charge with. */
const labelsFor = (describeKnown: (bank: Self) => string): PuzzleLabels<ExactlyOnceTypes> => ({
  role: node => (node === 'B' ? texts.labels.bank : texts.labels.shop),
  state(self) {
    if (self.role !== 'bank')
      return self.requests.length > 0 ? { label: texts.labels.waiting, tone: 'active' } : { label: '', tone: 'idle' }
    const totals = ITEMS.filter(item => totalFor(self, item) > 0).map(item =>
      texts.labels.totals[item]({ total: totalFor(self, item) }),
    )
    if (totals.length === 0) return { label: texts.labels.nothingCharged, tone: 'idle' }
    return {
      label: [describeKnown(self), ...totals].join(' · '),
      tone: totalFor(self, 'coat') > ITEM_PRICES.coat ? 'strong' : 'active',
    }
  },
  message: body => formatByKind(texts.labels.messages, { ...body, key: formatKey(body.key) }),
  request: ({ item }) => texts.labels.requests[item === 'coat' ? item : 'tea'],
  reply: () => texts.labels.paid,
})

const t = texts.doubleCharge
const { labels, rules, conditions } = texts

const coatTwice = { ...isCharged('coat', 2 * ITEM_PRICES.coat, conditions.coatTwice), question: t.question }

const rulesWith = (retry: PuzzleText, duplicate: PuzzleText) => [rules.charge, retry, rules.bank, duplicate]

const listKeys = (charges: readonly Charge[]): string =>
  labels.keys({ count: charges.length, keys: charges.map(({ key }) => formatKey(key)).join(',') })

type Win = Evidence<ExactlyOnceTypes>

/** Returns the arrivals of the charges that the bank treated in one way. It decides each at the instant of arrival. */
const findCharges = (win: Win, decision: 'book' | 'ack-duplicate') =>
  win
    .delivered('charge')
    .filter(charge => win.facts('acted').some(({ atMs, action }) => atMs === charge.atMs && action.kind === decision))

const findBookedCoats = (win: Win) => findCharges(win, 'book').filter(({ body }) => body.amount === ITEM_PRICES.coat)

function explainNewKey(win: Win): Explanation | undefined {
  const [first, second] = findBookedCoats(win)
  const at = win.sent('charge').find(({ message }) => message === second?.message)
  if (first === undefined || at === undefined || at.n < first.n || at.body.key === first.body.key) return undefined
  const values = { key: formatKey(first.body.key), newKey: formatKey(at.body.key) }
  return { at, flaw: rules.newKey, text: t.doubleCharge, values }
}

function explainForgottenKey(win: Win): Explanation | undefined {
  const [first, second] = findBookedCoats(win)
  if (first === undefined || second?.body.key !== first.body.key) return undefined
  const at = win.facts('crashed', first.node).find(({ n }) => n > first.n && n < second.n)
  return at && { at, flaw: rules.keysInMemory, text: t.forgottenKey, values: { key: formatKey(first.body.key) } }
}

function explainSamePrice(win: Win): Explanation | undefined {
  const booked = findCharges(win, 'book')
  const at = findCharges(win, 'ack-duplicate').find(({ body }) => booked.every(other => other.body.key !== body.key))
  const last = at && booked.findLast(({ n }) => n < at.n)
  if (at?.body.amount !== ITEM_PRICES.tea || last?.body.amount !== ITEM_PRICES.tea) return undefined
  const values = { key: formatKey(at.body.key), lastKey: formatKey(last.body.key) }
  return { at, flaw: rules.lastPrice, text: t.freeTea, values }
}

function explainReplacedKey(win: Win): Explanation | undefined {
  const [first, at] = findBookedCoats(win)
  if (first === undefined || at?.body.key !== first.body.key) return undefined
  const last = findCharges(win, 'book').findLast(({ n }) => n > first.n && n < at.n)
  if (last === undefined) return undefined
  const values = { key: formatKey(at.body.key), lastKey: formatKey(last.body.key) }
  return { at, flaw: rules.lastKey, text: t.lateDuplicate, values }
}

export const doubleCharge = defineSeries<ExactlyOnceTypes>({
  missionId: 'exactly-once',
  setup: {
    nodes: 2,
    roles: { A: 'till', B: 'bank' },
    durationMs: 32_000,
    misconceptions: ['list-in-memory'],
    timings: { serviceTimeMs: 0, initialTimeoutMs: 10_000 },
    prepareNode: ({ disk }) => void (disk.backoffMultiplier = 1),
    // No two charges may arrive at once, even as retries: the bank would queue one, and its queue is not drawn.
    requests: [buy(1_000, 'tea', 1), buy(6_000, 'coat', 2), buy(22_000, 'tea', 3)],
    tools: { drop: 0, restart: 1_000 },
    conditions: [coatTwice],
    invariant: 'no-double-charge',
    rules: rulesWith(rules.sameKey, rules.keysInMemory),
    legend: texts.legend,
    timers: ITEMS.map(retryTimer),
    labels: labelsFor(({ disk: { ledger }, memory }) =>
      listKeys(ledger.slice(ledger.length - memory.bookedSinceRestart)),
    ),
  },
  puzzles: [
    {
      id: 'double-charge',
      misconceptions: ['list-in-memory', 'new-key'],
      rules: rulesWith(rules.newKey, rules.keysInMemory),
      attack: ['drop B>A booked c2-1 #1'],
      explain: explainNewKey,
      text: t.doubleCharge,
    },
    {
      id: 'forgotten-key',
      attack: ['drop B>A booked c2-1 #1', 'restart B 12400'],
      explain: explainForgottenKey,
      text: t.forgottenKey,
    },
    {
      id: 'free-tea',
      misconceptions: [],
      replaces: comparingWithLast('amount'),
      conditions: [
        isPaid(0, conditions.firstTeaPaid),
        isPaid(2, conditions.secondTeaPaid),
        { ...isCharged('tea', ITEM_PRICES.tea, conditions.teaOnce), atEnd: true },
      ],
      invariant: 'no-lost-payment',
      rules: rulesWith(rules.sameKey, rules.lastPrice),
      labels: labelsFor(({ disk }) => labels.lastPrice({ amount: disk.ledger.at(-1)?.amount ?? 0 })),
      attack: ['drop A>B charge c1-1 #1'],
      explain: explainSamePrice,
      text: t.freeTea,
    },
    {
      id: 'late-duplicate',
      misconceptions: [],
      replaces: comparingWithLast('key'),
      tools: { drop: 0, delay: 19_000 },
      conditions: [
        { ...isPaid(0, conditions.teaInTime), before: 1 },
        { ...isPaid(1, conditions.coatInTime), before: 2 },
        coatTwice,
      ],
      rules: rulesWith(rules.sameKey, rules.lastKey),
      labels: labelsFor(({ disk }) => listKeys(disk.ledger.slice(-1))),
      attack: ['delay A>B charge c2-1 #1'],
      explain: explainReplacedKey,
      text: t.lateDuplicate,
    },
  ],
  fix: {
    replaces: () => ({}),
    rules: rulesWith(rules.sameKey, rules.keysOnDisk),
    labels: labelsFor(({ disk }) => listKeys(disk.ledger)),
  },
  ending: t.ending,
  source: {
    title: 'Twilio: Billing Incident Post-Mortem (2013)',
    url: 'https://www.twilio.com/blog/2013/07/billing-incident-post-mortem-breakdown-analysis-and-root-cause.html',
    isRelated: true,
  },
})
