import { describe, test } from 'vitest'
import { isMissing } from '../../../needs.ts'
import { setUpApp } from '../../browser.ts'
import { playUntilLeaseGranted, press } from './lease-class.ts'

describe.skipIf(isMissing('chromium'))('a paused lease holder in a class', () => {
  const app = setUpApp('lease-sleeper', () => ({ newSeed: () => 1 }))

  test('writes after its lease has expired, and both debriefs say so', async () => {
    const { lock, worker, command, runTo } = await playUntilLeaseGranted(app)
    await runTo(worker, /Work done\./)
    await command({ kind: 'fault', cluster: 0, type: 'pause', params: { nodes: ['B'] }, durationMs: 35_000 })
    await runTo(worker, /By your clock the lease has expired/)
    await worker.getByText('Your memory: the lock is yours', { exact: true }).waitFor()
    await press(worker, '1')
    await runTo(worker, /C has stored your/)
    await command({ kind: 'end' })
    await worker.getByRole('heading', { name: /too late\. Nothing stopped you\./ }).waitFor()
    await lock.getByRole('heading', { name: 'You kept the lock for B. B was paused.' }).waitFor()
  })
})
