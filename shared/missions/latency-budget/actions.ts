import { fail } from '../../sim/model/assert.ts'
import { integerField, messageField, requestField } from '../../sim/model/fields.ts'
import type { Effects, Mission } from '../../sim/model/mission.ts'
import type { NodeId } from '../../sim/model/types.ts'
import { isFull, isReady, placesOf, readyAtMs } from './desk.ts'
import { canFailOver, hedgesOf, holdersOf, isWhole, missingOf, nextHedgesOf, pageOf, requestOf } from './pages.ts'
import { UNTUNED, timingOf } from './timings.ts'
import { PARTS } from './types.ts'
import type { LatencyBudget, Part, Refusal, Reply, Request, Self } from './types.ts'
import type { LatencyWords } from './words/en.ts'
import { isMessage, isRequest, messageOf } from '../usual/in-hand.ts'
import type { On } from '../usual/in-hand.ts'

type Specs = Mission<LatencyBudget>['actions']
type Say = LatencyWords['keys']

const waitingOf = (self: Self, n: number): Request => requestOf(self, n) ?? fail(`request ${n} does not wait`)
const isNew = (self: Self, on: On<LatencyBudget>): boolean => isRequest(on) && pageOf(self, on) === undefined
const isOpenGet = (_self: Self, on: On<LatencyBudget>): boolean =>
  isMessage(on) && !on.handled && on.body.kind === 'get'
const askedAlready = (self: Self, action: { request: number }): Refusal | null =>
  isNew(self, waitingOf(self, action.request)) ? null : { code: 'asked-already' }

function askFor(self: Self, waiting: Request, part: Part, to: NodeId, out: Effects<LatencyBudget>): void {
  const page = pageOf(self, waiting) ?? fail(`request ${waiting.n} has no page`)
  page[part].asks.push({ to, atMs: self.clockMs, isBusy: false })
  out.send(to, { kind: 'get', request: waiting.n, page: waiting.operation.page, part })
}

/** Begins a page, and asks one holder of each part or both. */
function fanOut(self: Self, n: number, holders: 1 | 2, out: Effects<LatencyBudget>): void {
  const waiting = waitingOf(self, n)
  const { pages } = self.memory
  // No event tells a node that a customer has left.
  for (const old of Object.keys(pages)) if (requestOf(self, Number(old)) === undefined) delete pages[old]
  pages[n] = { picture: { asks: [], got: null }, text: { asks: [], got: null }, prices: { asks: [], got: null } }
  for (const part of PARTS)
    for (const to of holdersOf(self, waiting.operation.page, part).slice(0, holders))
      askFor(self, waiting, part, to, out)
}

function answer(self: Self, n: number, said: Reply['kind'], out: Effects<LatencyBudget>): void {
  const waiting = waitingOf(self, n)
  const { page } = waiting.operation
  const missing = missingOf(self, waiting)
  self.memory.answered = { page, said, missing, atMs: self.clockMs }
  delete self.memory.pages[n]
  out.reply(waiting, said === 'whole' ? { kind: said, page } : { kind: said, page, missing: [...missing] })
}

/** What a node does for its own customers. */
const forClients = (say: Say): Pick<Specs, 'whole' | 'degrade' | 'ask' | 'ask-both' | 'hedge' | 'fail-over'> => ({
  whole: {
    shortcut: 1,
    fields: { request: requestField() },
    label: () => say.whole,
    consequence: (self, on) => (isRequest(on) ? say.youHave(PARTS.length - missingOf(self, on).length) : ''),
    isOffered: (self, on) => isRequest(on) && !isNew(self, on),
    warning(self, action) {
      const missing = missingOf(self, waitingOf(self, action.request))
      return missing.length === 0 ? null : say.notWhole(missing)
    },
    perform: (self, action, out) => answer(self, action.request, 'whole', out),
  },
  degrade: {
    shortcut: 2,
    fields: { request: requestField() },
    label: () => say.degrade,
    consequence: () => say.earnsNothing,
    isOffered: (self, on) => isRequest(on) && !isWhole(self, on),
    refusal: (self, action) => (isWhole(self, waitingOf(self, action.request)) ? { code: 'nothing-missing' } : null),
    perform: (self, action, out) => answer(self, action.request, 'degraded', out),
  },
  ask: {
    shortcut: 3,
    fields: { request: requestField() },
    label: () => say.ask,
    consequence: () => say.asks(PARTS.length),
    isOffered: isNew,
    refusal: askedAlready,
    perform: (self, action, out) => fanOut(self, action.request, 1, out),
  },
  'ask-both': {
    shortcut: 4,
    fields: { request: requestField() },
    label: () => say.askBoth,
    consequence: () => say.asks(2 * PARTS.length),
    isOffered: isNew,
    refusal: askedAlready,
    perform: (self, action, out) => fanOut(self, action.request, 2, out),
  },
  hedge: {
    shortcut: 3,
    fields: { request: requestField() },
    label: () => say.hedge,
    consequence: (self, on) => (isRequest(on) ? say.hedges(nextHedgesOf(self, on)) : ''),
    isOffered: (self, on) => isRequest(on) && hedgesOf(self, on).length > 0,
    refusal: (self, action) =>
      hedgesOf(self, waitingOf(self, action.request)).length > 0 ? null : { code: 'nobody-left' },
    perform(self, action, out) {
      const waiting = waitingOf(self, action.request)
      for (const { part, to } of nextHedgesOf(self, waiting)) askFor(self, waiting, part, to, out)
    },
  },
  'fail-over': {
    shortcut: 5,
    fields: { letter: messageField('busy') },
    label: () => say.hedge,
    consequence: (self, on) =>
      isMessage(on) ? say.hedges([{ part: on.body.part, to: holdersOf(self, on.body.page, on.body.part)[1] }]) : '',
    isOffered: (self, on) => isMessage(on) && canFailOver(self, on.body),
    refusal: (self, action) =>
      canFailOver(self, messageOf(self, action.letter).body) ? null : { code: 'nobody-left' },
    perform(self, action, out) {
      const { request: n, page, part } = messageOf(self, action.letter).body
      askFor(self, waitingOf(self, n), part, holdersOf(self, page, part)[1], out)
    },
  },
})

/** What a node does at its desk, for its peers. */
const atTheDesk = (say: Say): Pick<Specs, 'take' | 'busy' | 'serve'> => ({
  take: {
    shortcut: 5,
    fields: { letter: messageField('get') },
    label: () => say.take,
    consequence: self => say.asNumber(self.memory.line.length + 1),
    isOffered: isOpenGet,
    warning: self => (isFull(self) ? say.lineIsFull(placesOf(self)) : null),
    perform(self, action) {
      const { from, body } = messageOf(self, action.letter)
      const { memory } = self
      if (memory.line.length === 0) memory.readyAtMs = readyAtMs(self)
      memory.line.push({ from, request: body.request, page: body.page, part: body.part })
    },
  },
  busy: {
    shortcut: 6,
    fields: { letter: messageField('get') },
    label: () => say.busy,
    consequence: (_self, on) => (isMessage(on) ? say.goesElsewhere(on.from) : ''),
    isOffered: isOpenGet,
    perform(self, action, out) {
      const { from, body } = messageOf(self, action.letter)
      out.send(from, { ...body, kind: 'busy' })
    },
  },
  serve: {
    shortcut: 7,
    fields: {},
    label: () => say.serve,
    consequence: ({ memory: { line } }) => (line[0] === undefined ? '' : say.partTo(line[0].part, line[0].from)),
    isOffered: isReady,
    refusal: self => (isReady(self) ? null : { code: 'nothing-ready' }),
    perform(self, _action, out) {
      const { from, ...wanted } = self.memory.line.shift() ?? fail('refused before')
      self.memory.readyAtMs = readyAtMs(self)
      out.send(from, { kind: 'part', ...wanted })
    },
  },
})

/** The sliders of L3. Each sets its number for the whole cluster; at other levels no key does. */
const settings = (say: Say): Pick<Specs, 'set-hedge' | 'set-give-up' | 'set-line'> => ({
  'set-hedge': {
    fields: { hedgeMs: integerField(say.setHedge, 'ms', 2_000, 40_000, UNTUNED.hedgeMs, 1_000) },
    label: () => say.setHedge,
    tradeoff: say.hedgePrice,
    currentValues: self => ({ hedgeMs: timingOf(self.timings, 'hedgeMs') }),
    isOffered: () => false,
    perform: (_self, { hedgeMs }, out) => out.choose({ hedgeMs }),
  },
  'set-give-up': {
    fields: { giveUpMs: integerField(say.setGiveUp, 'ms', 10_000, 55_000, UNTUNED.giveUpMs, 1_000) },
    label: () => say.setGiveUp,
    tradeoff: say.giveUpPrice,
    currentValues: self => ({ giveUpMs: timingOf(self.timings, 'giveUpMs') }),
    isOffered: () => false,
    perform: (_self, { giveUpMs }, out) => out.choose({ giveUpMs }),
  },
  'set-line': {
    fields: { places: integerField(say.setLine, '', 1, 12, UNTUNED.places) },
    label: () => say.setLine,
    tradeoff: say.linePrice,
    currentValues: self => ({ places: placesOf(self) }),
    isOffered: () => false,
    perform: (_self, { places }, out) => out.choose({ places }),
  },
})

/** The verbs of the mission; what they do is the same in every language. */
export const actionsIn = (say: Say): Specs => ({ ...forClients(say), ...atTheDesk(say), ...settings(say) })
