import { CORRECT_OPTIONS } from '#shared/lesson/survey/answer-key.ts'
import { expectOk, joinAt, openClassAt } from '../../server/harness/classroom.ts'
import type { TestPage } from '../../server/harness/classroom.ts'
import type { TourContext } from '../tour-context.ts'
import { showAdvanced } from '../../e2e/instructor/steps.ts'

/** Tours repeated votes on a lobby question and on a card's question, and the pre- and post-course surveys. */
export async function tourQuestions({ url, capture, visit }: TourContext): Promise<void> {
  const { code, secret } = await openClassAt(url)
  const instructor = await joinAt(url, code, { role: 'instructor', secret, device: 'tour' })
  const others: TestPage[] = []
  for (let n = 0; n < 9; n++) others.push(await joinAt(url, code, { role: 'student', name: `Student ${n}` }))
  await expectOk(instructor.command({ kind: 'set-up', missionId: 'exactly-once', level: 'L2', clusterSize: 5 }))
  const instructorView = await visit(`/instructor#${code}.${secret}`)
  const projector = await visit(`/projector#${code}.${secret}`)
  const student = await visit(`/play?code=${code}#name=Ann`)
  // An open dialog follows the page in the document.
  const press = (name: string) => instructorView.getByRole('button', { name, exact: true }).last().click()
  let seq = 0
  async function allSend(type: 'answer' | 'survey', bodyOf: (index: number) => object, pages = others): Promise<void> {
    seq++
    for (const [index, page] of pages.entries()) page.room.send(type, { seq, ...bodyOf(index) })
    await Promise.all(pages.map(page => expectOk(page.answer(seq))))
  }

  await student.getByText('meet your node').waitFor()
  await showAdvanced(instructorView)
  await press('Ask')
  await instructorView.getByLabel('Questions at hand').selectOption({ index: 7 })
  await capture('asking-form', instructorView)
  await press('Ask the class')
  await student.getByRole('button', { name: 'The arrival' }).click()
  await allSend('answer', index => ({ question: 1, option: [2, 1, 2, 0, 3][index % 5], confidence: 75 }))
  await instructorView.getByText('40% are right. Let them talk').waitFor()
  await capture('asking-advice', instructorView)
  await press('Talk, then vote again')
  await student.getByText('Talk to your neighbour.').waitFor()
  await projector.getByText('Talk to your neighbour.').waitFor()
  await capture('asking-again', student, true)
  await capture('asking-again-projector', projector, true)
  await student.keyboard.press('3')
  await allSend('answer', index => ({ question: 2, option: index === 0 ? 1 : 2, confidence: 95 }))
  await instructorView.getByText('90% are right. Go on to the answer.').waitFor()
  await press('Show the answer')
  for (const page of [student, projector]) await page.getByText('Only the effect that checks').waitFor()
  await capture('asking-answer', student, true)
  await capture('asking-answer-projector', projector, true)
  await capture('asking-answer-host', instructorView)
  await press('Close the question')

  await expectOk(instructor.command({ kind: 'show', slide: { kind: 'card', card: 'silence' } }))
  await instructorView.getByText('Question and answer').waitFor()
  await instructorView.keyboard.press('a')
  await student.getByText('Press its key, or click.').waitFor()
  await allSend('answer', index => ({ question: 3, option: index % 3, confidence: 75 }))
  await projector.getByText('9 of 10 have answered').waitFor()
  await capture('asking-card-projector', projector, true)
  await press('Talk, then vote again')
  await student.getByText('Talk to your neighbour.').waitFor()
  await allSend('answer', index => ({ question: 4, option: index % 2, confidence: 75 }))
  await instructorView.getByText('Many are still wrong.').waitFor()
  await capture('asking-card-host', instructorView)
  await expectOk(instructor.command({ kind: 'close-question', disclosure: 'answer' }))
  await projector.getByText('Right answer').waitFor()
  await capture('asking-card-answer-projector', projector, true)
  await expectOk(instructor.command({ kind: 'dismiss' }))
  await expectOk(instructor.command({ kind: 'show', slide: null }))

  await press('Ask')
  await instructorView.getByRole('radio', { name: 'Before and after' }).click()
  // Both surveys can be opened now, and the pre-course one comes first.
  await instructorView.getByRole('dialog').getByRole('button', { name: 'Open', exact: true }).first().click()
  for (const [index] of CORRECT_OPTIONS.entries()) {
    await student.locator('h3:focus', { hasText: `Question ${index + 1} of 8` }).waitFor()
    await student.keyboard.press(
      (await student.locator('.question-options button').last().getAttribute('aria-keyshortcuts'))!,
    )
    await student.getByText('your answer', { exact: true }).waitFor()
    if (index === 2) await capture('asking-survey', student)
    await student.keyboard.press('Enter')
  }
  await student.getByText('Your answers are counted.').waitFor()
  await allSend('survey', index => ({ time: 'before', choices: CORRECT_OPTIONS.map((_, n) => (index * n + n) % 4) }))
  await instructorView.getByText('Answers so far: 10.').waitFor()
  await capture('asking-survey-host', instructorView)
  await press('Close it')
  await press('Yes, close it')
  await press('Open')
  await student.getByRole('button', { name: 'Later' }).click()
  await capture('asking-survey-later', student)
  // A student who has postponed the survey still sees the slides.
  await expectOk(instructor.command({ kind: 'show', slide: { kind: 'card', card: 'cap' } }))
  await student.locator('[data-card="cap"]').waitFor()
  await expectOk(instructor.command({ kind: 'show', slide: null }))
  await allSend(
    'survey',
    index => ({
      time: 'after',
      choices: CORRECT_OPTIONS.map((right, n) => (index % 2 === 0 && n % 3 === 1 ? 0 : right)),
    }),
    others.slice(1),
  )
  await press('Close it')
  await press('Yes, close it')
  await student.getByText('About 63 in 100.').waitFor()
  await capture('asking-survey-solved', student)
  const gradingPage = await visit(`/grades?class=${code}&tab=survey#${secret}`)
  await gradingPage.getByText('10 students answered before, and 8 after.').waitFor()
  await capture('asking-survey-results', gradingPage)
  await Promise.all([instructor, ...others].map(page => page.leave()))
}
