import { describe, expect, test } from 'vitest'
import { texts as commonText } from '#text/common'
import { texts as homeworkText } from '#text/homework'
import { texts as linkText } from '#text/instructor-link'
import { texts as playText } from '#text/play'
import { createSignInLinks, SIGN_IN_PAGES } from '../../e2e/resilience/sign-in-links.ts'
import { setUpSite } from '../harness/site.ts'
import type { Tab } from '../harness/tab.ts'
import {
  failUploads,
  openClassMenu,
  playShortRound,
  profileWith,
  readStorage,
  playToWorksheets,
  startHomework,
  STORAGE_MODES,
  write,
} from './steps.ts'

describe('signing out', () => {
  const site = setUpSite()
  const t = commonText.signOut

  async function signIn(name: (typeof SIGN_IN_PAGES)[number], profile = site.newProfile()) {
    const link = (await createSignInLinks(site.url))[name]
    const tab = await profile.visit(link.url)
    if (name === 'play') await tab.click('button', playText.whoseSeat.take({ name: 'Ana' }))
    await tab.waitForText(link.text)
    return { ...link, tab }
  }
  async function openDialog(tab: Tab, warning = ''): Promise<void> {
    await tab.click('button', t.label)
    await tab.find('dialog[open]', warning)
  }
  async function signOut(tab: Tab, warning?: string): Promise<void> {
    await openDialog(tab, warning)
    await tab.click('button', t.label)
    await tab.waitForText(t.done)
  }
  async function expectNoWarning(tab: Tab): Promise<void> {
    await openDialog(tab)
    expect((await tab.findControl('button', t.label)).textContent).toBe(t.label)
  }

  test.for(SIGN_IN_PAGES)('on /%s removes the credential', async name => {
    const { tab, credential } = await signIn(name)
    expect(readStorage(tab)).toContain(credential)
    if (name === 'projector') await tab.user.hover(await tab.find('main'))
    if (name === 'instructor') await openClassMenu(tab)
    await signOut(tab)
    expect(readStorage(tab)).not.toContain(credential)
  })

  test('is offered on the other pages that use a stored key', async () => {
    const { opened, recordings } = await playShortRound(site)
    const tab = await site.visit(`/instructor#${opened.code}.${opened.secret}`)
    await tab.find('.frame')
    for (const path of ['/', '/privacy', '/instructor', `/replay/${recordings[0]}`]) {
      await tab.goto(path)
      if (path.startsWith('/re')) await tab.find('.replay-name')
      await openDialog(tab, linkText.download)
    }
  })

  test('warns about the instructor link only until it is saved', async () => {
    const { tab } = await signIn('instructor')
    await tab.goto('/')
    await openDialog(tab, t.unsavedLink({ title: 'Distributed systems, day 1' }))
    await tab.click('button', linkText.download)
    await tab.click('button', t.cancel)
    await expectNoWarning(tab)
  })

  describe.for(STORAGE_MODES)('with %s storage', storage => {
    test('warns about an unsent draft in another tab, and then removes it', async () => {
      const { tab, url } = await signIn('sheet', profileWith(site, storage))
      failUploads(tab.profile)
      const other = await tab.profile.visit(url.replace('#', '&sheet=explain#'))
      await write(other, 'Private.')
      await signOut(tab, t.unsentWork)
      await other.waitForText(t.done)
      expect(readStorage(other)).not.toContain('Private.')
    })

    test('lets the next user sign in and reload', async () => {
      const { tab, url, text } = await signIn('grades', profileWith(site, storage))
      await signOut(tab)
      await tab.goto(url)
      await tab.waitForText(text)
      await tab.reload()
      await tab.waitForText(text)
    })
  })

  test('during a homework round warns, and the closing page does not save the round again', async () => {
    const { tab } = await signIn('homework')
    await startHomework(tab)
    await tab.click('button', playText.menu)
    await signOut(tab, t.unsentWork)
    expect(readStorage(tab)).not.toContain('netsplit-homework')
  })

  test('warns about homework only until it is handed in', async () => {
    const { tab } = await signIn('homework')
    await startHomework(tab)
    await playToWorksheets(tab)
    await openDialog(tab, t.unsentWork)
    await tab.click('button', t.cancel)
    await write(tab, 'Text')
    await tab.click('button', homeworkText.handIn)
    await tab.findControl('button', homeworkText.handInAgain)
    await tab.waitForNone('[role="status"]', homeworkText.sending)
    await expectNoWarning(tab)
  })
})
