import { describe, expect, test } from 'vitest'
import { closeLater } from '../helpers/cleanup.ts'
import { isMissing } from '../helpers/needs.ts'
import { takeProblems } from '../helpers/screen-problems.ts'
import { setUpApp } from './browser.ts'

describe.skipIf(isMissing('headless'))('a page of a browser test', () => {
  const app = setUpApp('watch-pages')

  async function problemsOf(html: string): Promise<string[]> {
    const page = await app.browser.newPage()
    closeLater(() => page.close())
    await page.goto(`data:text/html,${encodeURIComponent(html)}`)
    return takeProblems()
  }

  test.each([
    ['Page error', '<script>throw new Error("planted")</script>'],
    ['Error banner', '<div class="trouble">Reload</div>'],
    ['Error banner', '<div class="panel-error">This part failed</div>'],
    ['Unformatted value', '<p>paid for undefined</p><script>document.body.innerHTML = ""</script>'],
    ['Unformatted value', '<button aria-label="NaN%"></button>'],
    ['Raw key', '<p>A made the mistake earlyAck.</p>'],
    ['Raw key', '<p>too-many-messages</p>'],
    ['Raw key', '<p>{count} replicas</p>'],
  ])('is reported with "%s" for %s', async (problem, html) => {
    expect(await problemsOf(html)).toEqual([expect.stringContaining(problem)])
  })

  test('may show technical terms, code and tokens', async () => {
    expect(await problemsOf('<p>write-back</p><code>earlyAck</code><p>x7NaNq-abCd</p>')).toEqual([])
  })
})
