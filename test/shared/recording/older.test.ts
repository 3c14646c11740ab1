import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { loadRecordingById } from '#client/pages/replay/load.ts'
import type { LoadState } from '#client/pages/replay/load.ts'
import { runReplay } from '#server/cli/commands/replay.ts'
import { describeFact } from '#shared/describe/facts.ts'
import { describeFact as enEspanol } from '#shared/describe/facts-es.ts'
import { replayFromCache, parseCachedFacts } from '#shared/recording/cached-facts.ts'
import { isVerified, missionOf, parseRecording, replay } from '#shared/recording/replay.ts'
import type { ReplayResult } from '#shared/recording/replay.ts'
import type { Recording } from '#shared/recording/format.ts'
import { missions } from '#shared/missions/index.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { spanishMissions } from '../missions/spanish-missions.ts'
import { eager, cachedFactsInSpanish, refusedInSpanish } from './simulation-5/index.ts'

/** Tests recordings that simulation version 5 produced. */

function parseVersion5(text: string): Recording {
  const parsed = parseRecording(text)
  if (!parsed.ok) throw new Error(parsed.error)
  expect(parsed.damage).toBeNull()
  expect(parsed.recording.header.simVersion).toBe(5)
  return parsed.recording
}

/** Returns the description of each refusal in both languages. */
const refusalsIn = ({ facts, recording: { header } }: Pick<ReplayResult, 'facts' | 'recording'>): [string, string][] =>
  facts
    .filter(({ kind }) => kind === 'refused' || kind === 'fault-refused')
    .map(fact => [describeFact(fact, missionOf(header)), enEspanol(fact, spanishMissions[header.scenario]!)])

/** The mission as it was then, so that only the simulation differs: other clients, and no short first timeout. */
const election = missions['election'] as Mission
const electionVersion5: Mission = {
  ...election,
  workload: { ...election.workload, clientCount: nodes => nodes >> 1, stickyPercent: 50 },
  protocol: {
    ...election.protocol,
    initialState(...args) {
      const { disk, memory } = election.protocol.initialState(...args)
      return { disk, memory: { ...memory, firstTimeoutMs: null } }
    },
  },
}

beforeEach(() => {
  Object.assign(missions, { election: electionVersion5 })
})
afterEach(() => {
  Object.assign(missions, { election })
  vi.unstubAllGlobals()
})

test('an old recording is not verified if its mission has changed since', () => {
  Object.assign(missions, { election })
  expect(isVerified(replay(parseVersion5(eager)))).toBe(false)
})

test('an old recording without refusals replays to the same digest', () => {
  const replayed = replay(parseVersion5(eager))
  expect(replayed.version).toBe('other')
  expect(isVerified(replayed)).toBe(true)
  expect(replayed.violations.length).toBeGreaterThan(0)
})

test('old refusals are translated in a new replay, and shown as stored from cached facts', () => {
  const recording = parseVersion5(refusedInSpanish)
  const replayed = replay(recording)
  // The events are the same. The digest differs only because refusals used to be stored as text.
  expect(replayed).toMatchObject({ version: 'other', digestOk: false, closed: true, damage: null })
  expect(refusalsIn(replayed)).toEqual([
    [
      'B attempts an invalid action. Only a candidate can request votes.',
      'B intenta una acción no permitida. Solo un candidato puede pedir votos.',
    ],
    [
      'A fault was refused. The bridge cannot be on either side.',
      'Se rechazó un fallo. El puente no puede estar en ninguno de los lados.',
    ],
    [
      'B attempts an invalid action. That message is gone.',
      'B intenta una acción no permitida. Ese mensaje ya no está.',
    ],
  ])
  const cachedFacts = parseCachedFacts(cachedFactsInSpanish, recording.header)
  const cached = replayFromCache(recording, null, cachedFacts ?? [])
  expect(isVerified(cached)).toBe(true)
  expect(cached.facts.map(({ kind, atMs }) => [kind, atMs])).toEqual(
    replayed.facts.map(({ kind, atMs }) => [kind, atMs]),
  )
  expect(refusalsIn(cached)[0]).toEqual([
    'B attempts an invalid action. No te presentas, así que no hay voto que pedir.',
    'B intenta una acción no permitida. No te presentas, así que no hay voto que pedir.',
  ])
  for (const fact of cached.facts) expect(describeFact(fact, missionOf(recording.header))).toMatch(/\.$/)
})

test("the replay page uses the server's cached facts, and simulates if there are none", async () => {
  const load = async (facts: string | null): Promise<LoadState> => {
    vi.stubGlobal('fetch', async (url: string) =>
      url.endsWith('/facts')
        ? new Response(facts, { status: facts === null ? 404 : 200 })
        : new Response(refusedInSpanish),
    )
    const states: LoadState[] = []
    await loadRecordingById('x', state => states.push(state), new AbortController().signal)
    return states.at(-1)!
  }
  expect(await load(cachedFactsInSpanish)).toMatchObject({
    state: 'ready',
    round: { replayed: { fromCache: true, digestOk: true } },
  })
  expect(await load(null)).toMatchObject({ state: 'ready', round: { replayed: { fromCache: false, damage: null } } })
})

test('`netsplit replay` replays an old recording and prints its version', () => {
  const folder = mkdtempSync(join(tmpdir(), 'netsplit-older-'))
  try {
    const outputs = [eager, refusedInSpanish].map((text, index) => {
      const file = join(folder, `${index}.jsonl`)
      writeFileSync(file, text)
      return runReplay([file]).lines.join('\n')
    })
    for (const output of outputs) expect(output).toContain('Recorded with simulation 5')
    expect(outputs[0]).toContain('Replayed to the same digest')
    expect(outputs[1]).toContain('253 facts')
  } finally {
    rmSync(folder, { recursive: true })
  }
})
