// A small database as schema version 6 stored it, and the same values with the current names. The typed text contains
// the old names on purpose: a migration must leave it alone.

import { expect } from 'vitest'
import { hashSecret } from '#server/infra/secrets.ts'
import { migrationsFrom } from '#server/store/migrations.ts'
import type { Store } from '#server/store/types.ts'

export const CODE = 'K7QX2M'
export const KEYS = { instructor: 'i'.repeat(32), coInstructor: 'c'.repeat(32), projector: 'p'.repeat(32) }
export const STUDENT = 'a1b2c3d4'
export const RECORDING_ID = 'R'.repeat(22)
const TYPED = '{"scenario":"customer","claim":"breach","setUp":"ñ"}'

const plan = { format: 'netsplit-plan/1', title: TYPED, seed: null }
const halt = { do: 'halt', atMs: 0 }
export const oldPlan = { ...plan, scenario: 'election', steps: [{ ...halt, when: { kind: 'breach', claim: null } }] }
export const newPlan = {
  ...plan,
  missionId: 'election',
  steps: [{ ...halt, when: { kind: 'violation', invariant: null } }],
}

const session = {
  format: 'netsplit-session/1',
  ready: 'lesson',
  title: TYPED,
  steps: [{ kind: 'play', minutes: 5, cues: [{ kind: 'round', minutes: 5 }] }],
}
export const oldSession = { ...session, mission: { scenario: 'election', level: 'L2', sameLuck: true, faults: 'none' } }
export const newSession = {
  ...session,
  mission: { missionId: 'election', level: 'L2', faults: 'none' },
}

const oldSetup = { scenario: 'election', level: 'L2', clusterSize: 3, sameLuck: true }
const newSetup = { missionId: 'election', level: 'L2', clusterSize: 3, sameSeed: true }
const playedBy = ['student', 'bot', 'bot']
const playing = {
  round: 1,
  durationMs: 60_000,
  chaos: true,
  clusters: [{ recordingId: RECORDING_ID, seed: 7, name: 'Heron', playedBy }],
}
const seating = { round: 1, clusters: [[STUDENT, null, null]] }
const progress = {
  at: { step: 0, cue: 0 },
  beganMs: 1,
  sinceMs: 1,
  shortened: [],
  played: [],
  seen: { round: 1, isPlaying: true },
}
const record = {
  version: 1,
  title: TYPED,
  phase: 'round',
  round: 1,
  students: [{ id: STUDENT, name: 'scenario', tokenHash: hashSecret('token') }],
  clusters: [{ name: 'Heron', seats: [STUDENT, null, null] }],
  applied: [],
}
const oldRecord = {
  ...record,
  setUp: oldSetup,
  plan: oldPlan,
  playing: { ...playing, setUp: oldSetup, plan: oldPlan },
  keys: { coHash: hashSecret(KEYS.coInstructor), wallHash: hashSecret(KEYS.projector) },
  seatings: [{ ...seating, turns: { scenario: 'election', seats: [0] } }],
  shown: { slide: { kind: 'demo', scenario: 'election' }, sinceMs: 1, isBlanked: false },
  session: { ...progress, plan: oldSession },
}
const newRecord = {
  ...record,
  setup: newSetup,
  plan: newPlan,
  playing: { ...playing, setup: newSetup, plan: newPlan },
  keys: { coInstructorHash: hashSecret(KEYS.coInstructor), projectorHash: hashSecret(KEYS.projector) },
  seatings: [{ ...seating, turns: { missionId: 'election', seats: [0] } }],
  shown: { slide: { kind: 'demo', missionId: 'election' }, sinceMs: 1, isBlanked: false },
  session: { ...progress, plan: newSession },
}

export const oldHeader = {
  format: 'netsplit-recording/1',
  simVersion: 6,
  scenario: 'election',
  scenarioVersion: 1,
  seed: 7,
  settings: { nodes: 3, level: 'L2', playedBy, customers: true, durationMs: 60_000 },
  nodes: ['A', 'B', 'C'],
  cluster: 'Heron',
  round: 1,
}

const worksheet = (sheet: string, [oldGiven, newGiven]: object[], [oldAnswers, newAnswers]: object[] = [{}, {}]) => ({
  sheet,
  before: { sheet, from: null, given: oldGiven, answers: oldAnswers },
  after: { sheet, from: null, given: newGiven, answers: newAnswers },
})
const essay = { question: 'weaken', text: TYPED }
/** A complete worksheet. The others have only the fields that were renamed. */
export const reflection = worksheet(
  'reflection',
  [
    { atMs: 1, node: 'A', what: { kind: 'breach', mission: 'election', claim: 'x' }, was: 'paused', heard: [] },
    {
      atMs: 1,
      node: 'A',
      incident: { kind: 'violation', mission: 'election', invariant: 'x' },
      nodeState: 'paused',
      lastHeard: [],
    },
  ],
  [essay, essay],
)
export const worksheets = [
  reflection,
  worksheet('detector', [{ beatsAtMs: [1] }, { heartbeatTimesMs: [1] }]),
  worksheet('explain', [{ cut: { atMs: 1 } }, { partition: { atMs: 1 } }]),
  worksheet('time-budget', [{ steps: [{ packet: { letter: 'V' } }] }, { steps: [{ packet: { glyph: 'V' } }] }]),
  worksheet(
    'stamps',
    [{ stampedAtMs: [1] }, { createdAtMs: [1] }],
    [
      { stamps: [], note: TYPED },
      { timestamps: [], note: TYPED },
    ],
  ),
  worksheet(
    'leader-map',
    [
      { moments: [{ kind: 'breached', claim: 'x' }, { isCut: true }] },
      { moments: [{ kind: 'violated', invariant: 'x' }, { isPartitioned: true }] },
    ],
    [
      { rows: [{ what: 'other', sign: 'customer', seenBy: 'customer' }] },
      { rows: [{ failureMode: 'other', symptom: 'customer', observer: 'client' }] },
    ],
  ),
  worksheet(
    'partition-table',
    [
      { states: [{ read: 1, write: 2, about: { by: 'A' }, other: { by: 'B' } }] },
      { states: [{ readQuorum: 1, writeQuorum: 2, subject: { coordinator: 'A' }, other: { coordinator: 'B' } }] },
    ],
    [{ rows: [{ mark: 'safe', how: TYPED }] }, { rows: [{ verdict: 'safe', explanation: TYPED }] }],
  ),
]

const headOf = (sheet: string): string =>
  JSON.stringify({
    item: { kind: 'sheet', name: sheet, occasion: 'r1' },
    revision: 2,
    hasDraft: true,
    handed: { n: 1, atMs: 1, firstAtMs: 1, by: 'student', found: null },
    mark: { level: 'target', line: TYPED, of: 1, atMs: 2 },
    last: null,
  })

/** Returns the size of a row whose draft and submission are both `work`, without the constant overhead. */
const bytesOf = (work: object): number => 2 * Buffer.byteLength(JSON.stringify(work))

/** The statements that create the tables, in SQLite's dialect. */
export const TABLES = migrationsFrom(0).slice(0, 6).join(';')

const json = (value: object): string => `'${JSON.stringify(value)}'`

/** The statements that fill the tables: a class in the middle of a round, and a class whose record was erased. */
export const ROWS = [
  `INSERT INTO classes (class_id, created_at_ms, host_secret_hash, body, owner_epoch, closed_at_ms) VALUES
    ('${CODE}', ${Date.now()}, '${hashSecret(KEYS.instructor)}', ${json(oldRecord)}, 1, NULL),
    ('ERASED', ${Date.now()}, 'hash', 'null', 1, ${Date.now()})`,
  `INSERT INTO recordings VALUES ('${RECORDING_ID}', '${CODE}', 1, 0, ${json(oldHeader)}, NULL)`,
  `INSERT INTO records VALUES ('${CODE}', 1, 1, 0, NULL, NULL, ${json({ t: 'watermark', toMs: 3_000 })})`,
  ...worksheets.map(
    ({ sheet, before }) => `INSERT INTO work VALUES
      ('${CODE}', '${STUDENT}', '${sheet}', 2, ${bytesOf(before)}, 1, '${headOf(sheet)}', ${json(before)}, ${json(before)})`,
  ),
].join(';')

/** Checks that a store that was opened on `ROWS` has the current names, and that nothing else has changed. */
export async function expectMigrated(store: Store): Promise<void> {
  expect((await store.readClass(CODE))?.body).toEqual(newRecord)
  expect((await store.readClass('ERASED'))?.body).toBeNull()
  expect((await store.readRecording(RECORDING_ID))?.header).toEqual(oldHeader)
  for (const { sheet, after } of worksheets) {
    const text = JSON.stringify(after)
    expect(await store.readWork(CODE, STUDENT, sheet)).toMatchObject({
      version: 2,
      bytes: bytesOf(after),
      head: headOf(sheet),
      draft: text,
      content: text,
    })
  }
}
