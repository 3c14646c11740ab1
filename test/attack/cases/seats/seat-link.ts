import { launch, visit } from '../../../e2e/browser.ts'
import { createTestClass } from '../../../server/harness/classroom.ts'
import { assertBlocked } from '../../attack.ts'
import type { Attack } from '../../attack.ts'

export const seatLink: Attack = {
  description: "a link to the sender's seat, under the name of whoever clicks it",
  isSlow: true,
  needsBrowser: true,
  async run({ target: { url } }) {
    const {
      opened,
      students: [eve],
    } = await createTestClass(url, 1)
    const token = (await eve?.first('welcome'))?.token ?? ''
    const address = `${url}/play?code=${opened.code}#name=Ana`
    const browser = await launch()
    try {
      const page = await visit(browser, address)
      await page.getByText('meet your node').waitFor()
      const tab = await page.context().newPage()
      await tab.goto(`${address}&seat=${token}`)
      await tab.getByText(/has already joined as|meet your node/).waitFor()
      assertBlocked(
        !(await tab.evaluate(() => JSON.stringify(localStorage))).includes(token),
        'the browser forgot its seat',
      )
      return 'the page asked first, and the browser kept its own seat'
    } finally {
      await browser.close()
    }
  },
}
