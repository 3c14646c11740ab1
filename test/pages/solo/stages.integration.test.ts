import { fireEvent } from '@testing-library/dom'
import { describe, expect, test } from 'vitest'
import { texts as coachText } from '#text/coach'
import { texts as retriesText } from '#text/missions/exactly-once'
import { texts as quorumText } from '#text/missions/quorum-store'
import { texts as playText } from '#text/play'
import { texts as soloText } from '#text/solo'
import { texts as stageText } from '#text/stages'
import { setUpSite } from '../harness/site.ts'
import type { Tab } from '../harness/tab.ts'
import { chooseMenuItem } from '../student/steps.ts'

async function leaveBriefing(tab: Tab): Promise<void> {
  await tab.click('button', soloText.briefing.go)
  await tab.waitFor(() => tab.all('.round-timer')[0] ?? tab.getByText(coachText.skip))
  tab.queryByText(coachText.skip)?.click()
  await tab.find('.round-timer')
}

/** Ends a round early, and goes to the last screen of its debrief. */
async function endRound(tab: Tab): Promise<void> {
  await chooseMenuItem(tab, soloText.end)
  await tab.find('.debrief-screen')
  while (tab.all('[data-step="closing"]').length === 0)
    await tab.user.click(await tab.find('.debrief-buttons .button:last-child'))
}

describe('the stages of a mission', () => {
  const site = setUpSite()

  test('give way to an optional challenge, which Start then opens', async () => {
    const tab = await site.visit('/solo?mission=replicated-log')
    await tab.click('radio', /Figure 7/)
    expect(tab.all('.solo-stages .is-chosen')).toEqual([])
    await tab.click('button', soloText.start)
    await tab.waitForText(playText.youAre({ node: 'F' }))
  })

  test('are named by role if a student alone plays two', async () => {
    const tab = await site.visit('/solo?mission=exactly-once')
    await tab.find('.solo-stages')
    expect(tab.texts('.solo-stages b')).toEqual([
      ...Object.values(retriesText.lesson.soloRounds),
      stageText.names.challenge,
    ])
  })

  test('begin at the challenge for a student who has finished the guided round', async () => {
    const tab = await site.visit('/solo?mission=cap')
    tab.window.localStorage.setItem('netsplit-played', 'cap:2::')
    await tab.reload()
    await tab.find('.solo-stages .is-chosen', stageText.names.challenge)
  })

  test('lead from the self-paced round to the challenge, whose goal is missed and then met', async () => {
    const { challenge } = stageText.names
    const tab = await site.visit('/solo?mission=quorum-store&seed=2')
    await tab.click('button', soloText.start)
    await leaveBriefing(tab)
    await endRound(tab)
    await tab.find('.debrief-buttons .button-primary', soloText.playAgain)
    await tab.click('button', soloText.nextStage({ name: challenge }))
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
    await tab.click('button', soloText.choices)
    await tab.findControl('radio', new RegExp(`${stageText.selfPaced.name}.*${challenge} ?3`))
  })
})
