// What the replay page says of an address that it cannot open, and what it then does with a file.

import { beforeAll, describe, expect, test } from 'vitest'
import { missions } from '#shared/missions/index.ts'
import { encodeRecording, recordingChecksum } from '#shared/recording/format.ts'
import { texts as common } from '#text/common'
import { texts as replayTexts } from '#text/replay'
import { texts } from '#text/replay-address'
import { texts as attemptTexts } from '#text/replay-attempt'
import { recordTestRound } from '../../shared/missions/test-rounds.ts'
import { setUpSite } from '../harness/site.ts'
import type { Tab } from '../harness/tab.ts'
import { chooseFile } from './steps.ts'

const MOMENT = '#t=7000&node=B'
const site = setUpSite()

let round: string
let other: string
let address: string
beforeAll(() => {
  const record = (seed: number): string =>
    encodeRecording(
      recordTestRound(missions['election']!, { seed, nodes: 3, durationMs: 30_000, rules: 'good', chaos: 'none' }),
    )
  round = record(1)
  other = record(2)
  address = `/replay?recording=${recordingChecksum(round)}`
})

/** Waits until a recording is shown, and returns the page's query and fragment. */
async function shownAddress(tab: Tab): Promise<string> {
  await tab.find('.replay-name')
  return tab.url.search + tab.url.hash
}

describe('an address that cannot open', () => {
  test.each([
    ['/replay?recording=0123456789abcdef', texts.missing],
    ['/replay?recording=0123', texts.damaged],
    ['/replay?class=ABC234&stud', texts.damaged],
    ['/replay?class=ABC234&student=ana&item=round.election.1', attemptTexts.needsKey],
    ['/replay?handed', texts.unnamed],
    [`/replay${MOMENT}`, texts.unnamed],
  ])('says why: %s', async (path, reason) => {
    await (await site.visit(path)).find('[role="alert"]', reason)
  })

  test.each([
    ['/replay?handed=B', '&own=B'],
    ['/replay/deleted', ''],
  ])('says that it cannot check the file for %s, and opens it at the moment', async (path, reader) => {
    const tab = await site.visit(path + MOMENT)
    await tab.waitForText(texts.anyFile)
    await chooseFile(tab, round)
    expect(await shownAddress(tab)).toContain(`${recordingChecksum(round)}${reader}${MOMENT}`)
  })

  test('still goes to its moment after a wrong and a broken file', async () => {
    const tab = await site.visit(address + MOMENT)
    await chooseFile(tab, other)
    await tab.find('[role="alert"]', texts.otherRound)
    await chooseFile(tab, 'no recording')
    await tab.find('[role="alert"]', replayTexts.failed.broken)
    await chooseFile(tab, round.replaceAll('\n', '\r\n'))
    expect(await shownAddress(tab)).toContain(recordingChecksum(round) + MOMENT)
  })

  test('opens another round only on request, and neither at its moment nor as its reader', async () => {
    const tab = await site.visit(`${address}&own=B${MOMENT}`)
    await chooseFile(tab, other)
    await tab.click('button', texts.openAnyway)
    const shown = await shownAddress(tab)
    expect(shown).toContain(`?recording=${recordingChecksum(other)}`)
    expect(shown).not.toMatch(/t=7000|own=/)
  })
})

describe('a round that was shown', () => {
  async function showRound(): Promise<Tab> {
    const tab = await site.visit(address + MOMENT)
    await chooseFile(tab, round)
    await tab.find('.replay-name')
    return tab
  }

  test('does not pass its moment to another file, even after a broken one', async () => {
    const tab = await showRound()
    await tab.click('button', replayTexts.tools.menu)
    await chooseFile(tab, 'no recording')
    await tab.find('[role="alert"]', replayTexts.failed.broken)
    await chooseFile(tab, other)
    const shown = await shownAddress(tab)
    expect(shown).toContain(recordingChecksum(other))
    expect(shown).not.toContain('t=7000')
  })

  test.each(['/', '/privacy'])('is deleted by a sign-out on %s', async path => {
    const tab = await showRound()
    await tab.goto(path)
    await tab.click('button', common.signOut.label)
    await tab.user.click(await tab.find('dialog .identity-actions button', common.signOut.label))
    await tab.waitForText(common.signOut.done)
    await tab.goto(address)
    await tab.find('[role="alert"]', texts.missing)
  })
})
