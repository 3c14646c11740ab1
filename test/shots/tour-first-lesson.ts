import { createTestClass, expectOk, until } from '../server/harness/classroom.ts'
import type { TourContext } from './tour-context.ts'
import { hideAdvanced, nextButton, showAdvanced, showDrawerSection, stepThroughStory } from '../e2e/instructor/steps.ts'

const STUDENTS = 38
/** Simulated time after which a round is ended. */
const PLAYED_MS = 20_000
const SIZES = [
  { width: 1366, height: 768 },
  { width: 1024, height: 600 },
  { width: 1920, height: 1080 },
]

/** Tours the instructor view of a full class outside its rounds, from the lobby to the first concept card. */
export async function tourFirstLesson({ url, visit, capture }: TourContext): Promise<void> {
  const { opened, instructor, students } = await createTestClass(url, STUDENTS)
  const page = await visit(`/instructor?renderer=canvas#${opened.code}.${opened.secret}`)
  const shoot = (name: string, sizes = SIZES) => capture(`first-lesson-${name}`, page, false, sizes)
  async function pressSpace(): Promise<void> {
    const before = await page.locator('.frame-bottom').innerText()
    await page.keyboard.press('Space')
    await page.waitForFunction(text => document.querySelector<HTMLElement>('.frame-bottom')?.innerText !== text, before)
  }
  async function playRound(): Promise<void> {
    await until('the round', () => instructor.lobby.phase === 'round')
    instructor.clearReceived()
    await expectOk(instructor.command({ kind: 'speed', speed: 4 }))
    await until('some play', () => instructor.all('times').some(({ nowMs }) => (nowMs[0] ?? 0) > PLAYED_MS))
    await expectOk(instructor.command({ kind: 'end' }))
    await page.locator('.between-rounds').waitFor()
  }
  async function advanceTo(label: string): Promise<void> {
    for (;;) {
      await nextButton(page).filter({ hasNotText: 'One moment' }).waitFor()
      const current = await nextButton(page).innerText()
      if (current.includes(label)) return
      await pressSpace()
      if (/Start the (round|practice)/.test(current)) await playRound()
    }
  }

  await page.getByText(`${STUDENTS} students have joined`).waitFor()
  await shoot('lobby')
  await showAdvanced(page)
  await shoot('lobby-advanced', SIZES.slice(0, 2))
  await hideAdvanced(page)
  await advanceTo('Start the practice')
  await page.locator('.preview .projector-briefing').waitFor()
  await shoot('briefing')
  await advanceTo('Who caused it?')
  await page.locator('.preview .result-mark').first().waitFor()
  await shoot('chart', SIZES.slice(0, 1))
  await advanceTo('Start the vote')
  await pressSpace()
  const { question } = await instructor.first('question', message => message.question !== null)
  for (const [index, student] of students.slice(0, 29).entries())
    student.room.send('answer', { seq: 1, question: question?.n, option: index % 3, confidence: null })
  await page.locator('.preview .projector-cause', { hasText: '29 of' }).waitFor()
  await shoot('vote')
  for (const section of ['Results', 'Next round', 'Lesson']) {
    await showDrawerSection(page, section)
    await shoot(`advanced-${section.toLowerCase().replace(' ', '-')}`, SIZES.slice(0, 1))
  }
  await hideAdvanced(page)
  await advanceTo('Show the answer')
  await pressSpace()
  await stepThroughStory(page, page, 'What silence means')
  await shoot('story')
  await pressSpace()
  await page.locator('.preview [data-card]').waitFor()
  await page.locator('.cluster-row').first().click()
  await shoot('card', SIZES.slice(0, 2))
  await expectOk(instructor.command({ kind: 'close' }))
}
