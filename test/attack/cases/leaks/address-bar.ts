import { deriveKeys } from '#server/infra/secrets.ts'
import { launch, visit } from '../../../e2e/browser.ts'
import { openClassAt } from '../../../server/harness/classroom.ts'
import { assertBlocked } from '../../attack.ts'
import type { Attack } from '../../attack.ts'

export const addressBar: Attack = {
  description: 'a student photographs the address bar of a projected page',
  isSlow: true,
  needsBrowser: true,
  async run({ target: { url } }) {
    const { code, secret } = await openClassAt(url)
    const { coInstructor, projector } = deriveKeys(secret)
    const browser = await launch()
    try {
      const page = await visit(browser, 'about:blank')
      for (const [path, key] of [
        [`/instructor#${code}.`, secret],
        [`/grades?class=${code}&tab=term#`, secret],
        [`/instructor#${code}.`, coInstructor],
        [`/projector#${code}.`, projector],
      ] as const) {
        await page.goto(url + path + key)
        await page.getByRole('heading').first().waitFor()
        assertBlocked(!page.url().includes(key), `${path} shows its key`)
      }
      return 'no address held a key'
    } finally {
      await browser.close()
    }
  },
}
