import { spawn } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import type { Page } from 'playwright-core'
import { describe, expect, test } from 'vitest'
import { z } from 'zod'
import { exportFormats } from '#shared/export/index.ts'
import { recordHeadlessRound } from '#shared/recording/play-headless.ts'
import type { HeadlessOptions } from '#shared/recording/play-headless.ts'
import { encodeRecording } from '#shared/recording/format.ts'
import type { Recording } from '#shared/recording/format.ts'
import { missions } from '#shared/missions/index.ts'
import { formatClock } from '#shared/i18n/format.ts'
import { isMissing } from '../../needs.ts'
import { findAxeViolations } from '../../shots/axe.ts'
import { createTestClass, expectOk, startRound, until } from '../../server/harness/classroom.ts'
import { memoryStore } from '../../server/store/memory.ts'
import { LAPTOP_VIEWPORT, SHORT_VIEWPORT, setUpApp } from '../browser.ts'
import { fileStem } from '#client/link/storage/document-name.ts'
import { BUILT_PROGRAM } from '../../tools/built-program.ts'
import { replay } from '../../recordings.ts'

/** Tests the replay page in a real browser, with recordings from a real server and from local files. */

const small = { width: 1024, height: 600 }
const replayReportSchema = z.object({
  digest: z.string(),
  digestOk: z.boolean(),
  facts: z.number(),
  violations: z.array(
    z.object({
      invariant: z.string(),
      severity: z.enum(['severe', 'minor', 'liveness']),
      atMs: z.number(),
      sentence: z.string(),
    }),
  ),
})

const { election } = missions
if (election === undefined) throw new Error('the mission election is gone')
const record = (plan: Partial<HeadlessOptions>): Recording =>
  recordHeadlessRound(election, { seed: 7, nodes: 5, durationMs: 300_000, rules: 'eager', chaos: 'default', ...plan })

/** One recording with a misconception, which has violations to inspect, and one with correct bots. */
const eager = record({})
const good = record({ rules: 'good', chaos: 'none', durationMs: 60_000 })

describe.skipIf(isMissing('chromium'))('the replay page', () => {
  const app = setUpApp('replay', async () => {
    const store = memoryStore()
    const { ownerEpoch } = await store.createClass({
      classId: 'ABC234',
      createdAtMs: 0,
      instructorSecretHash: 'none',
      body: {},
    })
    let seq = 1
    for (const [cluster, recording] of [eager, good].entries()) {
      await store.createRecording(
        { recordingId: `recording-${cluster}`, classId: 'ABC234', round: 1, cluster, header: recording.header },
        ownerEpoch,
      )
      const { lastSeq } = await store.append(
        'ABC234',
        ownerEpoch,
        seq,
        recording.entries.map(body => ({ round: 1, cluster, author: null, clientSeq: null, body })),
      )
      seq = lastSeq + 1
    }
    // Recordings of another mission version: one that diverges here and has stored facts, one that diverges and has
    // none, and one that replays identically.
    for (const [at, [id, seed]] of (
      [
        ['older', 99],
        ['older-bare', 99],
        ['older-alike', eager.header.seed],
      ] as const
    ).entries()) {
      await store.createRecording(
        {
          recordingId: id,
          classId: 'ABC234',
          round: at + 2,
          cluster: 0,
          header: { ...eager.header, missionVersion: 0, seed },
        },
        ownerEpoch,
      )
      const { lastSeq } = await store.append(
        'ABC234',
        ownerEpoch,
        seq,
        eager.entries.map(body => ({ round: at + 2, cluster: 0, author: null, clientSeq: null, body })),
      )
      seq = lastSeq + 1
    }
    await store.saveFacts('older', gzipSync(JSON.stringify(replay(eager).facts)))
    await store.closeClass('ABC234', ownerEpoch, 1)
    return { store }
  })

  /** Returns the time of the first violation, formatted like the page's clock. */
  const firstViolationTime = (): string => formatClock(replay(eager).violations[0]?.atMs ?? -1)
  const clock = (page: Page): Promise<string | null> => page.locator('.scrub-clock time').textContent()
  const digestOf = (page: Page): Promise<string | null> => page.locator('.replay-digest').getAttribute('data-digest')
  async function file(name: string, text: string): Promise<string> {
    const path = join(app.folder, name)
    writeFileSync(path, text)
    return path
  }
  async function openFile(page: Page, path: string): Promise<void> {
    await page.locator('input[type="file"]').first().setInputFiles(path)
  }

  /** Returns the output of `netsplit replay --json` for a file. */
  async function netsplitReplay(path: string): Promise<z.infer<typeof replayReportSchema>> {
    const child = spawn(process.execPath, [BUILT_PROGRAM, 'replay', path, '--json'], {
      stdio: ['ignore', 'pipe', 'inherit'],
    })
    let out = ''
    child.stdout.on('data', (part: Buffer) => {
      out += part.toString()
    })
    await new Promise(resolve => {
      child.once('close', resolve)
    })
    return replayReportSchema.parse(JSON.parse(out))
  }

  test('replays a stored recording to the same digest as `netsplit replay`', async () => {
    const text = await (await fetch(`${app.served.url}/api/recordings/recording-0`)).text()
    const cliReport = await netsplitReplay(await file('served.jsonl', text))
    const page = await app.visit('/replay/recording-0')
    const digest = page.locator('.replay-digest')
    await digest.waitFor()
    await expect.poll(() => digestOf(page)).toBe(cliReport.digest)
    expect(await digest.getAttribute('data-facts')).toBe(String(cliReport.facts))
    expect(await digest.textContent()).toContain('replayed to the same digest')
    expect(cliReport.digestOk).toBe(true)
    await expect
      .poll(async () => (await page.locator('.walk-list .consequences span').allTextContents()).toSorted())
      .toEqual(cliReport.violations.map(violation => violation.sentence).toSorted())
  })

  test("replays a live round with actions, a partition, a pause and a departure to the server's digest", async () => {
    const { instructor, students } = await createTestClass(app.served.url, 3)
    await startRound(instructor, 3)
    await expectOk(students[0]?.act({ kind: 'start-election' }) ?? Promise.reject(new Error('no student')))
    await expectOk(
      instructor.command({ kind: 'fault', cluster: 0, type: 'partition', params: { side: ['A'] }, durationMs: 8_000 }),
    )
    await expectOk(instructor.command({ kind: 'pause' }))
    await expectOk(instructor.command({ kind: 'resume' }))
    await students[2]?.leave()
    await until('facts of the cut', () =>
      instructor.all('facts').some(({ facts }) => facts.some(fact => fact.kind === 'fault-ended')),
    )
    await expectOk(instructor.command({ kind: 'end' }))
    const {
      recordings: [recording],
    } = await instructor.first('recordings')
    const cliReport = await netsplitReplay(
      await file('class.jsonl', await (await fetch(`${app.served.url}/api/recordings/${recording?.id}`)).text()),
    )
    expect(cliReport.digestOk).toBe(true)
    expect(cliReport.facts).toBe(
      instructor.all('facts').reduce((max, { facts }) => Math.max(max, (facts.at(-1)?.n ?? -1) + 1), 0),
    )
    const page = await app.visit(`/replay/${recording?.id}`)
    await page.locator('.replay-digest').waitFor()
    await expect.poll(() => digestOf(page)).toBe(cliReport.digest)
    await instructor.leave()
  })

  test('jumps to a selected violation, and describes and highlights its witness', async () => {
    const page = await app.visit('/replay/recording-0')
    const [violation] = replay(eager).violations
    if (violation === undefined) throw new Error('this round has no violation')
    await page.locator('.violation-mark').first().click()
    await expect.poll(() => clock(page)).toBe(firstViolationTime())
    await expect.poll(() => page.locator('.scrub-fact').textContent()).toBe(`fact ${violation.n}`)
    const steps = page.locator('.walk-steps ol li')
    await expect.poll(() => steps.count()).toBe(violation.because.length + 1)
    expect(await steps.first().textContent()).toMatch(/'s vote for term \d+ reaches [A-E]\./)
    await expect
      .poll(() => page.locator('.walk-rule').textContent())
      .toContain('lead only with more than half of all nodes')
    await expect.poll(() => page.locator('.replay-stage .witness-mark').count()).toBe(violation.because.length)
    await page.getByRole('button', { name: 'Previous step of the witness' }).click()
    await expect
      .poll(() => page.locator('.walk-steps .is-current i').textContent())
      .toBe(String(violation.because.length))
    await expect.poll(() => page.locator('.replay-stage .witness-mark.is-current').count()).toBe(1)
  })

  test('opens at the violation named in the URL, and seeks on a click in the space-time diagram', async () => {
    const [violation] = replay(eager).violations
    const page = await app.visit(`/replay/recording-0#violation=${violation?.n}`)
    const diagram = page.locator('.diagram-plot')
    await diagram.waitFor()
    await expect.poll(() => clock(page)).toBe(firstViolationTime())
    await expect
      .poll(async () => Number(await page.locator('.diagram-lower').getAttribute('data-witness')))
      .toBeGreaterThan(0)
    await expect
      .poll(() => page.locator('.diagram-upper').getAttribute('data-marker-count'))
      .toBe(String(violation?.because.length))
    const box = await diagram.boundingBox()
    if (box === null) throw new Error('no diagram')
    await page.mouse.click(box.x + box.width - 12, box.y + box.height - 32)
    await expect.poll(() => clock(page)).not.toBe(firstViolationTime())
    await expect.poll(() => page.locator('.scrub-fact').textContent()).not.toBe(`fact ${violation?.n}`)
  })

  test('supports Space, the arrow keys, Home, End and B as shortcuts', async () => {
    const page = await app.visit('/replay/recording-0')
    await page.locator('.scrub').waitFor()
    await page.keyboard.press('End')
    await expect.poll(() => clock(page)).toBe('05:00.0')
    await page.keyboard.press('Home')
    await expect.poll(() => clock(page)).toBe('00:00.0')
    const fact = page.locator('.scrub-fact')
    for (const at of ['fact 0', 'fact 1', 'fact 2']) {
      await page.keyboard.press('ArrowRight')
      await expect.poll(() => fact.textContent()).toBe(at)
    }
    await page.keyboard.press('ArrowLeft')
    await expect.poll(() => fact.textContent()).toBe('fact 1')
    await page.keyboard.press('b')
    await expect.poll(() => clock(page)).toBe(firstViolationTime())
    await page.keyboard.press(' ')
    await page.getByRole('button', { name: 'Pause, Space' }).waitFor()
    await page.waitForFunction(
      at => document.querySelector('.scrub-clock time')?.textContent !== at,
      firstViolationTime(),
    )
    await page.keyboard.press(' ')
    await page.getByRole('button', { name: 'Play, Space' }).waitFor()
  })

  test('cycles through a witness with . and , and changes speed with < and >', async () => {
    const page = await app.visit('/replay/recording-0')
    const { keyboard } = page
    const [violation] = replay(eager).violations
    if (violation === undefined) throw new Error('this round has no violation')
    const fact = page.locator('.scrub-fact')
    const current = page.locator('.walk-steps .is-current')
    await page.locator('.scrub').waitFor()
    await keyboard.press('b')
    await expect.poll(() => fact.textContent()).toBe(`fact ${violation.n}`)
    for (const [at, n] of [...violation.because, violation.n, violation.because[0]].entries()) {
      await keyboard.press('.')
      await expect.poll(() => fact.textContent()).toBe(`fact ${n}`)
      expect(await current.locator('i').allTextContents()).toEqual(
        n === violation.n ? [] : [String((at % (violation.because.length + 1)) + 1)],
      )
    }
    await keyboard.press('.')
    await keyboard.press(',')
    await expect.poll(() => fact.textContent()).toBe(`fact ${violation.because[0]}`)
    // Stepping back stops at the first fact.
    await keyboard.press(',')
    expect(await fact.textContent()).toBe(`fact ${violation.because[0]}`)
    expect(await page.getByRole('button', { name: 'Next step' }).getAttribute('title')).toContain('Key .')
    const speed = page.locator('.scrub-speed')
    for (const [key, expected] of [
      ['>', '2x'],
      ['<', '1x'],
      ['<', '0.5x'],
      ['<', '0.25x'],
      ['<', '0.25x'],
    ] as const) {
      await keyboard.press(key)
      await expect.poll(() => speed.textContent()).toMatch(new RegExp(`[^.\\d]${expected.replace('.', '\\.')}$`))
    }
  })

  test('keeps its shortcuts after a click, but leaves keys to a control focused by keyboard', async () => {
    const page = await app.visit('/replay/recording-0')
    await page.getByRole('radio', { name: 'C', exact: true }).click()
    await page.keyboard.press('ArrowRight')
    await expect
      .poll(() => page.getByRole('radio', { name: 'C', exact: true }).getAttribute('aria-checked'))
      .toBe('true')
    await expect.poll(() => page.locator('.fact-list .is-current i').textContent()).toBe('C')
    await page.locator('.walk-list button').first().click()
    await page.keyboard.press(' ')
    await page.getByRole('button', { name: 'Pause, Space' }).waitFor()
    await page.getByRole('radio', { name: 'C', exact: true }).focus()
    await page.keyboard.press('ArrowRight')
    await expect
      .poll(() => page.getByRole('radio', { name: 'D', exact: true }).getAttribute('aria-checked'))
      .toBe('true')
  })

  test('shows what a selected node knew at the cursor, by its own clock', async () => {
    const page = await app.visit('/replay/recording-0')
    await page.locator('.replay-digest').waitFor()
    await page.keyboard.press('b')
    await page.getByRole('radio', { name: 'B', exact: true }).click()
    const known = page.getByRole('region', { name: 'What B knew' })
    await expect.poll(() => known.textContent()).toContain('Leader')
    await expect.poll(() => page.locator('.fact-list h3').textContent()).toContain('What B observed')
    const nodes = await page.locator('.fact-list i').allTextContents()
    expect(new Set(nodes)).toEqual(new Set(['B']))
    await page.keyboard.press('Escape')
    await known.waitFor({ state: 'detached' })
  })

  test('seeks on a timeline click and selects a node on the stage', async () => {
    const page = await app.visit('/replay/recording-0')
    await page.locator('.stage-container canvas').waitFor()
    const box = await page.locator('.timeline').boundingBox()
    if (box === null) throw new Error('no line of time')
    await page.mouse.click(box.x + box.width / 2, box.y + box.height - 30)
    await expect.poll(() => clock(page)).toMatch(/^02:(29|30)\./)
    await page.keyboard.press('v')
    await page.locator('.stage-label').nth(1).waitFor()
    const label = await page.locator('.stage-label').nth(1).boundingBox()
    if (label === null) throw new Error('no label')
    await page.mouse.click(label.x + label.width / 2, label.y - 30)
    await page.getByRole('region', { name: 'What B knew' }).waitFor()
  })

  test('shows a diverging older recording from its stored facts, and refuses it without them', async () => {
    const page = await app.visit('/replay/older')
    await page.getByText('shown from the facts that were kept').waitFor()
    await expect.poll(() => digestOf(page)).toBe(replay(eager).digest)
    await page.keyboard.press('b')
    await page.getByText('Only the facts of this round were kept').waitFor()
    await expect.poll(() => page.locator('.replay-walk, .walk').first().textContent()).toContain('Majority to lead')
    await page.keyboard.press('w')
    await page.getByText('but not forked').waitFor()
    expect(await page.locator('.what-if').count()).toBe(0)
    const bare = await app.visit('/replay/older-bare')
    await bare.getByText('Open the recording with the version of Netsplit that made it').waitFor()
  })

  test('shows an older recording with a matching digest normally, but disables what-if', async () => {
    const page = await app.visit('/replay/older-alike')
    const { simVersion, missionVersion } = eager.header
    await page.locator('.replay-digest[data-digest-ok="true"]').waitFor()
    expect(await digestOf(page)).toBe(replay(eager).digest)
    expect(await page.locator('.replay-warnings').count()).toBe(0)
    await page.keyboard.press('2')
    await page.getByRole('region', { name: 'What B knew' }).waitFor()
    await page.keyboard.press('w')
    await page
      .getByText(
        `(simulation ${simVersion}, mission 0; this page has simulation ${simVersion}, mission ${missionVersion}). It can be watched, but not forked.`,
      )
      .waitFor()
    expect(await page.locator('.what-if').count()).toBe(0)
  })

  test('reports no violations for a correct round', async () => {
    const page = await app.visit('/replay/recording-1')
    await page.getByText('No invariant was violated.').waitFor()
  })

  test('explains an unknown recording id and offers to open a file', async () => {
    const page = await app.visit('/replay/nothing-here')
    await page.getByText('There is no recording under this address.').waitFor()
    await openFile(page, await file('good.jsonl', encodeRecording(good)))
    await page.locator('.replay-digest').waitFor()
    await expect.poll(() => digestOf(page)).toBe(replay(good).digest)
  })

  test('opens a local file that is chosen or dropped', async () => {
    const page = await app.visit('/replay/')
    await openFile(page, await file('eager.jsonl', encodeRecording(eager)))
    await page.locator('.replay-digest').waitFor()
    await expect.poll(() => digestOf(page)).toBe(replay(eager).digest)
    const dropped = await page.evaluateHandle(text => {
      const files = new DataTransfer()
      files.items.add(new File([text], 'dropped.jsonl'))
      return files
    }, encodeRecording(good))
    await page.dispatchEvent('body', 'drop', { dataTransfer: dropped })
    await page.waitForFunction(
      digest => document.querySelector('.replay-digest')?.getAttribute('data-digest') === digest,
      replay(good).digest,
    )
  })

  test('exports the recording unchanged, and in each format for other tools', async () => {
    const page = await app.visit('/replay/recording-0')
    const played = replay(eager)
    await page.getByRole('button', { name: 'Export' }).click()
    expect(await findAxeViolations(page)).toEqual([])
    const downloadExport = async (name: string): Promise<[string, string]> => {
      const download = page.waitForEvent('download')
      await page.getByRole('button', { name, exact: true }).click()
      const file = await download
      return [file.suggestedFilename(), readFileSync(await file.path(), 'utf8')]
    }
    const stem = fileStem('', ['round 1', eager.header.cluster])
    expect(await downloadExport('The recording')).toEqual([`${stem}.jsonl`, encodeRecording(eager)])
    for (const [name, format, file] of [
      ['Table', 'csv', `${stem}.csv`],
      ['ShiViz', 'shiviz', `${stem}-shiviz.log`],
      ['Facts', 'facts', `${stem}-facts.json`],
    ] as const) {
      const written = exportFormats[format].write(
        { header: eager.header, mission: election, facts: played.facts, endMs: played.endMs, damage: null },
        { key: null },
      )
      expect(await downloadExport(name)).toEqual([file, written.ok ? [...written.chunks].join('') : ''])
    }
    // The mission's client requests are not operations on objects.
    await page.getByRole('button', { name: 'Elle', exact: true }).click()
    await expect
      .poll(() => page.getByRole('alert').innerText())
      .toContain('act on no object, so Elle has nothing to check')
    await page.keyboard.press('Escape')
    await page.locator('dialog').waitFor({ state: 'detached' })
  })

  test('shows a damaged recording up to the damage and names the line', async () => {
    const lines = encodeRecording(eager).split('\n')
    lines[lines.length - 3] = 'scratched'
    const page = await app.visit('/replay/')
    await openFile(page, await file('damaged.jsonl', lines.join('\n')))
    await page.getByText(`Line ${lines.length - 2} is damaged`).waitFor()
    await expect.poll(() => page.locator('.replay-digest').getAttribute('data-digest-ok')).toBe('true')
  })

  test('reports a digest mismatch and the fact where it starts', async () => {
    const page = await app.visit('/replay/')
    await openFile(
      page,
      await file('forged.jsonl', encodeRecording({ header: { ...eager.header, seed: 8 }, entries: eager.entries })),
    )
    await page
      .getByText('This replay differs from the recording at fact 0 or soon after. Do not trust what follows.')
      .waitFor()
    await expect.poll(() => page.locator('.replay-digest').getAttribute('data-digest-ok')).toBe('false')
  })

  test('rejects a file that is not a recording', async () => {
    const page = await app.visit('/replay/')
    await openFile(page, await file('letter.txt', '<script>alert(1)</script>'))
    await page.getByText('This recording cannot be replayed.').waitFor()
    expect(await page.locator('script:not([src], head > title + script)').count()).toBe(0)
  })

  test('fits without clipping or scrolling at 1366x768, 1366x600 and 1024x600', async () => {
    const page = await app.visit('/replay/recording-0')
    await page.locator('.replay-digest').waitFor()
    await page.keyboard.press('b')
    await page.getByRole('radio', { name: 'D', exact: true }).click()
    for (const size of [LAPTOP_VIEWPORT, SHORT_VIEWPORT, small]) {
      await page.setViewportSize(size)
      const layout = await page.evaluate(() => {
        const root = document.documentElement
        const buttons = [...document.querySelectorAll('.walk-keys .button, .scrub-play, .topbar .button')]
        return {
          scrolls: root.scrollHeight > root.clientHeight || root.scrollWidth > root.clientWidth,
          outside: buttons.filter(key => {
            const box = key.getBoundingClientRect()
            return box.bottom > innerHeight || box.right > innerWidth
          }).length,
          stageHeight: document.querySelector('.replay-stage')?.clientHeight ?? 0,
          viewHeight: document.querySelector('.replay-view')?.clientHeight ?? 0,
        }
      })
      expect(layout.scrolls).toBe(false)
      expect(layout.outside).toBe(0)
      expect(layout.stageHeight).toBeGreaterThan(110)
      expect(layout.viewHeight).toBeGreaterThan(240)
    }
  })
})
