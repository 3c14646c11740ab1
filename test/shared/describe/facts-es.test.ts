import { expect, test } from 'vitest'
import { describeFact } from '#shared/describe/facts.ts'
import { headlessRoundSettings, recordInputs } from '#shared/recording/play-headless.ts'
import { createReplayCursor } from '#shared/recording/cursor.ts'
import { missions } from '#shared/missions/index.ts'
import { inLanguage } from '../../helpers/in-language.ts'
import { spanishMissions } from '../missions/spanish-missions.ts'
import { FACT_KINDS } from '#shared/sim/model/facts.ts'
import type { Fact, FactKind, FactOf } from '#shared/sim/model/facts.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { findEnglishWord, extractInterpolatedValues } from '../../helpers/english.ts'
import { actionRefusalSamples, faultRefusalSamples } from './refusal-samples.ts'
import { replay } from '../../helpers/recordings.ts'
import { INTERCEPT_MODES } from '#shared/sim/model/inputs.ts'

/** Returns the mission without its own descriptions, so that only the generic text is used. */
function withGenericText(mission: Mission): Mission {
  const view = { ...mission.view, describeFact: () => null, describeOperation: () => 'x' }
  return { ...mission, view: { ...view, describeComplaint: () => 'x.', describeReply: () => 'x 7' } }
}
const english = withGenericText(missions['election']!)
const spanish = withGenericText(spanishMissions['election']!)

type OwnFields<K extends FactKind> = K extends FactKind
  ? Omit<FactOf<K>, 'kind' | 'n' | 'atMs' | 'before' | 'because' | 'node'> & {
      node?: string | null
      because?: number[]
    }
  : never
const request = { request: 'r', client: 2, operation: { kind: 'x', id: 1004 }, deadlineAtMs: 9 }
const packet = { message: 'm', from: 'C', to: 'D', copy: 0 }
const complaint = { code: 'x', values: {} }
const act = { action: { kind: 'x' }, message: null, request: null, rule: null }
const lossy = { fault: 'f', type: 'loss', nodes: [], links: [], params: { from: ['B'], to: ['C', 'D'], share: 35 } }

/** Sample facts of every kind, in every variant that has its own text. A missing kind is a compile error. */
const samples = {
  asked: [{ ...request, to: 'B' }],
  requested: [
    { ...request, local: 1, hop: 0 },
    { ...request, local: 1, hop: 1 },
    { ...request, local: 1, hop: 0, because: [3] },
  ],
  unreachable: [{ request: 'r', client: 2, to: 'B' }],
  sent: [{ message: 'm', to: 'C', body: { kind: 'BEAT' }, arrivals: [] }],
  delivered: [
    { message: 'm', from: 'C', body: { kind: 'BEAT' }, inboxNumber: 1, copy: 0 },
    { message: 'm', from: 'C', body: { kind: 'BEAT' }, inboxNumber: 1, copy: 1 },
  ],
  lost: (['loss', 'cut', 'crashed', 'corrupted', 'rate', 'overflow', 'adversary'] as const).map(reason => ({
    ...packet,
    reason,
  })),
  held: (['hold', 'rate', 'overtaken', 'adversary'] as const).map(why => ({ ...packet, why })),
  complained: [{ request: 'r', client: 2, complaint, invariant: null, nodes: ['B'], wasServed: true }],
  'complaint-received': [{ complaint, wasServedHere: true }],
  released: [{ ...packet, inMs: 5 }],
  caught: INTERCEPT_MODES.map(how => ({ ...packet, how, inMs: 5 })),
  acted: [act],
  chosen: [{ by: 'C', values: { x: 3, y: 2 } }],
  refused: actionRefusalSamples.map(reason => ({ action: { kind: 'x' }, reason })),
  stored: [{ disk: {} }],
  timer: [{ name: 'x', dueMs: 1 }],
  replied: [{ request: 'r', client: 2, local: 1, reply: { kind: 'x' }, tookMs: 3_200 }],
  redirected: [{ request: 'r', client: 2, local: 1, to: 'C' }],
  expired: [
    { request: 'r', client: 2, local: 1 },
    { request: 'r', client: 2, local: null, node: null },
  ],
  'clock-changed': [
    [4_500, 0],
    [-4_500, 0],
    [0, 50_000],
    [0, -50_000],
    [0, 0],
  ].map(([byMs = 0, driftPpm = 0]) => ({ byMs, driftPpm, offsetMs: 0 })),
  crashed: [{ lostWrite: false }, { lostWrite: true }],
  restarted: [{}],
  paused: [{}],
  resumed: [
    { heldCount: 1, pausedMs: 2_500 },
    { heldCount: 7, pausedMs: 2_500 },
  ],
  'fault-started': [
    { ...lossy, endsAtMs: null },
    { ...lossy, endsAtMs: null, type: 'x' },
  ],
  'fault-ended': [
    { fault: 'f', type: 'loss', healed: true },
    { fault: 'f', type: 'loss', healed: false },
  ],
  'fault-extended': [90_000, null].map(endsAtMs => ({ fault: 'f', type: 'loss', endsAtMs })),
  'fault-toggled': [
    { ...lossy, phase: 1 },
    { ...lossy, phase: 2 },
  ],
  'fault-refused': faultRefusalSamples.map(reason => ({ fault: 'f', reason })),
  'seat-changed': [{ playedBy: 'bot' }, { playedBy: 'student' }],
  'level-changed': [{ level: 'L2' }],
  'secret-roles': [{ period: 2, roles: { B: 'espía' } }],
  violated: [
    { invariant: 'one-vote', key: 'k', severity: 'severe', values: { node: 'B', first: 'C', second: 'D', term: 4 } },
    { invariant: 'x', key: 'k', severity: 'severe', values: {} },
    ...[['B'], ['B', 'C'], ['B', 'C', 'D']].map(voters => ({
      invariant: 'quorum-to-lead',
      key: 'k',
      severity: 'severe' as const,
      values: { node: 'B', term: 4, count: voters.length, nodes: 9, majority: 5, voters },
    })),
  ],
  ended: [{ node: null }],
} satisfies { [K in FactKind]: readonly OwnFields<K>[] }

const facts = FACT_KINDS.flatMap(kind =>
  samples[kind].map(
    (own): Fact => ({ n: 1, atMs: 1, node: 'B', before: [], because: [], kind, ...own }) as unknown as Fact,
  ),
)

test.each(facts.map((fact): [string, Fact] => [describeFact(fact, english), fact]))(
  'in Spanish: %s',
  (englishText, fact) => {
    const spanishText = inLanguage('es', () => describeFact(fact, spanish))
    expect(spanishText).not.toBe(englishText)
    expect(spanishText).toMatch(/^[A-ZÁÉÍÓÚ].*\.$/)
    expect(findEnglishWord(spanishText)).toBeNull()
    expect(spanishText).not.toMatch(/undefined|null|NaN|\[object/)
    expect(extractInterpolatedValues(spanishText)).toEqual(extractInterpolatedValues(englishText))
  },
)

test('describing a recording in Spanish changes neither the recording nor its facts and digest', () => {
  const mission = missions['election']!
  const own = spanishMissions['election']!
  const settings = headlessRoundSettings(mission, {
    seed: 3,
    nodes: 5,
    durationMs: 60_000,
    rules: 'good',
    chaos: 'none',
  })
  const recording = recordInputs(mission, 3, settings, [
    { kind: 'seat', atMs: 0, seat: 1, playedBy: 'student' },
    { kind: 'act', atMs: 500, seat: 1, action: { kind: 'resend-request-vote' } },
    { kind: 'fault', atMs: 900, id: 'f', type: 'bridge', params: { bridge: 'B', side: ['B'] }, durationMs: 1_000 },
    { kind: 'end', atMs: 60_000 },
  ])
  const text = JSON.stringify(recording)
  const replayed = replay(recording)
  const factsJson = JSON.stringify(replayed.facts)
  const sentences = replayed.facts.map(fact => inLanguage('es', () => describeFact(fact, own)))
  const badges = createReplayCursor({ ...replayed, mission: own }).at(30_000).badges
  expect(
    sentences.filter(
      sentence => sentence.includes('Solo un candidato') || sentence.includes('El puente no puede estar'),
    ),
  ).toHaveLength(2)
  expect(badges).toEqual(createReplayCursor(replayed).at(30_000).badges)
  expect([JSON.stringify(recording), JSON.stringify(replayed.facts)]).toEqual([text, factsJson])
  expect(factsJson).toContain('{"code":"not-candidate"}')
  expect(replay(recording)).toMatchObject({ digestOk: true, digest: replayed.digest })
})
