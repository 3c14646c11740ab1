import { join } from 'node:path'
import { describe } from 'vitest'
import { withDatabase } from '#server/store/sqlite-connection.ts'
import { DUMP, testClassOfVersion1 } from './version-1.0/suite.ts'
import { temporaryFolder } from '../../helpers/cleanup.ts'

describe('a class of version 1.0 in SQLite', { tags: 'slow' }, () => {
  testClassOfVersion1(async () => {
    const folder = temporaryFolder()
    withDatabase(join(folder, 'netsplit.sqlite'), {}, db => db.exec(DUMP))
    return { folder }
  })
})
