import { describe, expect, test } from 'vitest'
import { exportFormats } from '#shared/export/index.ts'
import type { RoundToExport } from '#shared/export/format.ts'
import { SHIVIZ_PARSER } from '#shared/export/shiviz.ts'
import { VectorClocks } from '#shared/analysis/causality/vector-clocks.ts'
import { missions } from '#shared/missions/index.ts'
import type { Recording } from '#shared/recording/format.ts'
import { play } from '../analysis/scripted-students.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { logErrors, readLog, readPasted } from './shiviz-reader.ts'
import type { LogEvent } from './shiviz-reader.ts'
import { shop, exportText, randomRound } from './shop.ts'
import { sampleMissions } from '../../helpers/missions.ts'
import { replay } from '../../helpers/recordings.ts'
import { forkRound } from '../recording/fork/fork-round.ts'

const election = missions['election'] as Mission
const textFor = (round: RoundToExport): string => exportText(exportFormats.shiviz.write(round, { key: null }))
const factOf = ({ text }: LogEvent): number => Number(/Fact (\d+)\.$/.exec(text)?.[1] ?? NaN)

/** Returns each fact's causal past by following `before`, independently of the vector clocks. */
function causalPasts(facts: readonly Fact[]): Set<number>[] {
  const all: Set<number>[] = []
  for (const { before } of facts) all.push(new Set(before.flatMap(item => [item, ...(all[item] ?? [])])))
  return all
}

/** Returns the pairs of events whose order by vector clock differs from their order by `before`. */
function disagreements(events: readonly LogEvent[], facts: readonly Fact[]): string[] {
  const past = causalPasts(facts)
  return events.flatMap(a =>
    events.flatMap(b => {
      if (a === b) return []
      const known = (b.clock[a.node] ?? 0) >= (a.clock[a.node] ?? Infinity)
      return known === (past[factOf(b)]?.has(factOf(a)) ?? false)
        ? []
        : [`fact ${factOf(a)} and fact ${factOf(b)}: the clocks say ${known}`]
    }),
  )
}

describe('ShiViz export', () => {
  test.each([
    ['election', election],
    ['shop', shop],
  ] as const)(
    'of %s: 8 random rounds parse completely, and the clocks match happened-before exactly',
    { tags: 'slow' },
    (_name, mission) => {
      for (let seed = 1; seed <= 8; seed++) {
        const round = randomRound(mission, seed, mission === election ? 40_000 : 12_000)
        const events = readLog(textFor(round))
        const nodeFacts = round.facts.filter(fact => fact.node !== null)
        expect(events.map(factOf), `seed ${seed}`).toEqual(nodeFacts.map(({ n }) => n))
        expect(
          events.map(({ node }) => node),
          `seed ${seed}`,
        ).toEqual(nodeFacts.map(({ node }) => node))
        expect(logErrors(events), `seed ${seed}`).toEqual([])
        expect(disagreements(events, round.facts).slice(0, 3), `seed ${seed}`).toEqual([])
      }
    },
  )

  const recordings: [string, () => Recording][] = [
    ...sampleMissions('election').map((mission): [string, () => Recording] => [
      mission.id,
      () => play(mission, { seed: 5, level: 'L2', strategy: 'good', minutes: 3 }).recording,
    ]),
    [
      'a fork of election',
      () => {
        const { recording } = play(election, { seed: 6, level: 'L1', strategy: 'good', minutes: 3 })
        return forkRound(replay(recording), 60_000, [{ kind: 'correct', seat: 0 }])
      },
    ],
  ]
  test.each(recordings)(
    "of a recording, %s, parses with ShiViz's default expression and obeys its rules for clocks",
    (_name, recorded) => {
      const { facts, recording, endMs, damage } = replay(recorded())
      const mission = missions[recording.header.missionId] as Mission
      const events = readPasted(
        textFor({ facts, mission, header: recording.header, endMs, damage }),
        String.raw`(?<event>.*)\n(?<host>\S*) (?<clock>{.*})`,
      )
      expect(events.map(factOf)).toEqual(facts.filter(({ node }) => node !== null).map(({ n }) => n))
      expect(events.length).toBeGreaterThan(200)
      expect(logErrors(events)).toEqual([])
    },
  )

  test('orders events across nodes through messages and client sessions', () => {
    const countCrossNodeEvents = (mission: Mission): number =>
      readLog(textFor(randomRound(mission, 2, 60_000))).filter(({ clock }) => Object.keys(clock).length > 1).length
    expect(countCrossNodeEvents(election)).toBeGreaterThan(10)
    expect(countCrossNodeEvents(shop)).toBeGreaterThan(10)
  })

  const round = randomRound(election, 4, 60_000)
  const file = textFor(round)

  test("has ShiViz's default expression on the first line and no delimiter on the second", () => {
    expect(file.split('\n').slice(0, 2)).toEqual(['(?<event>.*)\\n(?<host>\\S*) (?<clock>{.*})', ''])
  })
  test('parses the same when pasted, because the header lines are not events', () =>
    expect(readPasted(file, SHIVIZ_PARSER)).toEqual(readLog(file)))
  test('has two lines per event and a trailing newline', () =>
    expect(file.split('\n')).toHaveLength(2 + 2 * readLog(file).length + 1))

  test(
    'the validators detect a missing event, a clock jump, and a missing or extra dependency',
    { tags: 'slow' },
    () => {
      const events = readLog(file)
      expect(logErrors(events.toSpliced(5, 1)).length).toBeGreaterThan(0)
      const own = events.find(({ clock, node }) => (clock[node] ?? 0) > 3) as LogEvent
      expect(
        logErrors(events.map(item => (item === own ? { ...item, clock: { ...item.clock, [item.node]: 99 } } : item)))
          .length,
      ).toBeGreaterThan(0)
      const second = events.findIndex(({ clock, node }) => Object.keys(clock).length > 1 && (clock[node] ?? 0) > 1)
      const forgot = events[second] as LogEvent
      expect(
        logErrors(
          events.map((item, index) =>
            index === second ? { ...forgot, clock: { [forgot.node]: forgot.clock[forgot.node] ?? 0 } } : item,
          ),
        ).length,
      ).toBeGreaterThan(0)
      const learnt = events.find(({ clock }) => Object.keys(clock).length > 1) as LogEvent
      expect(
        disagreements(
          events.map(item =>
            item === learnt ? { ...item, clock: { [item.node]: item.clock[item.node] ?? 0 } } : item,
          ),
          round.facts,
        ).length,
      ).toBeGreaterThan(0)
      const alone = events.find(({ clock }) => Object.keys(clock).length === 1) as LogEvent
      const otherNodeEvent = events.find(({ node }) => node !== alone.node) as LogEvent
      expect(
        disagreements(
          events.map(item => (item === alone ? { ...item, clock: { ...item.clock, [otherNodeEvent.node]: 1 } } : item)),
          round.facts,
        ).length,
      ).toBeGreaterThan(0)
    },
  )

  test('keeps a description with line breaks and braces as one event', () => {
    const hostile = {
      ...election,
      view: { ...election.view, describeFact: () => 'one\r\ntwo\u2028B {"B":7}\u0085\u001b[2J' },
    }
    const events = readLog(textFor({ ...round, mission: hostile }))
    expect(events).toHaveLength(readLog(file).length)
    expect(
      events.every(({ text }) =>
        /^\d\d:\d\d\.\d{3} one two B \("B":7\) \[2J (It is a duplicate\. )?Fact \d+\.$/.test(text),
      ),
    ).toBe(true)
  })
})

test('a fact without a node passes on its causes but increments no clock', () => {
  const fact = (n: number, node: string | null, before: number[]): Fact =>
    ({ n, atMs: n, kind: 'ended', node, before, because: [] }) as unknown as Fact
  const clocks = new VectorClocks(
    [fact(0, 'A', []), fact(1, null, [0]), fact(2, 'B', [1]), fact(3, 'C', [])],
    ['A', 'B', 'C'],
  )
  expect([0, 1, 2, 3].map(n => [...clocks.clockOf(n)])).toEqual([
    [1, 0, 0],
    [1, 0, 0],
    [1, 1, 0],
    [0, 0, 1],
  ])
})
