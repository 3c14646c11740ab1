import { describe, expect, test } from 'vitest'
import { PRESS_GUARD_MS } from '#client/model/student/press-guard.ts'
import { texts as playText } from '#text/play'
import { texts } from '#text/student-debrief'
import { chooseOption, passTimeCall } from './steps.ts'
import { setUpStories } from './story.ts'

const { site, briefStory } = setUpStories()

describe('the debrief in a class', () => {
  test('does not say that the node performed a press which was withdrawn after a warning', async () => {
    const story = await briefStory({ missionId: 'heartbeat', seed: 2, clusterSize: 5 })
    const { a } = story
    await story.start()
    await story.fault('partition', { side: ['C'] })
    await story.runToOption(a, 'suspect')
    await story.advance(PRESS_GUARD_MS + 1)
    await a.user.click(await a.find('[data-ready] [data-option="suspect"]'))
    await story.runToFact('acted', ({ node, rule }) => node === 'A' && rule === null)
    await story.end()
    await a.find('.debrief-headline', /you chose “Suspect .”, and stopped after the warning/)
    expect(a.texts('.debrief-headline em')).toEqual([texts.warnedCounts])
  })

  test("names a classmate's lane, but not that of a seat which a latecomer took from a bot", async () => {
    const story = await briefStory({ missionId: 'heartbeat' })
    const { a } = story
    await story.start()
    await story.advance(20_000)
    const latecomer = await site.visit(`/play?code=${story.code}#name=Cy`)
    await latecomer.find('.round-timer')
    await story.advance(10_000)
    await story.end()
    await a.click('button', texts.back)
    expect(a.texts('.lanes li b').filter(row => row.startsWith('Node'))).toEqual([
      'Node A You:',
      'Node B Bo:',
      'Node C:',
    ])
    await passTimeCall(latecomer)
    await latecomer.find('.debrief-cluster', /You were node C from 0:2\d to 0:3\d/)
  })

  test("does not repeat the cluster's screen after a question", async () => {
    const story = await briefStory({ missionId: 'heartbeat' })
    const { a } = story
    await story.start()
    await story.end()
    await story.command({ kind: 'ask', text: 'Could anybody have known?', options: ['Yes', 'No'] })
    await a.click('button', texts.inClass.showDebrief)
    expect((await a.find('.debrief-screen')).dataset['step']).toBe('review')
  })

  test('asks for the timestamp in a second try at help level L0, and judges what was typed', async () => {
    const story = await briefStory({ missionId: 'logical-clocks', level: 'L0', clusterSize: 3 })
    const { a } = story
    await story.start()
    await story.runToOption(a, 'deliver')
    await chooseOption(a, 'deliver', story)
    await a.click('button', playText.card.confirm)
    await story.runToFact('acted', ({ node, rule }) => node === 'A' && rule === null)
    await story.end({ offersTry: true })
    await a.user.click(await a.find('[data-ready] [data-option="deliver"]'))
    const box = await a.find('.stamp-input input')
    await a.user.clear(box)
    await a.user.type(box, '77')
    await a.click('button', playText.card.confirm)
    await a.find(
      '.moment-options [data-option="deliver"]',
      /Your answer: unsafe \(0 .*Second try: unsafe \(77 .*Right \(/,
    )
  })
})
