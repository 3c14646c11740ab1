// What a student's page says about a wasteful move.

import { describe, expect, test } from 'vitest'
import { missions } from '#shared/missions/index.ts'
import { texts as playText } from '#text/play'
import { answerCorrectly, playDecisionCards } from '../../shared/missions/card-students.ts'
import { chooseOption, resumeSoloRound } from './steps.ts'
import { setUpStories } from './story.ts'

const { site, briefStory } = setUpStories()
const REMARK = '.decision-rule.is-mistake'

describe('a wasteful move', () => {
  test.each([
    ['guided', 1],
    ['unguided', 0],
  ] as const)('in a class in the %s stage gets %i remarks, which screen readers hear too', async (stage, count) => {
    const story = await briefStory({ missionId: 'quorum-store', stage, clusterSize: 5, names: ['Ada'] })
    await story.start()
    expect(await story.play(story.a, 'reply-fail')).toEqual({ wasWarned: false })
    for (const selector of [REMARK, '.decision-card [role="status"]'])
      expect(story.a.all(selector, 'reported a failure')).toHaveLength(count)
  })

  test('gets a remark in solo play, where a leader with a lease redirects a client', async () => {
    let servesAtMs: number | undefined
    const recording = playDecisionCards(missions['election']!, {
      seed: 1,
      stage: 'guided',
      isSolo: true,
      strategy(turn) {
        const answer = answerCorrectly(turn)
        if (answer?.kind === 'serve') servesAtMs ??= turn.atMs
        return answer
      },
    })
    const tab = await resumeSoloRound(site.newProfile(), recording, servesAtMs! - 1)
    await tab.find('.round-timer')
    tab.isClockHeld = true
    await tab.click('button', playText.resume)
    for (const id of ['redirect', 'B']) await chooseOption(tab, id)
    await tab.find(REMARK, 'sent a client to')
  })
})
