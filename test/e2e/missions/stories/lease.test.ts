import { describe, expect, test } from 'vitest'
import { isMissing } from '../../../needs.ts'
import { setUpApp } from '../../browser.ts'
import { playUntilWorkBegins } from './lease-class.ts'
import { reviewRank } from './story.ts'

describe.skipIf(isMissing('chromium'))('lease in a class', () => {
  const app = setUpApp('lease', () => ({ newSeed: () => 22 }))

  test("rejects the old holder's fencing token after the lock is granted twice", async () => {
    const { story, lock, worker } = await playUntilWorkBegins(app)
    await story.command({ kind: 'halt', cluster: 0 })
    await story.play(lock, 'grant-next')
    await story.runToFact('delivered', ({ node, body }) => node === 'D' && body.kind === 'read-reply')
    await story.play(worker, 'write')
    const rejection = await story.runToFact(
      'delivered',
      ({ node, body }) => node === 'B' && body.kind === 'stale-token',
    )
    expect(rejection.body).toMatchObject({ token: 1, fence: 2 })
    await story.end()
    expect(story.facts('violated').map(({ invariant }) => invariant)).toContain('one-holder')
    expect(await reviewRank(lock)).toBe('safety-violation')
  })
})
