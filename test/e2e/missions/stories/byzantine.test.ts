import { describe, expect, test } from 'vitest'
import { isMissing } from '../../../needs.ts'
import { until } from '../../../server/harness/classroom.ts'
import { expectLayoutFits, PHONE_VIEWPORT, SHORT_VIEWPORT, setUpApp } from '../../browser.ts'
import { boardSummary, decisionOption, waitForBoard } from '../../student/steps.ts'
import { briefStory, reviewRank } from './story.ts'

describe.skipIf(isMissing('chromium'))('byzantine in a class', () => {
  // With this seed, B commands the first battle and is its traitor.
  const app = setUpApp('byzantine', () => ({ newSeed: () => 2 }))

  test('blames the lieutenant who attacks on a tie, and unmasks the commander as the winning traitor', async () => {
    const story = await briefStory(app, { missionId: 'byzantine', level: 'L2', clusterSize: 5, minutes: 20 })
    const { a: loyal, b: traitor, command } = story
    /** A battle has deadlines, so the round runs at normal speed while it waits, and slowly while students press. */
    async function runUntil(what: string, isReached: () => boolean): Promise<void> {
      await command({ kind: 'speed', speed: 1 })
      await until(what, isReached)
      await command({ kind: 'speed', speed: 0.25 })
    }
    await story.start()
    await waitForBoard(traitor, 'You are the traitor. B commands. B sends attack to A.')
    expect(await boardSummary(loyal).textContent()).not.toContain('traitor')
    await command({ kind: 'speed', speed: 0.25 })
    await command({ kind: 'resume' })

    // The suggested lies are three attacks and one retreat. Bo makes it a tie.
    await traitor.getByRole('button', { name: 'Change what you send to C' }).click()
    await waitForBoard(traitor, /B sends retreat to C\..* All retreat\./)
    await story.choose(traitor, 'betray')
    await runUntil('the order', () => story.facts('delivered').some(({ node }) => node === 'A'))
    await waitForBoard(loyal, 'B says: Attack.')
    await story.choose(loyal, 'attack')
    await runUntil('the other armies', () => story.facts('requested').length === 5)
    await loyal.locator('[data-card^="decide"]').waitFor()
    await story.choose(loyal, 'attack')
    await runUntil('the split', () => story.facts('violated').some(({ invariant }) => invariant === 'agreement'))
    await story.end()

    expect(await reviewRank(loyal)).toBe('safety-violation')
    expect(await loyal.locator('[data-panel="truth"] p').textContent()).toBe(
      'In battle 1, the commander B (Bo) was the traitor.',
    )
    expect(await reviewRank(traitor)).toBeNull()
    await loyal.getByRole('button', { name: 'Continue' }).click()
    await loyal.getByRole('heading', { name: 'Best traitor: Bo, with 1 win.' }).waitFor()
    await expectLayoutFits(loyal, [SHORT_VIEWPORT, PHONE_VIEWPORT])
    for (const name of [/three generals/, /both lie/, /Byzantine agreement/]) {
      await loyal.getByRole('button', { name: 'Continue' }).click()
      await loyal.getByRole('heading', { name }).waitFor()
    }
  })

  test('lets a student try out lies in the coach, and then counts battles', async () => {
    const page = await app.visit('/solo?mission=byzantine')
    for (const name of ['Start', 'Go']) await page.getByRole('button', { name, exact: true }).click()
    for (const id of ['attack', 'next', 'retreat', 'next', 'wait', 'next']) await decisionOption(page, id).click()
    await waitForBoard(page, /You are the traitor\..* A sends attack to B\./)
    await page.getByRole('button', { name: 'Change what you send to B' }).click()
    await waitForBoard(page, 'A sends retreat to B.')
    await decisionOption(page, 'draft').click()
    await waitForBoard(page, 'A sends attack to B.')
    await decisionOption(page, 'betray').click()
    await page.getByText('You win only if someone miscounts.').waitFor()
    await decisionOption(page, 'next').click()
    await page.getByText('battles decided').waitFor()
  })
})
