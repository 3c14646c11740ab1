import { expectOk } from '../server/harness/classroom.ts'
import { drawPartition } from '../e2e/browser.ts'
import type { ClassTourContext } from './tour-context.ts'
import { openFault, showSection } from '../e2e/instructor/round-steps.ts'

/**
 * Tours the instructor view during a round: a violation, drawing a partition, configuring and running a fault, and
 * viewing as a node.
 */
export async function tourInstructorRound({
  instructorView,
  projector,
  instructor,
  capture,
}: ClassTourContext): Promise<void> {
  await instructorView.getByText('Replay from').first().waitFor()
  await capture('instructor-violation', instructorView, true)
  await instructorView
    .getByRole('button', { name: /Replay from/ })
    .first()
    .click()
  await instructorView.getByRole('region', { name: /^Why .* was violated/ }).waitFor()
  await capture('instructor-witness', instructorView, true)
  await instructorView.keyboard.press('Escape')
  await instructorView.getByRole('region', { name: /^Why .* was violated/ }).waitFor({ state: 'hidden' })
  const stage = await instructorView.locator('.stage-container').boundingBox()
  if (stage === null) throw new Error('no stage')
  await instructorView.mouse.move(stage.x + stage.width * 0.42, stage.y + 60)
  await instructorView.mouse.down()
  await instructorView.mouse.move(stage.x + stage.width * 0.42, stage.y + stage.height * 0.6, { steps: 4 })
  await instructorView.getByText('Release to partition').waitFor()
  await capture('instructor-cut-drawn', instructorView, true)
  await instructorView.keyboard.press('Escape')
  await instructorView.mouse.up()
  await drawPartition(instructorView)
  await showSection(instructorView, 'faults')
  await instructorView.getByText('1 fault active').waitFor()
  await openFault(instructorView, 'latency')
  await instructorView.getByRole('button', { name: 'Start', exact: true }).waitFor()
  await capture('instructor-fault-form', instructorView, true)
  await instructorView.getByRole('button', { name: 'Start', exact: true }).click()
  // The partition may have healed by now.
  await instructorView.locator('.fault-chip').first().waitFor()
  await capture('instructor-faults', instructorView, true)
  await capture('projector-live', projector)
  await instructorView.keyboard.press('e')
  await instructorView.locator('.eyes-screen').waitFor()
  await capture('instructor-see-as', instructorView, true)
  await instructorView.keyboard.press('e')
  await expectOk(instructor.command({ kind: 'halt', cluster: null }))
  await instructorView.getByText('No fault is active').waitFor()
}

/** Tours the instructor view's overlays (node menu, roster and links) and the session timer. */
export async function tourInstructorDialogs({
  instructorView,
  instructor,
  projector,
  capture,
}: ClassTourContext): Promise<void> {
  await showSection(instructorView, 'lesson')
  await instructorView.getByRole('button', { name: 'Lessons', exact: true }).click()
  await instructorView.getByText('A lesson for each mission').click()
  await instructorView.getByRole('button', { name: 'Start: Mission lesson: Election, 50 minutes' }).click()
  await instructorView.locator('.session-strip [aria-current="step"]').waitFor()
  await capture('instructor-session', instructorView, true)
  const node = instructorView
    .getByRole('list', { name: /as a list/ })
    .getByRole('button')
    .first()
  await node.focus()
  await instructorView.keyboard.press('Enter')
  await instructorView.getByRole('menu').waitFor()
  await capture('instructor-node-menu', instructorView)
  await instructorView.keyboard.press('Escape')
  await instructorView.getByRole('menu').waitFor({ state: 'hidden' })
  await instructorView.getByRole('button', { name: /^\d+ students?$/ }).click()
  await instructorView.getByRole('dialog').waitFor()
  await capture('instructor-students', instructorView)
  await instructorView
    .getByRole('dialog')
    .getByRole('button', { name: /Calm Badger/ })
    .click()
  await instructorView.getByRole('dialog').getByRole('button', { name: 'Rename' }).waitFor()
  await capture('instructor-student', instructorView)
  await instructorView.keyboard.press('Escape')
  await instructorView.getByRole('dialog').waitFor({ state: 'hidden' })
  await showSection(instructorView, 'class')
  await instructorView.getByRole('button', { name: 'Share', exact: true }).click()
  await instructorView.getByRole('dialog').waitFor()
  await capture('instructor-share', instructorView)
  await instructorView.keyboard.press('Escape')
  await instructorView.getByRole('dialog').waitFor({ state: 'hidden' })
  await expectOk(instructor.command({ kind: 'scores', live: true }))
  await projector.locator('.stars').first().waitFor()
  await capture('projector-scores', projector)
  await expectOk(instructor.command({ kind: 'pause' }))
  await instructorView.getByText('All clusters are paused.').waitFor()
  await capture('instructor-paused', instructorView, true)
  await expectOk(instructor.command({ kind: 'resume' }))
}
