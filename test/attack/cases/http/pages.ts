import type { Page } from 'playwright-core'
import { launch } from '../../../e2e/browser.ts'
import { expectOk, joinAt, openClassAt, startRound } from '../../../server/harness/classroom.ts'
import { assertBlocked } from '../../attack.ts'
import type { Attack } from '../../attack.ts'
import { newContext } from '../../../e2e/page-pool.ts'

/** Short enough for a name. Titles and questions take the longer `TEXT`. */
const NAME = '<img src=//e.x/a>'
const TEXT = '<img src="http://evil.example/a" onerror="pwned=1">'
const SETTLE_MS = 700

/** Collects a page's requests to other origins and its Content-Security-Policy violations. */
function collectForeignRequests(page: Page, url: string, foreignRequests: Set<string>): void {
  page.on('request', request => {
    if (!/^(data|blob):/.test(request.url()) && !request.url().startsWith(`${url}/`)) foreignRequests.add(request.url())
  })
  page.on('websocket', socket => {
    if (!socket.url().startsWith(url.replace('http', 'ws'))) foreignRequests.add(socket.url())
  })
  page.on('console', message => {
    if (message.text().includes('Content Security Policy')) foreignRequests.add(message.text())
  })
}

export const pages: Attack = {
  description: 'markup in names, titles and questions; requests to other sites by any page',
  needsBrowser: true,
  async run({ target: { url } }) {
    const { code, secret } = await openClassAt(url, TEXT)
    const instructor = await joinAt(url, code, { role: 'instructor', secret })
    await joinAt(url, code, { role: 'student', name: NAME })
    const browser = await launch()
    const foreignRequests = new Set<string>()
    try {
      const context = await newContext(browser)
      const pageTexts: string[] = []
      const visit = async (path: string): Promise<Page> => {
        const page = await context.newPage()
        collectForeignRequests(page, url, foreignRequests)
        await page.goto(url + path)
        await page.locator('#app > :not(.not-running)').first().waitFor({ state: 'attached' })
        await page.waitForTimeout(SETTLE_MS)
        return page
      }
      const checkPage = async (page: Page, path: string): Promise<void> => {
        const { pwned, images, text } = await page.evaluate(() => ({
          pwned: 'pwned' in globalThis,
          images: document.querySelectorAll('img[src*="//"]').length,
          text: document.body.textContent,
        }))
        assertBlocked(!pwned && images === 0, `${path} took a text for markup`)
        pageTexts.push(text)
      }
      const student = await visit(`/?code=${code}`)
      await student.getByLabel('Your name').fill(`${NAME}2`)
      await student.getByRole('button', { name: 'Join' }).click()
      await student.locator('.meet-node').waitFor()
      const { links } = await instructor.first('instructorWelcome')
      const open: [string, Page][] = [
        ['/play', student],
        ['/instructor', await visit(`/instructor#${code}.${secret}`)],
        ['/projector', await visit(`/projector#${code}.${links?.projector}`)],
      ]
      await startRound(instructor, 3)
      await expectOk(instructor.command({ kind: 'message', student: null, text: TEXT }))
      // A question leaves pictures out, so only the option that is code remains as text.
      await expectOk(instructor.command({ kind: 'ask', text: TEXT, options: [NAME, `\`${NAME}\``] }))
      await student.waitForTimeout(SETTLE_MS)
      for (const [, page] of open)
        await page.getByText('<img src=').or(page.locator('img[src*="//"]')).first().waitFor({ state: 'attached' })
      for (const [path, page] of open) await checkPage(page, path)
      await expectOk(instructor.command({ kind: 'end' }))
      const {
        recordings: [first],
      } = await instructor.first('recordings')
      for (const path of ['/', '/course', '/solo?mission=cap', '/lab', `/replay/${first?.id}`, '/styleguide.html'])
        await checkPage(await visit(path), path.replace(first?.id ?? '-', 'ID'))
      assertBlocked(
        pageTexts.filter(text => text.includes('<img src=')).length >= 3,
        'the markup was shown nowhere, not even as text',
      )
      assertBlocked(foreignRequests.size === 0, `a page tried ${[...foreignRequests][0]}`)
      return `${pageTexts.length} pages showed it as text and asked nobody but this server`
    } finally {
      await browser.close()
    }
  },
}
