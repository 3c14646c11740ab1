import { hashSecret, newCode, newSecret } from '#server/infra/secrets.ts'
import { openSqliteStore } from '#server/store/sqlite.ts'
import type { Store } from '#server/store/types.ts'
import { createClassRecord } from '#shared/classroom/class-phases.ts'
import { nameFields } from '#shared/classroom/distinct-name.ts'
import { firstMission } from '#shared/missions/index.ts'

export interface ClassKeys {
  code: string
  secret: string
}

/**
 * Stores a class whose roster already has `count` invented names. Joining with each would take a minute.
 * The last `provisionalCount` can be evicted.
 */
export async function storeRoster(store: Store, count: number, provisionalCount = 0): Promise<ClassKeys> {
  const [code, secret] = [newCode(), newSecret()]
  const students = Array.from({ length: count }, (_, n) => ({
    id: `s${n}`,
    tokenHash: '',
    ...nameFields(`Earlier ${n}`),
    ...(n >= count - provisionalCount && { isProvisional: true }),
  }))
  const body = { ...createClassRecord(firstMission, 'Full'), students }
  await store.createClass({ classId: code, createdAtMs: Date.now(), instructorSecretHash: hashSecret(secret), body })
  return { code, secret }
}

/** Like `storeRoster`, in the data directory of a running server. */
export async function storeRosterIn(folder: string, count: number, provisionalCount = 0): Promise<ClassKeys> {
  const store = await openSqliteStore({ folder, isShared: true })
  return storeRoster(store, count, provisionalCount).finally(() => store.close())
}
