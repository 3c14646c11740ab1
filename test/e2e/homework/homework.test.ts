import { describe, expect, test } from 'vitest'
import { decodeSolution, encodeAttempt } from '#shared/lesson/homework/code/solution.ts'
import { isMissing } from '../../needs.ts'
import { solve, taskOf } from '../../shared/lesson/homework/solved.ts'
import { setUpApp } from '../browser.ts'
import { beginAndSuspect, createClassWithHomework, endAndWrite, pasteCodes, press, withTypo } from './steps.ts'
import { httpRequest } from '../../server/harness/played-class.ts'
import { roundItemOf } from '#shared/wire/homework.ts'
import { itemKey } from '#shared/wire/work.ts'

describe.skipIf(isMissing('chromium'))('homework', () => {
  const app = setUpApp('homework')

  test('says when its link will not work for students', async () => {
    const { tab } = await createClassWithHomework(app.served.url)
    const page = await app.laptop()
    const json = { addresses: ['172.17.0.2'], isContainer: true }
    await page.route('**/api/addresses', route => route.fulfill({ json }))
    await page.goto(app.served.url + tab)
    await page.getByText('it belongs to a container').waitFor()
    json.isContainer = false
    await page.getByText('must stay running and reachable at it until the due date').waitFor()
  })

  test('is recounted if an earlier version stored its result', async () => {
    const { code, exercise, tab } = await createClassWithHomework(app.served.url)
    const task = taskOf('heartbeat', exercise)
    await httpRequest(app.served.url, `/api/classes/${code}/work/handed/${itemKey(roundItemOf(exercise))}`, {
      keys: [tab.split('#')[1] ?? ''],
      method: 'POST',
      body: { who: { name: 'Ana' }, content: encodeAttempt(task, solve(task, 'idle').solution) },
    })
    const page = await app.laptop()
    await page.route(`**/api/classes/${code}/work`, async route => {
      const text = await (await route.fetch()).text()
      const body = text.replace(/"result":\{.*?"counting":\d+/, '"offered":139,"agreed":130')
      expect(body).not.toBe(text)
      await route.fulfill({ body, contentType: 'application/json' })
    })
    await page.goto(app.served.url + tab)
    await expect.poll(() => page.locator('.homework-table tbody tr').innerText(), { timeout: 10_000 }).toMatch(/\b0 %/)
    await page.unrouteAll({ behavior: 'ignoreErrors' })
  })

  test('is solved offline and submitted by code, and an altered code is rejected with a reason', async () => {
    const { exercise, path, tab } = await createClassWithHomework(app.served.url)
    const [ana, instructor] = await Promise.all([app.visit(path), app.visit(tab)])
    const files: string[] = []
    await ana.getByLabel('Your name').waitFor()
    await ana.context().setOffline(true)
    ana.on('request', request => /^(data|blob):|\/api\//.test(request.url()) || files.push(request.url()))
    await beginAndSuspect(ana, 'Ana')
    await endAndWrite(ana, 'Silence is not death.')
    const grade = '0 %: Not yet, 0 of 100 points'
    await ana.getByText(`The chosen attempt gets ${grade}`).waitFor()
    await press(ana, 'Hand in')
    await ana.getByText('It is not handed in yet.').waitFor()
    const code = await ana.getByLabel('Your code').inputValue()
    const read = decodeSolution(code, [taskOf('heartbeat', exercise)])
    expect(files).toEqual([])
    expect(read).toMatchObject({ solution: { name: 'Ana', moves: [{ action: { kind: 'suspect' } }] } })

    await pasteCodes(
      instructor,
      `Ben wrote:\n> ${withTypo(code)}\n\nAna wrote:\n> ${code.replaceAll(' ', '\n> ')}\nRegards`,
    )
    await instructor.getByText('Imported: 1. Refused: 1.').waitFor()
    expect(await instructor.locator('.homework-codes li p').allInnerTexts()).toEqual([
      expect.stringContaining('Refused. Characters were changed'),
      expect.stringMatching(/\d of 3 stars, 1 worksheet\. Imported\./),
    ])
    await instructor.locator('.homework-entry').click()
    await instructor.getByRole('button', { name: 'Watch: Ana' }).waitFor()
    await instructor.getByText(grade).waitFor()
    expect(await instructor.locator('.homework-table tbody tr').innerText()).toMatch(/By code.*In time.*1 of 1/s)
  })
})
