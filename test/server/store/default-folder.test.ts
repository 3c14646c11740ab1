import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { beforeEach, describe, expect, test } from 'vitest'
import { chooseDefaultFolder, describeLocalFolder } from '#server/store/location.ts'
import { temporaryFolder } from '../../helpers/cleanup.ts'

let local: string
let perUser: string

beforeEach(() => {
  const root = temporaryFolder()
  local = join(root, 'data')
  perUser = join(root, 'user')
})

function createFolderWith(folder: string, file: string): void {
  mkdirSync(folder)
  writeFileSync(join(folder, file), '')
}

describe('chooseDefaultFolder', () => {
  test('gives a clone its own folder', () => expect(chooseDefaultFolder({ local, perUser: null })).toBe(local))

  test('gives the installed command the per-user folder', () =>
    expect(chooseDefaultFolder({ local, perUser })).toBe(perUser))

  test.each(['netsplit.sqlite', 'netsplit.sqlite-wal', 'netsplit.lock'])('prefers a local folder with %s', file => {
    createFolderWith(local, file)
    createFolderWith(perUser, 'netsplit.sqlite')
    expect(chooseDefaultFolder({ local, perUser })).toBe(local)
  })

  test("ignores another program's folder of the same name", () => {
    createFolderWith(local, 'grades.csv')
    expect(chooseDefaultFolder({ local, perUser })).toBe(perUser)
  })

  test('ignores a file of the same name', () => {
    writeFileSync(local, '')
    expect(chooseDefaultFolder({ local, perUser })).toBe(perUser)
  })
})

describe('describeLocalFolder', () => {
  test('says where to move a local folder', () =>
    expect(describeLocalFolder(local, { local, perUser })).toContain(`move its files to ${perUser}.`))

  test('does not suggest a move that would overwrite other data', () => {
    createFolderWith(perUser, 'netsplit.sqlite')
    expect(describeLocalFolder(local, { local, perUser })).toBe(
      `There is other data in ${perUser}. To use that, start Netsplit in another directory.`,
    )
  })

  test('says nothing about the per-user folder', () =>
    expect(describeLocalFolder(perUser, { local, perUser })).toBeNull())
})
