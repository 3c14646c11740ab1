import { describe, expect, test } from 'vitest'
import type { Recording } from '#shared/recording/format.ts'
import { replayFromCache, parseCachedFacts } from '#shared/recording/cached-facts.ts'
import { createReplayCursor } from '#shared/recording/cursor.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import { missionOf } from '#shared/missions/index.ts'
import { replay } from '../../helpers/recordings.ts'
import { recordTestRound } from '../missions/test-rounds.ts'

/** Tests the facts that are cached with a recording for readers of another version. */

const facts: Fact[] = []
const mission = missionOf({ missionId: 'election' })
const recording = recordTestRound(
  mission,
  { seed: 7, nodes: 5, durationMs: 240_000, rules: 'eager', chaos: 'default' },
  fact => facts.push(fact),
)
const older: Recording = { ...recording, header: { ...recording.header, missionVersion: 0 } }
const cachedJson = JSON.stringify(facts)
const changed = (change: (fact: Fact) => object, index = 500): string =>
  JSON.stringify(facts.map((fact, n) => (n === index ? { ...fact, ...change(fact) } : fact)))

describe("replaying another version's recording from cached facts", () => {
  test('gives the original facts, violations and digest, and sets `fromCache`', () => {
    const parsed = parseCachedFacts(cachedJson, older.header)
    const cached = replayFromCache(mission, older, null, parsed ?? [])
    const replayed = replay(recording)
    expect(cached).toMatchObject({
      version: 'other',
      fromCache: true,
      digest: replayed.digest,
      digestOk: true,
      digestsCompared: replayed.digestsCompared,
      endMs: replayed.endMs,
      closed: true,
    })
    expect(cached.facts).toEqual(replayed.facts)
    expect(cached.violations.length).toBeGreaterThan(0)
    expect(cached.violations).toEqual(replayed.violations)
  })

  test('reports a digest mismatch for altered or truncated facts', () => {
    const altered = parseCachedFacts(
      changed(fact => ({ because: [...fact.because, 0] })),
      older.header,
    )
    expect(replayFromCache(mission, older, null, altered ?? [])).toMatchObject({ digestOk: false, divergedAtFact: 0 })
    expect(replayFromCache(mission, older, null, facts.slice(0, -1)).digestOk).toBe(false)
  })

  test('derives players and crashes from the facts, without node state', () => {
    const cursor = createReplayCursor(replayFromCache(mission, older, null, facts))
    const replayed = createReplayCursor(replay(recording))
    const crash = facts.find(fact => fact.kind === 'crashed')
    expect(crash).toBeDefined()
    for (const ms of [0, 100_000, (crash?.atMs ?? 0) + 1, 240_000]) {
      const { students, up } = replayed.at(ms)
      expect(cursor.at(ms)).toEqual({ badges: [], selves: [], students, up })
    }
    expect(cursor.at((crash?.atMs ?? 0) + 1).up).toContain(false)
  })

  test.each([
    ['no JSON', '{'],
    ['no list', '{}'],
    ['a fact of an unknown kind', changed(() => ({ kind: 'earthquake' }))],
    ['a number out of order', changed(() => ({ n: 501 }))],
    ['time that runs backwards', changed(() => ({ atMs: 0 }))],
    ['a cause that comes later', changed(() => ({ before: [500] }))],
    ['a node of another cluster', changed(() => ({ node: 'F' }))],
    ['a fact without causes', changed(() => ({ because: undefined }))],
  ])('rejects %s', (_what, text) => expect(parseCachedFacts(text, older.header)).toBeNull())
})
