import { describe, expect, test } from 'vitest'
import { sheetTitle } from '#shared/lesson/sheets/ids.ts'
import { texts as homeText } from '#text/class-home'
import { texts as instructorText } from '#text/instructor'
import { texts as frameText } from '#text/instructor-frame'
import { texts as common } from '#text/common'
import { texts as homeworkText } from '#text/homework'
import { texts as homeworkTabText } from '#text/homework-tab'
import { texts as resultText } from '#text/results'
import { texts as lessonPlanText } from '#text/lesson-plans'
import { texts as soloText } from '#text/solo'
import browsers from '../../server/store/version-1.1/browsers.json' with { type: 'json' }
import stored from '../../server/store/version-1.1/classes.json' with { type: 'json' }
import { createDataFolder } from '../../server/store/version-1.1/data-folder.ts'
import { setUpSite } from '../harness/site.ts'
import type { Tab } from '../harness/tab.ts'
import { showDiagram } from '../replay/steps.ts'

const site = setUpSite(() => ({ folder: createDataFolder() }))
const { instructor, student } = browsers
const { code } = stored.graded
const { choose, edit } = lessonPlanText

type Items = Readonly<Record<string, string>>

async function visitAs(browser: { localStorage: Items; sessionStorage?: Items }, path: string): Promise<Tab> {
  const tab = site.newProfile().newTab()
  for (const [key, value] of Object.entries(browser.localStorage)) tab.profile.localStorage.setItem(key, value)
  for (const [key, value] of Object.entries(browser.sessionStorage ?? {})) tab.sessionStorage.setItem(key, value)
  await tab.goto(path)
  return tab
}

describe("an instructor's browser of version 1.1", () => {
  const EMPTY_CLASS = `/instructor#${stored.empty.code}`

  test('lists all four classes on the start page', async () => {
    const tab = await visitAs(instructor, '/')
    await expect
      .poll(() => tab.texts('a[href*="/instructor#"]'))
      .toEqual(['Next term', 'Last term', 'Long round', 'Graded course'])
  })

  test("offers the faults of that version's rounds to a cluster of bots", async () => {
    const tab = await visitAs(instructor, '/bots')
    await tab.user.click(await tab.find('.faults-choice'))
    await tab.user.click(await tab.find('.fault-sources button', 'Round 1'))
    await tab.waitFor(async () => {
      await tab.advance(100)
      expect(tab.texts('.faults-steps li')).toEqual([expect.stringContaining('the clock jumps')])
    })
  })

  test('returns to the slide of the lesson in progress, and does not project its comment', async () => {
    const view = await visitAs(instructor, `/instructor#${code}`)
    await view.find('.preview', 'Majorities')
    await view.find('.notes', 'The exam asks this.')
    expect(view.all('.preview', 'The exam')).toEqual([])
  })

  test('shows the past lesson on the class home', async () => {
    const view = await visitAs(instructor, `/instructor#${code}`)
    await view.click('button', frameText.home)
    await view.find('.past-lessons article', new RegExp(`Week 1.*${homeText.unsafe({ count: 1 })}`))
  })

  test('says why the round that was in progress has no debrief', async () => {
    const view = await visitAs(instructor, `/instructor#${stored.playing.code}`)
    await view.waitForText(common.loadState.unreadable)
  })

  test('has the lesson that it saved, with its unsaved edits', async () => {
    const view = await visitAs(instructor, EMPTY_CLASS)
    const title = 'Saved in the browser'
    await view.click('button', lessonPlanText.label)
    await view.findControl('button', choose.removeOne({ title }))
    await view.click('button', choose.changeOne({ title }))
    await view.findByDisplayValue('An unsaved title')
  })

  test('opens the link to a lesson, and can save it', async () => {
    const view = await visitAs(instructor, instructor.lessonLink)
    await view.waitForText(choose.comesAlong)
    await view.goto(EMPTY_CLASS)
    await view.click('button', edit.save)
    await view.waitForText(edit.saved)
  })

  test('opens the link to a fault plan', async () => {
    const view = await visitAs(instructor, instructor.planLink)
    await view.waitForText(instructorText.plans.comesAlong({ title: 'Rare faults' }))
  })

  test('has the points for both kinds of homework in the term table', async () => {
    const tab = await visitAs(instructor, `/grades?class=${code}&tab=term`)
    await tab.find('.term tbody tr', /^Ana.*280 of/)
  })

  test('lists a homework round that was handed in, and says why it cannot be watched', async () => {
    const tab = await visitAs(instructor, `/grades?class=${code}&tab=homework`)
    await tab.find('.homework-table tbody tr', homeworkTabText.results.olderVersion)
  })

  test.each([
    ['an exercise', `h${stored.work.exercises[0]!.id}`, 'Shards hold different data.', 'Very clear.'],
    ['a lesson', 'r1', 'Replicas hold the same data.', 'Good.'],
  ])('opens the graded worksheet that %s set', async (_title, occasion, answer, feedback) => {
    const piece = `item=sheet.explain.${occasion}&student=${stored.work.students[0]!.id}`
    const tab = await visitAs(instructor, `/grades?class=${code}&tab=sheets&${piece}`)
    await tab.waitForText(answer)
    await tab.findByDisplayValue(feedback)
  })

  test('has the class list', async () => {
    const tab = await visitAs(instructor, `/instructor?students#${code}`)
    await expect.poll(() => tab.texts('.student-rows bdi')).toEqual(stored.work.students.map(({ name }) => name))
  })

  test.each(['survey', 'students'])('opens the grades from a link to the former tab %s', async name => {
    await (await visitAs(instructor, `/grades?class=${code}&tab=${name}`)).waitForText('Graded course')
  })

  test('replays the round', async () => {
    const tab = await visitAs(instructor, `/replay/${stored.recordingId}`)
    await tab.find('.replay-name[data-digest-ok="true"]')
    await showDiagram(tab)
  })
})

describe("a student's browser of version 1.1", () => {
  test('has its seat in the lesson, and does not show the comment of the slide', async () => {
    const tab = await visitAs(student, `/play?code=${code}`)
    await tab.waitForText('Majorities')
    expect(tab.body.innerHTML).not.toContain('The exam asks')
  })

  test('lists the homework of both kinds', async () => {
    const tab = await visitAs(student, `/sheet?class=${code}`)
    await tab.find(`a[href*="exercise=${stored.work.exercises[0]!.id}"]`)
    await tab.find('a[href*="round=1"]', sheetTitle('explain'))
  })

  test('says why an unfinished homework round is gone, and starts it again', async () => {
    const tab = await visitAs(student, `/homework?class=${code}&exercise=${stored.work.exercises[0]!.id}`)
    await tab.waitForText(homeworkText.outdated)
    for (const name of [homeworkText.start, soloText.briefing.go]) await tab.click('button', name)
    await tab.find('.live-board')
  })

  test('keeps its stars, and starts an ordinary round from the link of a misconception hunt', async () => {
    const tab = await visitAs(student, '/course#election')
    await tab.find(`.course-step [aria-label="${resultText.stars({ stars: 3 })}"]`)
    await tab.goto(student.soloLink)
    await tab.click('button', soloText.briefing.go)
    await tab.find('.live-board')
  })
})
