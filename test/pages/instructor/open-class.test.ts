import { describe, expect, test } from 'vitest'
import { texts } from '#text/instructor'
import { texts as joinText } from '#text/join'
import { texts as errorText } from '#text/server-errors'
import { texts as projectorText } from '#text/projector'
import { texts as studentText } from '#text/students'
import { joinAt } from '../../server/harness/classroom.ts'
import { setUpSite } from '../harness/site.ts'
import type { Tab } from '../harness/tab.ts'
import { openClass } from './steps.ts'

async function submit(view: Tab, answer: 'yes' | 'no' = 'no'): Promise<void> {
  await view.click('radio', new RegExp(texts.open.graded[answer].description))
  await view.click('button', texts.open.button)
}

describe('opening a class', () => {
  const site = setUpSite()

  test('shows its code, and stores its key in the browser', async () => {
    const view = await site.visit('/instructor')
    await view.fill(texts.open.field, 'Thursday group')
    await submit(view)
    await view.waitForText('Thursday group')
    const code = view.url.hash.slice(1)
    expect(code).toMatch(/^[2-9A-HJ-NP-Z]{6}$/)
    await view.findByLabelText(texts.join.code({ chars: [...code].join(' ') }))
    expect(JSON.parse(view.profile.localStorage.getItem('netsplit-host-classes')!)).toMatchObject([
      { code, title: 'Thursday group' },
    ])
    await (await view.profile.visit(`/instructor#${code}`)).find('.instructor-lobby')
  })

  test('does not presume whether it will be graded', async () => {
    const view = await site.visit('/instructor')
    await view.findByRole('group', { name: texts.open.graded.question })
    expect(view.queryAllByRole('radio', { checked: true })).toEqual([])
  })

  describe('that will be graded', () => {
    async function openGraded() {
      const view = await site.visit('/instructor')
      await submit(view, 'yes')
      await view.find('dialog', studentText.setup.title)
      return { view, code: view.url.hash.slice(1) }
    }

    test('leads to the class list and its personal links, and does not ask again', async () => {
      const { view } = await openGraded()
      await view.click('button', studentText.list.add)
      await view.fill(studentText.list.paste, 'Ana Ruiz\nBen Okafor')
      await view.click('button', studentText.list.confirm({ count: 2 }))
      await view.waitForText(studentText.setup.listed({ count: 2 }))
      expect(await (await view.download(studentText.links.download)).text()).toMatch(/Ben Okafor,.*seat=/)
      await view.reload()
      await view.find('.instructor-lobby')
      expect(view.all('dialog')).toEqual([])
    })

    test('gives nobody a nickname', async () => {
      const { view, code } = await openGraded()
      const student = await site.visit(`/?code=${code}`)
      expect((await student.findByLabelText<HTMLInputElement>(new RegExp(joinText.realNameLabel))).value).toBe('')
      await expect(joinAt(site.url, code, { role: 'student', name: '' })).rejects.toThrow(errorText['name-empty'])
      await view.click('button', studentText.setup.later)
      await view.user.click(await view.find('.join-panel a'))
      await view.profile.tabs[1]!.waitForText(projectorText.joinsWith['real-name'])
    })
  })

  test('adds it to the earlier classes on the start page, however many there are', async () => {
    const profile = site.newProfile()
    const earlier = [...'ABCDEFGHJKLM'].map(letter => ({ code: letter.repeat(6), secret: 'key', title: letter }))
    profile.localStorage.setItem('netsplit-host-classes', JSON.stringify(earlier))
    const view = await profile.visit('/instructor')
    await submit(view)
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
    await submit(view)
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
    await submit(view)
    await view.find('.instructor-lobby')
  })
})
