// An instructor whose students cannot reach the laptop follows "Students cannot connect?", with the very commands that
// the page shows, and the class plays a round through Caddy, sshd and `ssh -R`.

import { once } from 'node:events'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { expect, test } from 'vitest'
import { isVerified } from '#shared/recording/replay.ts'
import { NODE_IDS } from '#shared/sim/model/types.ts'
import { texts as instructorText } from '#text/instructor'
import { texts as frameText } from '#text/instructor-frame'
import { texts as joinText } from '#text/join'
import { texts as controlText } from '#text/lesson-controls'
import { texts } from '#text/public-link'
import { texts as lessonPlanText } from '#text/lesson-plans'
import { closeLater } from '../../helpers/cleanup.ts'
import { browserPath, isMissing } from '../../helpers/needs.ts'
import { parseRecording, replay } from '../../helpers/recordings.ts'
import { until } from '../../server/harness/classroom.ts'
import { REPO_ROOT } from '../../helpers/repo-root.ts'
import { LAPTOP_VIEWPORT, launch } from '../browser.ts'
import { endRound } from '../instructor/round-steps.ts'
import { chooseSingleRound } from '../instructor/steps.ts'
import { startElection, waitForDebrief, waitForRound } from '../student/steps.ts'
import { Campus, LAPTOP_ADDRESS, RELAY_HOSTNAME } from './campus.ts'
import type { StudentReport } from './students.ts'

const SCRIPTED_STUDENTS = 39
/** Longer than it takes to notice a dead connection, and to give its seat to a bot. */
const OUTAGE_MS = 25_000
const PLAY_MS = 20_000
const SHOTS = join(REPO_ROOT, '.cache/shots/public-link')

const isUnable = process.getuid?.() !== 0 || (['chromium', 'caddy', 'sshd', 'ip'] as const).some(isMissing)

test.skipIf(isUnable)('40 students play a round through a tunnel that is cut twice, and nothing is lost', async () => {
  const campus = new Campus()
  async function newPage(host: 'laptop' | 'students') {
    const browser = await launch(campus.executableOn(host, browserPath('chromium')))
    closeLater(() => browser.close())
    return (await browser.newContext({ viewport: LAPTOP_VIEWPORT, ignoreHTTPSErrors: true })).newPage()
  }
  const trust = { NODE_EXTRA_CA_CERTS: campus.rootCertificate }
  const settings = { NETSPLIT_DATA: join(campus.folder, 'data'), DATABASE_URL: '' }
  const view = await newPage('laptop')
  const ana = await newPage('students')
  const press = (name: string) => view.getByRole('button', { name }).click()
  const shoot = (name: string, page = view) => page.screenshot({ path: join(SHOTS, `${name}.png`) })

  // Without a tunnel, the address that the server prints does not answer the students.
  const plainServer = campus.start('laptop', 'npm start', settings)
  await until('the server', () => plainServer.output().includes(`open:   http://${LAPTOP_ADDRESS}:2567/`))
  await expect(ana.goto(`http://${LAPTOP_ADDRESS}:2567/`, { timeout: 3_000 })).rejects.toThrow(/Timeout|UNREACHABLE/)
  await view.goto('http://localhost:2567/instructor')
  await view.getByRole('radio', { name: /^No/ }).check()
  await press(instructorText.open.button)
  await press(instructorText.join.trouble)
  await view.locator('.tunnel-steps').waitFor()
  await shoot('1-ngrok')
  await view.getByRole('radio', { name: texts.steps.withSsh }).click()
  await view.getByLabel(texts.steps.sshAddress).fill(RELAY_HOSTNAME)
  await shoot('2-ssh')
  const [caddyCommand = '', sshCommand = '', serveCommand = ''] = await view.locator('dialog code').allInnerTexts()

  const caddy = campus.start('relay', caddyCommand, campus.caddyEnvironment())
  await until('a certificate', () => caddy.output().includes('certificate obtained successfully'))
  await plainServer.stop('SIGINT')
  const server = campus.start('laptop', serveCommand, { ...settings, ...trust })
  await view.goto(await until('the secret', () => /http:\S+#\S+\n/.exec(server.output())?.[0]))
  await view.getByRole('button', { name: texts.open }).waitFor()
  await shoot('4-closed')
  await press(texts.open)
  await view.getByText(texts.failure.page({ hostname: RELAY_HOSTNAME, status: 502, port: '2568' })).waitFor()
  await shoot('5-failed')
  expect(await view.locator('.join-at').innerText()).toContain(LAPTOP_ADDRESS)

  const sshSettings = campus.startSshd()
  /** Starts the tunnel, again and again until sshd listens and has released the port of an earlier one. */
  async function startTunnel() {
    for (;;) {
      const ssh = campus.start('laptop', sshCommand.replace('USER', 'root'), sshSettings)
      await sleep(2_000)
      if (ssh.child.exitCode === null) return ssh
    }
  }
  const tunnel = await startTunnel()
  await view.getByRole('button', { name: texts.done }).waitFor()
  await shoot('6-works')
  await press(texts.done)
  const [projector] = await Promise.all([
    view.context().waitForEvent('page'),
    view.getByRole('link', { name: controlText.share.openProjector }).click(),
  ])
  const joinUrl = await projector.getByRole('img', { name: /^https:/ }).getAttribute('aria-label')
  const code = new URL(view.url()).hash.slice(1)
  expect(joinUrl).toBe(`https://${RELAY_HOSTNAME}/?code=${code}`)
  await shoot('7-projector', projector)
  await projector.close()

  await ana.goto(joinUrl ?? '')
  await ana.getByLabel(joinText.nameLabel).fill('Ana')
  await shoot('8-join', ana)
  await ana.keyboard.press('Enter')
  await ana.locator('.meet-node').waitFor()
  const program = 'node test/e2e/public-link/students.ts'
  const scripts = campus.start(
    'students',
    `${program} https://${RELAY_HOSTNAME} ${code} ${SCRIPTED_STUDENTS}`,
    trust,
    true,
  )
  async function fetchReports(): Promise<StudentReport[]> {
    scripts.child.send('report')
    return (await once(scripts.child, 'message'))[0] as StudentReport[]
  }
  async function waitForAll(isMet: (report: StudentReport) => boolean): Promise<void> {
    await expect.poll(async () => (await fetchReports()).filter(report => !isMet(report))).toEqual([])
  }
  await view.getByText(instructorText.roster.joined({ students: 40 })).waitFor()
  await chooseSingleRound(view, 'election')
  await shoot('9-lobby')
  await press(lessonPlanText.next.brief)
  await press(lessonPlanText.next.start)
  await waitForRound(ana)
  await sleep(PLAY_MS)

  // First the network goes silent, and `ssh` survives that. Ana acts meanwhile.
  campus.setLaptopOnline(false)
  const anaActed = startElection(ana)
  await Promise.all([sleep(OUTAGE_MS), waitForAll(({ lossCount }) => lossCount === 1)])
  campus.setLaptopOnline(true)
  await waitForAll(({ state }) => state === 'live')
  await anaActed
  await sleep(PLAY_MS)

  // Then `ssh` dies.
  await tunnel.stop()
  await view.getByText(frameText.publicLink.warning).waitFor()
  await shoot('10-down')
  await shoot('11-student-waits', ana)
  await sleep(OUTAGE_MS)
  await startTunnel()
  await waitForAll(({ state, lossCount }) => state === 'live' && lossCount >= 2)
  await view.getByRole('button', { name: frameText.publicLink.open }).waitFor()
  await view.getByRole('button', { name: frameText.students({ count: 40 }) }).waitFor()
  await sleep(PLAY_MS)

  await endRound(view)
  await waitForDebrief(ana)
  await shoot('12-debrief', ana)
  await waitForAll(({ recording, pendingCount }) => recording !== null && pendingCount === 0)
  const reports = await fetchReports()
  for (const { recording: text, nodes, acknowledged, refusals } of reports) {
    const read = parseRecording(text ?? '')
    if (!read.ok) throw new Error(read.error)
    const { facts, ...result } = replay(read.recording, read.damage)
    const seat = NODE_IDS.findIndex(node => node === nodes[0])
    const recorded = read.recording.entries.flatMap(entry =>
      entry.t === 'input' && entry.input.kind === 'act' && entry.input.seat === seat ? [entry.input.action.kind] : [],
    )
    expect([isVerified(result), nodes.length]).toEqual([true, 1])
    expect(recorded).toEqual(acknowledged)
    // A simulated client may give up before the server has noticed the outage, and an action may cross the round's end.
    expect(refusals.filter(reason => !/request-gone|over|No round/i.test(reason))).toEqual([])
    expect(facts.filter(fact => fact.kind === 'seat-changed' && fact.reason === 'absent')).toEqual([])
  }
  const sum = (count: (report: StudentReport) => number): number => reports.reduce((all, it) => all + count(it), 0)
  const offlineCount = sum(it => it.offlineCount)
  expect(offlineCount).toBeGreaterThan(0)
  process.stdout.write(
    `${sum(it => it.acknowledged.length)} actions were acknowledged and recorded. ${offlineCount} were made ` +
      `without a connection. Refused: ${reports.flatMap(it => it.refusals).join(' ')}\n`,
  )
})
