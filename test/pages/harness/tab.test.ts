import { describe, expect, test } from 'vitest'
import { takeProblems } from '../../helpers/screen-problems.ts'
import { setUpSite } from './site.ts'
import type { PageWindow } from './window.ts'

function fail(): never {
  throw new Error('planted')
}

describe('a tab', () => {
  const site = setUpSite()

  test.each<[string, (window: PageWindow) => unknown]>([
    ['an error in a timer', window => window.setTimeout(fail)],
    ['an error in a microtask', window => window.queueMicrotask(fail)],
    ['an error in a listener', ({ document }) => Object.assign(document.body, { onclick: fail }).click()],
    ['an unformatted value', ({ document }) => document.body.append('planted undefined')],
  ])('reports %s', async (_name, provoke) => {
    provoke((await site.visit('/privacy')).window)
    await expect.poll(takeProblems).toEqual([expect.stringContaining('planted')])
  })

  test('shares local storage only with the tabs of its profile', async () => {
    const first = await site.visit('/privacy')
    first.window.localStorage.setItem('name', 'value')
    const others = [await first.profile.visit('/privacy'), await site.visit('/privacy')]
    expect(others.map(tab => Object.keys(tab.window.localStorage))).toEqual([['name'], []])
  })
})
