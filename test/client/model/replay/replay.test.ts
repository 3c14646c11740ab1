import { describe, expect, test } from 'vitest'
import { createPlaybackClock } from '#client/model/replay/playback-clock.ts'
import { BAND_ROWS_MAX, adjacentFact, factIndexAt, factsAround, buildReplayRound } from '#client/model/replay/replay.ts'
import type { ReplayRound } from '#client/model/replay/replay.ts'
import { findReplayStart } from '#client/model/replay/replay-start.ts'
import { assignBandRows } from '#client/model/timeline-layout.ts'
import { describeDigest, replayWarnings } from '#client/model/replay/replay-text.ts'
import { recordHeadlessRound } from '#shared/recording/play-headless.ts'
import type { HeadlessOptions } from '#shared/recording/play-headless.ts'
import { REPLAY_FACTS_MAX } from '#shared/recording/format.ts'
import { missions } from '#shared/missions/index.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import { answerCarelessly, playDecisionCards } from '../../../shared/missions/card-students.ts'
import { sampleSize } from '../../../helpers/sample-sizes.ts'
import { replay } from '../../../helpers/recordings.ts'

const { election } = missions
if (election === undefined) throw new Error('the mission election is gone')

function createRound(plan: Partial<HeadlessOptions> = {}): ReplayRound {
  return runToCompletion(
    buildReplayRound(
      replay(
        recordHeadlessRound(election as NonNullable<typeof election>, {
          seed: 1,
          nodes: 5,
          durationMs: 300_000,
          rules: 'double-voter',
          chaos: 'random',
          ...plan,
        }),
      ),
    ),
  )
}

const round = createRound()
const { facts } = round.replayed

describe('fact navigation', () => {
  test('finds the last fact at or before a time', () => {
    for (let ms = 0; ms <= 300_000; ms += 1_337)
      expect(factIndexAt(facts, ms)).toBe(facts.findLastIndex(fact => fact.atMs <= ms))
    expect(factIndexAt(facts, -1)).toBe(-1)
    expect(factIndexAt([], 5)).toBe(-1)
  })

  test('steps to the adjacent fact, optionally of one node, and returns null at the ends', () => {
    expect(adjacentFact(facts, -1, 1, null)).toBe(0)
    expect(adjacentFact(facts, 0, -1, null)).toBeNull()
    expect(adjacentFact(facts, facts.length - 1, 1, null)).toBeNull()
    const next = adjacentFact(facts, 100, 1, 'C')
    expect(next).not.toBeNull()
    expect(facts[next ?? -1]?.node).toBe('C')
    expect(facts.slice(101, next ?? 0).some(fact => fact.node === 'C')).toBe(false)
  })

  test('lists the facts around the cursor in order, optionally of one node', () => {
    expect(factsAround(facts, 50, 3, 5, null)).toEqual([47, 48, 49, 50, 51, 52, 53, 54, 55])
    expect(factsAround(facts, -1, 3, 2, null)).toEqual([0, 1])
    expect(factsAround(facts, facts.length - 1, 1, 5, null)).toEqual([facts.length - 2, facts.length - 1])
    const nodeFacts = factsAround(facts, 200, 3, 5, 'B')
    expect(nodeFacts.length).toBeGreaterThanOrEqual(8)
    expect(nodeFacts.every(n => facts[n]?.node === 'B')).toBe(true)
    expect([...nodeFacts].sort((a, b) => a - b)).toEqual(nodeFacts)
  })
})

describe('buildReplayRound', () => {
  test('offers one incident for each violated invariant of stored facts', () => {
    const { incidents } = runToCompletion(buildReplayRound({ ...round.replayed, fromCache: true }))
    const invariants = new Set(round.replayed.violations.map(({ invariant }) => invariant))
    expect(incidents.map(({ violation }) => violation?.invariant)).toEqual([...invariants])
  })

  test("lists a bot's decision as a mistake if it caused a violation", () => {
    expect(round.mistakes.map(({ fact }) => fact)).toContain(round.incidents[0]!.decision.n)
  })

  test('does not list the nodes of a fault on all links', () => {
    expect(round.bands.map(({ label }) => label)).toContain('corrupt messages (all links)')
  })

  test('fits overlapping faults into few rows that still cover every faulty moment', { tags: 'slow' }, () => {
    for (let seed = 1; seed <= sampleSize({ test: 6, soak: 30 }); seed++) {
      const { bands, observer } = createRound({ seed, durationMs: 600_000 })
      expect(Math.max(0, ...assignBandRows(bands))).toBeLessThan(BAND_ROWS_MAX)
      const moments = Array.from({ length: 1_200 }, (_, n) => n * 500)
      const covered = moments.filter(ms => bands.some(band => band.fromMs <= ms && band.toMs > ms))
      expect(covered).toEqual(moments.filter(ms => observer.faultsAt(ms).length > 0))
    }
  })
})

describe('findReplayStart', () => {
  const options = { seed: 3, stage: 'guided', strategy: answerCarelessly(50), untilMs: 45_000 } as const
  const messy = runToCompletion(buildReplayRound(replay(playDecisionCards(missions['quorum-store']!, options))))
  const { incidents } = messy.evaluation!
  const best = incidents.best()!
  const { id, node, violation, decision } = incidents.best(other => other.node !== best.node)!
  test.each([
    ['', {}],
    [`#incident=${id}&node=${best.node}`, { id, ownNode: best.node }],
    [`#violation=${violation!.n}`, { id }],
    [`#cause=${violation!.n}`, { id }],
    [`#node=${node}`, { id, ownNode: node }],
    ['#incident=none&correct=7', { id: undefined, correctPress: 7 }],
    [`#incident=${decision.n + 1}`, { isUnknown: true }],
    ['#violation=0&node=Z', { isUnknown: true }],
    ['#t=999999999', { atMs: messy.endMs }],
    ['#move=1', { atMs: 1, opensAllMessages: true }],
    ['#above', { showsCluster: true }],
  ])('reads "%s"', (fragment, expected) => {
    const defaults = {
      isUnknown: false,
      ownNode: null,
      correctPress: null,
      featured: null,
      atMs: null,
      showsCluster: false,
      opensAllMessages: false,
    }
    const { incident, ...start } = findReplayStart(messy, fragment)
    expect({ ...start, id: incident?.id }).toEqual({ ...defaults, id: best.id, ...expected })
  })
})

describe('PlaybackClock', () => {
  test('plays at the set speed, holds while paused and stops at the end', () => {
    const play = createPlaybackClock(10_000)
    play.play(1_000)
    expect(play.at(3_000)).toBe(2_000)
    play.setSpeed(4, 3_000)
    expect(play.at(3_500)).toBe(4_000)
    play.pause(3_500)
    expect(play.at(9_000)).toBe(4_000)
    play.play(9_000)
    expect(play.at(99_000)).toBe(10_000)
  })

  test('restarts when played from the end', () => {
    const play = createPlaybackClock(10_000)
    play.seek(10_000, 0)
    play.play(500)
    expect(play.at(500)).toBe(0)
  })

  test('clamps a seek to the round, also during playback', () => {
    const play = createPlaybackClock(10_000)
    play.seek(-5, 0)
    expect(play.at(0)).toBe(0)
    play.play(0)
    play.seek(99_999, 1)
    expect(play.at(1)).toBe(10_000)
    play.seek(2_000, 2)
    expect(play.at(1_002)).toBe(3_000)
  })

  test('does not go back when the wall clock does', () => {
    const play = createPlaybackClock(10_000)
    play.play(5_000)
    expect(play.at(4_000)).toBe(0)
  })
})

describe('replay warnings', () => {
  const intact = {
    digest: 'ab'.repeat(8),
    digestOk: true,
    digestsCompared: 2,
    facts,
    divergedAtFact: null,
    damage: null,
    version: 'same',
    closed: true,
    fromCache: false,
    mission: round.mission,
    recording: round.replayed.recording,
  } as const
  test('are empty for an intact recording', () => {
    expect(replayWarnings(intact)).toEqual([])
    expect(describeDigest(intact)).toBe(
      `replayed to the same digest ${'ab'.repeat(8)}, ${facts.length.toLocaleString('en')} events`,
    )
  })

  test('report a replay at the fact limit as full, not as damaged', () => {
    const all = Array.from({ length: REPLAY_FACTS_MAX }, () => facts[0]!)
    expect(replayWarnings({ ...intact, facts: all, damage: 'It has more facts.', closed: false })).toEqual([
      expect.stringContaining('This round is too large to replay in full'),
    ])
  })

  test('report divergence, damage, a version mismatch and a missing end', () => {
    expect(replayWarnings({ ...intact, divergedAtFact: 4_000 })).toEqual([
      'This replay differs from the recording at event 4,000 or soon after. Do not trust what follows.',
    ])
    expect(replayWarnings({ ...intact, damage: 'Line 3 is damaged.' })[0]).toContain('Line 3 is damaged.')
    const { header } = intact.recording
    const older = {
      ...intact,
      version: 'other',
      recording: { ...intact.recording, header: { ...header, simVersion: 2, missionVersion: 1 } },
    } as const
    const versions = `(simulation 2, mission 1; this page has simulation ${header.simVersion}, mission ${header.missionVersion})`
    expect(replayWarnings({ ...older, digestsCompared: 0 })).toEqual([
      `This round was recorded by another version of Netsplit ${versions}. Its replay may produce different events.`,
    ])
    expect(replayWarnings({ ...older, fromCache: true })).toEqual([
      `This round was recorded by another version of Netsplit ${versions}, and comes out differently here. It is shown from the events that were kept with it.`,
    ])
    // All digests match to the end, so the version does not matter.
    expect(replayWarnings(older)).toEqual([])
    expect(replayWarnings({ ...older, closed: false })).toHaveLength(2)
    expect(replayWarnings({ ...intact, closed: false })[0]).toContain('not finished')
    expect(describeDigest({ ...intact, digestOk: false })).toContain('not the recorded one')
    expect(describeDigest({ ...intact, fromCache: true })).toContain('events that were kept')
    expect(describeDigest({ ...intact, digestsCompared: 0 })).toContain('none in the recording to compare with')
  })
})
