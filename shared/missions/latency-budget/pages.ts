import { fail } from '../../sim/model/assert.ts'
import type { ClockMs, NodeId } from '../../sim/model/types.ts'
import { DEADLINE_MS } from './timings.ts'
import { PARTS } from './types.ts'
import type { Fetch, LatencyBudget, Message, Page, Part, Request, Self, Wanted } from './types.ts'

/** The pages that a node puts together for its customers. */

/** Each holder twice. Without a bound, late answers make more questions without end. */
export const ASKS_MAX = 4
/** So many earlier waits are remembered of each part. */
const EARLIER_MAX = 8

export const state = (): Pick<LatencyBudget, 'disk' | 'memory'> => ({
  disk: {},
  memory: {
    pages: {},
    line: [],
    readyAtMs: 0,
    earlierMs: { picture: [], text: [], prices: [] },
    answered: null,
    heardAtMs: {},
  },
})

/** The two peers that have a part of a page, in the order in which they are asked. */
export function holdersOf({ peers }: Self, page: number, part: Part): readonly [NodeId, NodeId] {
  const at = (step: number): NodeId => peers[(page + PARTS.indexOf(part) + step) % peers.length] ?? fail('no peers')
  return [at(0), at(1)]
}

/** Absent until its parts were asked for. */
export const pageOf = (self: Self, { n }: Request): Page | undefined => self.memory.pages[n]
export const requestOf = (self: Self, n: number): Request | undefined => self.requests.find(one => one.n === n)

/** The part that a letter is about, while its customer waits and it has not come. */
function awaited(self: Self, { request, part }: Wanted): Fetch | undefined {
  const fetch = requestOf(self, request) && self.memory.pages[request]?.[part]
  return fetch?.got === null ? fetch : undefined
}

export const missingOf = (self: Self, request: Request): Part[] =>
  PARTS.filter(part => (pageOf(self, request)?.[part].got ?? null) === null)
export const isWhole = (self: Self, request: Request): boolean => missingOf(self, request).length === 0

/** Whether the node has just had the same page for another customer, or has it in hand for an earlier one. */
export const isAgain = ({ memory, requests }: Self, { n, operation: { page } }: Request): boolean =>
  memory.answered?.page === page || requests.some(one => one.n < n && one.operation.page === page)

/** When the customer asked. A node that stood still or is slow learns of it later. */
export const beganAtMs = ({ deadlineAtMs }: Request): ClockMs => deadlineAtMs - DEADLINE_MS
export const waitedMs = (self: Self, request: Request): number => self.clockMs - beganAtMs(request)
export const giveUpAtMs = (request: Request): ClockMs => beganAtMs(request) + request.operation.giveUpMs

/** A missing part that may be asked for again: of whom, and from when on it is late. */
export interface Hedge {
  part: Part
  to: NodeId
  dueMs: ClockMs
}

export function hedgesOf(self: Self, request: Request): Hedge[] {
  const page = pageOf(self, request)
  const { operation } = request
  if (page === undefined) return []
  return PARTS.flatMap(part => {
    const { asks, got } = page[part]
    const last = asks.at(-1)
    if (got !== null || last === undefined || asks.length >= ASKS_MAX) return []
    const [first, second] = holdersOf(self, operation.page, part)
    return [{ part, to: last.to === first ? second : first, dueMs: last.atMs + operation.hedgeMs }]
  })
}

export const lateOf = (self: Self, request: Request): Hedge[] =>
  hedgesOf(self, request).filter(({ dueMs }) => dueMs <= self.clockMs)

/** What a hedge asks for now: the late parts, or all that are missing if none is late yet. */
export function nextHedgesOf(self: Self, request: Request): Hedge[] {
  const late = lateOf(self, request)
  return late.length > 0 ? late : hedgesOf(self, request)
}

/** Whether a "busy" is about a part that nobody else was asked for yet. */
export const canFailOver = (self: Self, message: Message): boolean =>
  message.kind === 'busy' && awaited(self, message)?.asks.length === 1

/** The peers that were asked for a part which has not come, and have not said "busy". */
export const owingOf = ({ asks, got }: Fetch): NodeId[] =>
  got === null ? [...new Set(asks.filter(({ isBusy }) => !isBusy).map(({ to }) => to))] : []

/** Every part that a waiting customer lacks, with each peer that owes it; of the oldest page first. */
export const debtsOf = (self: Self): { request: Request; part: Part; peer: NodeId }[] =>
  self.requests.flatMap(request => {
    const page = pageOf(self, request)
    return page === undefined ? [] : PARTS.flatMap(part => owingOf(page[part]).map(peer => ({ request, part, peer })))
  })

/** A part that comes takes its place in the page; of two the first stays. */
export function arrive(self: Self, from: NodeId, message: Message): void {
  const { memory, clockMs } = self
  memory.heardAtMs[from] = clockMs
  const fetch = message.kind === 'get' ? undefined : awaited(self, message)
  const ask = fetch?.asks.findLast(({ to }) => to === from)
  if (fetch === undefined || ask === undefined) return
  if (message.kind === 'busy') {
    ask.isBusy = true
    return
  }
  fetch.got = { from, atMs: clockMs }
  const tookMs = clockMs - (fetch.asks[0] ?? ask).atMs
  memory.earlierMs[message.part] = [...memory.earlierMs[message.part], tookMs].slice(-EARLIER_MAX)
}
