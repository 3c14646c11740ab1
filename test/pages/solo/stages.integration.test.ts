import { describe, test } from 'vitest'
import { texts as crdtText } from '#text/missions/crdt'
import { texts as soloText } from '#text/solo'
import { texts as stageText } from '#text/stages'
import { setUpSite } from '../harness/site.ts'

describe('the stages of a mission', () => {
  const site = setUpSite()

  test('begin at the final round for a student who has finished the round before it', async () => {
    const tab = await site.visit('/')
    tab.window.localStorage.setItem('netsplit-played', 'crdt:2::')
    await tab.goto('/solo?mission=crdt')
    await tab.find('h1', crdtText.positions.fiveLists.title)
    await tab.waitForText(stageText.selfPaced.briefing)
  })

  test('say beforehand that time runs in a stage that only a link opens', async () => {
    const tab = await site.visit('/solo?mission=quorum-store&stage=guided')
    await tab.waitForText(soloText.briefing.runningClock)
  })

  test('have no example as the traitor', async () => {
    const tab = await site.visit('/solo?mission=byzantine')
    await tab.click('button', soloText.briefing.go)
    await tab.waitForText('Example 1 of 3')
  })

  test('lead from a link of version 2.0 to the page of the challenge', async () => {
    const tab = await site.visit('/solo?mission=quorum-store&stage=challenge&seed=3')
    await tab.find('.challenge-run')
  })
})
