// How recordings get into and out of the replay page.

import { gzipSync } from 'node:zlib'
import { beforeAll, describe, expect, test } from 'vitest'
import { exportFormats } from '#shared/export/index.ts'
import { missions } from '#shared/missions/index.ts'
import { encodeRecording, RECORDING_CHARS_MAX } from '#shared/recording/format.ts'
import type { Recording, RecordingHeader } from '#shared/recording/format.ts'
import type { ReplayResult } from '#shared/recording/replay.ts'
import { texts } from '#text/replay'
import { replay } from '../../helpers/recordings.ts'
import { expectOk } from '../../server/harness/classroom.ts'
import { createShareLink, playedClass } from '../../server/harness/played-class.ts'
import { memoryStore } from '../../server/store/memory.ts'
import { aClass } from '../../server/store/samples.ts'
import { reproducible } from '../../shared/recording/version-2.0.0/rounds.ts'
import { setUpSite } from '../harness/site.ts'
import type { Tab } from '../harness/tab.ts'
import { chooseFile, openReplay, openTool, showDiagram } from './steps.ts'
import { recordTestRound } from '../../shared/missions/test-rounds.ts'

const mission = missions['election']!
const store = memoryStore()
let aheadMs = 0
const site = setUpSite(() => ({ store, wallMs: () => Date.now() + aheadMs }))

/** A round with a misconception, and so with violations. */
let eager: Recording
let replayed: ReplayResult
beforeAll(() => {
  eager = recordTestRound(mission, { seed: 7, nodes: 5, durationMs: 120_000, rules: 'eager', chaos: 'default' })
  replayed = replay(eager)
})

/** Stores the round under `id`, with changes to its header, and returns its path. */
async function storeRound(id: string, changes: Partial<RecordingHeader> = {}): Promise<string> {
  const place = { round: 1, cluster: 0 }
  await store.createClass({ ...aClass(id), body: {} })
  await store.createRecording({ ...place, recordingId: id, classId: id, header: { ...eager.header, ...changes } }, 1)
  await store.append(
    id,
    1,
    1,
    eager.entries.map(body => ({ ...place, author: null, clientSeq: null, body })),
  )
  return `/replay/${id}`
}

const waitForDigest = (tab: Tab) => tab.find(`.replay-name[data-digest-ok="true"][data-digest="${replayed.digest}"]`)

describe('a recording of an older mission version', () => {
  test('needs its stored facts if it diverges', async () => {
    const tab = await site.visit(await storeRound('diverging', { missionVersion: 0, seed: 99 }))
    await tab.waitForText(texts.failed.otherVersion)
    await store.saveFacts('diverging', gzipSync(JSON.stringify(replayed.facts)))
    await tab.reload()
    await tab.waitForText(texts.earlierRound)
    await waitForDigest(tab)
    await tab.find('.lanes-mark.is-violation')
    expect(tab.all('.lanes-node')).toEqual([])
    await tab.user.click(await tab.find('.replay-row[data-tone="harm"]'))
    await tab.find('.replay-headline', 'was violated')
    await tab.click('radio', 'A')
    await tab.find('[data-side="saw"]', texts.panes.noState)
    await showDiagram(tab)
  })

  test('is shown from its stored facts if the mission no longer allows its settings', async () => {
    const settings = { ...eager.header.settings, beliefs: { 0: 'removed' } }
    const path = await storeRound('refused', { missionVersion: 0, settings })
    await store.saveFacts('refused', gzipSync(JSON.stringify(replayed.facts)))
    await waitForDigest(await site.visit(path))
  })

  test('is refused if its stored facts do not match its digests', async () => {
    const path = await storeRound('altered', { missionVersion: 0, seed: 99 })
    await store.saveFacts('altered', gzipSync(JSON.stringify(replayed.facts.slice(0, -1))))
    await (await site.visit(path)).waitForText(texts.failed.otherVersion)
  })

  test('counts its violations without a word on blame', async () => {
    const path = await storeRound('untraced', { missionVersion: 0, seed: 99 })
    await store.saveFacts('untraced', gzipSync(JSON.stringify(replayed.facts)))
    const tab = await site.visit(path)
    await waitForDigest(tab)
    expect(tab.texts('.replay-row[data-tone="harm"] small').join()).toMatch(/^(\d+ violations? recorded,?)+$/)
  })

  test("shows only the facts of a file that today's rules reproduce", async () => {
    const tab = await openReplay(site, reproducible.text)
    expect(tab.texts('.replay-row[data-tone="harm"] small')).toEqual(['2 violations recorded', '1 violation recorded'])
    await tab.click('radio', 'A')
    await tab.find('[data-side="saw"]', texts.panes.noState)
    expect(tab.all('button', texts.story.open)).toEqual([])
  })

  test('is refused as a file that has no digest', async () => {
    const tab = await site.visit('/replay/')
    const header = { ...eager.header, missionVersion: 0, seed: 99 }
    await chooseFile(tab, { header, entries: eager.entries.filter(({ t }) => t === 'input') })
    await tab.waitForText(texts.failed.otherVersion)
  })
})

describe('the replay page', () => {
  test('explains an unknown recording id, and offers to open a file', async () => {
    const tab = await site.visit('/replay/nothing-here')
    await tab.waitForText(texts.failed.unknown)
    await chooseFile(tab, eager)
    await waitForDigest(tab)
  })

  test('opens a share link until it expires', async () => {
    const { recordings, opened } = await playedClass(site.url, 1, page => expectOk(page.command({ kind: 'pause' })))
    const link = await createShareLink(site.url, recordings[0]!, opened.secret, { names: false, days: 1 })
    const tab = await site.visit(`/replay/${link.body.id}`)
    await tab.find('.replay-name[data-digest-ok="true"]')
    aheadMs = 2 * 86_400_000
    await tab.reload()
    await tab.find('[role="alert"]', texts.links.expired)
    expect(tab.all('button', texts.failed.again)).toEqual([])
  })

  test('shows a damaged recording up to the damage, and names the line', async () => {
    const lines = encodeRecording(eager).split('\n').with(-3, 'scratched')
    const tab = await openReplay(site, lines.join('\n'))
    await tab.waitForText(texts.damaged({ damage: `Line ${lines.length - 2} is damaged` }))
    await tab.find('.lanes-bar')
    await tab.find('.replay-name[data-digest-ok="true"]')
  })

  test('reports a digest mismatch and the fact where it starts', async () => {
    const tab = await site.visit('/replay/')
    await chooseFile(tab, { ...eager, header: { ...eager.header, seed: 8 } })
    await tab.waitForText(texts.differs({ fact: 0 }))
    await tab.find('.replay-name[data-digest-ok="false"]')
  })

  test('rejects a file that is not a recording', async () => {
    const tab = await site.visit('/replay/')
    await chooseFile(tab, '<script>alert(1)</script>')
    await tab.waitForText(texts.failed.broken)
    expect(tab.all('script')).toEqual([])
  })

  test('opens a gzip file, unless that unpacks to more than the limit', async () => {
    const tab = await site.visit('/replay/')
    await chooseFile(tab, new File([gzipSync(Buffer.alloc(RECORDING_CHARS_MAX + 1))], 'bomb.jsonl.gz'))
    await tab.find('[role="alert"]', texts.links.tooLarge({ megabytes: RECORDING_CHARS_MAX / 1_000_000 }))
    await chooseFile(tab, new File([gzipSync(encodeRecording(eager))], 'round.jsonl.gz'))
    await waitForDigest(tab)
  })

  test('exports the recording unchanged, and in each format for other tools', async () => {
    const tab = await site.visit('/replay/')
    await chooseFile(tab, eager)
    await waitForDigest(tab)
    await openTool(tab, 'export')
    const download = (name: string) =>
      tab.download(name).then(async file => [file.name, Buffer.from(await file.arrayBuffer()).toString()])
    const stem = 'round'
    expect(await download(texts.save.recording)).toEqual([`${stem}.jsonl`, encodeRecording(eager)])
    for (const [format, suffix] of [
      ['shiviz', '-shiviz.log'],
      ['facts', '-facts.json'],
    ] as const) {
      const written = exportFormats[format].write({ ...replayed, header: eager.header }, { key: null })
      expect(await download(texts.save.forms[format][0])).toEqual([
        stem + suffix,
        written.ok && [...written.chunks].join(''),
      ])
    }
    await tab.click('button', texts.save.forms.elle[0])
    await tab.find('[role="alert"]', 'Elle has nothing to check')
    await tab.press('{Escape}')
    await tab.waitForNone('dialog')
  })
})
