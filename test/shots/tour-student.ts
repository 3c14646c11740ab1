import { done, until } from '../server/harness/classroom.ts'
import type { Class } from './tour-class.ts'
import { SHORTCUT_GUARD_MS } from '#client/model/student/selection.ts'

/**
 * Two peers start an election in the same term and the student votes for both: an active card, a warning and a
 * violation.
 */
export async function studentVotes({ student, others, instructor, look }: Class): Promise<void> {
  for (const peer of others) await done(peer.act({ kind: 'stand' }))
  await student.locator('.slip-hot').waitFor()
  await student.locator('.slip').nth(1).waitFor()
  await look('round-hot-card', student, true)
  await student.getByRole('button', { name: 'Hint' }).click()
  await look('round-hint', student, true)
  await student.getByRole('button', { name: 'Hide the hint' }).click()
  await student.keyboard.press('?')
  await student.getByRole('dialog').waitFor()
  await look('round-rules', student)
  await student.keyboard.press('Escape')
  await student.getByRole('dialog').waitFor({ state: 'hidden' })
  // A button ignores presses just after it appears, so retry.
  for (let tries = 0; tries < 10 && (await student.getByText('You: Grant').count()) === 0; tries++) {
    await student.waitForTimeout(500)
    await student.keyboard.press('1')
    await student.waitForTimeout(300)
  }
  await student.getByText('You: Grant').first().waitFor()
  await student.locator('.slip-hot').waitFor()
  await student.waitForTimeout(600)
  await student.keyboard.press('1')
  await student.locator('.key-warned').waitFor()
  await look('round-slip-warned', student, true)
  // The warning may have expired during the capture, so press until the violation occurs.
  const broken = (): boolean =>
    instructor.all('facts').some(({ facts }) => facts.some(({ kind }) => kind === 'breached'))
  for (let tries = 0; tries < 20 && !broken(); tries++) {
    await student.keyboard.press('1')
    await student.waitForTimeout(450)
  }
  await until('the breach', broken)
  await done(instructor.command({ kind: 'speed', speed: 4 }))
  await student.locator('.ticket').first().waitFor({ timeout: 60_000 })
  await look('round-request', student, true)
}

/** The node crashes and restarts, is paused and resumes; then the round is paused and the real network fails. */
export async function studentDown({ student, instructor, look }: Class): Promise<void> {
  await done(
    instructor.command({ kind: 'fault', cluster: 0, type: 'crash', params: { nodes: ['A'] }, durationMs: 24_000 }),
  )
  await student.getByText('You have crashed.').first().waitFor()
  await look('round-crashed', student, true)
  await student.getByText('You restarted').first().waitFor()
  await look('round-restarted', student, true)
  await done(
    instructor.command({ kind: 'fault', cluster: 0, type: 'pause', params: { nodes: ['A'] }, durationMs: 30_000 }),
  )
  await student.locator('.asleep').waitFor()
  await done(instructor.command({ kind: 'pause' }))
  await look('round-paused', student, true)
  await done(instructor.command({ kind: 'resume' }))
  await student.getByText('Only its clock tells').first().waitFor()
  await look('round-woken', student, true)
  await done(instructor.command({ kind: 'pause' }))
  await student.getByText('has stopped the world').first().waitFor()
  await look('round-stopped', student, true)
  await done(instructor.command({ kind: 'resume' }))
  await student.context().setOffline(true)
  await student.getByText('Your network is gone').first().waitFor({ timeout: 30_000 })
  await look('round-lost-network', student, true)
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
  look,
}: Class): Promise<void> {
  await until('the student to be back', () =>
    [...(instructor.lobby.clusters[0]?.seats ?? [])].some(seat => seat.student === own.id && seat.here),
  )
  await done(instructor.command({ kind: 'message', student: own.id, text: 'Look at your disk before you answer.' }))
  await student.getByText('Look at your disk').waitFor()
  await look('round-told', student, true)
  await student.getByRole('button', { name: 'Put away' }).click()
  await instructorView.getByRole('button', { name: 'Freeze and ask' }).click()
  await instructorView.getByRole('dialog').waitFor()
  await look('host-ask-form', instructorView)
  await instructorView.getByRole('radio', { name: 'Yes or no' }).click()
  await instructorView.getByRole('button', { name: 'Freeze and ask the class' }).click()
  await student.getByText('Press its number, or click.').waitFor()
  await look('round-question', student, true)
  await student.waitForTimeout(SHORTCUT_GUARD_MS)
  await student.keyboard.press('2')
  await student.getByText('Answered.').waitFor()
  await look('round-answered', student, true)
  const { question } = (await others[0]?.first('question', one => one.question !== null)) ?? { question: null }
  others.forEach((peer, at) =>
    peer.room.send('answer', { seq: 500 + at, question: question?.n ?? 0, option: at, confidence: 95 }),
  )
  await projector.getByText('3 of 3 have answered').waitFor()
  await look('wall-question', projector)
  await instructorView.getByText('3 of 3 have answered').waitFor()
  await look('host-tally', instructorView)
  await instructorView.getByRole('button', { name: 'Show the class' }).click()
  await student.getByRole('list', { name: 'What the class thinks' }).waitFor()
  await look('round-tally', student, true)
  await projector.getByRole('list', { name: 'What the class thinks' }).waitFor()
  await look('wall-tally', projector)
  await instructorView.getByRole('button', { name: 'Go on with the round' }).click()
  await student.getByText('Your instructor asks').first().waitFor({ state: 'hidden' })
}
