import { describe, expect, test } from 'vitest'
import type { Row } from '#shared/lesson/sheets/leader-map/schema.ts'
import { leaderMapWorksheet } from '#shared/lesson/sheets/leader-map/sheet.ts'
import { replayWithObservers } from '#shared/review/debrief/observed-replay.ts'
import { groundTruthOf } from '#shared/review/moments/truth.ts'
import type { Self } from '#shared/missions/election/state.ts'
import { missions } from '#shared/missions/index.ts'
import type { Simulation } from '#shared/sim/simulation.ts'
import { sampleSize, seedsUpTo } from '../../../helpers/sample-sizes.ts'
import { playedRound } from './played-round.ts'

describe('leader moments', () => {
  test.each(seedsUpTo(sampleSize({ test: 2, soak: 30 })))(
    'seed %i: reported leaders and partitions match the simulation',
    seed => {
      const { recording, rounds } = playedRound('election', { seed })
      const { moments } = leaderMapWorksheet.prefillSchema.parse(leaderMapWorksheet.prefill(rounds[0]!))
      const leaderMoments = moments.filter(moment => 'old' in moment || 'leader' in moment)
      // A crash clears the node's memory, so sample just before it.
      const sampleTimesMs = leaderMoments.map(({ kind, atMs }) => (kind === 'crashed' ? atMs - 1 : atMs))
      const observed: unknown[] = []
      const onSample = (sim: Simulation): void => {
        const moment = leaderMoments[sampleTimesMs.indexOf(sim.world.nowMs)]
        const truth = groundTruthOf(sim)
        if (moment === undefined) return
        const leadership = (node: string, state = 'ok') => {
          const entry = truth.nodes.find(({ self }) => self.id === node)!
          const { memory, disk } = entry.self as Self
          return memory.role === 'leader' && entry.state === state ? { node, term: disk.term } : null
        }
        observed.push(
          'old' in moment
            ? {
                ...moment,
                old: leadership(moment.old.node),
                next: leadership(moment.next.node),
                isPartitioned: truth.link(moment.next.node, moment.old.node) !== 'open',
              }
            : { ...moment, leader: leadership(moment.leader.node, moment.kind === 'paused' ? 'paused' : 'ok') },
        )
      }
      Array.from(
        replayWithObservers(missions['election']!, recording, [{ onSample, extraSampleTimesMs: sampleTimesMs }]),
      )
      expect(observed).toEqual(leaderMoments)
      expect(leaderMoments.length).toBeGreaterThan(1)
    },
  )

  test('additional violations fill the remaining rows without displacing other kinds', () => {
    const { facts, rounds } = playedRound('election', {
      seed: 46,
      seats: [0, 1, 2, 3, 4],
      mistakePercent: 60,
      durationMs: 200_000,
    })
    const violated = new Set(facts.flatMap(fact => (fact.kind === 'violated' ? [fact.invariant] : [])))
    const { moments } = leaderMapWorksheet.prefillSchema.parse(leaderMapWorksheet.prefill(rounds[0]!))
    const invariants = moments.flatMap(moment => ('invariant' in moment ? [moment.invariant] : []))
    expect(invariants).toEqual([...violated].slice(0, invariants.length))
    expect([invariants.length > 0, invariants.length < violated.size, moments.length]).toEqual([true, true, 5])
    expect(moments.map(({ kind }) => kind)).toEqual(expect.arrayContaining(['two-leaders', 'expired']))
  })

  test('are absent from a round that ends before its first fault', () =>
    expect(leaderMapWorksheet.prefill(playedRound('election', { durationMs: 30_000 }).rounds[0]!)).toBeNull())
})

test('counts each failure mode once, and compares "other" by its text', () => {
  const row = (failureMode: Row['failureMode'], other = ''): Row => ({
    failureMode,
    other,
    symptom: '',
    observer: null,
  })
  const countModes = (...rows: Row[]) =>
    leaderMapWorksheet.evaluate(leaderMapWorksheet.examplePrefill, { rows })[0]?.actual
  expect(
    countModes(row('two-leaders'), row('two-leaders', 'left over'), row('other'), row(null), row('lost-write')),
  ).toBe(2)
  expect(countModes(row('other', 'No leader'), row('other', ' no leader '), row('other', 'full disk'))).toBe(2)
})
