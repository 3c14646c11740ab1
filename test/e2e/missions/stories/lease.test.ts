import { describe, test } from 'vitest'
import { isMissing } from '../../../needs.ts'
import { setUpApp } from '../../browser.ts'
import { playUntilLeaseGranted, press } from './lease-class.ts'

describe.skipIf(isMissing('chromium'))('lease in a class', () => {
  const app = setUpApp('lease', () => ({ newSeed: () => 22 }))

  test("rejects the old holder's fencing token after the lock is granted twice", async () => {
    const { lock, worker, command, runTo } = await playUntilLeaseGranted(app)
    await command({ kind: 'halt', cluster: 0 })
    await runTo(lock, /D asks for the lock/)
    await press(lock, '1')
    // After 4 s the grant has reached D, and D's read has reached the file server.
    await runTo(lock, /D's lease expires in (3[01]|[12]?\d) s|D releases token 2/)
    await worker.getByText('You believe: the lock is yours', { exact: true }).waitFor()
    await press(worker, '1')
    await runTo(worker, /C rejects token 1: it has seen 2/)
    await command({ kind: 'end' })
    await lock.getByRole('heading', { name: /You gave D the lock\. B had it for \d+ s more\./ }).waitFor()
    await worker.getByRole('heading', { name: /D had it\.|stopped you\./ }).waitFor()
  })
})
