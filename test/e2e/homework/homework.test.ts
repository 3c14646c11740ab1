import { describe, expect, test } from 'vitest'
import { decodeSolution } from '#shared/lesson/homework/code/solution.ts'
import { texts as coachText } from '#text/coach'
import { texts } from '#text/homework'
import { texts as tabText } from '#text/homework-tab'
import { texts as soloText } from '#text/solo'
import { isMissing } from '../../helpers/needs.ts'
import { taskOf } from '../../shared/lesson/homework/solved.ts'
import { setUpApp } from '../browser.ts'
import { createClassWithHomework, endAndWrite, finishRound, pasteCodes, press, withTypo } from './steps.ts'

describe.skipIf(isMissing('chromium'))('homework', () => {
  const app = setUpApp('homework')

  test('is solved offline and submitted by code, and an altered code is rejected with a reason', async () => {
    const { exercise, path, tab } = await createClassWithHomework(app.served.url)
    const ana = await app.visit(path)
    const files: string[] = []
    await ana.getByLabel(texts.name).fill('Ana')
    await ana.context().setOffline(true)
    ana.on('request', request => /^(data|blob):|\/api\//.test(request.url()) || files.push(request.url()))
    for (const name of [texts.start, soloText.briefing.go, coachText.skip]) await press(ana, name)
    await finishRound(ana)
    const debriefed = await ana.locator('.score-number b, .score-grade').allInnerTexts()
    const grade = `${debriefed[1]} (score ${debriefed[0]})`
    await endAndWrite(ana, 'Silence is not death.')
    await ana.getByText(texts.selectedResult({ grade })).waitFor()
    await press(ana, texts.handIn)
    await ana.getByText(texts.code.notSent).waitFor()
    const code = await ana.getByLabel('Your code').inputValue()
    const read = decodeSolution(code, [taskOf('heartbeat', exercise)])
    expect(files).toEqual([])
    expect(read).toMatchObject({ solution: { name: 'Ana' } })

    const instructor = await app.visit(tab)
    await pasteCodes(
      instructor,
      `Ben wrote:\n> ${withTypo(code)}\n\nAna wrote:\n> ${code.replaceAll(' ', '\n> ')}\nRegards`,
    )
    await instructor.getByText(tabText.codes.sum({ filed: 1, refused: 1, undecided: 0, waiting: 0 })).waitFor()
    expect(await instructor.locator('.homework-codes li p').allInnerTexts()).toEqual([
      expect.stringContaining(tabText.refusals.changed),
      expect.stringContaining(`score ${debriefed[0]}, 1 worksheet. Imported.`),
    ])
    await instructor.locator('.homework-entry').click()
    await instructor.getByRole('link', { name: 'Replay: Ana' }).waitFor()
    const row = instructor.locator('.homework-table tbody tr')
    expect(await row.locator('td > b').allInnerTexts()).toEqual(debriefed.toReversed())
    expect(await row.innerText()).toMatch(/By code.*In time.*1 of 1/s)
  })
})
