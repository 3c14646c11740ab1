import { describe, expect, test } from 'vitest'
import { needs } from '../needs.ts'
import { barriers } from '../shots/axe.ts'
import { noBarriers } from './barriers.ts'
import { site } from './browser.ts'

describe.skipIf(needs('chromium'))('no page and no state has a barrier that axe-core knows', () => {
  const at = site('axe')

  // The rest of the walk is in `axe.soak.ts`. Its pages are looked at by the tests of those pages.
  noBarriers(at, ['others'], 12)

  test('a planted one is found', async () => {
    const page = await at.visit('/')
    await page.getByRole('heading', { name: 'You are one machine' }).waitFor()
    expect(await barriers(page)).toEqual([])
    await page.evaluate(() => {
      document.body.insertAdjacentHTML('beforeend', '<button></button><p id="grey">grey on grey</p>')
      Object.assign(document.getElementById('grey')?.style ?? {}, { color: '#777', background: '#888' })
    })
    expect((await barriers(page)).map(one => one.split(' ')[0])).toEqual(['button-name', 'color-contrast'])
  })
})
