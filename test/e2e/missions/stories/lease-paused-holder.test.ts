import { describe, expect, test } from 'vitest'
import { isMissing } from '../../../needs.ts'
import { setUpApp } from '../../browser.ts'
import { playUntilWorkBegins } from './lease-class.ts'
import { reviewRank } from './story.ts'

describe.skipIf(isMissing('chromium'))('a paused lease holder in a class', () => {
  const app = setUpApp('lease-sleeper', () => ({ newSeed: () => 1 }))

  test('writes after its lease has expired, and only its own debrief shows a mistake', async () => {
    const { story, lock, worker } = await playUntilWorkBegins(app)
    await story.runToOption(worker, 'write')
    await story.command({ kind: 'fault', cluster: 0, type: 'pause', params: { nodes: ['B'] }, durationMs: 35_000 })
    await story.runToFact('resumed', ({ node }) => node === 'B')
    await worker.locator('.asleep').waitFor({ state: 'detached' })
    await story.play(worker, 'write')
    await story.runToFact('delivered', ({ node, body }) => node === 'B' && body.kind === 'write-ack')
    await story.end()
    expect(await reviewRank(worker)).toMatch(/^(unsound|safety-violation)$/)
    // The free lock was granted automatically, so its student has no decision to review.
    expect(await reviewRank(lock)).toBeNull()
  })
})
