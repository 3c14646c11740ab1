import { describe, expect, test } from 'vitest'
import { texts } from '#text/instructor'
import { texts as joinText } from '#text/join'
import { texts as errorText } from '#text/server-errors'
import { setUpSite } from '../harness/site.ts'
import { openClass } from './steps.ts'

describe('opening a class', () => {
  const site = setUpSite()

  test('shows its code, and stores its key in the browser', async () => {
    const view = await site.visit('/instructor')
    await view.fill(texts.open.field, 'Thursday group')
    await view.click('button', texts.open.button)
    await view.waitForText('Thursday group')
    const code = view.url.hash.slice(1)
    expect(code).toMatch(/^[2-9A-HJ-NP-Z]{6}$/)
    await view.findByLabelText(texts.join.code({ chars: [...code].join(' ') }))
    expect(JSON.parse(view.profile.localStorage.getItem('netsplit-host-classes')!)).toMatchObject([
      { code, title: 'Thursday group' },
    ])
    await (await view.profile.visit(`/instructor#${code}`)).find('.instructor-lobby')
  })

  test('adds it to the earlier classes on the start page, however many there are', async () => {
    const profile = site.newProfile()
    const earlier = [...'ABCDEFGHJKLM'].map(letter => ({ code: letter.repeat(6), secret: 'key', title: letter }))
    profile.localStorage.setItem('netsplit-host-classes', JSON.stringify(earlier))
    const view = await profile.visit('/instructor')
    await view.click('button', texts.open.button)
    await view.find('.instructor-lobby')
    const start = await profile.visit('/')
    await start.waitForText(joinText.returnTo)
    expect(start.texts('a[href*="/instructor#"]')).toEqual([texts.open.defaultName, ...earlier.map(it => it.title)])
  })

  test('removes the key of a link from the address bar, and still has it after a reload', async () => {
    const { code, openView } = await openClass(site)
    const view = await openView()
    await view.find('.instructor-lobby')
    expect(view.url.hash).toBe(`#${code}`)
    await view.reload()
    await view.find('.instructor-lobby')
  })

  test.each(['.not-the-key', ''])('asks for the link if the code is followed by "%s"', async suffix => {
    const { code } = await openClass(site)
    await (await site.visit(`/instructor#${code}${suffix}`)).waitForText(texts.noSecret.title)
  })

  test('offers another class if the code is unknown', async () => {
    await (await site.visit('/instructor#222222.some-key')).findControl('button', texts.link.another)
  })
})

describe('a server that needs a key for opening classes', () => {
  const KEY = 'staff room'
  const site = setUpSite(() => ({ openClassKey: KEY }))

  test('asks for the key, refuses a wrong one, and remembers the right one', async () => {
    const view = await site.visit('/instructor')
    await view.findControl('button', texts.open.button)
    expect(view.text()).not.toContain(texts.open.keyField)
    await view.click('button', texts.open.button)
    const field = await view.find('input[type=password]:focus')
    await view.press('a guess{Enter}')
    await view.waitForText(errorText['wrong-open-class-key'])
    const statuses: number[] = []
    view.profile.intercept = async request => {
      const response = await fetch(request)
      if (request.url.endsWith('/api/addresses')) statuses.push(response.status)
      return response
    }
    await view.fill(field, KEY)
    await view.click('button', texts.open.button)
    await expect.poll(() => statuses).toContain(200)

    await view.goto('/instructor')
    await view.click('button', texts.open.button)
    await view.find('.instructor-lobby')
  })

  test('keeps the title that was typed on the start page', async () => {
    const tab = await site.visit('/')
    await tab.click('button', joinText.teachOpen)
    await tab.fill(joinText.teachTitle, 'Raft & Paxos')
    await tab.press('{Enter}')
    await tab.fill(await tab.find('input[type=password]'), KEY)
    await tab.press('{Enter}')
    await tab.find('.topbar', 'Raft & Paxos')
  })
})
