import { describe, expect, test } from 'vitest'
import { conceptsLecture, firstLesson } from '#shared/lesson/plans/presets.ts'
import { texts as frameText } from '#text/instructor-frame'
import { texts } from '#text/lesson-plans'
import { texts as errorText } from '#text/server-errors'
import { setUpSite } from '../harness/site.ts'
import { openClass } from './steps.ts'

const { choose, edit } = texts
const { replace, restart, end } = frameText
const monday = { ...conceptsLecture, title: 'Monday' }

describe('starting a lesson while another is running', () => {
  const site = setUpSite()

  /** Opens the list of lessons, and then begins a lesson from another connection. */
  async function openList() {
    const opened = await openClass(site)
    const view = await opened.openView()
    await view.click('button', texts.label)
    await opened.command({ kind: 'session', plan: monday })
    await view.waitForText(choose.restart)
    const started = () => opened.instructor.all('session').flatMap(({ running }) => running?.plan.ready ?? [])
    return { ...opened, view, started }
  }

  test.each([
    ['the list', [/^Start: First lesson/]],
    ['the editor', [/^Edit: First lesson/, edit.start]],
  ])('asks first in %s, and replaces it only if the instructor agrees', async (_, presses) => {
    const { view, started } = await openList()
    for (const name of [...presses, end.cancel]) await view.click('button', name)
    await view.waitForNone('[data-dialog="replace-lesson"]')
    expect(started()).not.toContain('first')
    for (const name of [presses.at(-1)!, replace.label]) await view.click('button', name)
    await expect.poll(started).toContain('first')
  })

  test('asks before it starts the same lesson again', async () => {
    const { view } = await openList()
    await view.click('button', choose.restart)
    await view.waitForText(restart.title)
  })

  test('is refused if the page has not heard of that lesson', async () => {
    const { instructor } = await openList()
    const reply = await instructor.command({ kind: 'session', plan: firstLesson, replaces: null })
    expect(reply).toMatchObject({ reason: errorText['other-lesson-running'] })
  })
})
