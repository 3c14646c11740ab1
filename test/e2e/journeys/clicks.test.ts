// Counts the clicks that an instructor's most frequent tasks take.
import { describe, expect, test } from 'vitest'
import { DAY_MS } from '#server/ownership/wall-clock.ts'
import { isMissing } from '../../needs.ts'
import { createTestClass, expectOk, factsOf, startRound, until } from '../../server/harness/classroom.ts'
import { endedFaultIds, startedFaults } from '../../server/harness/chaos.ts'
import { pausedLesson } from '../../server/harness/lesson.ts'
import { setUpApp } from '../browser.ts'
import { healButton } from '../instructor/round-steps.ts'
import { visibleControls } from '../instructor/steps.ts'
import { clickOnStage } from '../stage-steps.ts'
import { countClicks } from './count-clicks.ts'
import { startFirstLessonRound } from './steps.ts'

const ROUND_CONTROLS_MAX = 24
const ALL = [...'ABCDE']

describe.skipIf(isMissing('headless'))('the clicks of an instructor', () => {
  const app = setUpApp('clicks')

  test('loss everywhere takes one, loss on one link two, and healing one fault one', async () => {
    const { opened, instructor } = await createTestClass(app.served.url, 6)
    await startRound(instructor)
    await expectOk(instructor.command({ kind: 'pause' }))
    const page = await app.visit(`/instructor#${opened.code}.${opened.secret}`)
    const started = () => [0, 1].map(cluster => startedFaults(instructor, cluster))

    expect(await countClicks(page, () => page.getByRole('button', { name: /^Drop/ }).click())).toBe(1)
    const everywhere = { type: 'loss', params: { from: ALL, to: ALL } }
    await expect.poll(started).toMatchObject([[everywhere], [everywhere]])

    const dropOnLink = async (): Promise<void> => {
      await clickOnStage(page, { link: 'B D' })
      await page.getByRole('group', { name: 'Drop' }).getByRole('menuitem', { name: 'B to D' }).click()
    }
    expect(await countClicks(page, dropOnLink)).toBe(2)
    const both = [everywhere, { type: 'loss', params: { share: 100 }, links: [['B', 'D']] }]
    await expect.poll(started).toMatchObject([both, both])

    expect(await countClicks(page, () => healButton(page, 'on all links').click())).toBe(1)
    for (const cluster of [0, 1])
      await expect.poll(() => endedFaultIds(instructor, cluster)).toEqual([startedFaults(instructor)[0]?.fault])
  })

  test(
    'the first lesson with eight clusters, a fault and a violation shows at most 24 controls',
    { tags: 'slow' },
    async () => {
      const { opened, instructor, students } = await createTestClass(app.served.url, 40)
      await startFirstLessonRound(instructor)
      const params = { from: ALL, to: ALL, share: 100 }
      await expectOk(instructor.command({ kind: 'fault', cluster: null, type: 'loss', params, durationMs: null }))
      // A student acknowledges a write that no other replica has received.
      const { node, local: request } = await until('a write', () =>
        factsOf(instructor, 0)
          .filter(fact => fact.kind === 'requested')
          .find(({ operation }) => 'value' in operation),
      )
      const seat = instructor.lobby.clusters[0]?.seats.find(item => item.node === node)
      const student = students.find(item => item.all('welcome')[0]?.student === seat?.student)!
      await expectOk(student.act({ kind: 'store', request, durable: true }))
      await expectOk(student.act({ kind: 'reply-ok', request }))

      const page = await app.visit(`/instructor#${opened.code}.${opened.secret}`)
      await page.getByRole('button', { name: /^Replay from/ }).waitFor()
      await healButton(page, 'Drop 100%').waitFor()
      expect(instructor.lobby.clusters).toHaveLength(8)
      // The stage is one tab stop, and counts as one control.
      const controls = [...(await visibleControls(page)), 'the stage']
      expect(controls.length, controls.join(' | ')).toBeLessThanOrEqual(ROUND_CONTROLS_MAX)
      await expectOk(instructor.command({ kind: 'end' }))
    },
  )
})

describe.skipIf(isMissing('headless'))('the clicks from the start page, a day after a lesson that nobody ended', () => {
  let aheadMs = 0
  const app = setUpApp('next-day', () => ({ wallMs: () => Date.now() + aheadMs }))

  async function returnNextDay() {
    const { opened, instructor } = await pausedLesson(app.served.url)
    const page = await app.visit(`/instructor#${opened.code}.${opened.secret}`)
    await page.locator('.frame-next').waitFor()
    await page.goto(app.served.url)
    aheadMs += DAY_MS
    return { page, instructor, classLink: page.getByRole('link', { name: 'Distributed systems' }) }
  }

  test("the story of yesterday's violation takes at most three", async () => {
    const { page, classLink } = await returnNextDay()
    const clicks = await countClicks(page, async () => {
      await classLink.click()
      const link = page.getByRole('link', { name: 'Replay of round 1' })
      const [replay] = await Promise.all([page.context().waitForEvent('page'), link.click()])
      await replay.locator('.replay-story .seq-drawing').waitFor()
      await replay.getByText('Plover').first().waitFor()
      await replay.close()
    })
    expect(clicks).toBeLessThanOrEqual(3)
  })

  test('the next lesson takes at most two, and begins where students join', async () => {
    const { page, instructor, classLink } = await returnNextDay()
    const clicks = await countClicks(page, async () => {
      await classLink.click()
      await page.getByRole('button', { name: 'Start the lesson' }).click()
      await page.locator('.join-code').waitFor()
    })
    expect(clicks).toBeLessThanOrEqual(2)
    await expect.poll(() => instructor.all('session').at(-1)?.running?.plan.mission.missionId).toBe('lease')
  })
})
