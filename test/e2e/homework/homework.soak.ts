import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { encodeSolution } from '#shared/lesson/homework/code/solution.ts'
import { sheetsForMission } from '#shared/lesson/sheets/ids.ts'
import { needs } from '../../needs.ts'
import { check, solve, taskOf } from '../../shared/lesson/homework/solved.ts'
import { site } from '../browser.ts'
import { beginAndSuspect, classWithHomework, endAndWrite, paste, press } from './steps.ts'

describe.skipIf(needs('chromium'))('homework', () => {
  const at = site('homework-soak')

  test('keeps round and worksheet across reloads, and replaces an online submission only on confirmation', async () => {
    const { path, tab } = await classWithHomework(at.served.url)
    const [ana, lecturer] = await Promise.all([at.visit(path), at.visit(tab)])
    await beginAndSuspect(ana, 'Ana')
    await ana.reload()
    await ana.locator('.stage-label', { hasText: 'suspected' }).first().waitFor({ state: 'attached' })
    await endAndWrite(ana, 'First thoughts.')
    await ana.reload()
    await ana.getByText('You hand in as Ana').waitFor()
    await ana.getByRole('radio', { name: 'Worksheet 1' }).click()
    const field = ana.locator('.ws-form textarea').first()
    expect(await field.inputValue()).toBe('First thoughts.')
    await press(ana, 'Hand in')
    await ana.getByText('Handed in:').waitFor()
    await lecturer.getByText('Online,').waitFor()
    const opened = lecturer.context().waitForEvent('page')
    await press(lecturer, 'Watch: Ana')
    await (await opened).getByText('Homework, round 1').waitFor()

    await field.fill('Second thoughts.')
    await ana.getByText('You have changed something since.').waitFor()
    await press(ana, 'No network? Get a code')
    const saving = ana.waitForEvent('download')
    await press(ana, 'Save as a file')
    const saved = await (await saving).path()
    await press(lecturer, 'Homework done offline')
    await lecturer.locator('input[type=file]').setInputFiles(saved)
    await press(lecturer, 'Replace the work of Ana')
    await lecturer.getByText('Put in: 1.').waitFor()
    await paste(lecturer, readFileSync(saved, 'utf8'))
    await lecturer.getByText('You have this already.').waitFor()
  })

  test('flags a duplicate among forty pasted codes and keeps two students with the same name apart', async () => {
    const { exercise, tab } = await classWithHomework(at.served.url)
    const task = taskOf('heartbeat', exercise)
    const lecturer = await at.visit(tab)
    const { solution } = solve(task)
    const idle = solve(task, 'idle').solution
    const codeAs = (name: string, tried = solution): string => encodeSolution(task, { ...tried, name, pass: null })
    const others = Array.from({ length: 37 }, (_, n) => codeAs(`Student ${n}`, idle))
    await paste(lecturer, [codeAs('Ana'), codeAs('Ben'), codeAs('Ana', idle), ...others].join('\n'))
    await lecturer.getByText('Put in: 39. Refused: 0. For you to decide: 1.', { exact: true }).waitFor()
    await press(lecturer, 'It is somebody else')
    await lecturer.getByText('Put in: 40.').waitFor()
    await lecturer.locator('.homework-entry').click()
    await lecturer
      .getByRole('button', { name: /^Watch/ })
      .nth(39)
      .waitFor()
    expect(await lecturer.locator('tbody th .homework-flag').allInnerTexts()).toEqual([
      expect.stringContaining('The same round as Ben'),
      expect.stringContaining('The same round as Ana'),
    ])
  })

  // `sharding` lazily loads a counterfactual for its debrief, and `latency-budget` is played at L3.
  test.each(['sharding', 'latency-budget'])('%s works offline, in Spanish and with its worksheets', async mission => {
    const sheets = sheetsForMission(mission).slice(0, 3)
    const { exercise, path } = await classWithHomework(at.served.url, {
      mission,
      sheets,
      level: taskOf(mission).exercise.level,
    })
    const ana = await at.visit(`${path}&lang=es`)
    const files: string[] = []
    await ana.getByLabel('Tu nombre').fill('Ana')
    await ana.context().setOffline(true)
    ana.on('request', request => /^(data|blob):|\/api\//.test(request.url()) || files.push(request.url()))
    await press(ana, 'Empezar la ronda')
    await press(ana, 'Saltar el resto')
    const shown = Number(await ana.locator('.reveal .result strong').innerText())
    await press(ana, 'Seguir con las hojas')
    for (const place of sheets.keys()) {
      await ana.getByRole('radio', { name: `Hoja ${place + 1}` }).click()
      await ana.locator('.ws-form').waitFor()
    }
    await press(ana, '¿Sin red? Obtén un código')
    const code = await ana.getByLabel('Tu código').inputValue()
    expect(check(code, taskOf(mission, exercise))).toMatchObject({ outcome: { earned: shown } })
    expect(files).toEqual([])
  })
})
