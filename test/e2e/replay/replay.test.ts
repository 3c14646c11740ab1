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
import { isMissing } from '../../needs.ts'
import { findAxeViolations } from '../../shots/axe.ts'
import { createTestClass, expectOk, startRound, until } from '../../server/harness/classroom.ts'
import { memoryStore } from '../../server/store/memory.ts'
import { setUpApp } from '../browser.ts'
import { fileStem } from '#client/link/storage/document-name.ts'
import { BUILT_PROGRAM } from '../../tools/built-program.ts'
import { replay } from '../../recordings.ts'
import { chooseFromMenu, explore, showWhatIf } from './steps.ts'

/** Tests the replay page in a real browser, with recordings from a real server and from local files. */

const replayReportSchema = z.object({
  digest: z.string(),
  digestOk: z.boolean(),
  facts: z.number(),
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

  const digestOf = (page: Page): Promise<string | null> => page.locator('.replay-name').getAttribute('data-digest')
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
    const digest = page.locator('.replay-name')
    await digest.waitFor()
    await expect.poll(() => digestOf(page)).toBe(cliReport.digest)
    expect(await digest.getAttribute('data-facts')).toBe(String(cliReport.facts))
    expect(await digest.getAttribute('title')).toContain('replayed to the same digest')
    expect(cliReport.digestOk).toBe(true)
    await page.locator('.story-step').waitFor()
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
    await page.locator('.replay-name').waitFor()
    await expect.poll(() => digestOf(page)).toBe(cliReport.digest)
    await instructor.leave()
  })

  test('shows a diverging older recording from its stored facts, and refuses it without them', async () => {
    const page = await app.visit('/replay/older')
    await page.getByText('shown from the events that were kept').waitFor()
    await expect.poll(() => digestOf(page)).toBe(replay(eager).digest)
    await page.getByRole('region', { name: 'Majority to lead' }).waitFor()
    await explore(page)
    await page.getByText('Only the events of this round were kept').waitFor()
    await showWhatIf(page)
    await page.getByText('but not forked').waitFor()
    expect(await page.locator('.what-if').count()).toBe(0)
    const bare = await app.visit('/replay/older-bare')
    await bare.getByText('Open the recording with the version of Netsplit that made it').waitFor()
  })

  test('shows an older recording with a matching digest normally, but disables what-if', async () => {
    const page = await app.visit('/replay/older-alike')
    const { simVersion, missionVersion } = eager.header
    await page.locator('.replay-name[data-digest-ok="true"]').waitFor()
    expect(await digestOf(page)).toBe(replay(eager).digest)
    expect(await page.locator('.replay-warnings').count()).toBe(0)
    await page.locator('.story-step').waitFor()
    await page.keyboard.press('End')
    await page.locator('.story-step[data-kind="harm"]').waitFor()
    await showWhatIf(page)
    await page
      .getByText(
        `(simulation ${simVersion}, mission 0; this page has simulation ${simVersion}, mission ${missionVersion}). It can be watched, but not forked.`,
      )
      .waitFor()
    expect(await page.locator('.what-if').count()).toBe(0)
  })

  test('explains an unknown recording id and offers to open a file', async () => {
    const page = await app.visit('/replay/nothing-here')
    await page.getByText('There is no recording under this address.').waitFor()
    await openFile(page, await file('good.jsonl', encodeRecording(good)))
    await page.locator('.replay-name').waitFor()
    await expect.poll(() => digestOf(page)).toBe(replay(good).digest)
  })

  test('opens a local file that is chosen or dropped', async () => {
    const page = await app.visit('/replay/')
    await openFile(page, await file('eager.jsonl', encodeRecording(eager)))
    await page.locator('.replay-name').waitFor()
    await expect.poll(() => digestOf(page)).toBe(replay(eager).digest)
    const dropped = await page.evaluateHandle(text => {
      const files = new DataTransfer()
      files.items.add(new File([text], 'dropped.jsonl'))
      return files
    }, encodeRecording(good))
    await page.dispatchEvent('body', 'drop', { dataTransfer: dropped })
    await page.waitForFunction(
      digest => document.querySelector('.replay-name')?.getAttribute('data-digest') === digest,
      replay(good).digest,
    )
  })

  test('exports the recording unchanged, and in each format for other tools', async () => {
    const page = await app.visit('/replay/recording-0')
    const played = replay(eager)
    await chooseFromMenu(page, 'Export')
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
      ['Events', 'facts', `${stem}-facts.json`],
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
    await page.locator('.story-step').waitFor()
    await expect.poll(() => page.locator('.replay-name').getAttribute('data-digest-ok')).toBe('true')
  })

  test('reports a digest mismatch and the fact where it starts', async () => {
    const page = await app.visit('/replay/')
    await openFile(
      page,
      await file('forged.jsonl', encodeRecording({ header: { ...eager.header, seed: 8 }, entries: eager.entries })),
    )
    await page
      .getByText('This replay differs from the recording at event 0 or soon after. Do not trust what follows.')
      .waitFor()
    await expect.poll(() => page.locator('.replay-name').getAttribute('data-digest-ok')).toBe('false')
  })

  test('rejects a file that is not a recording', async () => {
    const page = await app.visit('/replay/')
    await openFile(page, await file('letter.txt', '<script>alert(1)</script>'))
    await page.getByText('This recording cannot be replayed.').waitFor()
    expect(await page.locator('script:not([src], head > title + script)').count()).toBe(0)
  })
})
