import { launch, visit } from '../../../e2e/browser.ts'
import { createTestClass, expectOk, startRound, until } from '../../../server/harness/classroom.ts'
import { assertBlocked } from '../../attack.ts'
import type { Attack } from '../../attack.ts'

export const secondWindow: Attack = {
  description: 'a student opens a second window in mid-round, for a second node',
  needsBrowser: true,
  async run({ target: { url } }) {
    const { opened, instructor } = await createTestClass(url, 0)
    const browser = await launch()
    try {
      const first = await visit(browser, `${url}/play?code=${opened.code}#name=Ana`)
      await first.getByText('meet your node').waitFor()
      const page = await first.context().newPage()
      await page.goto(`${url}/${opened.code}`)
      await startRound(instructor)
      await expectOk(instructor.command({ kind: 'pause' }))
      await page.getByRole('button', { name: 'I am somebody else' }).click()
      await page.getByRole('button', { name: 'Join the class' }).click()
      await page.getByText('already has a seat in this class').or(page.locator('.round-timer')).waitFor()
      const seated = (): number =>
        [...(instructor.lobby.clusters[0]?.seats ?? [])].filter(seat => seat.student !== '').length
      assertBlocked(seated() === 1, 'it was given a seat')
      await expectOk(instructor.command({ kind: 'shared-laptops', allowed: true }))
      await page.getByRole('button', { name: 'Try again' }).click()
      await until('the second seat', () => seated() === 2)
      await expectOk(instructor.command({ kind: 'end' }))
      return 'it was told so, and came in when the instructor allowed it'
    } finally {
      await browser.close()
    }
  },
}
