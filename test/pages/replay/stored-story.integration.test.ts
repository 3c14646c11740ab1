import { describe, expect, test } from 'vitest'
import type { Store } from '#server/store/types.ts'
import type { RecordingHeader } from '#shared/recording/format.ts'
import { texts as homeText } from '#text/class-home'
import { texts as frameText } from '#text/instructor-frame'
import { texts } from '#text/replay'
import { pausedLesson } from '../../server/harness/lesson.ts'
import { memoryStore } from '../../server/store/memory.ts'
import { setUpSite } from '../harness/site.ts'
import { withPages } from '../instructor/steps.ts'

describe('the story that a class discussed', () => {
  /** An update leaves the stored headers with versions that the program no longer has. */
  let outdated: Partial<RecordingHeader> = {}
  const store = memoryStore()
  const readRecording: Store['readRecording'] = async id => {
    const row = await store.readRecording(id)
    return row && { ...row, header: { ...(row.header as RecordingHeader), ...outdated } }
  }
  const site = setUpSite(() => ({ store: { ...store, readRecording } }))

  test.each([
    // With another seed the replay diverges, as it does under other rules.
    ['mission', { missionVersion: 0, seed: 99 }, texts.earlierRound],
    ['simulation', { simVersion: 1 }, texts.onlyStored],
  ])('is linked from the class home, and opens the replay after an update of the %s', async (_, header, rest) => {
    outdated = {}
    const { endRound, openView } = withPages(site, await pausedLesson(site.url, site.clock))
    await endRound()
    const view = await openView()
    await view.click('button', frameText.home)
    const summary = await view.find('.past-incident summary')
    const { pathname } = await view.findControl<HTMLAnchorElement>('link', homeText.replayOf({ round: 1 }))

    outdated = header
    for (const path of [pathname, `${pathname}#step=1`]) {
      const replay = await view.profile.visit(path)
      await replay.waitForText(rest)
      if (path === pathname) await replay.press('s')
      await replay.find('.story-step .seq-drawing')
      const title = replay
        .texts('.replay-headline h2, h2.replay-headline')
        .join()
        .replace(/^\d+:\d\d /, '')
      expect(summary.textContent).toBe(homeText.incident({ cluster: 'Plover', title }))
      expect(replay.text()).not.toContain(texts.unknownLink)
    }
  })
})
