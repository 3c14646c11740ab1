import { formatSecondsWithUnit } from '../../i18n/format.ts'
import type { DebriefSpec, Surprise, GlobalState } from '../../sim/model/view/screen.ts'
import type { NodeId } from '../../sim/model/types.ts'
import { closedForMs, isFull, placesOf } from './desk.ts'
import { beganAtMs, debtsOf, isWhole, missingOf, nextHedgesOf, pageOf, requestOf, waitedMs } from './pages.ts'
import { BUDGET_MS, UNTUNED, hasSliders } from './timings.ts'
import { PARTS } from './types.ts'
import type { LatencyBudget, Part, Request, Self } from './types.ts'
import type { DebriefWords } from './words/hindsight-en.ts'

type Cluster = GlobalState<LatencyBudget>

/** What a node did stays its greatest error for so long; a round is looked at every few seconds at least. */
const LATELY_MS = 10_000
/** A customer with less time left is as good as gone. */
const LEAVING_MS = 3_000
/** From so long after bots would have done the same, a review says so: that is where par is lost. */
const SLOWER_MS = 3_000

/** The nodes that run, whose memory may be read. */
export const runningOf = ({ nodes }: Cluster): Self[] =>
  nodes.flatMap(({ self, state }) => (state === 'ok' ? self : []))

const wholeSeconds = (ms: number): string => formatSecondsWithUnit(ms, 'whole')

/** What a node believed and did, beside what was the case. */
export function debriefIn({ did, was, believed }: DebriefWords): DebriefSpec<LatencyBudget> {
  /** Why a peer had not sent a part. `isStuck`: to wait for it would have taken long. */
  function whyLate(truth: Cluster, self: Self, { n }: Request, part: Part, id: NodeId) {
    const peer = runningOf(truth).find(one => one.id === id)
    if (peer === undefined) return { was: was.down(id), isStuck: true }
    const place = peer.memory.line.findIndex(one => one.from === self.id && one.request === n && one.part === part)
    if (place < 0) return { was: was.notInLine(id), isStuck: false }
    if (closedForMs(peer) > 0) return { was: was.closed(id), isStuck: true, isClosed: true }
    return { was: was.place(id, place + 1), isStuck: place > 0 }
  }
  /** The same of the first of some parts that a customer lacks. */
  function whyMissing(truth: Cluster, self: Self, request: Request, parts: readonly Part[]) {
    const debt = debtsOf(self).find(one => one.request.n === request.n && parts.includes(one.part))
    return debt === undefined
      ? { was: was.nobodyOwed, isStuck: true }
      : whyLate(truth, self, request, debt.part, debt.peer)
  }
  const othersWaiting = (truth: Cluster, { id }: Self): number =>
    runningOf(truth).flatMap(({ memory }) => memory.line.filter(({ from }) => from !== id)).length

  /** What was the case, and by how much bots are quicker who act at `dueMs`. */
  const withDelay = (what: string, { clockMs }: Self, dueMs: number): string =>
    clockMs - dueMs < SLOWER_MS ? what : `${what} ${was.sooner(wholeSeconds(clockMs - dueMs))}`

  /** A part that a slider had asked of its other holder sooner, while the first ask lies at a closed desk. */
  function savedBySlider(truth: Cluster, self: Self, request: Request): Surprise[] {
    const { hedgeMs } = request.operation
    if (!hasSliders(self.timings) || hedgeMs >= UNTUNED.hedgeMs) return []
    return PARTS.flatMap(part => {
      const [first, second] = pageOf(self, request)?.[part].asks ?? []
      if (first === undefined || second === undefined || !whyLate(truth, self, request, part, first.to).isClosed)
        return []
      return {
        headline: [believed.tuned(wholeSeconds(UNTUNED.hedgeMs), wholeSeconds(hedgeMs)), was.leftSooner(first.to)],
        weight: 60,
      }
    })
  }

  /** Where the wait of one customer went wrong. */
  function surprisesOf(truth: Cluster, self: Self, request: Request): Surprise[] {
    const page = pageOf(self, request)
    const waited = waitedMs(self, request)
    const all = savedBySlider(truth, self, request)
    if (request.deadlineAtMs - self.clockMs < LEAVING_MS)
      all.push({
        headline: [believed.thereIsTime(request.operation.page), isWhole(self, request) ? was.leftWhole : was.left],
        weight: 90,
      })
    if (page === undefined) return all
    const [first, second] = page.picture.asks
    if (first !== undefined && first.atMs === second?.atMs && othersWaiting(truth, self) >= PARTS.length)
      all.push({ headline: [believed.twice, was.others(othersWaiting(truth, self))], weight: 55 })
    for (const { part, peer } of debtsOf(self).filter(debt => debt.request.n === request.n)) {
      if (waited < Math.min(request.operation.hedgeMs, BUDGET_MS / 2)) continue
      const why = whyLate(truth, self, request, part, peer)
      const other = page[part].asks[1]
      const isOnlyHope = other === undefined
      const thought = isOnlyHope
        ? believed.waited(wholeSeconds(waited), peer)
        : believed.askedToo(other.to, wholeSeconds(other.atMs - beganAtMs(request)))
      all.push({
        headline: [thought, why.was],
        weight: (why.isStuck ? 10 : 0) + Math.floor(waited / (isOnlyHope ? 1_000 : 2_000)),
      })
    }
    return all
  }

  return {
    review(self, action, truth) {
      const { length } = self.memory.line
      const desk = closedForMs(self) > 0 ? was.stillClosed(wholeSeconds(closedForMs(self))) : was.ownOpen
      if (action.kind === 'busy')
        return { knowledge: did.busy(length), actual: desk, suitedActual: isFull(self), weight: 5 }
      if (action.kind === 'take')
        return isFull(self) ? { knowledge: did.took(length), actual: desk, suitedActual: false, weight: 5 } : null
      const request = 'request' in action ? requestOf(self, action.request) : undefined
      if (request === undefined) return null
      const { page } = request.operation
      const waited = wholeSeconds(waitedMs(self, request))
      const missing = missingOf(self, request)
      switch (action.kind) {
        case 'whole': {
          const wholeAtMs = Math.max(...PARTS.map(part => pageOf(self, request)?.[part].got?.atMs ?? 0))
          return {
            knowledge: did.whole(page, waited),
            actual: missing.length === 0 ? withDelay(was.whole, self, wholeAtMs) : was.lacked(missing),
            suitedActual: missing.length === 0,
            weight: self.clockMs - wholeAtMs < SLOWER_MS ? 1 : 6,
          }
        }
        case 'degrade': {
          const why = whyMissing(truth, self, request, missing)
          return { knowledge: did.degraded(page, waited), actual: why.was, suitedActual: why.isStuck, weight: 7 }
        }
        case 'hedge': {
          const hedges = nextHedgesOf(self, request)
          const parts = hedges.map(({ part }) => part)
          const why = whyMissing(truth, self, request, parts)
          return {
            knowledge: did.hedged(page, waited),
            actual: withDelay(why.was, self, Math.min(...hedges.map(({ dueMs }) => dueMs))),
            suitedActual: why.isStuck,
            weight: why.isStuck ? 8 : 2,
          }
        }
        case 'ask-both': {
          const others = othersWaiting(truth, self)
          return { knowledge: did.askedBoth(page), actual: was.others(others), suitedActual: others === 0, weight: 4 }
        }
        default:
          return null
      }
    },
    surprise(self, truth) {
      const { answered, line } = self.memory
      const all = self.requests.flatMap(request => surprisesOf(truth, self, request))
      if (answered?.said === 'whole' && answered.missing.length > 0 && self.clockMs - answered.atMs < LATELY_MS)
        all.push({ headline: [believed.whole(answered.page), was.lacked(answered.missing)], weight: 98 })
      // A slider can take places away from a line that was not too long.
      if (line.length > placesOf(self) && !hasSliders(self.timings))
        all.push({ headline: [believed.roomForAll, was.ownLine(line.length)], weight: 60 + Math.min(line.length, 20) })
      return all.toSorted((a, b) => b.weight - a.weight)[0] ?? null
    },
    peer(self, peer) {
      const isClosed = closedForMs(peer) > 0
      return {
        actual: was.desk(isClosed, peer.memory.line.length),
        differs: isClosed && debtsOf(self).some(debt => debt.peer === peer.id),
      }
    },
  }
}
