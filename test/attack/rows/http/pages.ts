import type { Page } from 'playwright-core'
import { launch } from '../../../e2e/browser.ts'
import { done, joinAt, openAt, startRound } from '../../../server/harness/classroom.ts'
import { foiled } from '../../attack.ts'
import type { Attack } from '../../attack.ts'
import { newContext } from '../../../e2e/laptops.ts'

/** Short enough for a name. Titles and questions take the longer `TEXT`. */
const NAME = '<img src=//e.x/a>'
const TEXT = '<img src="http://evil.example/a" onerror="pwned=1">'
const SETTLE_MS = 700

/** Collects a page's requests to other origins and its Content-Security-Policy violations. */
function listen(page: Page, url: string, found: Set<string>): void {
  page.on('request', request => {
    if (!/^(data|blob):/.test(request.url()) && !request.url().startsWith(`${url}/`)) found.add(request.url())
  })
  page.on('websocket', socket => {
    if (!socket.url().startsWith(url.replace('http', 'ws'))) found.add(socket.url())
  })
  page.on('console', message => {
    if (message.text().includes('Content Security Policy')) found.add(message.text())
  })
}

export const pages: Attack = {
  tried: 'markup in names, titles and questions; requests to other sites by any page',
  browser: true,
  async run({ victim: { url } }) {
    const { code, secret } = await openAt(url, TEXT)
    const instructor = await joinAt(url, code, { role: 'host', secret })
    await joinAt(url, code, { role: 'student', name: NAME })
    const browser = await launch()
    const found = new Set<string>()
    try {
      const context = await newContext(browser)
      const seen: string[] = []
      const visit = async (path: string): Promise<Page> => {
        const page = await context.newPage()
        listen(page, url, found)
        await page.goto(url + path)
        await page.waitForTimeout(SETTLE_MS)
        return page
      }
      const look = async (page: Page, path: string): Promise<void> => {
        const { pwned, images, text } = await page.evaluate(() => ({
          pwned: 'pwned' in globalThis,
          images: document.querySelectorAll('img[src*="//"]').length,
          text: document.body.textContent,
        }))
        foiled(!pwned && images === 0, `${path} took a text for markup`)
        seen.push(text)
      }
      const student = await visit(`/?code=${code}`)
      await student.getByLabel('Your name').fill(`${NAME}2`)
      await student.getByRole('button', { name: 'Join' }).click()
      await student.locator('.meet-node').waitFor()
      const { links } = await instructor.first('hostWelcome')
      const open: [string, Page][] = [
        ['/play', student],
        ['/host', await visit(`/host#${code}.${secret}`)],
        ['/wall', await visit(`/wall#${code}.${links?.projector}`)],
      ]
      await startRound(instructor, 3)
      await done(instructor.command({ kind: 'message', student: null, text: TEXT }))
      await done(instructor.command({ kind: 'ask', text: TEXT, options: [NAME, 'No'] }))
      await student.waitForTimeout(SETTLE_MS)
      for (const [path, page] of open) await look(page, path)
      await done(instructor.command({ kind: 'end' }))
      const {
        recordings: [first],
      } = await instructor.first('recordings')
      for (const path of ['/', '/solo', '/lab', `/replay/${first?.id}`, `/report/${first?.id}`, '/styleguide.html'])
        await look(await visit(path), path.replace(first?.id ?? '-', 'ID'))
      foiled(
        seen.filter(text => text.includes('<img src=')).length >= 3,
        'the markup was shown nowhere, not even as text',
      )
      foiled(found.size === 0, `a page tried ${[...found][0]}`)
      return `${seen.length} pages showed it as text and asked nobody but this server`
    } finally {
      await browser.close()
    }
  },
}
