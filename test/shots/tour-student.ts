import { expectOk, factsOf, until } from '../server/harness/classroom.ts'
import type { ClassTourContext } from './tour-context.ts'
import { advanceToOption, decisionOption, chooseOption } from '../e2e/student/steps.ts'
import { PRESS_GUARD_MS } from '#client/model/student/press-guard.ts'

/**
 * Two peers start an election in the same term and the student votes for both: a decision, the drawers, a warning and a
 * violation.
 */
export async function tourStudentVotes({ student, others, instructor, capture }: ClassTourContext): Promise<void> {
  for (const peer of others) await expectOk(peer.act({ kind: 'start-election' }))
  await decisionOption(student, 'grant-vote').waitFor()
  await student.locator('.queue-stack:enabled').waitFor()
  // Run slowly, so that both candidates stay in their term during the captures.
  await expectOk(instructor.command({ kind: 'speed', speed: 0.25 }))
  await capture('round-decision', student, true)
  for (const drawer of ['Messages', 'Rules']) {
    const button = student.locator('.play-bar').getByRole('button', { name: drawer })
    await button.click()
    await capture(`round-${drawer.toLowerCase()}`, student, true)
    await button.click()
  }
  const firstCard = await student.locator('.decision-card').getAttribute('data-card')
  await chooseOption(student, 'grant-vote')
  await student.locator(`[data-card="${firstCard}"]`).waitFor({ state: 'detached' })
  await advanceToOption(student, 'grant-vote')
  await decisionOption(student, 'grant-vote').click()
  await student.locator('.decision-option.is-warned').waitFor()
  await capture('round-warned', student, true)
  // The warning may have expired during the capture, so start again without it.
  await student.keyboard.press('Escape')
  await chooseOption(student, 'grant-vote')
  await until('the violation', () => factsOf(instructor, 0).some(({ kind }) => kind === 'violated'))
  await expectOk(instructor.command({ kind: 'speed', speed: 4 }))
  await advanceToOption(student, 'serve')
  await capture('round-request', student, true)
}

/** The node crashes and restarts, is paused and resumes; then the round is paused and the real network fails. */
export async function tourStudentFailures({ student, instructor, capture }: ClassTourContext): Promise<void> {
  await expectOk(
    instructor.command({ kind: 'fault', cluster: 0, type: 'crash', params: { nodes: ['A'] }, durationMs: 24_000 }),
  )
  await student.getByText('You have crashed.').first().waitFor()
  await capture('round-crashed', student, true)
  await student.getByText('You restarted').first().waitFor()
  await capture('round-restarted', student, true)
  await expectOk(
    instructor.command({ kind: 'fault', cluster: 0, type: 'pause', params: { nodes: ['A'] }, durationMs: 30_000 }),
  )
  await student.locator('.asleep').waitFor()
  await expectOk(instructor.command({ kind: 'pause' }))
  await capture('round-paused', student, true)
  await expectOk(instructor.command({ kind: 'resume' }))
  await student.getByText('Only its clock tells').first().waitFor()
  await capture('round-woken', student, true)
  await expectOk(instructor.command({ kind: 'pause' }))
  await student.getByText('has paused the round').first().waitFor()
  await capture('round-stopped', student, true)
  await expectOk(instructor.command({ kind: 'resume' }))
  await student.context().setOffline(true)
  await student.locator('.play-banner').waitFor({ timeout: 30_000 })
  await capture('round-lost-network', student, true)
  await student.context().setOffline(false)
  await student.getByText('You are back').first().waitFor({ timeout: 30_000 })
}

/** The instructor sends a message and asks a question. */
export async function tourStudentQuestions({
  student,
  instructorView,
  projector,
  instructor,
  own,
  others,
  capture,
}: ClassTourContext): Promise<void> {
  await until('the student to be back', () =>
    [...(instructor.lobby.clusters[0]?.seats ?? [])].some(seat => seat.student === own.id && seat.here),
  )
  await expectOk(instructor.command({ kind: 'message', student: own.id, text: 'Look at your disk before you answer.' }))
  await student.getByText('Look at your disk').waitFor()
  await capture('round-told', student, true)
  await student.getByRole('button', { name: 'Dismiss' }).click()
  await instructorView.keyboard.press('f')
  await instructorView.getByRole('dialog').waitFor()
  await capture('instructor-ask-form', instructorView)
  await instructorView.getByRole('radio', { name: 'Yes or no' }).click()
  await instructorView.getByRole('button', { name: 'Pause and ask the class' }).click()
  await student.getByText('Press its key, or click.').waitFor()
  await capture('round-question', student, true)
  await student.waitForTimeout(PRESS_GUARD_MS)
  await student.keyboard.press('2')
  await student.getByText('Answered.').waitFor()
  await capture('round-answered', student, true)
  const { question } = (await others[0]?.first('question', update => update.question !== null)) ?? { question: null }
  others.forEach((peer, index) =>
    peer.room.send('answer', { seq: 500 + index, question: question?.n ?? 0, option: index, confidence: 95 }),
  )
  await projector.getByText('3 of 3 have answered').waitFor()
  await capture('projector-question', projector)
  await instructorView.getByRole('button', { name: 'More choices' }).click()
  await instructorView.getByRole('dialog').getByText('3 of 3 have answered').waitFor()
  await capture('instructor-tally', instructorView)
  await instructorView.getByRole('button', { name: 'Show the class' }).click()
  await student.getByRole('list', { name: 'What the class thinks' }).waitFor()
  await capture('round-tally', student, true)
  await projector.getByRole('list', { name: 'What the class thinks' }).waitFor()
  await capture('projector-tally', projector)
  await instructorView.getByRole('button', { name: 'Resume the round' }).click()
  await student.getByText('Your instructor asks').first().waitFor({ state: 'hidden' })
}
