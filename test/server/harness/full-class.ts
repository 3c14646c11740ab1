// A stored class with a costly roster. Adding its names through the API would take minutes.

import {
  derivePersonalToken,
  deriveKeys,
  hashDerivedKeys,
  hashSecret,
  newCode,
  newSeatToken,
  newSecret,
  newStudentId,
} from '#server/infra/secrets.ts'
import { openSqliteStore } from '#server/store/sqlite.ts'
import { nextRow, pieceOf, withSubmission } from '#server/coursework/piece.ts'
import { createClassRecord } from '#shared/classroom/class-phases.ts'
import type { Student } from '#shared/classroom/class-record.ts'
import { nameFields } from '#shared/classroom/distinct-name.ts'
import { ESTABLISHED_NAMES_MAX, LISTED_STUDENTS_MAX } from '#shared/classroom/limits.ts'
import { withMergedTokens } from '#shared/classroom/tokens.ts'
import { firstMission } from '#shared/missions/index.ts'
import { makeWorksheet } from './sheet.ts'

export const FULL_ROSTER = { typed: ESTABLISHED_NAMES_MAX, listed: LISTED_STUDENTS_MAX }
export const USUAL_ROSTER = { typed: 28, listed: 12 }

/** Normalisation makes each of these ligatures 18 characters long. */
export const COSTLY_NAME = `${'\ufdfa'.repeat(14)}a`

/** Spells a number in letters, because names that end in different numbers are never compared. */
const wordOf = (n: number): string => String(n).replace(/\d/g, digit => 'bcdfghjklm'.charAt(Number(digit)))

/** All listed students share a family name, so that a typed name with it has to be compared with each. */
export const listedPerson = (n: number) => ({ key: `u${n}@uni.example`, name: `Ana${wordOf(n)} García` })

/** The typed names take turns: costly namesakes, claims on one student, claims on many, and fits for everybody. */
function typedFields(n: number, listed: readonly Student[]): Pick<Student, 'name' | 'claims'> {
  const claimed = listed[n % 4 === 1 ? 0 : Math.floor(n / 4) % listed.length]!
  if (n % 4 === 0) return { name: n === 0 ? COSTLY_NAME : `${COSTLY_NAME} ${1 + n / 4}` }
  return n % 4 === 3 ? { name: `García A ${n % 1_000}` } : { name: `Claim ${n}`, claims: claimed.id }
}

/** Stores a class in the data directory of a running server. Everybody has handed in a worksheet. */
export async function storeFullClass(folder: string, size: typeof FULL_ROSTER) {
  const [code, secret, nowMs] = [newCode(), newSecret(), Date.now()]
  const listed = Array.from({ length: size.listed }, (_, n): Student => {
    const [id, { key, name }] = [newStudentId(), listedPerson(n)]
    const tokenHash = hashSecret(derivePersonalToken(deriveKeys(secret).coInstructor, { id }))
    return { id, tokenHash, ...nameFields(name), listKey: key, joinedBy: 'list', joinedAtMs: nowMs, isLinkUsed: false }
  })
  const seats = Array.from({ length: size.typed }, newSeatToken)
  const typed = seats.map(({ id, token }, n): Student => {
    const fields = typedFields(n, listed)
    const student = { id, tokenHash: hashSecret(token), ...fields, ...nameFields(fields.name) }
    const merged = n % 10 === 9 ? withMergedTokens(student, { ...student, id: newStudentId() }) : student
    return { ...merged, joinedBy: 'work', joinedAtMs: nowMs }
  })
  const students = [...listed, ...typed]
  const body = { ...createClassRecord(firstMission, 'Full', hashDerivedKeys(secret)), students }
  const item = { kind: 'sheet', name: 'explain', occasion: 'r0' } as const
  const content = JSON.stringify(makeWorksheet('Handed in.'))
  const store = await openSqliteStore({ folder, isShared: true })
  try {
    const created = { classId: code, createdAtMs: nowMs, instructorSecretHash: hashSecret(secret), body }
    const { ownerEpoch } = await store.createClass(created)
    const submission = { atMs: nowMs, by: 'student', found: null } as const
    const rows = students.map(({ id }) => nextRow(withSubmission(pieceOf(id, item, null), content, submission)))
    await Promise.all(rows.map(row => store.putWork(code, ownerEpoch, row, nowMs)))
  } finally {
    await store.close()
  }
  return { code, secret, typed, tokens: seats.map(({ token }) => token) }
}
