import { done } from '../server/harness/classroom.ts'
import { drawCut } from '../e2e/browser.ts'
import type { Class } from './tour-class.ts'

/**
 * Tours the instructor view during a round: a violation, drawing a partition, configuring and running a fault, and
 * viewing as a node.
 */
export async function hostRound({ cockpit, wall, host, look }: Class): Promise<void> {
  await cockpit.getByText('Show the witness').first().waitFor()
  await look('host-breach', cockpit, true)
  await cockpit
    .getByRole('button', { name: /Show the witness/ })
    .first()
    .click()
  await cockpit.getByRole('region', { name: /^Why .* broke/ }).waitFor()
  await look('host-witness', cockpit, true)
  await cockpit.keyboard.press('Escape')
  await cockpit.getByRole('region', { name: /^Why .* broke/ }).waitFor({ state: 'hidden' })
  await cockpit.getByRole('button', { name: 'Draw a cut' }).click()
  await cockpit.getByText('Press, draw a line').waitFor()
  await look('host-cutting', cockpit, true)
  const stage = await cockpit.locator('.stage-host').boundingBox()
  if (stage === null) throw new Error('no stage')
  await cockpit.mouse.move(stage.x + stage.width * 0.42, stage.y + 60)
  await cockpit.mouse.down()
  await cockpit.mouse.move(stage.x + stage.width * 0.42, stage.y + stage.height * 0.6, { steps: 4 })
  await cockpit.getByText('Let go to cut').waitFor()
  await look('host-cut-drawn', cockpit, true)
  await cockpit.keyboard.press('Escape')
  await cockpit.mouse.up()
  await drawCut(cockpit)
  await cockpit.getByText('1 fault active').waitFor()
  await cockpit.locator('.fault-key[data-fault="latency"]').click()
  await cockpit.getByRole('button', { name: 'Start', exact: true }).waitFor()
  await look('host-fault-form', cockpit, true)
  await cockpit.getByRole('button', { name: 'Start', exact: true }).click()
  // The partition may have healed by now.
  await cockpit.locator('.fault-chip').first().waitFor()
  await look('host-faults', cockpit, true)
  await look('wall-live', wall)
  await cockpit.getByRole('combobox', { name: /See as/ }).selectOption('B')
  await cockpit.getByText('What B knows').first().waitFor()
  await look('host-see-as', cockpit, true)
  await cockpit.getByRole('combobox', { name: /See as/ }).selectOption('')
  await done(host.command({ kind: 'halt', cluster: null }))
  await cockpit.getByText('Baseline restored').waitFor()
}

/** Tours the instructor view's overlays (node menu, roster and links) and the session timer. */
export async function hostSheets({ cockpit, host, wall, look }: Class): Promise<void> {
  await cockpit.getByRole('button', { name: 'Session', exact: true }).click()
  await cockpit.getByRole('button', { name: 'Start: The game, 50 minutes' }).click()
  await cockpit.locator('.session-strip [aria-current="step"]').waitFor()
  await look('host-session', cockpit, true)
  const node = cockpit
    .getByRole('list', { name: /as a list/ })
    .getByRole('button')
    .first()
  await node.focus()
  await cockpit.keyboard.press('Enter')
  await cockpit.getByRole('menu').waitFor()
  await look('host-node-menu', cockpit)
  await cockpit.keyboard.press('Escape')
  await cockpit.getByRole('menu').waitFor({ state: 'hidden' })
  await cockpit.getByRole('button', { name: /played by/ }).click()
  await cockpit.getByRole('dialog').waitFor()
  await look('host-students', cockpit)
  await cockpit
    .getByRole('dialog')
    .getByRole('button', { name: /Calm Badger/ })
    .click()
  await cockpit.getByRole('dialog').getByRole('button', { name: 'Rename' }).waitFor()
  await look('host-student', cockpit)
  await cockpit.keyboard.press('Escape')
  await cockpit.getByRole('dialog').waitFor({ state: 'hidden' })
  await cockpit.getByRole('button', { name: 'Share links' }).click()
  await cockpit.getByRole('dialog').waitFor()
  await look('host-share', cockpit)
  await cockpit.keyboard.press('Escape')
  await cockpit.getByRole('dialog').waitFor({ state: 'hidden' })
  await done(host.command({ kind: 'scores', live: true }))
  await wall.getByText('earned').first().waitFor()
  await look('wall-scores', wall)
  await done(host.command({ kind: 'pause' }))
  await cockpit.getByText('All clusters stand still.').waitFor()
  await look('host-paused', cockpit, true)
  await done(host.command({ kind: 'resume' }))
}
