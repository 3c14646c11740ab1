import { describe, expect, test } from 'vitest'
import { isMissing } from '../../../needs.ts'
import { expectLayoutFits, SHORT_VIEWPORT, setUpApp } from '../../browser.ts'
import { optionSelector, pressUntil, waitForBoard } from '../../student/steps.ts'
import { briefStory, reviewRank } from './story.ts'

describe.skipIf(isMissing('chromium'))('truetime in a class', () => {
  const app = setUpApp('truetime', () => ({ newSeed: () => 1 }))

  test('blames the student who chooses a low timestamp, and not the one who commits after commit wait', async () => {
    const story = await briefStory(app, { missionId: 'truetime', level: 'L2', clusterSize: 3, minutes: 20 })
    const { a, b } = story
    await story.start()
    // Bo leaves all reads unanswered, so `latest` is above his last used timestamp.
    await story.play(b, 'latest')
    await waitForBoard(b, /w = \d+ has timestamp \d+ and is uncommitted/)
    await story.runToFact('timer', ({ node, name }) => node === 'B' && name === 'commit-wait')
    // The round stays slow, so that the client does not time out meanwhile.
    await pressUntil(b, '.queue-stack:enabled', optionSelector('commit'))
    await story.choose(b, 'commit')
    await waitForBoard(b, /w = (?!25|26)\d+ has timestamp \d+ and is committed/)

    // Ada lets her first write time out, so her next one begins after Bo's commit.
    await story.runToFact(
      'requested',
      ({ node, atMs, operation }) => node === 'A' && operation.kind === 'write' && atMs > 40_000,
    )
    await story.play(a, 'after-last')
    await story.play(a, 'commit')
    await story.runToFact('violated', ({ invariant }) => invariant === 'external-consistency')

    await story.end()
    expect(await reviewRank(a)).toBe('safety-violation')
    expect(await a.locator('.debrief-headline').textContent()).toContain('you chose timestamp 89')
    expect(await reviewRank(b)).not.toBe('safety-violation')
    await expectLayoutFits(a, [SHORT_VIEWPORT])
  })
})
