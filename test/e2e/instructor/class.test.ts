import { spawnSync } from 'node:child_process'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Page } from 'playwright-core'
import { describe, expect, test } from 'vitest'
import { z } from 'zod'
import { CONFIRM_MS_MIN } from '#client/model/student/press-guard.ts'
import { isMissing } from '../../needs.ts'
import { drawPartition, setUpApp } from '../browser.ts'
import { joinAt } from '../../server/harness/classroom.ts'
import {
  advanceToOption,
  decisionOption,
  chooseOption,
  openReplay,
  skipCoach,
  startElection,
  waitForBoard,
  waitForRound,
} from '../student/steps.ts'
import { chooseSingleRound, hideAdvanced, showAdvanced } from './steps.ts'
import { endRound, invariantRow } from './round-steps.ts'
import { BUILT_PROGRAM } from '../../tools/built-program.ts'

/** End to end through the pages: a class is opened, plays a round, sees a violation and replays it. */

/** One student per node, because a bot would start an election when its timeout expires. */
const studentCount = 5
const clusterSize = 5
const replayReportSchema = z.object({
  digest: z.string(),
  digestOk: z.boolean(),
  violations: z.array(z.object({ invariant: z.string(), sentence: z.string() })),
})

describe.skipIf(isMissing('chromium'))('a full class session', () => {
  const app = setUpApp('class')

  async function joinStudent(code: string, name: string): Promise<Page> {
    const page = await app.visit(`/?code=${code}`)
    await page.getByLabel('Your name').fill(name)
    await page.getByRole('button', { name: 'Join' }).click()
    await page.locator('.meet-node').waitFor()
    return page
  }

  /** Returns the id of the page's own node, read from the text for screen readers. */
  async function ownNode(page: Page): Promise<string> {
    const sentence = await page.locator('.play-board > .sr-only').textContent()
    return /^You are ([A-G])\./.exec(sentence ?? '')?.[1] ?? ''
  }

  test('reports a leader without a majority during a partition, and browser and CLI replays agree', async () => {
    const instructor = await app.visit('/instructor')
    await instructor.getByLabel('Name of the class').fill('Thursday group')
    await instructor.getByRole('button', { name: 'Open the class' }).click()
    await instructor.getByText('Thursday group').waitFor()
    await chooseSingleRound(instructor, 'election')
    const code = new URL(instructor.url()).hash.slice(1)
    // The first and last students end up left of the partition. The others are idle and need no browser.
    const pages = [await joinStudent(code, 'Student 1')]
    for (let n = 2; n < studentCount; n++) await joinAt(app.served.url, code, { role: 'student', name: `Student ${n}` })
    pages.push(await joinStudent(code, `Student ${studentCount}`))
    await instructor.getByText(`${studentCount} students have joined`).waitFor()

    await showAdvanced(instructor)
    await instructor
      .getByRole('radiogroup', { name: 'Nodes' })
      .getByRole('radio', { name: String(clusterSize) })
      .click()
    await hideAdvanced(instructor)
    await instructor.getByRole('button', { name: 'Start the briefing' }).click()
    // The other student is still reading the goal when the round starts.
    await skipCoach(pages[0]!)
    await instructor.getByRole('button', { name: 'Start the round' }).click()
    for (const page of pages) await waitForRound(page)
    await instructor.locator('.stage canvas').waitFor()
    await instructor
      .locator('.stage-label')
      .nth(clusterSize - 1)
      .waitFor()
    // Disable stand-in bots, which would elect a second leader among the three idle students.
    await instructor.getByRole('button', { name: `${studentCount} students` }).click()
    await instructor.getByRole('radio', { name: 'never' }).click()
    await instructor.keyboard.press('Escape')
    await instructor.getByRole('dialog').waitFor({ state: 'detached' })

    await drawPartition(instructor)
    const partitionText = (await instructor.locator('.stage-twin li', { hasText: 'Partition:' }).textContent()) ?? ''
    const sides =
      /^Partition: ([A-G ]+) from ([A-G ]+)/
        .exec(partitionText)
        ?.slice(1, 3)
        .map(side => side.split(' ')) ?? []
    const minority = sides.find(side => side.length * 2 < clusterSize) ?? []
    expect(minority.length).toBeGreaterThan(1)
    // In the minority, one student starts an election, the other grants a vote, and the first leads without a quorum.
    const players = await Promise.all(pages.map(async page => ({ page, node: await ownNode(page) })))
    const [candidate, voter] = players.filter(({ node }) => minority.includes(node))
    if (candidate === undefined || voter === undefined)
      throw new Error(`fewer than two students on the small side ${minority.join(' ')}`)
    await startElection(candidate.page)
    await advanceToOption(voter.page, 'grant-vote')
    await chooseOption(voter.page, 'grant-vote')
    await waitForBoard(candidate.page, '2 of 5 votes')
    await advanceToOption(candidate.page, 'become-leader')
    const lead = decisionOption(candidate.page, 'become-leader')
    await lead.click()
    await candidate.page.getByText('You have 2 of 3 votes. Press again to do it anyway.').first().waitFor()
    // Two presses in quick succession count as one.
    await candidate.page.waitForTimeout(CONFIRM_MS_MIN)
    await lead.click()
    await instructor.locator('.first-cause').waitFor()
    const sentence = `An unelected leader: ${candidate.node} led term 1 with 2 of 5 votes (${candidate.node} and ${voter.node}), but a majority is 3.`
    expect(await instructor.locator('.first-cause').first().textContent()).toContain(sentence)
    await invariantRow(instructor, 'quorum-to-lead', 'broken').waitFor()
    // The students do not see the violation during the round.
    for (const { page } of players) expect(await page.getByText('but a majority is 3').count()).toBe(0)

    await endRound(instructor)
    const replay = await openReplay(candidate.page)
    const digest = replay.locator('.replay-name[data-digest]')
    await digest.waitFor()
    const path = new URL(replay.url()).pathname
    await replay.getByRole('button', { name: 'Witness' }).click()
    await replay.getByRole('dialog').getByText(sentence).waitFor()

    const file = join(app.folder, 'round.jsonl')
    writeFileSync(file, await (await fetch(`${app.served.url}/api/recordings/${path.replace('/replay/', '')}`)).text())
    const program = spawnSync(process.execPath, [BUILT_PROGRAM, 'replay', file, '--json'], { encoding: 'utf8' })
    const cliReport = replayReportSchema.parse(JSON.parse(program.stdout))
    expect(cliReport.digestOk).toBe(true)
    expect(cliReport.violations.map(violation => violation.sentence)).toContain(sentence)
    expect(await digest.getAttribute('data-digest')).toBe(cliReport.digest)
    expect(program.status).toBe(1)
  })
})
