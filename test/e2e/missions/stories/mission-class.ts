import type { Page } from 'playwright-core'
import type { Level } from '#shared/sim/model/types.ts'
import type { TestApp } from '../../browser.ts'
import { openReplay, skipCoach, waitForRound } from '../../student/steps.ts'
import { chooseSingleRound, hideAdvanced, showAdvanced } from '../../instructor/steps.ts'
import { endRound } from '../../instructor/round-steps.ts'

/**
 * Opens a class through the UI with two students and starts a round without faults. `nodes` and `minutes` default to
 * the page's values.
 */
export async function beginMission(
  app: TestApp,
  mission: string,
  level: Level,
  nodes?: number,
  minutes?: number,
): Promise<{ instructor: Page; students: Page[] }> {
  const instructor = await app.visit('/instructor')
  await instructor.getByLabel('Name of the class').fill(mission)
  await instructor.getByRole('button', { name: 'Open the class' }).click()
  await instructor.getByText(mission).first().waitFor()
  const code = new URL(instructor.url()).hash.slice(1)
  const students: Page[] = []
  for (const name of ['Ada', 'Bo']) {
    const page = await app.visit(`/?code=${code}`)
    await page.getByLabel('Your name').fill(name)
    await page.getByRole('button', { name: 'Join' }).click()
    await page.locator('.meet-node').waitFor()
    students.push(page)
  }
  await chooseSingleRound(instructor, mission)
  await showAdvanced(instructor)
  await instructor.getByRole('radiogroup', { name: 'Help level' }).getByRole('radio', { name: level }).click()
  if (nodes !== undefined)
    await instructor
      .getByRole('radiogroup', { name: 'Nodes' })
      .getByRole('radio', { name: String(nodes) })
      .click()
  if (minutes !== undefined) await instructor.locator('.setup-minutes').selectOption(String(minutes))
  await hideAdvanced(instructor)
  await instructor.getByRole('button', { name: 'Start the briefing' }).click()
  for (const page of students) await skipCoach(page)
  await instructor.getByRole('button', { name: 'Start the round' }).click()
  await instructor.locator('.stage canvas').waitFor()
  for (const page of students) await waitForRound(page)
  return { instructor, students }
}

/** Ends the round and opens its replay from the student's debrief. */
export async function endMission(instructor: Page, student: Page): Promise<Page> {
  await endRound(instructor)
  const replay = await openReplay(student)
  await replay.locator('.replay-name[data-digest]').waitFor()
  return replay
}
