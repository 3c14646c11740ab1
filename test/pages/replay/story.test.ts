import { describe, test } from 'vitest'
import { missions } from '#shared/missions/index.ts'
import { encodeRecording } from '#shared/recording/format.ts'
import { analyse, sampleRound } from '../../shared/story/samples.ts'
import { setUpSite } from '../harness/site.ts'

describe("a replay's story", () => {
  const site = setUpSite()

  test('leads through its steps with Space alone', async () => {
    const mission = missions['quorum-store']!
    const recording = sampleRound(mission, 2, 'violation')
    const { story } = analyse(mission, recording)
    const tab = await site.visit('/replay')
    await tab.user.upload(await tab.find('input[type="file"]'), new File([encodeRecording(recording)], 'round.jsonl'))
    await tab.find('.replay-story[aria-busy="false"]')
    for (const [index, { sentence }] of story.steps.entries()) {
      if (index > 0) await tab.press(' ')
      await tab.find('.story-step-sentence', sentence)
    }
  })
})
