import { fireEvent } from '@testing-library/dom'
import { describe, test } from 'vitest'
import { texts as coachText } from '#text/coach'
import { texts as crdtText } from '#text/missions/crdt'
import { texts as quorumText } from '#text/missions/quorum-store'
import { texts as playText } from '#text/play'
import { texts as soloText } from '#text/solo'
import { texts as stageText } from '#text/stages'
import { setUpSite } from '../harness/site.ts'
import type { Tab } from '../harness/tab.ts'

async function leaveBriefing(tab: Tab): Promise<void> {
  await tab.click('button', soloText.briefing.go)
  await tab.waitFor(() => tab.all('.round-timer')[0] ?? tab.getByText(coachText.skip))
  tab.queryByText(coachText.skip)?.click()
  await tab.find('.round-timer')
}

describe('the stages of a mission', () => {
  const site = setUpSite()

  test('begin at the final round for a student who has finished the round before it', async () => {
    const tab = await site.visit('/')
    tab.window.localStorage.setItem('netsplit-played', 'crdt:2::')
    await tab.goto('/solo?mission=crdt')
    await tab.find('h1', crdtText.positions.fiveLists.title)
    await tab.waitForText(stageText.selfPaced.briefing)
  })

  test('end with the challenge, whose goal is missed and then met', async () => {
    const tab = await site.visit('/solo?mission=quorum-store&stage=challenge&seed=3')
    await tab.findByRole('list', { name: stageText.goal })
    await leaveBriefing(tab)

    await tab.click('button', stageText.run)
    await tab.waitForText(`${stageText.violations} 0`)
    await tab.click('button', playText.skipToEnd)
    await tab.find('.debrief-screen')
    await tab.findControl('heading', stageText.missed)
    await tab.find('details:not([open])', quorumText.challenge.explanation)

    await tab.click('button', stageText.tryAgain)
    fireEvent.input(await tab.find('.dials input'), { target: { value: 4 } })
    fireEvent.change(await tab.find('.dials input'))
    fireEvent.input(tab.all('.dials input').at(-1)!, { target: { value: 2 } })
    fireEvent.change(tab.all('.dials input').at(-1)!)
    for (const name of [stageText.run, playText.skipToEnd]) await tab.click('button', name)
    await tab.find('.debrief-screen')
    await tab.findControl('heading', stageText.met)
    await tab.user.click(await tab.find('.topbar-right a'))
    await tab.find('a[href$="challenge"] .stars[aria-label^="3 "]')
  })
})
