import { describe, expect, test } from 'vitest'
import { decodeSolution } from '#shared/lesson/homework/code/solution.ts'
import { isMissing } from '../../needs.ts'
import { taskOf } from '../../shared/lesson/homework/solved.ts'
import { setUpApp } from '../browser.ts'
import { beginAndSuspect, createClassWithHomework, endAndWrite, pasteCodes, press, withTypo } from './steps.ts'

describe.skipIf(isMissing('chromium'))('homework', () => {
  const app = setUpApp('homework')

  test('is solved offline and submitted by code, and an altered code is rejected with a reason', async () => {
    const { exercise, path, tab } = await createClassWithHomework(app.served.url)
    const [ana, instructor] = await Promise.all([app.visit(path), app.visit(tab)])
    const files: string[] = []
    await ana.getByLabel('Your name').waitFor()
    await ana.context().setOffline(true)
    ana.on('request', request => /^(data|blob):|\/api\//.test(request.url()) || files.push(request.url()))
    await beginAndSuspect(ana, 'Ana')
    await endAndWrite(ana, 'Silence is not death.')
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
      expect.stringContaining(`earned ${read.ok && read.solution.reported.earned}, 1 worksheet. Imported.`),
    ])
    await instructor.locator('.homework-entry').click()
    await instructor.getByRole('button', { name: 'Watch: Ana' }).waitFor()
    expect(await instructor.locator('.homework-table tbody tr').innerText()).toMatch(/By code.*In time.*1 of 1/s)
  })
})
