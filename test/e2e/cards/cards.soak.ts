import { describe, expect, test } from 'vitest'
import { CONCEPT_CARD_IDS } from '#shared/lesson/cards/ids.ts'
import { expectOk, joinAt, openClassAt } from '../../server/harness/classroom.ts'
import { setUpApp } from '../browser.ts'
import { continueToClosing } from '../student/steps.ts'

describe('the cards page', () => {
  const app = setUpApp('cards-page')

  test('advances with Space and arrow keys, even after a click, and shows the answer with the notes', async () => {
    const page = await app.visit('/cards#definition')
    const currentCard = () => page.locator('.concept-card').getAttribute('data-card')
    await page.getByText(`Card 1 of ${CONCEPT_CARD_IDS.length}`).waitFor()
    await page.keyboard.press('ArrowLeft')
    expect(await currentCard()).toBe('definition')
    expect(await page.getByText('The threads share memory').count()).toBe(0)
    await page.getByRole('button', { name: 'Notes' }).click()
    await page.getByText('The threads share memory').waitFor()
    await page.keyboard.press('Space')
    await expect.poll(currentCard).toBe('illusions')
    await page.keyboard.press('PageDown')
    await page.reload()
    await page.getByText('Only that no answer has reached you').waitFor()
    await page.keyboard.press('f')
    await expect
      .poll(() => page.evaluate(() => document.fullscreenElement?.textContent))
      .toMatch(/^A silent node.*for sure\?$/)
  })

  test('reports an unknown card id above the overview', async () => {
    const page = await app.visit('/cards#no-such-card')
    expect(await page.getByRole('alert').textContent()).toContain('There is no card “no-such-card”')
    expect(await page.locator('.concept-card').count()).toBe(CONCEPT_CARD_IDS.length)
  })

  test.each(['Print, or save as PDF', 'The same with notes'])('"%s" prints one page per card', async buttonName => {
    const page = await app.visit('/cards')
    await page.getByRole('button', { name: buttonName }).click()
    const pdf = (await page.pdf({ preferCSSPageSize: true })).toString('latin1')
    expect(pdf.match(/\/Type \/Page\b/g)).toHaveLength(CONCEPT_CARD_IDS.length)
  })

  test.each(['lang=en', 'lang=es&notes'])('prints a single card visibly on one page: %s', async query => {
    const page = await app.visit(`/cards?${query}#compared`)
    await page.getByRole('table').waitFor()
    await page.emulateMedia({ media: 'print' })
    expect((await page.locator('.concept-card').boundingBox())?.width).toBeGreaterThan(600)
    expect(await page.getByRole('button').count()).toBe(0)
    const pdf = (await page.pdf({ preferCSSPageSize: true })).toString('latin1')
    expect(pdf.match(/\/Type \/Page\b/g)).toHaveLength(1)
  })

  test('is linked from the glossary during a round and from the debrief', async () => {
    const { url } = app.served
    const { code, secret } = await openClassAt(url)
    const instructor = await joinAt(url, code, { role: 'instructor', secret, device: 'cards' })
    const student = await app.visit(`/play?code=${code}#name=Ada`)
    await student.getByText('You are A.').waitFor()
    await expectOk(
      instructor.command({ kind: 'set-up', missionId: 'quorum-store', level: 'L2', clusterSize: 3, minutes: 10 }),
    )
    await expectOk(instructor.command({ kind: 'brief' }))
    await expectOk(instructor.command({ kind: 'start', chaos: false }))
    await student.getByRole('button', { name: 'Rules' }).click()
    const [tab] = await Promise.all([
      student.waitForEvent('popup'),
      student.locator('.drawer').getByRole('link', { name: 'Quorums' }).first().click(),
    ])
    await tab.getByText('Five replicas. A write waits for 4.').waitFor()
    await tab.close()
    await expectOk(instructor.command({ kind: 'end' }))
    await continueToClosing(student)
    expect(await student.locator('.card-links').getByRole('link', { name: 'Quorums' }).getAttribute('href')).toBe(
      '/cards#quorum',
    )
    await instructor.leave()
  })
})
