import { describe, expect, test } from 'vitest'
import { faults } from '#shared/faults/index.ts'
import { missions } from '#shared/missions/index.ts'
import { playHeadlessRound } from '#shared/recording/play-headless.ts'
import type { HeadlessOptions } from '#shared/recording/play-headless.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { LaneBadge, NodeBadge } from '#shared/sim/model/view/screen.ts'
import type { Self } from '#shared/sim/model/types.ts'
import { startSimulation } from '#shared/sim/simulation.ts'

const DURATION_MS = 180_000

/** Plays bots under the planned faults. Returns every node's badge and lane at every second, also as text. */
function sampleBadges(id: string, options: Partial<HeadlessOptions> = {}) {
  const mission = missions[id]!
  const plan: HeadlessOptions = {
    seed: 1,
    nodes: 5,
    durationMs: DURATION_MS,
    rules: 'good',
    chaos: 'default',
    ...options,
  }
  const { inputs, settings } = playHeadlessRound(mission, plan, () => {})
  const facts: Fact[] = []
  const sim = startSimulation({ mission, faults, sink: fact => facts.push(fact) }, plan.seed, settings)
  const pending = [...inputs]
  const samples: { atMs: number; self: Self; badge: NodeBadge; text: string; lane: LaneBadge; laneText: string }[] = []
  for (let atMs = 0; atMs < DURATION_MS; atMs += 1_000) {
    while (pending[0] !== undefined && pending[0].atMs <= atMs) sim.submit(pending.shift()!)
    sim.runUntil(atMs)
    for (const { self, isUp } of sim.world.nodes) {
      const badge = mission.view.badge(self)
      const text = `${badge.label} | ${mission.view.describeBadge(badge.summary)}`
      const lane = isUp ? mission.view.lane(self) : badge
      const laneText = isUp ? `${lane.label} ${mission.view.describeBadge(lane.summary)}`.trim() : ''
      samples.push({ atMs, self, badge, text, lane, laneText })
    }
  }
  return { samples, facts, texts: samples.map(({ text }) => text) }
}

describe('the badges of Retries', () => {
  test('show a retry with its key, and the bank recognising a duplicate, but no double charge', () => {
    const { texts } = sampleBadges('exactly-once')
    expect(texts).toContainEqual(expect.stringMatching(/^×2 \| key c\d-\d+, attempt 2$/))
    expect(texts).toContainEqual(expect.stringMatching(/bank: c\d-\d+ is a duplicate$/))
    expect(texts.filter(text => text.includes('twice'))).toEqual([])
  })

  test('name the purchase that the checker finds charged twice', () => {
    const { samples, facts } = sampleBadges('exactly-once', { rules: 'new-key' })
    const violation = facts.find(fact => fact.kind === 'violated')!
    const next = samples.find(({ atMs, self }) => atMs >= violation.atMs && self.role === 'bank')
    expect(next?.text).toContain(`bank: ${String(violation.values['purchase'])} charged twice`)
  })
})

test('the badges of Leases show the moment before a write, the count, and a rejected token', () => {
  const { texts } = sampleBadges('lease')
  for (const pattern of [
    /has token \d+, about to write$/,
    /file server, token \d+, count 1\d\d$/,
    /token \d+ was rejected$/,
  ])
    expect(texts).toContainEqual(expect.stringMatching(pattern))
})

test('the badge of TrueTime shows a write in commit wait, and then as the newest version', () => {
  const { texts } = sampleBadges('truetime')
  const waiting = texts.findIndex(text => text.includes('commit wait'))
  const [, write] = /^±\d+ s \| commit wait, (.\s=\s\d+ at \d+)$/.exec(texts[waiting]!)!
  expect(texts.findIndex(text => text.endsWith(`| ${write}`))).toBeGreaterThan(waiting)
})

test.each(Object.keys(missions))('the badges of %s stay short, in the largest cluster', { tags: 'slow' }, id => {
  const { samples } = sampleBadges(id, { nodes: 7 })
  for (const { badge, text } of samples) {
    expect(badge.label.length, text).toBeLessThanOrEqual(5)
    expect(text.length - badge.label.length, text).toBeLessThanOrEqual(36)
    expect(JSON.stringify(badge).length, text).toBeLessThanOrEqual(400)
  }
})

describe('the lanes', () => {
  test.each<[id: string, rules: string, patterns: RegExp[]]>([
    ['replicated-log', 'good', [/^T\d leader$/, /^T\d candidate$/, /^T\d follower$/]],
    ['lease', 'good', [/^#\d+ has token$/, /^#\d+ granted to [A-E]$/, /^#\d+ rejected$/]],
    ['quorum-store', 'good', [/^v\d+[a-e] writing x\s=\s\d+$/, /^v\d+[a-e] x\s=\s\d+$/]],
    ['exactly-once', 'good', [/^×2 same key$/, /^duplicate$/]],
    ['exactly-once', 'new-key', [/^×2 new key$/]],
    ['truetime', 'good', [/^@\d+ commit wait$/, /^time master$/]],
    ['logical-clocks', 'good', [/^[A-E]\d+ held back$/, /^L\d+ created [A-E]\d+$/]],
    ['latency-budget', 'good', [/^stalled$/, /^hedging$/]],
  ])('of %s, with the rules "%s", show what the mission teaches', (id, rules, patterns) => {
    const texts = sampleBadges(id, { rules }).samples.map(({ laneText }) => laneText)
    expect(patterns.filter(pattern => !texts.some(text => pattern.test(text)))).toEqual([])
  })

  test('of Tail latency say "stalled" only during a stall, or while the GET that it delayed is served', () => {
    const { samples } = sampleBadges('latency-budget', { chaos: 'none' })
    const stalls = samples.filter(({ text }) => text.endsWith('stalled'))
    const stalledLanes = samples.filter(({ laneText }) => laneText === 'stalled')
    const isNearStall = ({ atMs, self }: (typeof samples)[number]): boolean =>
      stalls.some(stall => stall.self.id === self.id && Math.abs(atMs - stall.atMs) <= 3_000)
    expect(stalledLanes.length).toBeGreaterThan(stalls.length / 2)
    expect(stalledLanes.filter(sample => !isNearStall(sample)).map(({ atMs }) => atMs)).toEqual([])
  })

  test('of Byzantine faults have no leader, because nobody elects a commander', () => {
    const { samples } = sampleBadges('byzantine', { chaos: 'none' })
    expect(samples.some(({ badge }) => badge.isLeader)).toBe(true)
    expect(samples.filter(({ lane }) => lane.isLeader)).toEqual([])
  })
})
