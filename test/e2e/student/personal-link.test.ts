import type { Page } from 'playwright-core'
import { describe, expect, test } from 'vitest'
import { personalUrl } from '#client/link/page/personal-link.ts'
import { assert } from '#shared/sim/model/assert.ts'
import type { ClassWork, PersonalLinks } from '#shared/wire/work.ts'
import { isMissing } from '../../needs.ts'
import { expectOk, joinAt } from '../../server/harness/classroom.ts'
import { httpRequest } from '../../server/harness/played-class.ts'
import { setUpApp } from '../browser.ts'
import { createClassWithHomework, press } from '../homework/steps.ts'
import { blockStorage, newIsolatedPage } from '../resilience/isolated-page.ts'
import { chooseMenuItem, leaveBriefing } from './steps.ts'

describe.skipIf(isMissing('chromium'))('a class with a class list', () => {
  const app = setUpApp('personal-link')
  const go = (page: Page, path: string) => page.goto(app.served.url + path)
  const waitForHome = (page: Page, name: string) => page.getByText(`You are signed in as ${name}.`).waitFor()

  async function createListedClass() {
    const { code, path, tab } = await createClassWithHomework(app.served.url)
    const secret = tab.slice(tab.indexOf('#') + 1)
    const request = async <T>(method: string, route: string, body?: object): Promise<T> =>
      (await httpRequest<T>(app.served.url, `/api/classes/${code}/work${route}`, { keys: [secret], method, body })).body
    await request('POST', '/list', { people: [{ key: 'a1', name: 'Ana García' }] })
    const [ana] = (await request<PersonalLinks>('GET', '/links')).links
    assert(ana !== undefined, 'Ana is listed')
    return { code, secret, homework: path, request, ana, link: personalUrl(code, ana) }
  }

  test('signs in by personal link on one laptop after another, and keeps the token out of the address bar', async () => {
    const { code, secret, homework, link, request } = await createListedClass()
    const first = await app.visit(link)
    await waitForHome(first, 'Ana García')
    await first.getByText('delete your link from the browser’s history').waitFor()
    expect(first.url()).not.toContain('seat=')
    await press(first, 'Join the game')
    await first.getByText('Ana García, meet your node').waitFor()
    expect(first.url()).not.toContain('seat=')
    await expectOk((await joinAt(app.served.url, code, { role: 'instructor', secret })).command({ kind: 'close' }))
    const second = await app.laptop()
    await second.goto(app.served.url.replace('127.0.0.1', 'localhost') + link)
    await waitForHome(second, 'Ana García')
    await second.goto(new URL(homework, second.url()).href)
    await second.getByText('You hand in as Ana García').waitFor()
    expect((await request<ClassWork>('GET', '')).students).toHaveLength(1)
  })

  test("keeps another student's homework apart, and can switch back to it", async () => {
    const { homework, link } = await createListedClass()
    const page = await app.visit(homework)
    await page.getByLabel('Your name').fill('Ben')
    await press(page, 'Start the round')
    await leaveBriefing(page)
    await chooseMenuItem(page, 'Skip the rest')
    await press(page, 'Continue to the worksheets')
    await go(page, link)
    await press(page, 'Continue as Ana García')
    await waitForHome(page, 'Ana García')
    await go(page, homework)
    await page.getByText('You hand in as Ana García').waitFor()
    expect(await page.getByRole('radio').count()).toBe(0)
    await go(page, link)
    await page.getByRole('link', { name: 'Switch back to Ben' }).click()
    await press(page, 'Continue as Ben')
    await waitForHome(page, 'Ben')
    expect(await page.getByText('Switch back').count()).toBe(0)
    await go(page, homework)
    await page.getByText('You hand in as Ben').waitFor()
    expect(await page.locator('input[name="try"]').count()).toBe(1)
  })

  test('explains a replaced link, and works without browser storage', async () => {
    const { code, link, ana, request } = await createListedClass()
    const renewed = await request<typeof ana>('POST', `/students/${ana.student.id}/seat`)
    const page = await newIsolatedPage(app.browser, blockStorage)
    await go(page, link)
    await page.getByText('This link is incomplete or was replaced').waitFor()
    await go(page, personalUrl(code, renewed))
    await waitForHome(page, 'Ana García')
    await page.goto(app.served.url + (await page.getByRole('link', { name: /^Homework/ }).getAttribute('href')))
    await page.getByText('You hand in as Ana García').waitFor()
    await page.context().close()
  })

  test('asks who types a listed name, in a game and for homework, and stores the claim', async () => {
    const { code, homework, ana, request } = await createListedClass()
    const player = await app.visit(`/?code=${code}`)
    await player.getByLabel('Your name for today').fill('Ana García')
    await press(player, 'Join the class')
    await press(player, 'Yes, that is me')
    await player.getByText('If you have a personal link').waitFor()
    await press(player, 'Continue')
    await player.getByText('Ana García 2, meet your node').waitFor()
    const other = await app.visit(homework)
    await other.getByLabel('Your name').fill('Ana García')
    await press(other, 'Start the round')
    await press(other, 'No, I am somebody else')
    await other.getByRole('button', { name: 'Go', exact: true }).waitFor()
    const { students } = await request<ClassWork>('GET', '')
    expect(students.map(({ claims }) => claims)).toEqual([undefined, ana.student.id, undefined])
  })

  test('warns of a name whose link is in use, and after the merge that link brings back the unsent draft', async () => {
    const { code, secret, link } = await createListedClass()
    await waitForHome(await app.visit(link), 'Ana García')
    const game = await newIsolatedPage(app.browser)
    await go(game, `/play?code=${code}#name=Ana García`)
    await press(game, 'Yes, that is me')
    await press(game, 'Continue')
    await game.getByText('meet your node').waitFor()
    const sheet = await game.context().newPage()
    await sheet.route('**/work/own/*', route => (route.request().method() === 'PUT' ? route.abort() : route.continue()))
    await go(sheet, `/sheet?class=${code}&sheet=explain`)
    await sheet.locator('textarea').first().fill('Not sent yet.')

    const grades = await app.visit(`/grades?class=${code}&tab=students#${secret}`)
    await grades.getByRole('row').getByText('Ana García already uses their personal link').waitFor()
    await grades.getByLabel(/^Who is/).selectOption({ label: 'Ana García (a1)' })
    await press(grades, /^Confirm:/)
    await grades.getByRole('dialog').getByText('already uses their personal link').waitFor()
    await press(grades, 'Yes, merge')

    await game.getByText('Open your personal link').waitFor()
    await sheet.reload()
    await sheet.getByText('Open your personal link').waitFor()
    await go(game, link)
    await waitForHome(game, 'Ana García')
    await sheet.reload()
    expect(await sheet.locator('textarea').first().inputValue()).toBe('Not sent yet.')
  })

  test('renews all links from the Students tab, and tells a signed-in student what to do', async () => {
    const { code, secret, link, homework } = await createListedClass()
    const student = await app.visit(link)
    await press(student, 'Join the game')
    await student.getByText('meet your node').waitFor()
    const grades = await app.visit(`/grades?class=${code}&tab=students#${secret}`)
    await press(grades, 'Renew all links')
    await press(grades, 'Yes, renew all links')
    await grades.getByText('The links are renewed').waitFor()
    await student.getByText('Open your new personal link').waitFor()
    await go(student, homework)
    await student.getByText('Open your new personal link').waitFor()
  })

  test('says before the round that the list is closed', async () => {
    const { homework, request } = await createListedClass()
    await request('PUT', '/list', { isClosed: true })
    const page = await app.visit(homework)
    await page.getByLabel('Your name').fill('Ben')
    await press(page, 'Start the round')
    await page.getByRole('alert').getByText('The class list is closed. Open your personal link').waitFor()
  })
})
