import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Page } from 'playwright-core'
import { describe, expect, test } from 'vitest'
import { formatClock } from '#shared/i18n/format.ts'
import { NO_FUTURES, countFuture, createFutureRunner } from '#shared/fork/futures.ts'
import { forkOriginOf, forkToRecording, runFork } from '#shared/fork/run.ts'
import { CausalHistory } from '#shared/analysis/causality/causal-past.ts'
import { encodeRecording } from '#shared/recording/format.ts'
import { missions } from '#shared/missions/index.ts'
import { isMissing } from '../../needs.ts'
import { play } from '../../shared/analysis/scripted-students.ts'
import { findAxeViolations } from '../../shots/axe.ts'
import { expectLayoutFits, LAPTOP_VIEWPORT, SHORT_VIEWPORT, setUpApp } from '../browser.ts'
import { sampleCases } from '../../sample-sizes.ts'
import { replay } from '../../recordings.ts'

const election = missions['election']!
/**
 * Replays a round in which the student at A votes twice in a term. Keep it short, because what-if simulates thousands
 * of futures to the end.
 */
const replayDoubleVote = (minutes: number) =>
  replay(play(election, { seed: 68, minutes, level: 'L1', strategy: 'double-voter' }).recording)
const played = replayDoubleVote(1)
const violation = played.violations[0]!

describe.skipIf(isMissing('chromium'))('what-if and causal knowledge', () => {
  const app = setUpApp('what-if')
  async function openReplay({ recording } = played): Promise<Page> {
    const path = join(app.folder, 'double-voter.jsonl')
    const page = await app.visit('/replay')
    writeFileSync(path, encodeRecording(recording))
    await page.locator('input[type="file"]').first().setInputFiles(path)
    await page.getByRole('slider').first().waitFor()
    return page
  }
  const chosen = (page: Page) => page.locator('.what-if label', { has: page.locator('input:checked') })

  test("opens a fork's history beside the original by keyboard, and returns", async () => {
    const page = await openReplay()
    // Fork at the witness's first fact, before the second vote. After that vote, A plays by the rules anyway.
    await page.keyboard.press('b')
    await page.keyboard.press('.')
    await page.keyboard.press('w')
    await page.locator('.what-if').waitFor()
    const choices = page.locator('.what-if [role="radiogroup"] input')
    await choices.first().focus()
    const labels = await page.locator('.what-if label span').allInnerTexts()
    expect(labels).toContain('All play by the rules')
    for (let n = 0; n < labels.indexOf('All play by the rules'); n++) await page.keyboard.press('ArrowDown')
    expect(await chosen(page).locator('span').innerText()).toBe('All play by the rules')
    await page.keyboard.press('Tab')
    await page.keyboard.press('Enter')
    const other = page.getByRole('region', { name: 'What if: All play by the rules', exact: true })
    await other.first().waitFor()
    expect(await page.getByText(/^They diverge at \d\d:\d\d\.\d$/).count()).toBe(1)
    // The first difference is highlighted in both fact lists and on the timeline.
    await page.keyboard.press('n')
    await expect
      .poll(() => page.locator('.fact-list .is-divergence').getByRole('img', { name: 'First difference' }).count())
      .toBe(2)
    const [original = '', forked = ''] = await page.locator('.fact-list .is-divergence').allInnerTexts()
    expect(original).not.toBe(forked)
    expect(await page.locator('.timeline-parts').getAttribute('aria-label')).toMatch(/^They diverge at /)
    expect(await findAxeViolations(page)).toEqual([])
    await page.keyboard.press('Escape')
    await page.locator('.what-if').waitFor()
    await page.keyboard.press('w')
    await page.locator('.fact-list').waitFor()
  })

  test('composes a fork from faults and a misconception, and saves it as a recording that replays', async () => {
    // All three faults are still to come at 00:30. Removing all of them would have a label of its own.
    const page = await openReplay(replayDoubleVote(4))
    const { keyboard } = page
    await keyboard.press('w')
    await page.locator('.what-if').waitFor()
    await page.getByRole('slider').first().focus()
    for (let n = 0; n < 3; n++) await keyboard.press('PageUp')
    await page.getByRole('button', { name: 'Another change' }).focus()
    await keyboard.press('Enter')
    const sheet = page.getByRole('dialog', { name: /^What if, from 00:30/ })
    await sheet.waitFor()
    expect(await findAxeViolations(page)).toEqual([])
    await sheet.getByRole('combobox', { name: /^Fault/ }).focus()
    await keyboard.type('Process')
    await expect.poll(() => sheet.getByRole('combobox', { name: /^Fault/ }).inputValue()).toBe('pause')
    await sheet.getByRole('button', { name: 'Add this' }).focus()
    await keyboard.press('Enter')
    await sheet.getByText(/^Also: Process pause/).waitFor()
    // Remove two recorded future faults at once.
    await sheet.getByRole('radio', { name: 'A fault', exact: true }).focus()
    await keyboard.press('ArrowRight')
    const recorded = sheet
      .locator('.compose-faults label')
      .filter({ has: page.locator('time') })
      .getByRole('checkbox')
    for (const index of [0, 1]) {
      await recorded.nth(index).focus()
      await keyboard.press('Space')
    }
    await sheet.getByText(/^Never: .*; Never: /).waitFor()
    await sheet.getByRole('radio', { name: 'Without a fault' }).focus()
    await keyboard.press('ArrowRight')
    await sheet
      .getByRole('radio', { name: /^believes: / })
      .first()
      .focus()
    await keyboard.press('Space')
    await sheet.getByRole('button', { name: 'Add this' }).focus()
    await keyboard.press('Enter')
    await sheet.getByText(/^A believes: /).waitFor()
    await sheet.getByRole('button', { name: 'Play a hundred futures' }).focus()
    await keyboard.press('Enter')
    await sheet.waitFor({ state: 'detached' })
    await expect
      .poll(() => chosen(page).locator('span').innerText())
      .toMatch(/^Also: Process pause.*; Never: .*; Never: .*; A believes: /)
    await expect.poll(() => chosen(page).locator('b').innerText(), { timeout: 60_000 }).toMatch(/^\d+$/)
    await page.getByRole('button', { name: 'Show this history' }).focus()
    await keyboard.press('Enter')
    await page.getByText(/^They diverge at/).waitFor()
    const downloading = page.waitForEvent('download')
    await page.getByRole('button', { name: 'Save', exact: true }).focus()
    await keyboard.press('Enter')
    const download = await downloading
    const path = join(app.folder, 'saved.jsonl')
    expect(download.suggestedFilename()).toBe('double-voter-what-if.jsonl')
    await download.saveAs(path)
    const other = await app.visit('/replay')
    await other.locator('input[type="file"]').first().setInputFiles(path)
    await other.locator('.replay-digest').waitFor()
    await expect.poll(() => other.locator('.replay-digest').getAttribute('data-digest-ok')).toBe('true')
    await expect.poll(() => other.locator('.replay-digest').textContent()).toContain('replayed to the same digest')
    await expect
      .poll(() => other.locator('.replay-name').textContent())
      .toContain('What if, from 00:30.0: Also: Process pause')
  })

  test('pauses and resumes the curve, and shows the share of violating futures per invariant', async () => {
    const page = await openReplay()
    const { keyboard } = page
    const button = page.locator('.what-if-stop')
    await keyboard.press('w')
    await button.focus()
    await keyboard.press('Enter')
    await expect.poll(() => button.innerText()).toBe('Resume')
    const drawn = await page.locator('.future-path').getAttribute('d')
    const invariant = page.getByRole('combobox', { name: 'Futures that violate' })
    const violatingCount = async (): Promise<number> =>
      Number(/^(\d+) violate/.exec(await page.locator('.what-if-grid p').innerText())?.[1] ?? -1)
    const selectedText = (): Promise<string> =>
      invariant.evaluate((select: HTMLSelectElement) => select.selectedOptions[0]?.textContent ?? '')
    await expect
      .poll(async () =>
        (await page.locator('.what-if-grid p').innerText())
          .match(/\d+/g)
          ?.reduce((sum, count) => sum + Number(count), 0),
      )
      .toBe(100)
    // The initial selection is the inspected violation's invariant, which is that of the earliest cause.
    const inspectedInvariant = await page.locator('.walk-steps code').innerText()
    await expect.poll(selectedText).toBe(`${inspectedInvariant}: ${await violatingCount()}%`)
    const invariantCount = await violatingCount()
    await invariant.focus()
    await keyboard.type('any')
    await expect.poll(selectedText).toBe(`any invariant: ${await violatingCount()}%`)
    expect(await violatingCount()).toBeGreaterThanOrEqual(invariantCount)
    expect(await chosen(page).locator('b').innerText()).toBe(String(await violatingCount()))
    expect(
      await page
        .locator('.future-path')
        .getAttribute('d')
        .then(path => path?.split('L').length),
    ).toBe(drawn?.split('L').length)
    await button.focus()
    await keyboard.press('Enter')
    // The test of the hundred futures below waits for the curve to finish.
    await expect
      .poll(async () => (await page.locator('.future-path').getAttribute('d'))!.split('L').length, { timeout: 60_000 })
      .toBeGreaterThan(drawn!.split('L').length)
  })

  test("changes a student's quorum sizes, rejects invalid ones and links to the resulting violation", async () => {
    const sets = {
      kind: 'act' as const,
      atMs: 20_000,
      seat: 0,
      action: { kind: 'set-quorum-sizes', readQuorum: 3, writeQuorum: 3 },
    }
    const page = await app.visit('/replay')
    const { keyboard } = page
    const path = join(app.folder, 'quorum.jsonl')
    writeFileSync(
      path,
      encodeRecording(
        play(missions['quorum-store']!, { seed: 5, level: 'L3', strategy: 'idle', extraInputs: [sets] }).recording,
      ),
    )
    await page.locator('input[type="file"]').first().setInputFiles(path)
    await page.getByRole('slider').first().waitFor()
    await keyboard.press('w')
    // Changes apply to the selected node, and C is played by a bot.
    await keyboard.press('3')
    const compose = async () => {
      await page.getByRole('button', { name: 'Another change' }).focus()
      await keyboard.press('Enter')
      const sheet = page.getByRole('dialog')
      await sheet.getByRole('radio', { name: 'A fault', exact: true }).focus()
      for (let n = 0; n < 3; n++) await keyboard.press('ArrowRight')
      return sheet
    }
    await (await compose()).getByText(/^No student at C decides anything/).waitFor()
    await keyboard.press('Escape')
    await keyboard.press('1')
    const sheet = await compose()
    await sheet.getByText('A: Set R and W (3, 3)', { exact: false }).first().waitFor()
    await sheet.getByRole('button', { name: 'Other values ...' }).focus()
    await keyboard.press('Enter')
    await sheet.getByText('That is what was done.').first().waitFor()
    await sheet.getByRole('slider', { name: /^R/ }).focus()
    for (let n = 0; n < 3; n++) await keyboard.press('ArrowRight')
    await sheet.getByText('There are only 5 replicas.').first().waitFor()
    for (let n = 0; n < 5; n++) await keyboard.press('ArrowLeft')
    await sheet.getByRole('slider', { name: /^W/ }).focus()
    for (let n = 0; n < 2; n++) await keyboard.press('ArrowLeft')
    await sheet.getByRole('button', { name: 'Add this' }).focus()
    await keyboard.press('Enter')
    await sheet.getByText('A: Set R and W (1, 1), not Set R and W (3, 3)').waitFor()
    expect(await findAxeViolations(page)).toEqual([])
    await sheet.getByRole('button', { name: 'Play a hundred futures' }).focus()
    await keyboard.press('Enter')
    await expect.poll(() => chosen(page).locator('span').innerText()).toMatch(/^A: Set R and W \(1, 1\)/)
    await page.getByRole('button', { name: 'Show this history' }).focus()
    await keyboard.press('Enter')
    const first = page.locator('.branch-violations button').first()
    const clock = await first.locator('time').innerText()
    await first.focus()
    await keyboard.press('Enter')
    await expect.poll(() => page.locator('.scrub-clock time').innerText()).toContain(`${clock}.`)
  })

  test("matches the simulation's hundred futures, completes the curve and shows the point of no return", async () => {
    const page = await openReplay()
    const atMs = violation.atMs - 15_000
    await page.keyboard.press('b')
    await page.keyboard.press('w')
    await page.locator('.what-if').waitFor()
    // Seek to 15 seconds before the violation by clicking the curve, since the timeline's shortcuts cannot reach that
    // time reliably.
    const box = (await page.locator('.future-curve svg').boundingBox())!
    const share = atMs / played.endMs
    await page.mouse.click(box.x + 30 + share * (box.width - 42), box.y + box.height / 2)
    const nowMs = async (): Promise<number> => {
      const [minutes = 0, seconds = 0] = (await page.locator('.scrub-clock time').innerText()).split(':').map(Number)
      return (minutes * 60 + seconds) * 1_000
    }
    await expect.poll(async () => Math.abs((await nowMs()) - atMs)).toBeLessThan(500)
    const sums = async (): Promise<number[]> =>
      /(\d+) violate, (\d+) hold/
        .exec(await page.locator('.what-if-grid').innerText())
        ?.slice(1)
        .map(Number) ?? []
    await expect.poll(async () => (await sums()).reduce((sum, count) => sum + count, 0)).toBe(100)
    // The clock shows tenths of a second, so try several times within that tenth.
    const [violatingCount = -1] = await sums()
    const near = await nowMs()
    const counts = new Set(
      [0, 30, 60, 99].map(offsetMs => {
        const runFuture = createFutureRunner(forkOriginOf(election, played, near + offsetMs), {
          atMs: near + offsetMs,
          changes: [],
        })
        return (
          Array.from({ length: 100 }, (_, n) => runFuture(n + 1)).reduce(countFuture, NO_FUTURES).byInvariant[
            'one-vote'
          ] ?? 0
        )
      }),
    )
    expect([...counts].some(count => Math.abs(count - violatingCount) <= 3)).toBe(true)
    // The curve has all its points long before its 6,000 futures are simulated.
    await expect
      .poll(async () => (await page.locator('.future-path').getAttribute('d'))!.split('L').length, { timeout: 60_000 })
      .toBe(60)
    await page.getByText('point of no return').waitFor()
    expect(await page.locator('.future-grid .is-broken').count()).toBe(violatingCount)
  })

  test('shows when a node could first have known the current fact', async () => {
    const page = await openReplay()
    const knowledge = new CausalHistory(played.facts, played.recording.header.nodes)
    const fact = played.facts[violation.because.at(-1)!]!
    await page.keyboard.press('b')
    await page
      .getByRole('button', { name: /A votes for/ })
      .last()
      .click()
    for (const node of ['A', 'B', 'E']) {
      await page.getByRole('radio', { name: node, exact: true }).click()
      const panel = page.getByRole('region', { name: `Could ${node} have known?` })
      const first = knowledge.firstAwareAt(node, fact.n)
      const expected =
        node === fact.node
          ? `It happened at ${node} itself.`
          : first === null
            ? `${node} could never know`
            : `Not yet. ${node} could first know at ${formatClock(played.facts[first]!.atMs)}`
      await expect.poll(() => panel.innerText()).toContain(expected)
      await expect.poll(() => page.locator('.diagram-lower').getAttribute('data-horizon')).toBe('5')
    }
  })

  test('shows when a node could have known a whole witness, and lists and highlights the causal path', async () => {
    const page = await openReplay()
    const { facts } = played
    const knowledge = new CausalHistory(facts, played.recording.header.nodes)
    await page.keyboard.press('b')
    for (const [seat, node] of ['A', 'B', 'C', 'D', 'E'].entries()) {
      await page.keyboard.press(String(seat + 1))
      const panel = page.getByRole('region', { name: `Could ${node} have known?` })
      const all = knowledge.firstAwareOfAll(node, violation.because)!
      const causalPath = knowledge.causalPathTo(node, all.lastLearned)!
      await expect
        .poll(() => panel.locator('p').innerText())
        .toContain(
          `every fact that shows it ${all.awareAt <= violation.n ? 'from' : 'at'} ${formatClock(facts[all.awareAt]!.atMs)}`,
        )
      // The list includes every message on the path.
      expect(await panel.getByRole('listitem').count()).toBeGreaterThan(
        causalPath.filter(n => facts[n]!.kind === 'delivered').length,
      )
      await expect
        .poll(() => page.locator('.diagram-upper').getAttribute('data-path'))
        .toBe(String(causalPath.length - 1))
    }
    await page.keyboard.press('0')
    await expect.poll(() => page.locator('.diagram-upper').getAttribute('data-path')).toBe('0')
  })

  test("fits what-if, a fork's history and the causal horizon at every size", async () => {
    const page = await openReplay()
    await page.keyboard.press('b')
    await page.getByRole('radio', { name: 'C', exact: true }).click()
    for (const step of ['horizon', 'what if', 'history'] as const) {
      if (step === 'what if') await page.keyboard.press('w')
      if (step === 'history') {
        await page.locator('.what-if').getByRole('radio', { name: 'C plays by the rules' }).check()
        await page.getByRole('button', { name: 'Show this history' }).click()
        await page.locator('.replay-branch').waitFor()
      }
      await expectLayoutFits(
        page,
        sampleCases([{ width: 1024, height: 600 }, LAPTOP_VIEWPORT, SHORT_VIEWPORT, { width: 1920, height: 1080 }], 2),
      )
      expect(await findAxeViolations(page)).toEqual([])
      await page.setViewportSize(LAPTOP_VIEWPORT)
    }
  })

  test('shows that the preventing rule holds in all futures forked before the witness', async () => {
    const page = await openReplay()
    const first = played.facts[violation.because[0]!]!
    await page.keyboard.press('b')
    await page.getByRole('button', { name: 'Try this rule' }).click()
    await expect.poll(() => page.locator('.scrub-clock time').innerText()).toBe(formatClock(first.atMs - 1))
    await expect.poll(() => chosen(page).locator('span').innerText()).toBe('All play by the rules')
    await expect
      .poll(() => page.locator('.what-if-grid').innerText(), { timeout: 60_000 })
      .toContain('0 violate, 100 hold')
  })

  test('replays a saved fork like any other recording', async () => {
    const origin = forkOriginOf(election, played, 20_000)
    const changes = [{ kind: 'play' as const, seat: 1, misconception: 'double-voter' }]
    const path = join(app.folder, 'fork.jsonl')
    const page = await app.visit('/replay')
    const text = encodeRecording(forkToRecording(origin, runFork(origin, { atMs: 20_000, changes })))
    writeFileSync(path, text)
    await page.locator('input[type="file"]').first().setInputFiles(path)
    await page.locator('.replay-digest').waitFor()
    expect(await page.locator('.replay-digest').getAttribute('data-digest-ok')).toBe('true')
    expect(await page.locator('.replay-warnings').count()).toBe(1)
  })
})
