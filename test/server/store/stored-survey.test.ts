import { join } from 'node:path'
import { expect, test } from 'vitest'
import { createBackup, restoreBackup } from '#server/store/backup/backup.ts'
import { openSqliteStore } from '#server/store/sqlite.ts'
import { createClassRecord } from '#shared/classroom/class-phases.ts'
import { firstMission } from '#shared/missions/index.ts'
import { closeLater, temporaryFolder } from '../../helpers/cleanup.ts'
import { CODE, createTestSession, FakeConnection } from '../harness/session.ts'

async function openStore(folder: string) {
  const store = await openSqliteStore({ folder })
  closeLater(() => store.close())
  return store
}

test('the survey totals of version 1.1 survive changes to their class, a backup and a restore', async () => {
  const survey = { before: { open: true, receipts: ['3q2-7wAAAAAAAAAA'], sums: [[0, 0, 1, 0, 0]] } }
  const [folder, restoredFolder] = [temporaryFolder(), temporaryFolder()]
  const record = { ...createClassRecord(firstMission, 'Thursday group'), survey }
  const session = await createTestSession({ store: await openStore(folder), record })
  const instructor = await FakeConnection.instructor(session)
  await FakeConnection.student(session, 'Ana')
  await instructor.command({ kind: 'brief' })
  await instructor.command({ kind: 'close' })
  await session.dispose()

  const backup = join(temporaryFolder(), 'backup')
  await createBackup({ folder }, backup)
  await restoreBackup({ folder: restoredFolder }, backup, false)
  const restored = await openStore(restoredFolder)
  expect((await restored.readClass(CODE))?.body).toMatchObject({ phase: 'closed', survey })
})
