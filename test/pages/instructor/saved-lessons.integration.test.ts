import { deflateRawSync } from 'node:zlib'
import { describe, expect, test } from 'vitest'
import { conceptsLecture, firstLesson } from '#shared/lesson/plans/presets.ts'
import { texts as common } from '#text/common'
import { texts as controlText } from '#text/lesson-controls'
import { texts as fileText } from '#text/lesson-files'
import { texts } from '#text/lesson-plans'
import { httpRequest } from '../../server/harness/played-class.ts'
import { setUpSite } from '../harness/site.ts'
import { missStorageEvents } from '../stored-data/steps.ts'
import { openClass, pressSpaceFor } from './steps.ts'

const { edit, choose, next } = texts
const monday = { ...conceptsLecture, title: 'Monday' }

describe('an instructor’s lesson', () => {
  const site = setUpSite()

  async function openClassWith(...lessons: object[]) {
    const opened = await openClass(site)
    const request = (options = {}) =>
      httpRequest<string[]>(site.url, `/api/classes/${opened.code}/lessons`, { keys: [opened.secret], ...options })
    for (const body of lessons) await request({ method: 'POST', body })
    const saved = async (): Promise<unknown[]> => (await request()).body.map(text => JSON.parse(text))
    return { ...opened, path: `/instructor#${opened.code}.${opened.secret}`, saved }
  }

  function profileOfVersion1(...lessons: object[]) {
    const profile = site.newProfile()
    profile.localStorage.setItem('netsplit-session-plans', lessons.map(lesson => JSON.stringify(lesson)).join('\n'))
    return profile
  }

  test('that 1.1 saved in the browser is copied into each class, and replaces none of its own', async () => {
    const namesake = { ...firstLesson, title: 'Monday' }
    const friday = { ...monday, title: 'Friday' }
    const [one, other] = [await openClassWith(), await openClassWith(namesake)]
    const view = await profileOfVersion1(friday, { format: 'unknown' }, monday).visit(one.path)
    await expect.poll(one.saved).toEqual([friday, monday])
    await view.goto(other.path)
    await expect.poll(other.saved).toEqual([friday, { ...monday, title: 'Monday 2' }, namesake])
  })

  test('of 1.1 does not come back after it was deleted', async () => {
    const { path, saved } = await openClassWith({ ...monday, title: 'Friday' })
    const view = await profileOfVersion1(monday).visit(path)
    for (const name of [texts.label, choose.removeOne({ title: 'Monday' })]) await view.click('button', name)
    await view.waitForText(choose.restore({ title: 'Monday' }))
    await view.reload()
    await view.click('button', texts.label)
    await view.find('dialog li', 'Friday')
    expect(await saved()).toHaveLength(1)
  })

  test('in a link of 1.1 opens in the editor, and can be saved', async () => {
    const { path, saved } = await openClassWith()
    const view = await site.visit(`/instructor#session=${deflateRawSync(JSON.stringify(monday)).toString('base64url')}`)
    await view.waitForText(choose.comesAlong)
    await view.goto(path)
    await view.click('button', edit.save)
    await expect.poll(saved).toEqual([monday])
  })

  test('stays a draft if the server cannot be reached', async () => {
    const view = await (await openClassWith()).openView()
    await view.click('button', edit.open)
    await view.fill(edit.name, 'Monday')
    view.profile.intercept = ({ method }) => (method === 'POST' ? Promise.reject(new TypeError('offline')) : undefined)
    await view.click('button', edit.save)
    await view.waitForText(edit.notSaved({ why: common.link.noAnswerTry }))
    await view.click('button', texts.label, 'dialog')
    await view.waitForText(choose.draft({ title: 'Monday' }))
  })

  test("opens with another tab's draft, and follows its edits", async () => {
    const { path } = await openClassWith()
    const first = await site.visit(path)
    const second = await first.profile.visit(path)
    await second.click('button', edit.open)
    await second.fill(edit.name, 'Monday')
    await first.click('button', edit.openDraft)
    await second.fill(edit.name, 'Tuesday')
    await first.findByDisplayValue('Tuesday')
  })

  test('keeps a newer draft when it is edited in a tab that has not heard of it', async () => {
    const { path } = await openClassWith()
    const first = await site.visit(path)
    await first.click('button', edit.open)
    missStorageEvents(first)
    const second = await first.profile.visit(path)
    await second.click('button', edit.open)
    await second.fill(edit.name, 'Newer')
    await first.click('button', edit.addSlide)
    expect(first.profile.localStorage.getItem('netsplit-lesson-drafts')).toContain('Newer')
    await first.findByDisplayValue('Newer')
    await first.waitForText(edit.otherTab)
  })

  test('can be exported after its class has ended', async () => {
    const { command, openView } = await openClassWith(monday)
    await command({ kind: 'close' })
    const file = await (await openView()).download(fileText.export)
    expect(JSON.parse(await file.text()).lessons).toEqual([monday])
  })

  test('takes a pasted deck, lists what it cannot use, and shows the notes beside their slide', async () => {
    const view = await (await openClassWith()).openView()
    for (const name of [edit.open, edit.addSlide]) await view.click('button', name)
    await view.fill(edit.markdown, '# One\n![](quorum.png) $\\nosuch$\n???\nAnswer: yes\n---\n# Two')
    await view.waitForText(edit.split({ count: 2 }))
    const { picture, formula } = controlText.material.unusable
    await expect.poll(() => view.texts('.material-unusable b')).toEqual([picture, formula])
    await view.click('button', edit.start)
    await view.waitForNone('dialog')
    await pressSpaceFor(view, next.text)
    await view.find('.notes', 'Answer: yes')
  })
})
