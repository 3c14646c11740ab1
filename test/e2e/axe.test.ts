import { describe, expect, test } from 'vitest'
import { needs } from '../needs.ts'
import { barriers } from '../shots/axe.ts'
import { noBarriers } from './barriers.ts'
import { site } from './browser.ts'

describe.skipIf(needs('chromium'))('accessibility (axe-core)', () => {
  const at = site('axe')

  // `axe.soak.ts` covers the rest of the tour. Those pages are also checked by their own tests.
  noBarriers(at, ['others'], 12)

  test('detects a planted violation', async () => {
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
