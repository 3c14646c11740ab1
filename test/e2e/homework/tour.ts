import { encodeSolution } from '#shared/lesson/homework/code/solution.ts'
import { solve, taskOf } from '../../shared/lesson/homework/solved.ts'
import type { Walk } from '../../shots/tour-class.ts'
import { beginAndSuspect, classWithHomework, endAndWrite, paste, press, withTypo } from './steps.ts'

/**
 * The homework part of the screenshot tour: a student solves an exercise, and the instructor imports codes and sets
 * homework.
 */
export async function homework({ url, look, visit }: Walk): Promise<void> {
  const { code, exercise, path, tab } = await classWithHomework(url)
  const ana = await visit(path)
  await ana.getByLabel('Your name').waitFor()
  await look('homework-brief', ana, true)
  await beginAndSuspect(ana, 'Ana')
  await endAndWrite(ana, 'I took silence for death, and B was only slow.')
  await look('homework-sheet', ana, true)
  await press(ana, 'Hand in')
  await ana.getByText('Handed in:').waitFor()
  await press(ana, 'No network? Get a code')
  await look('homework-code', ana, true)
  await ana.goto(`${url}/play?code=${code}`)
  await ana.locator('.open-homework a').waitFor()
  await look('homework-in-lobby', ana, true)
  await ana.close()

  const lecturer = await visit(tab)
  const task = taskOf('heartbeat', exercise)
  const { solution } = solve(task)
  const codeAs = (name: string, differs = {}): string =>
    encodeSolution(task, { ...solution, name, pass: null, ...differs })
  const boast = codeAs('Dan', { claimed: { ...solution.reported, earned: 99 } })
  await paste(lecturer, [codeAs('Ben'), codeAs('Cleo'), withTypo(codeAs('Eva')), boast, codeAs('Ana')].join('\n'))
  await lecturer.getByText('For you to decide: 1.').waitFor()
  await look('homework-codes', lecturer, true)
  await lecturer.locator('.homework-entry').click()
  await lecturer.getByRole('button', { name: 'Watch: Cleo' }).waitFor()
  await look('homework-results', lecturer, true)
  await press(lecturer, 'Set homework')
  await look('homework-set', lecturer, true)
  await press(lecturer, 'Set it, and show its address')
  await lecturer.getByText(/^Par is -?\d/).waitFor()
}
