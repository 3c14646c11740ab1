import { launch, visit } from '../../../e2e/browser.ts'
import { classOf } from '../../../server/harness/classroom.ts'
import { foiled } from '../../attack.ts'
import type { Attack } from '../../attack.ts'

export const seatLink: Attack = {
  tried: "a link to the sender's seat, under the name of whoever clicks it",
  long: true,
  browser: true,
  async run({ victim: { url } }) {
    const {
      opened,
      students: [eve],
    } = await classOf(url, 1)
    const token = (await eve?.first('welcome'))?.token ?? ''
    const address = `${url}/play?code=${opened.code}#name=Ana`
    const browser = await launch()
    try {
      const page = await visit(browser, address)
      await page.waitForURL(/seat=/)
      const tab = await page.context().newPage()
      await tab.goto(`${address}&seat=${token}`)
      await tab.getByText(/holds another seat|meet your node/).waitFor()
      foiled(!(await tab.evaluate(() => JSON.stringify(localStorage))).includes(token), 'the browser forgot its seat')
      return 'the page asked first, and the browser kept its own seat'
    } finally {
      await browser.close()
    }
  },
}
