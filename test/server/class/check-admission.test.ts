import { describe, expect, test } from 'vitest'
import { checkAdmission, findInstructorRank } from '#server/class/attendance/admission.ts'
import type { AdmissionState } from '#server/class/attendance/admission.ts'
import { hashSecret, newSeatToken } from '#server/infra/secrets.ts'
import { createClassRecord } from '#shared/classroom/class-phases.ts'
import type { ClassRecord, Student } from '#shared/classroom/class-record.ts'
import { INSTRUCTOR_PAGES_MAX } from '#shared/classroom/limits.ts'
import { firstMission } from '#shared/missions/index.ts'
import type { JoinOptions } from '#shared/wire/messages.ts'

const [ada, merged] = [newSeatToken(), newSeatToken()]
const STUDENT: Student = {
  id: ada.id,
  name: 'Ada',
  tokenHash: hashSecret(ada.token),
  otherTokens: [{ id: merged.id, tokenHash: hashSecret(merged.token) }],
}
const RECORD: ClassRecord = {
  ...createClassRecord(firstMission, '', {
    coInstructorHash: hashSecret('co'),
    projectorHash: hashSecret('projector'),
  }),
  students: [STUDENT],
  clusters: [{ name: 'Heron', seats: [ada.id] }],
}
const BEN = { role: 'student', name: 'Ben' } as const

/** Returns the identity of a join, or the code of its refusal. */
function admit(options: JoinOptions, record: Partial<ClassRecord> = {}, state: Partial<AdmissionState> = {}) {
  const admission = checkAdmission({ ...RECORD, ...record }, hashSecret('primary'), options, {
    connectedIds: new Set(),
    devices: [],
    hasRoom: () => true,
    isConnectedElsewhere: () => false,
    ...state,
  })
  return admission.ok ? admission.who : admission.reason.code
}

describe('an instructor', () => {
  test("gets no rank from the projector's key, and none from the co-instructor's in an erased class", () => {
    const ranksIn = (record: ClassRecord | null) =>
      ['primary', 'co', 'projector'].map(key => findInstructorRank(record, hashSecret('primary'), key))
    expect([RECORD, null].map(ranksIn)).toEqual([
      ['primary', 'co', null],
      ['primary', null, null],
    ])
  })

  test.each([
    ['cannot add one', 'primary', 'new', 'too-many-instructor-pages'],
    ['can replace one', 'primary', 'd0', { role: 'instructor', rank: 'primary', device: 'd0' }],
    [
      'shares neither the limit nor a device with a co-instructor',
      'co',
      'd0',
      { role: 'instructor', rank: 'co', device: 'co-d0' },
    ],
  ])('with the maximum number of pages %s', (_title, secret, device, outcome) => {
    const devices = Array.from({ length: INSTRUCTOR_PAGES_MAX }, (_, n) => `d${n}`)
    expect(admit({ role: 'instructor', secret, device }, {}, { devices })).toEqual(outcome)
  })
})

describe('a token', () => {
  const ADA = { role: 'student', id: ada.id }
  const outcomesFor = (student: Student) =>
    [ada.token, merged.token, `${ada.token}x`].map(token =>
      admit({ ...BEN, token }, { students: [student] }, { hasRoom: () => false }),
    )

  test('of a merged record signs in a typed name, even in a full class', () => {
    expect(outcomesFor(STUDENT)).toEqual([ADA, ADA, 'unknown-token'])
  })

  test('signs in a listed student only if it is their personal link', () => {
    expect(outcomesFor({ ...STUDENT, listKey: 'ada' })).toEqual([ADA, 'seat-merged', 'seat-link-replaced'])
  })

  test('takes the seat from another tab, except in an automatic reconnect', () => {
    const join = { ...BEN, token: ada.token }
    const reconnect = { ...join, isReconnect: true } as const
    const elsewhere = { isConnectedElsewhere: () => true }
    expect([admit(join, {}, elsewhere), admit(reconnect), admit(reconnect, {}, elsewhere)]).toEqual([
      ADA,
      ADA,
      'seat-replaced',
    ])
  })
})

describe('a newcomer', () => {
  const NEWCOMER = { role: 'newcomer', name: 'Ben' }

  test.each<[Partial<ClassRecord>, boolean, unknown]>([
    [{ phase: 'briefing' }, false, 'already-seated'],
    [{ phase: 'round' }, false, 'already-seated'],
    [{ phase: 'lobby' }, true, 'already-seated'],
    [{ phase: 'debrief' }, false, NEWCOMER],
    [{ phase: 'round', clusters: [] }, false, NEWCOMER],
    [{ phase: 'round', sharedLaptops: true }, true, NEWCOMER],
  ])(
    "in another student's browser, with %j and that student connected (%s), gets %j",
    (record, isConnected, outcome) => {
      expect(admit({ ...BEN, existingToken: ada.token }, record, { isConnectedElsewhere: () => isConnected })).toEqual(
        outcome,
      )
    },
  )

  test('is asked about a namesake only if that student is absent', () => {
    expect(
      [[], [ada.id]].map(ids => admit({ ...BEN, name: 'Ada', namesake: 'ask' }, {}, { connectedIds: new Set(ids) })),
    ).toEqual(['name-of-absent-student', { ...NEWCOMER, name: 'Ada' }])
  })

  test('is refused by a full or a closed class', () => {
    expect([admit(BEN, {}, { hasRoom: () => false }), admit(BEN, { phase: 'closed' })]).toEqual([
      'no-free-seat',
      'class-ended',
    ])
  })
})
