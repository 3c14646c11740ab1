import { describe, test } from 'vitest'
import type { PartialAction } from '#shared/sim/model/view/board.ts'
import { isMissing } from '../../../needs.ts'
import { expectLayoutFits, SHORT_VIEWPORT, setUpApp } from '../../browser.ts'
import { openDetails, pressOption, waitForBoard } from '../../student/steps.ts'
import { briefStory } from './story.ts'

describe.skipIf(isMissing('chromium'))('sharding in a class', () => {
  const app = setUpApp('sharding', () => ({ newSeed: () => 1 }))

  test('moves a shard from B to A, and the debrief shows what replication would have changed', async () => {
    const story = await briefStory(app, { missionId: 'sharding', level: 'L2', clusterSize: 5, minutes: 20 })
    const { a, b } = story
    await story.start()
    await story.runToOption(b, 'move-hottest')
    await pressOption(b, 'move-hottest')
    await story.choose(b, 'A')
    const move: PartialAction | undefined = story.moves().at(-1)?.action
    const shard = `shard ${Number(move?.['shardId'])}`
    await waitForBoard(b, `sent ${shard}`)
    await story.play(a, 'install-shard')
    await waitForBoard(a, new RegExp(`You own[^.]* ${shard} `))
    await story.runToFact('delivered', ({ node, body }) => node === 'B' && body.kind === 'move-ack')

    await story.end()
    await expectLayoutFits(a, [SHORT_VIEWPORT])
    for (const page of [a, b]) {
      await openDetails(page)
      await page.locator('.counterfactual', { hasText: /As played: \d+.*replicate.*: \d+/ }).waitFor()
    }
  })
})
