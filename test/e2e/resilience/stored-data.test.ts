import { cpSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Page } from 'playwright-core'
import { describe, expect, test } from 'vitest'
import type { ClassWork, StudentCredentials } from '#shared/wire/work.ts'
import { isMissing } from '../../needs.ts'
import { createTestClass, expectOk, openClassAt, startTestServer } from '../../server/harness/classroom.ts'
import { httpRequest } from '../../server/harness/played-class.ts'
import { setUpApp } from '../browser.ts'
import { beginAndSuspect, createClassWithHomework, endAndWrite, press } from '../homework/steps.ts'

describe.skipIf(isMissing('chromium'))('what the browser stores', () => {
  const app = setUpApp('stored')
  const fieldOf = (page: Page) => page.locator('.ws-form textarea').first()
  const waitForSaved = (page: Page): Promise<void> => page.getByText('Saved.', { exact: true }).waitFor()
  const storedKeys = (page: Page): Promise<string> => page.evaluate(() => Object.keys(localStorage).join())

  /** Starts the stopped server again at the same address. */
  async function start(folder: string): Promise<void> {
    app.served = await startTestServer({ folder, port: app.served.running.port })
  }
  async function joinGame(page: Page, code: string, name: string): Promise<void> {
    await page.goto(`${app.served.url}/play?code=${code}#name=${name}`)
    await page.getByText('meet your node').waitFor()
  }
  async function openSheet(page: Page, code: string, sheet = 'explain'): Promise<void> {
    await page.goto(`${app.served.url}/sheet?class=${code}&sheet=${sheet}`)
    await fieldOf(page).waitFor()
  }

  test("keeps the instructor's key and a student's draft through one start on an empty data folder", async () => {
    const instructor = await app.visit('/instructor')
    await press(instructor, 'Open the class')
    await instructor.locator('.join-code').waitFor()
    const code = new URL(instructor.url()).hash.slice(1)
    const student = await app.laptop()
    await joinGame(student, code, 'Ana')
    await openSheet(student, code)
    await app.served.stop()
    await fieldOf(student).fill('Typed while the server was down.')
    await student.getByText('Saved in this browser only.').waitFor()

    await start(join(app.folder, 'empty'))
    await student.reload()
    await student.locator('.notice-error').waitFor()
    await instructor.reload()
    await instructor.waitForResponse('**/keeping')
    await instructor.waitForTimeout(200)
    await press(instructor, 'Open another class')
    await app.served.stop()

    await start(app.folder)
    await student.reload()
    expect(await fieldOf(student).inputValue()).toBe('Typed while the server was down.')
    await instructor.getByRole('link', { name: 'Distributed systems' }).click()
    await instructor.locator('.join-code').waitFor()
  })

  test('returns to the earlier seat after the student has joined again on an old backup', async () => {
    const { code } = await openClassAt(app.served.url)
    const backup = join(app.folder, 'backup')
    await app.served.stop()
    cpSync(join(app.folder, 'netsplit.sqlite'), join(backup, 'netsplit.sqlite'))
    await start(app.folder)
    const page = await app.laptop()
    await joinGame(page, code, 'Ana')
    await app.served.stop()

    await start(backup)
    await press(page, 'Join again')
    await page.getByLabel('Your name for today').fill('Annie')
    await press(page, 'Join the class')
    await page.getByText('Annie, meet your node').waitFor()
    await app.served.stop()

    await start(app.folder)
    await page.getByText('Ana, meet your node').waitFor()
  })

  test("deletes a student's seat and drafts when the instructor removes them", async () => {
    const { opened, instructor } = await createTestClass(app.served.url, 0)
    const game = await app.laptop()
    await joinGame(game, opened.code, 'Ana')
    const sheet = await game.context().newPage()
    await sheet.route('**/work/own/*', route => (route.request().method() === 'PUT' ? route.abort() : route.continue()))
    await openSheet(sheet, opened.code)
    await fieldOf(sheet).fill('Private.')
    await sheet.close()
    const [draft = ''] = /draft-\w+-[^-]+/.exec(await storedKeys(game)) ?? []
    await expectOk(instructor.command({ kind: 'remove', student: draft.split('-')[2] ?? '' }))
    await expect.poll(() => storedKeys(game)).not.toContain(opened.code)
  })

  test('keeps every character typed with a second tab open, which writes nothing', async () => {
    const { code } = await openClassAt(app.served.url)
    const idle = await app.laptop()
    await joinGame(idle, code, 'Ana')
    await openSheet(idle, code)
    const typing = await idle.context().newPage()
    await openSheet(typing, code)
    let idleWriteCount = 0
    idle.on('request', request => void (idleWriteCount += Number(request.method() === 'PUT')))
    const text = Array.from({ length: 40 }, (_, n) => `word${n}`).join(' ')
    await fieldOf(typing).pressSequentially(text, { delay: 30 })
    await Promise.all([waitForSaved(typing), waitForSaved(idle)])
    expect([await fieldOf(typing).inputValue(), await fieldOf(idle).inputValue()]).toEqual([text, text])
    expect(idleWriteCount).toBe(0)

    await fieldOf(typing).fill('Closed before it saved.')
    await typing.route('**/work/own/*', route => route.abort())
    await typing.goto('about:blank')
    await expect.poll(() => fieldOf(idle).inputValue()).toBe('Closed before it saved.')
    await waitForSaved(idle)
  })

  test('says how much of a long paste was left out, and shows that part', async () => {
    const page = await app.visit('/sheet?sheet=explain')
    const max = Number(await fieldOf(page).getAttribute('maxlength'))
    await page.evaluate(
      text => {
        addEventListener('copy', event => {
          event.clipboardData?.setData('text/plain', text)
          event.preventDefault()
        })
        document.execCommand('copy')
      },
      `${'x'.repeat(max)}the very end`,
    )
    await fieldOf(page).press('ControlOrMeta+v')
    await page.getByText('12 characters were left out').waitFor()
    expect(await page.getByLabel('The text that was left out').inputValue()).toBe('the very end')
  })

  test('asks for the instructor link to be saved until it is, and forgets a key only on request', async () => {
    const { code, secret } = await openClassAt(app.served.url, 'Monday')
    const page = await app.visit(`/instructor#${code}.${secret}`)
    await page.getByText('Save your instructor link from this menu.').waitFor()
    await page.goto(`${app.served.url}/instructor`)
    await press(page, 'Forget Monday in this browser')
    const downloading = page.waitForEvent('download')
    await press(page, 'Download my link')
    expect(readFileSync(await (await downloading).path(), 'utf8')).toContain(`/instructor#${code}.${secret}`)
    await page.keyboard.press('Escape')
    await page.getByRole('link', { name: 'Monday' }).click()
    await page.locator('.join-code').waitFor()
    expect(await page.getByText('Save your instructor link').count()).toBe(0)
    await page.goto(`${app.served.url}/instructor`)
    await press(page, 'Forget Monday in this browser')
    await press(page, 'Forget the key')
    await page.goto(`${app.served.url}/instructor#${code}`)
    await page.getByText('netsplit classes').waitFor()
  })

  test('continues homework on another laptop, keeps the round in time, and overwrites nothing unseen', async () => {
    const { code, exercise, path, tab } = await createClassWithHomework(app.served.url)
    const keys = [tab.split('#')[1] ?? '']
    const workPath = `/api/classes/${code}/work`
    const fetchWork = async (): Promise<ClassWork> =>
      (await httpRequest<ClassWork>(app.served.url, workPath, { keys })).body
    const countSubmissions = async (): Promise<object> =>
      Object.fromEntries((await fetchWork()).pieces.map(({ item, submission }) => [item.kind, submission.n]))
    const first = await app.visit(path)
    await beginAndSuspect(first, 'Ana')
    await endAndWrite(first, 'First thoughts.')
    await press(first, 'Hand in')
    await expect.poll(countSubmissions).toEqual({ round: 1, sheet: 1 })
    const body = { dueAtMs: Date.now() }
    await httpRequest(app.served.url, `${workPath}/homework/${exercise.id}`, { keys, method: 'PUT', body })

    const second = await app.visit('/privacy')
    const seat = await first.evaluate(key => localStorage.getItem(key) ?? '', `netsplit-seat-${code}`)
    await second.evaluate(([key, value]) => localStorage.setItem(key, value), [`netsplit-seat-${code}`, seat] as const)
    await second.goto(app.served.url + path)
    await second.getByRole('radio', { name: 'Worksheet 1' }).click()
    expect(await fieldOf(second).inputValue()).toBe('First thoughts.')
    await fieldOf(second).fill('Second thoughts.')
    await press(second, 'Hand in again')
    await expect.poll(countSubmissions).toEqual({ round: 1, sheet: 2 })

    await fieldOf(first).fill('Stale thoughts.')
    await press(first, 'Hand in again')
    await first.getByText('Which version do you want to keep?').waitFor()
    expect(await countSubmissions()).toEqual({ round: 1, sheet: 2 })
    await press(first, 'Take the other one')
    expect(await fieldOf(first).inputValue()).toBe('Second thoughts.')

    // Another student on this laptop sees none of it.
    const { body: ben } = await httpRequest<StudentCredentials>(app.served.url, `${workPath}/students`, {
      method: 'POST',
      body: { name: 'Ben' },
    })
    await first.goto(`${app.served.url}${path}#name=Ben&seat=${ben.token}`)
    await press(first, /^Continue as Ben/)
    await first.getByRole('button', { name: 'Start the round' }).waitFor()

    // The points are the class's, not the browser's.
    const instructor = await app.visit(tab.replace('tab=homework', 'tab=term'))
    await instructor.getByText('Students have handed in work. Save your instructor link').waitFor()
    await press(instructor, 'Points')
    await instructor.locator('.term-points input').first().fill('7')
    await expect.poll(async () => (await fetchWork()).scale?.points['not-yet']).toBe(7)
  })
})
