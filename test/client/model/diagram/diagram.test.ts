import { describe, expect, test } from 'vitest'
import { LINES_MAX, NO_FILTER, createChart, matchesFilter } from '#client/model/diagram/chart.ts'
import type { Chart, MessageFilter } from '#client/model/diagram/chart.ts'
import { lamportClocks } from '#client/model/diagram/axis.ts'
import { createIntervalTree } from '#client/model/diagram/intervals.ts'
import { buildMessageLines, healthyLatencyMsMax } from '#client/model/diagram/lines.ts'
import { isLineInCones, isInCones, computeCausalCones } from '#client/model/diagram/lit.ts'
import { adjacentMatch, searchFacts, buildSearchIndex } from '#client/model/diagram/search.ts'
import { findDowntimes, placePartitions } from '#client/model/diagram/spans.ts'
import {
  RANGE_MS_MAX,
  defaultRange,
  pageToPosition,
  panRange,
  axisTicks,
  fullRange,
  clampRange,
  zoomRange,
} from '#client/model/diagram/view.ts'
import { buildReplayRound } from '#client/model/replay/replay.ts'
import type { ReplayRound } from '#client/model/replay/replay.ts'
import { describeFact } from '#client/localized/fact-words.ts'
import { recordRound } from '#shared/recording/play-headless.ts'
import type { HeadlessOptions } from '#shared/recording/play-headless.ts'
import { CausalHistory } from '#shared/analysis/causality/causal-past.ts'
import { replay } from '#shared/recording/replay.ts'
import { scenarios } from '#shared/missions/index.ts'
import type { FactNo } from '#shared/sim/model/types.ts'
import { runToCompletion } from '#shared/recording/run-steps.ts'

function roundOf(id: string, plan: Partial<HeadlessOptions> = {}): ReplayRound {
  const mission = scenarios[id]
  if (mission === undefined) throw new Error(`the mission ${id} is gone`)
  return runToCompletion(
    buildReplayRound(
      replay(
        recordRound(mission, {
          seed: 1,
          nodes: 5,
          durationMs: 300_000,
          rules: 'good',
          chaos: 'monkey',
          level: 'L2',
          ...plan,
        }),
      ),
    ),
  )
}

/** Returns a deterministic generator of numbers in [0, 1). */
function drawn(seed: number): () => number {
  let state = seed
  return () => {
    state = (state * 1_103_515_245 + 12_345) % 2_147_483_648
    return state / 2_147_483_648
  }
}

function grouped<T>(all: readonly T[], keyOf: (one: T) => string): Map<string, T[]> {
  const groups = new Map<string, T[]>()
  for (const one of all) groups.set(keyOf(one), [...(groups.get(keyOf(one)) ?? []), one])
  return groups
}

const rounds = [
  roundOf('election', { rules: 'double-voter' }),
  roundOf('quorum-store', { seed: 2, nodes: 7 }),
  roundOf('logical-clocks', { seed: 3, durationMs: 120_000 }),
  roundOf('heartbeat'),
]
const charts: { round: ReplayRound; chart: Chart }[] = rounds.flatMap(round => [
  { round, chart: createChart(round, 'true') },
  { round, chart: createChart(round, 'logical') },
])

describe('range queries', () => {
  test('the interval tree matches a linear scan, in order, and can stop early', () => {
    const draw = drawn(7)
    for (let run = 0; run < 200; run++) {
      const all = Array.from({ length: Math.floor(draw() * 40) }, () => {
        const from = Math.floor(draw() * 100)
        return { from, to: from + Math.floor(draw() * (draw() < 0.1 ? 100 : 12)) - 1 }
      }).sort((a, b) => a.from - b.from)
      const tree = createIntervalTree(
        all.map(one => one.from),
        all.map(one => one.to),
      )
      const from = Math.floor(draw() * 110) - 5
      const to = from + Math.floor(draw() * 30)
      const found: number[] = []
      tree.forEachOverlapping(from, to, index => {
        found.push(index)
        return 'on'
      })
      expect(found).toEqual(
        all.flatMap((one, index) => (one.to >= one.from && one.from <= to && one.to >= from ? [index] : [])),
      )
      let visitCount = 0
      tree.forEachOverlapping(from, to, () => {
        visitCount++
        return 'stop'
      })
      expect(visitCount).toBe(Math.min(1, found.length))
    }
  })

  test('returns exactly the lines, events and client events in range, for any filter', () => {
    for (const { round, chart } of charts) {
      const draw = drawn(round.replayed.facts.length)
      const { facts } = round.replayed
      const everything = chart.lines(fullRange(chart.axis), NO_FILTER, Infinity) ?? []
      const kinds = [...new Set(everything.map(({ line }) => line.kind))]
      expect(everything.length).toBeGreaterThan(100)
      for (let run = 0; run < 60; run++) {
        const from = (draw() * 1.1 - 0.05) * chart.axis.end
        const view = { from, to: from + draw() ** 2 * chart.axis.end }
        const filter: MessageFilter = {
          nodes: new Set(chart.nodes.filter(() => draw() < 0.2)),
          kinds: new Set(kinds.filter(() => draw() < 0.2)),
        }
        expect(chart.lines(view, filter, Infinity)).toEqual(
          everything.filter(one => one.from <= view.to && one.to >= view.from && matchesFilter(filter, one.line)),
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
        expect(counts.flat().reduce((sum, one) => sum + one, 0)).toBe(chart.events(view, Infinity)?.length)
      }
    }
    expect(LINES_MAX).toBeLessThanOrEqual(2_000)
  })

  test('finds the nearest fact on a lane', () => {
    for (const { round, chart } of charts) {
      const draw = drawn(3)
      for (let run = 0; run < 50; run++) {
        const seat = Math.floor(draw() * chart.nodes.length)
        const at = draw() * chart.axis.end
        const away = round.replayed.facts
          .filter(fact => fact.node === chart.nodes[seat])
          .map(fact => Math.abs(chart.axis.positionOf(fact.n) - at))
        expect(Math.abs((chart.nearest(seat, at)?.at ?? Infinity) - at)).toBe(Math.min(...away))
      }
    }
  })
})

describe('message lines', () => {
  test('has each sent copy once, with the end and the lateness that its facts imply', () => {
    const seen = { delivered: 0, late: 0, lost: 0, open: 0, again: 0 }
    for (const round of rounds) {
      const { facts, recording } = round.replayed
      const legsOf = grouped(buildMessageLines(round), line => {
        const [sent, copy = '0'] = (line.packet.key.split('/')[0] ?? '').split('.')
        return `${sent} ${copy}`
      })
      const of = grouped(
        facts.filter(fact => fact.kind === 'delivered' || fact.kind === 'lost' || fact.kind === 'held'),
        fact => `${fact.message} ${fact.copy}`,
      )
      const sentAs = new Map(facts.flatMap(fact => (fact.kind === 'sent' ? [[fact.message, fact.n]] : [])))
      const arrived = grouped(
        facts.filter(fact => fact.kind === 'delivered'),
        fact => `${fact.from} ${fact.node}`,
      )
      for (const fact of facts) {
        if (fact.kind !== 'sent') continue
        for (let copy = 0; copy < Math.max(1, fact.arrivals.length); copy++) {
          const legs = legsOf.get(`${fact.n} ${copy}`) ?? []
          const own = of.get(`${fact.message} ${copy}`) ?? []
          const delivered = own.find(one => one.kind === 'delivered')
          const lost = own.find(one => one.kind === 'lost')
          const wasHeld = own.some(one => one.kind === 'held')
          expect(legs.filter(leg => leg.isFirstLeg)).toHaveLength(1)
          expect(legs.every(leg => leg.again === copy > 0)).toBe(true)
          expect(legs[0]?.ended ?? null).toBe(lost?.n ?? delivered?.n ?? null)
          expect(legs.some(leg => leg.fate === 'delivered' || leg.fate === 'late') || delivered === undefined).toBe(
            true,
          )
          const overtaken =
            delivered !== undefined &&
            (arrived.get(`${fact.node} ${fact.to}`) ?? []).some(
              one => one.n < delivered.n && (sentAs.get(one.message) ?? -1) > fact.n,
            )
          for (const leg of legs) {
            seen[leg.fate]++
            if (leg.again) seen.again++
            const ended = leg.fate === 'delivered' || leg.fate === 'late'
            expect(
              !ended ||
                (leg.fate === 'late') ===
                  (copy === 0 &&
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
    expect(Object.entries(seen).filter(([, count]) => count === 0)).toEqual([])
  })

  test("ends a downtime at the node's next crash, restart, pause or resume", () => {
    const down = rounds.flatMap(round => findDowntimes(round.replayed.facts).map(one => ({ one, round })))
    expect(new Set(down.map(({ one }) => one.kind)).size).toBe(2)
    for (const { one, round } of down) {
      const next = round.replayed.facts.find(
        fact =>
          fact.n > one.from &&
          fact.node === one.node &&
          ['crashed', 'restarted', 'paused', 'resumed'].includes(fact.kind),
      )
      expect(one.to).toBe(next?.n ?? null)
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
      placePartitions([part(left, right)], ['A', 'B', 'C', 'D', 'E'], 99).map(tear => tear.lane)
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
    for (const { round, chart } of charts.filter(one => one.chart.axis.kind === 'logical')) {
      const lines = chart.lines(fullRange(chart.axis), NO_FILTER, Infinity) ?? []
      expect(lines.filter(one => one.to <= one.from)).toEqual([])
      for (const node of chart.nodes) {
        const places = round.replayed.facts
          .filter(fact => fact.node === node)
          .map(fact => chart.axis.positionOf(fact.n))
        expect(places.every((at, n) => n === 0 || at > (places[n - 1] ?? 0))).toBe(true)
      }
      expect(chart.partitions).toEqual([])
    }
  })
})

describe('causal cones', () => {
  /** Returns the facts reachable through `next`, by graph search instead of clocks. */
  function reached(from: FactNo, next: (n: FactNo) => readonly FactNo[]): Set<FactNo> {
    const found = new Set([from])
    const open = [from]
    for (let one = open.pop(); one !== undefined; one = open.pop())
      for (const other of next(one))
        if (!found.has(other)) {
          found.add(other)
          open.push(other)
        }
    return found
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
      const draw = drawn(5)
      const after = facts.map((): FactNo[] => [])
      for (const { n, before } of facts) for (const cause of before) after[cause]?.push(n)
      const lost = facts.find(fact => fact.kind === 'lost')
      const chosen = Array.from({ length: 40 }, () => Math.floor(draw() * facts.length))
      for (const n of [...chosen, ...(lost === undefined ? [] : [lost.n])]) {
        const past = reached(n, one => facts[one]?.before ?? [])
        const future = reached(n, one => after[one] ?? [])
        const lit = computeCausalCones(n, facts, nodes, knowledge)
        expect(
          facts.filter(
            fact =>
              fact.node !== null &&
              isInCones(lit, nodes.indexOf(fact.node), fact.n) !== (past.has(fact.n) || future.has(fact.n)),
          ),
        ).toEqual([])
        for (const fact of facts) {
          if (fact.kind !== 'delivered') continue
          const sent =
            fact.before.find(cause => {
              const one = facts[cause]
              return one?.kind === 'sent' && one.message === fact.message
            }) ?? -1
          expect(isLineInCones(lit, nodes.indexOf(fact.from), nodes.indexOf(fact.node), sent, fact.n)).toBe(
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
    const found = searchFacts(texts, 'customer write')
    expect(found.length).toBeGreaterThan(0)
    expect(found).toEqual(
      facts.flatMap(fact => {
        const searchText = texts[fact.n] ?? ''
        return searchText.includes('customer') && searchText.includes('write') ? [fact.n] : []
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
    const walks = rounds.flatMap(round => round.violations.map(walk => ({ round, walk })))
    expect(walks.length).toBeGreaterThan(0)
    for (const { round, walk } of walks) {
      for (const kind of ['true', 'logical'] as const) {
        const { axis } = createChart(round, kind)
        const view = defaultRange(axis, walk, 0)
        const last = walk.steps.at(-1)?.fact.n ?? walk.n
        expect(view.from).toBeLessThanOrEqual(axis.positionOf(last))
        expect(view.to).toBeGreaterThanOrEqual(axis.positionOf(last))
        expect(kind === 'logical' || view.to - view.from <= RANGE_MS_MAX).toBe(true)
      }
    }
  })

  test('stays within the round, zooms around a fixed point and pages after the cursor', () => {
    const { axis } = createChart(rounds[0] as ReplayRound, 'true')
    const draw = drawn(9)
    let stayed = 0
    for (let run = 0; run < 300; run++) {
      const from = draw() * axis.end
      const view = clampRange(axis, { from, to: from + draw() * 40_000 })
      const share = draw()
      const point = view.from + share * (view.to - view.from)
      for (const next of [
        zoomRange(axis, view, 0.5 + draw(), point),
        panRange(axis, view, draw() * 4 - 2),
        pageToPosition(axis, view, draw() * axis.end),
      ]) {
        expect(next.to - next.from).toBeLessThanOrEqual(axis.end * 1.1 + 1)
        expect(next.to).toBeGreaterThan(0)
        expect(next.from).toBeLessThan(axis.end)
      }
      const near = zoomRange(axis, view, 0.8, point)
      const atEdge = near.from <= 0 || near.to >= axis.end || near.to - near.from <= 200
      stayed += atEdge ? 0 : 1
      expect(atEdge || Math.abs((point - near.from) / (near.to - near.from) - share) < 1e-6).toBe(true)
      const place = draw() * axis.end
      const turned = pageToPosition(axis, view, place)
      expect(place).toBeGreaterThanOrEqual(turned.from)
      expect(place).toBeLessThanOrEqual(turned.to)
      expect(turned === view).toBe(place >= view.from && place <= view.to)
      expect(axisTicks(axis, view, 8).length).toBeLessThanOrEqual(9)
    }
    expect(stayed).toBeGreaterThan(50)
  })
})
