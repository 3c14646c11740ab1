import { launch, visit } from '../../../e2e/browser.ts'
import { classOf, done, startRound, until } from '../../../server/harness/classroom.ts'
import { foiled } from '../../attack.ts'
import type { Attack } from '../../attack.ts'

export const secondWindow: Attack = {
  tried: 'a student opens a second window in mid-round, for a second node',
  browser: true,
  async run({ victim: { url } }) {
    const { opened, instructor } = await classOf(url, 0)
    const browser = await launch()
    try {
      const first = await visit(browser, `${url}/play?code=${opened.code}#name=Ana`)
      await first.waitForURL(/seat=/)
      const page = await first.context().newPage()
      await page.goto(`${url}/${opened.code}`)
      await startRound(instructor)
      await done(instructor.command({ kind: 'pause' }))
      await page.getByRole('button', { name: 'I am somebody else' }).click()
      await page.getByRole('button', { name: 'Join the class' }).click()
      await page.getByText(/has a seat in this class already|Peers tell you/).waitFor()
      const seated = (): number =>
        [...(instructor.lobby.clusters[0]?.seats ?? [])].filter(one => one.student !== '').length
      foiled(seated() === 1, 'it was given a seat')
      await done(instructor.command({ kind: 'shared-laptops', allowed: true }))
      await page.getByRole('button', { name: 'Try again' }).click()
      await until('the second seat', () => seated() === 2)
      await done(instructor.command({ kind: 'end' }))
      return 'it was told so, and came in when the instructor allowed it'
    } finally {
      await browser.close()
    }
  },
}
