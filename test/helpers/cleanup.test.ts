import { closeSync, existsSync, openSync } from 'node:fs'
import { join } from 'node:path'
import { setImmediate } from 'node:timers/promises'
import { describe, expect, test } from 'vitest'
import { closeLater, openCleanupScope, temporaryFolder } from './cleanup.ts'

describe('cleaning up', () => {
  test('waits for everything to close before it deletes a folder', async () => {
    const cleanUp = openCleanupScope()
    const existed: boolean[] = []
    closeLater(() => setImmediate().then(() => existed.push(existsSync(folder))))
    const folder = temporaryFolder()
    await cleanUp()
    expect([...existed, existsSync(folder)]).toEqual([true, false])
  })

  test('continues after an error, and reports it', async () => {
    const cleanUp = openCleanupScope()
    const folder = temporaryFolder()
    closeLater(() => Promise.reject(new Error('stuck')))
    await expect(cleanUp()).rejects.toThrow('stuck')
    expect(existsSync(folder)).toBe(false)
  })

  if (process.platform === 'linux')
    test('names a file that is still open', async () => {
      closeLater(() => closeSync(file))
      const cleanUp = openCleanupScope()
      const file = openSync(join(temporaryFolder(), 'netsplit.lock'), 'w')
      await expect(cleanUp()).rejects.toThrow('netsplit.lock')
    })
})
