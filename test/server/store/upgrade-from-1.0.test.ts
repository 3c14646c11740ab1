import { rmSync } from 'node:fs'
import { join } from 'node:path'
import { afterAll, describe } from 'vitest'
import { withDatabase } from '#server/store/sqlite-connection.ts'
import { temporaryFolder } from './folder.ts'
import { DUMP, testClassOfVersion1 } from './version-1.0/suite.ts'

let folder: string
afterAll(() => rmSync(folder, { recursive: true, force: true }))

describe('a class of version 1.0 in SQLite', () => {
  testClassOfVersion1(async () => {
    folder = temporaryFolder()
    withDatabase(join(folder, 'netsplit.sqlite'), {}, db => db.exec(DUMP))
    return { folder }
  })
})
