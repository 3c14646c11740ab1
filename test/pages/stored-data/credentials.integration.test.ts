import { describe, expect, test } from 'vitest'
import { texts as commonText } from '#text/common'
import { texts as termText } from '#text/term'
import { texts as gradesText } from '#text/grades'
import { texts as instructorText } from '#text/instructor'
import { texts as frameText } from '#text/instructor-frame'
import { texts as linkText } from '#text/instructor-link'
import { texts as joinText } from '#text/join'
import { texts as playText } from '#text/play'
import { firstWrite, SHEET } from '../../attack/cases/work/fixtures.ts'
import { createSignInLinks, SIGN_IN_PAGES } from '../../e2e/resilience/sign-in-links.ts'
import { openClassAt } from '../../server/harness/classroom.ts'
import { httpRequest } from '../../server/harness/played-class.ts'
import { makeWorksheet } from '../../server/harness/sheet.ts'
import { setUpSite } from '../harness/site.ts'
import { openClass } from '../instructor/steps.ts'
import { openClassMenu, playShortRound, profileWith, STORAGE_MODES, waitForGreeting } from './steps.ts'

describe('seat tokens and instructor keys', () => {
  const site = setUpSite()

  test('a pasted seat link leaves both students their seats unless it is confirmed', async () => {
    const ana = await (await openClass(site)).join('Ana')
    await ana.click('button', playText.seatLink.open)
    const { value: seatLink } = await ana.find<HTMLInputElement>('dialog input')
    await ana.press('{Escape}')
    const ben = await site.visit(seatLink)
    await ben.waitForText(playText.whoseSeat.title({ name: 'Ana' }))
    await ben.click('button', playText.whoseSeat.ownName)
    await ben.fill(joinText.nameLabel, 'Ben')
    await ben.click('button', joinText.joinClass)
    await waitForGreeting(ben, 'Ben')
    await ben.goto(seatLink)
    await ben.click('button', joinText.back({ name: 'Ben' }))
    await waitForGreeting(ben, 'Ben')
    await waitForGreeting(ana, 'Ana')
    await ben.goto(seatLink)
    await ben.click('button', playText.whoseSeat.change)
    await ana.waitForText(commonText.link.replaced)
  })

  describe.for(STORAGE_MODES)('with %s storage', storage => {
    test.for(SIGN_IN_PAGES)(
      '/%s takes a pasted credential out of its address, and still has it after a reload',
      async name => {
        const { path, hash, credential, text } = (await createSignInLinks(site.url))[name]
        const tab = await profileWith(site, storage).visit(path + (name === 'play' ? '#name=Ben' : ''))
        await (name === 'play' ? waitForGreeting(tab, 'Ben') : tab.find('h1, h2'))
        await tab.goto(hash)
        const { change, take } = playText.whoseSeat
        if (name === 'play') await tab.click('button', storage === 'working' ? change : take({ name: 'Ana' }))
        await tab.waitForText(text)
        expect(tab.url.href).not.toContain(credential)
        await tab.reload()
        await tab.waitForText(text)
      },
    )

    test("no link of the instructor's pages leads to an address with a key", async () => {
      const { opened, instructor, tokens, co, projector } = await playShortRound(site)
      const { code, secret } = opened
      const body = firstWrite(makeWorksheet('Text'))
      await httpRequest(site.url, `/api/classes/${code}/work/own/${SHEET}`, { keys: tokens, method: 'PUT', body })
      const view = await profileWith(site, storage).visit(`/instructor#${code}.${secret}`)
      const links = new Set<string>()
      const collectLinks = async (awaited: string): Promise<void> => {
        await view.find(`a[href*="${awaited}"]`)
        for (const { href } of view.all<HTMLAnchorElement>('a[href]')) links.add(href)
      }
      await view.find('.between-rounds')
      await view.click('button', frameText.home)
      await view.find('.past-lessons')
      await openClassMenu(view)
      await collectLinks('/projector')
      await collectLinks('tab=term')
      await view.press('{Escape}')
      await instructor.command({ kind: 'close' })
      await collectLinks('/privacy')
      await view.goto([...links].find(link => link.includes('tab=sheets')) ?? '')
      await view.click('radio', gradesText.tabs.term)
      await view.user.click(await view.find('td.term-work button', termText.toGrade))
      await collectLinks('student=')
      // A link needs the key only where the browser could not store it.
      expect([...links].some(link => link.includes(secret))).toBe(storage === 'blocked')
      for (const link of links) {
        const tab = await view.profile.visit(link)
        await tab.find(link.includes('/grades') ? '.grades-back' : '#app main')
        for (const key of [secret, co, projector]) expect(tab.url.href).not.toContain(key)
        tab.close()
      }
    })
  })

  test("a wrong key or a co-instructor's does not replace the stored instructor key", async () => {
    const { code, secret, instructor } = await openClass(site)
    const { links } = await instructor.first('instructorWelcome')
    const profile = site.newProfile()
    for (const key of [secret, 'x'.repeat(secret.length), 'x'.repeat(999), links?.coInstructor]) {
      const view = await profile.visit(`/instructor#${code}.${key}`)
      await view.find('.join-code')
      expect(profile.localStorage.getItem('netsplit-host-classes')).toContain(secret)
      view.close()
    }
  })

  test('the instructor view asks for its link to be saved until it is, and forgets a key only on request', async () => {
    const { code, secret } = await openClassAt(site.url, 'Monday')
    const view = await site.visit(`/instructor#${code}.${secret}`)
    await view.waitForText(instructorText.bar.saveLinkHint)
    await view.goto('/instructor')
    await view.click('button', linkText.forgetOne({ title: 'Monday' }))
    await view.click('button', linkText.download)
    await expect.poll(() => view.downloads[0]?.text()).toContain(`/instructor#${code}.${secret}`)
    await view.press('{Escape}')
    await view.click('link', 'Monday')
    await view.find('.join-code')
    expect(view.text()).not.toContain(instructorText.bar.saveLink)
    await view.goto('/instructor')
    await view.click('button', linkText.forgetOne({ title: 'Monday' }))
    await view.click('button', linkText.forgetConfirm)
    await view.goto(`/instructor#${code}`)
    await view.waitForText('netsplit classes')
  })
})
