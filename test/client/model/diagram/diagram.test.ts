import { describe, expect, test } from 'vitest'
import {
  createSpaceTimeChart,
  findDowntimes,
  DRAWN_LINES_MAX,
  matchesFilter,
  NO_FILTER,
  placePartitions,
} from '#client/model/diagram/chart.ts'
import type { SpaceTimeChart, MessageFilter } from '#client/model/diagram/chart.ts'
import { lamportClocks } from '#client/model/diagram/axis.ts'
import { createIntervalTree } from '#client/model/diagram/interval-tree.ts'
import { buildMessageLines, healthyLatencyMsMax } from '#client/model/diagram/lines.ts'
import { computeCausalCones, isInCones, isLineInCones } from '#client/model/diagram/causal-cones.ts'
import { adjacentMatch, buildSearchIndex, searchFacts } from '#client/model/diagram/search.ts'
import {
  axisTicks,
  clampRange,
  defaultRange,
  fullRange,
  pageToPosition,
  panRange,
  RANGE_MS_MAX,
  zoomRange,
} from '#client/model/diagram/axis-range.ts'
import { buildReplayRound } from '#client/model/replay/replay.ts'
import type { ReplayRound } from '#client/model/replay/replay.ts'
import { describeFact } from '#shared/describe/facts.ts'
import { recordHeadlessRound } from '#shared/recording/play-headless.ts'
import type { HeadlessOptions } from '#shared/recording/play-headless.ts'
import { CausalHistory } from '#shared/analysis/causality/causal-past.ts'
import { missions } from '#shared/missions/index.ts'
import type { FactNo } from '#shared/sim/model/types.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import { fastSample } from '../../../sample-sizes.ts'
import { replay } from '../../../recordings.ts'

function createRound(id: string, plan: Partial<HeadlessOptions> = {}): ReplayRound {
  const mission = missions[id]
  if (mission === undefined) throw new Error(`the mission ${id} is gone`)
  return runToCompletion(
    buildReplayRound(
      replay(
        recordHeadlessRound(mission, {
          seed: 1,
          nodes: 5,
          durationMs: 300_000,
          rules: 'good',
          chaos: 'random',
          level: 'L2',
          ...plan,
        }),
      ),
    ),
  )
}

/** Returns a deterministic generator of numbers in [0, 1). */
function seededRandom(seed: number): () => number {
  let state = seed
  return () => {
    state = (state * 1_103_515_245 + 12_345) % 2_147_483_648
    return state / 2_147_483_648
  }
}

function groupBy<T>(all: readonly T[], keyOf: (item: T) => string): Map<string, T[]> {
  const groups = new Map<string, T[]>()
  for (const item of all) groups.set(keyOf(item), [...(groups.get(keyOf(item)) ?? []), item])
  return groups
}

const rounds = [
  createRound('election', { rules: 'double-voter' }),
  createRound('quorum-store', { seed: 2, nodes: 7 }),
  createRound('logical-clocks', { seed: 3, durationMs: 120_000 }),
  createRound('heartbeat'),
]
const charts: { round: ReplayRound; chart: SpaceTimeChart }[] = rounds.flatMap(round => [
  { round, chart: createSpaceTimeChart(round, 'true') },
  { round, chart: createSpaceTimeChart(round, 'logical') },
])

describe('range queries', () => {
  test('the interval tree matches a linear scan, in order, and can stop early', () => {
    const random = seededRandom(7)
    for (let run = 0; run < 200; run++) {
      const all = Array.from({ length: Math.floor(random() * 40) }, () => {
        const from = Math.floor(random() * 100)
        return { from, to: from + Math.floor(random() * (random() < 0.1 ? 100 : 12)) - 1 }
      }).sort((a, b) => a.from - b.from)
      const tree = createIntervalTree(
        all.map(item => item.from),
        all.map(item => item.to),
      )
      const from = Math.floor(random() * 110) - 5
      const to = from + Math.floor(random() * 30)
      const results: number[] = []
      tree.forEachOverlapping(from, to, index => {
        results.push(index)
        return 'on'
      })
      expect(results).toEqual(
        all.flatMap((item, index) => (item.to >= item.from && item.from <= to && item.to >= from ? [index] : [])),
      )
      let visitCount = 0
      tree.forEachOverlapping(from, to, () => {
        visitCount++
        return 'stop'
      })
      expect(visitCount).toBe(Math.min(1, results.length))
    }
  })

  test('returns exactly the lines, events and client events in range, for any filter', { tags: 'slow' }, () => {
    for (const { round, chart } of charts) {
      const random = seededRandom(round.replayed.facts.length)
      const { facts } = round.replayed
      const everything = chart.lines(fullRange(chart.axis), NO_FILTER, Infinity) ?? []
      const kinds = [...new Set(everything.map(({ line }) => line.kind))]
      expect(everything.length).toBeGreaterThan(100)
      for (let run = 0; run < 60; run++) {
        const from = (random() * 1.1 - 0.05) * chart.axis.end
        const view = { from, to: from + random() ** 2 * chart.axis.end }
        const filter: MessageFilter = {
          nodes: new Set(chart.nodes.filter(() => random() < 0.2)),
          kinds: new Set(kinds.filter(() => random() < 0.2)),
        }
        expect(chart.lines(view, filter, Infinity)).toEqual(
          everything.filter(item => item.from <= view.to && item.to >= view.from && matchesFilter(filter, item.line)),
        )
        const inside = facts.filter(
          fact =>
            fact.node !== null &&
            chart.axis.positionOf(fact.n) >= view.from &&
            chart.axis.positionOf(fact.n) <= view.to,
        )
        expect(
          chart
            .events(view, Infinity)
            ?.map(({ fact }) => fact)
            .sort((a, b) => a - b),
        ).toEqual(inside.map(fact => fact.n))
        expect(
          chart
            .clientEvents(view)
            .map(({ fact }) => fact)
            .sort((a, b) => a - b),
        ).toEqual(inside.flatMap(fact => (fact.kind === 'requested' || fact.kind === 'replied' ? [fact.n] : [])))
      }
    }
  })

  test('returns null above the limit, and the density counts each event once', () => {
    for (const { chart } of charts) {
      const view = fullRange(chart.axis)
      const all = chart.lines(view, NO_FILTER, Infinity)?.length ?? 0
      expect(chart.lines(view, NO_FILTER, all)).toHaveLength(all)
      expect(chart.lines(view, NO_FILTER, all - 1)).toBeNull()
      expect(chart.events(view, 10)).toBeNull()
      for (const bins of [1, 7, 160]) {
        const counts = chart.density(view, bins)
        expect(counts.every(lane => lane.length === bins)).toBe(true)
        expect(counts.flat().reduce((sum, item) => sum + item, 0)).toBe(chart.events(view, Infinity)?.length)
      }
    }
    expect(DRAWN_LINES_MAX).toBeLessThanOrEqual(2_000)
  })

  test('finds the nearest fact on a lane', () => {
    for (const { round, chart } of charts) {
      const random = seededRandom(3)
      for (let run = 0; run < 50; run++) {
        const seat = Math.floor(random() * chart.nodes.length)
        const at = random() * chart.axis.end
        const distances = round.replayed.facts
          .filter(fact => fact.node === chart.nodes[seat])
          .map(fact => Math.abs(chart.axis.positionOf(fact.n) - at))
        expect(Math.abs((chart.nearest(seat, at)?.at ?? Infinity) - at)).toBe(Math.min(...distances))
      }
    }
  })
})

describe('message lines', () => {
  test('has each sent copy once, with the end and the lateness that its facts imply', { tags: 'slow' }, () => {
    const counts = { delivered: 0, late: 0, lost: 0, open: 0, again: 0 }
    for (const round of rounds) {
      const { facts, recording } = round.replayed
      const legsOf = groupBy(buildMessageLines(round), line => {
        const [sent, copyIndex = '0'] = (line.packet.key.split('/')[0] ?? '').split('.')
        return `${sent} ${copyIndex}`
      })
      const factsByCopy = groupBy(
        facts.filter(fact => fact.kind === 'delivered' || fact.kind === 'lost' || fact.kind === 'held'),
        fact => `${fact.message} ${fact.copy}`,
      )
      const sentAs = new Map(facts.flatMap(fact => (fact.kind === 'sent' ? [[fact.message, fact.n]] : [])))
      const arrived = groupBy(
        facts.filter(fact => fact.kind === 'delivered'),
        fact => `${fact.from} ${fact.node}`,
      )
      for (const fact of facts) {
        if (fact.kind !== 'sent') continue
        for (let copyIndex = 0; copyIndex < Math.max(1, fact.arrivals.length); copyIndex++) {
          const legs = legsOf.get(`${fact.n} ${copyIndex}`) ?? []
          const own = factsByCopy.get(`${fact.message} ${copyIndex}`) ?? []
          const delivered = own.find(item => item.kind === 'delivered')
          const lost = own.find(item => item.kind === 'lost')
          const wasHeld = own.some(item => item.kind === 'held')
          expect(legs.filter(leg => leg.isFirstLeg)).toHaveLength(1)
          expect(legs.every(leg => leg.again === copyIndex > 0)).toBe(true)
          expect(legs[0]?.ended ?? null).toBe(lost?.n ?? delivered?.n ?? null)
          expect(legs.some(leg => leg.fate === 'delivered' || leg.fate === 'late') || delivered === undefined).toBe(
            true,
          )
          const overtaken =
            delivered !== undefined &&
            (arrived.get(`${fact.node} ${fact.to}`) ?? []).some(
              item => item.n < delivered.n && (sentAs.get(item.message) ?? -1) > fact.n,
            )
          for (const leg of legs) {
            counts[leg.fate]++
            if (leg.again) counts.again++
            const ended = leg.fate === 'delivered' || leg.fate === 'late'
            expect(
              !ended ||
                (leg.fate === 'late') ===
                  (copyIndex === 0 &&
                    (wasHeld ||
                      overtaken ||
                      leg.packet.arriveMs - leg.packet.departMs >
                        healthyLatencyMsMax(recording.header.settings.latency))),
            ).toBe(true)
          }
        }
      }
    }
    // Every case must have occurred.
    expect(Object.entries(counts).filter(([, count]) => count === 0)).toEqual([])
  })

  test("ends a downtime at the node's next crash, restart, pause or resume", () => {
    const down = rounds.flatMap(round => findDowntimes(round.replayed.facts).map(item => ({ item, round })))
    expect(new Set(down.map(({ item }) => item.kind)).size).toBe(2)
    for (const { item, round } of down) {
      const next = round.replayed.facts.find(
        fact =>
          fact.n > item.from &&
          fact.node === item.node &&
          ['crashed', 'restarted', 'paused', 'resumed'].includes(fact.kind),
      )
      expect(item.to).toBe(next?.n ?? null)
    }
  })

  test('places a partition only between the lanes that it separates', () => {
    const part = (left: string, right: string) => ({
      key: 'f',
      fromMs: 10,
      toMs: null,
      parts: [{ sides: [[...left], [...right]] as const, oneWay: false }],
    })
    const lanes = (left: string, right: string) =>
      placePartitions([part(left, right)], ['A', 'B', 'C', 'D', 'E'], 99).map(partitionLine => partitionLine.lane)
    expect(lanes('AB', 'CDE')).toEqual([1])
    expect(lanes('AD', 'BCE')).toEqual([0, 2, 3])
    expect(lanes('B', 'E')).toEqual([1])
    expect(placePartitions([part('A', 'BCDE')], ['A', 'B', 'C', 'D', 'E'], 99)[0]).toMatchObject({
      fromMs: 10,
      toMs: 99,
      oneWay: false,
    })
  })
})

describe('logical time', () => {
  test('gives each fact the length of its longest causal chain', () => {
    for (const {
      replayed: { facts },
    } of rounds) {
      const clocks = lamportClocks(facts)
      for (const fact of facts) {
        for (const cause of fact.before) expect(clocks[cause]).toBeLessThan(clocks[fact.n] ?? 0)
        expect(clocks[fact.n] === 1 || fact.before.some(cause => clocks[cause] === (clocks[fact.n] ?? 0) - 1)).toBe(
          true,
        )
      }
    }
  })

  test("orders messages and each node's events from left to right", () => {
    for (const { round, chart } of charts.filter(item => item.chart.axis.kind === 'logical')) {
      const lines = chart.lines(fullRange(chart.axis), NO_FILTER, Infinity) ?? []
      expect(lines.filter(item => item.to <= item.from)).toEqual([])
      for (const node of chart.nodes) {
        const positions = round.replayed.facts
          .filter(fact => fact.node === node)
          .map(fact => chart.axis.positionOf(fact.n))
        expect(positions.every((at, n) => n === 0 || at > (positions[n - 1] ?? 0))).toBe(true)
      }
      expect(chart.partitions).toEqual([])
    }
  })
})

describe('causal cones', () => {
  /** Returns the facts reachable through `next`, by graph search instead of clocks. */
  function reachableFrom(from: FactNo, next: (n: FactNo) => readonly FactNo[]): Set<FactNo> {
    const results = new Set([from])
    const pending = [from]
    for (let item = pending.pop(); item !== undefined; item = pending.pop())
      for (const other of next(item))
        if (!results.has(other)) {
          results.add(other)
          pending.push(other)
        }
    return results
  }

  test('match a search of the causal graph, also from a fact at no node', () => {
    for (const {
      replayed: {
        facts,
        recording: {
          header: { nodes },
        },
      },
    } of rounds) {
      const knowledge = new CausalHistory(facts, nodes)
      const random = seededRandom(5)
      const effects = facts.map((): FactNo[] => [])
      for (const { n, before } of facts) for (const cause of before) effects[cause]?.push(n)
      const lost = facts.find(fact => fact.kind === 'lost')
      const chosen = fastSample(
        Array.from({ length: 40 }, () => Math.floor(random() * facts.length)),
        4,
      )
      for (const n of [...chosen, ...(lost === undefined ? [] : [lost.n])]) {
        const past = reachableFrom(n, item => facts[item]?.before ?? [])
        const future = reachableFrom(n, item => effects[item] ?? [])
        const cones = computeCausalCones(n, facts, nodes, knowledge)
        expect(
          facts.filter(
            fact =>
              fact.node !== null &&
              isInCones(cones, nodes.indexOf(fact.node), fact.n) !== (past.has(fact.n) || future.has(fact.n)),
          ),
        ).toEqual([])
        for (const fact of facts) {
          if (fact.kind !== 'delivered') continue
          const sent =
            fact.before.find(cause => {
              const item = facts[cause]
              return item?.kind === 'sent' && item.message === fact.message
            }) ?? -1
          expect(isLineInCones(cones, nodes.indexOf(fact.from), nodes.indexOf(fact.node), sent, fact.n)).toBe(
            (past.has(sent) && past.has(fact.n)) || future.has(sent) || n === fact.n,
          )
        }
      }
    }
  })
})

describe('search', () => {
  const round = rounds[1] as ReplayRound
  const { facts } = round.replayed
  const texts = runToCompletion(buildSearchIndex(facts, round.mission))

  test('matches facts that contain every term in their description, message, kind or command', () => {
    expect(searchFacts(texts, '  ')).toEqual([])
    for (const fact of facts.filter((_, n) => n % 97 === 0)) {
      const description = describeFact(fact, round.mission)
      expect(searchFacts(texts, description.toUpperCase())).toContain(fact.n)
    }
    const sent = facts.filter(fact => fact.kind === 'sent').filter((_, n) => n % 29 === 0)
    expect(sent.length).toBeGreaterThan(5)
    for (const fact of sent) expect(searchFacts(texts, `${fact.message} sent`)).toContain(fact.n)
    const results = searchFacts(texts, 'client write')
    expect(results.length).toBeGreaterThan(0)
    expect(results).toEqual(
      facts.flatMap(fact => {
        const searchText = texts[fact.n] ?? ''
        return searchText.includes('client') && searchText.includes('write') ? [fact.n] : []
      }),
    )
  })

  test('steps through matches in both directions and wraps around', () => {
    expect([
      adjacentMatch([3, 8], 3, 1),
      adjacentMatch([3, 8], 8, 1),
      adjacentMatch([3, 8], 3, -1),
      adjacentMatch([3, 8], 5, -1),
      adjacentMatch([], 5, 1),
    ]).toEqual([8, 3, 8, 3, null])
  })
})

describe('visible range', () => {
  test("includes the end of a violation's witness and respects the maximum width", () => {
    const walkthroughs = rounds.flatMap(round => round.violations.map(walkthrough => ({ round, walkthrough })))
    expect(walkthroughs.length).toBeGreaterThan(0)
    for (const { round, walkthrough } of walkthroughs) {
      for (const kind of ['true', 'logical'] as const) {
        const { axis } = createSpaceTimeChart(round, kind)
        const view = defaultRange(axis, walkthrough, 0)
        const last = walkthrough.steps.at(-1)?.fact.n ?? walkthrough.n
        expect(view.from).toBeLessThanOrEqual(axis.positionOf(last))
        expect(view.to).toBeGreaterThanOrEqual(axis.positionOf(last))
        expect(kind === 'logical' || view.to - view.from <= RANGE_MS_MAX).toBe(true)
      }
    }
  })

  test('stays within the round, zooms around a fixed point and pages after the cursor', () => {
    const { axis } = createSpaceTimeChart(rounds[0] as ReplayRound, 'true')
    const random = seededRandom(9)
    let anchoredCount = 0
    for (let run = 0; run < 300; run++) {
      const from = random() * axis.end
      const view = clampRange(axis, { from, to: from + random() * 40_000 })
      const share = random()
      const point = view.from + share * (view.to - view.from)
      for (const next of [
        zoomRange(axis, view, 0.5 + random(), point),
        panRange(axis, view, random() * 4 - 2),
        pageToPosition(axis, view, random() * axis.end),
      ]) {
        expect(next.to - next.from).toBeLessThanOrEqual(axis.end * 1.1 + 1)
        expect(next.to).toBeGreaterThan(0)
        expect(next.from).toBeLessThan(axis.end)
      }
      const near = zoomRange(axis, view, 0.8, point)
      const atEdge = near.from <= 0 || near.to >= axis.end || near.to - near.from <= 200
      anchoredCount += atEdge ? 0 : 1
      expect(atEdge || Math.abs((point - near.from) / (near.to - near.from) - share) < 1e-6).toBe(true)
      const position = random() * axis.end
      const paged = pageToPosition(axis, view, position)
      expect(position).toBeGreaterThanOrEqual(paged.from)
      expect(position).toBeLessThanOrEqual(paged.to)
      expect(paged === view).toBe(position >= view.from && position <= view.to)
      expect(axisTicks(axis, view, 8).length).toBeLessThanOrEqual(9)
    }
    expect(anchoredCount).toBeGreaterThan(50)
  })
})
