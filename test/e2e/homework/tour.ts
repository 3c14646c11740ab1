import { encodeSolution } from '#shared/lesson/homework/code/solution.ts'
import { solve, taskOf } from '../../shared/lesson/homework/solved.ts'
import type { TourContext } from '../../shots/tour-context.ts'
import { beginRound, createClassWithHomework, endAndWrite, pasteCodes, press, withTypo } from './steps.ts'

/**
 * The homework part of the screenshot tour: a student solves an exercise, and the instructor imports codes and sets
 * homework.
 */
export async function tourHomework({ url, capture, visit }: TourContext): Promise<void> {
  const { code, exercise, path, tab } = await createClassWithHomework(url)
  const ana = await visit(path)
  await ana.getByLabel('Your name').waitFor()
  await capture('homework-brief', ana, true)
  await beginRound(ana, 'Ana')
  await endAndWrite(ana, 'I took silence for death, and B was only slow.')
  await capture('homework-sheet', ana, true)
  await press(ana, 'Hand in')
  await ana.getByText('Handed in:').waitFor()
  await press(ana, 'No network? Get a code')
  await capture('homework-code', ana, true)
  await ana.goto(`${url}/play?code=${code}`)
  await ana.locator('.open-homework a').waitFor()
  await capture('homework-in-lobby', ana, true)
  await ana.close()

  const instructor = await visit(tab)
  const task = taskOf('heartbeat', exercise)
  const { solution } = solve(task)
  const codeAs = (name: string, overrides = {}): string =>
    encodeSolution(task, { ...solution, name, pass: null, ...overrides })
  const forgedCode = codeAs('Dan', { fingerprint: 99 })
  await pasteCodes(
    instructor,
    [codeAs('Ben'), codeAs('Cleo'), withTypo(codeAs('Eva')), forgedCode, codeAs('Ana')].join('\n'),
  )
  await instructor.getByText('For you to decide: 1.').waitFor()
  await capture('homework-codes', instructor, true)
  await instructor.locator('.homework-entry').click()
  await instructor.getByRole('link', { name: 'Replay: Cleo' }).waitFor()
  await capture('homework-results', instructor, true)
  await press(instructor, 'Set homework')
  await capture('homework-set', instructor, true)
  await press(instructor, 'Set it, and show its address')
  await instructor.getByText('Nobody has handed in yet').waitFor()
  await capture('homework-address', instructor)
}
