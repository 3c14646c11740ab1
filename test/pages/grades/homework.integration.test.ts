import { join } from 'node:path'
import { describe, expect, test } from 'vitest'
import { encodeAttempt, encodeSolution } from '#shared/lesson/homework/code/solution.ts'
import { withDatabase } from '#server/store/sqlite-connection.ts'
import { topicHeading } from '#shared/lesson/topic-heading.ts'
import { missionLesson } from '#shared/lesson/plans/presets.ts'
import { sheetTitle } from '#shared/lesson/sheets/ids.ts'
import { createSheetWork } from '#shared/lesson/sheets/sheet-work.ts'
import type { ClassWork, StudentCredentials } from '#shared/wire/work.ts'
import { roundItemOf, sheetItemOf } from '#shared/wire/homework.ts'
import { itemKey } from '#shared/wire/work.ts'
import { texts as replayAddressText } from '#text/replay-address'
import { texts as addressText } from '#text/address'
import { texts as homeText } from '#text/class-home'
import { texts as gradeText } from '#text/grades'
import { texts } from '#text/homework-tab'
import { texts as leaseText } from '#text/missions/lease'
import { texts as slideText } from '#text/slides'
import { temporaryFolder } from '../../helpers/cleanup.ts'
import { createClassWithHomework } from '../../e2e/homework/steps.ts'
import { httpRequest } from '../../server/harness/played-class.ts'
import { solve, taskOf } from '../../shared/lesson/homework/solved.ts'
import { answerCorrectly } from '../../shared/missions/card-students.ts'
import { openTool } from '../replay/steps.ts'
import { setUpSite } from '../harness/site.ts'
import { openClass } from '../instructor/steps.ts'

let folder = ''
const site = setUpSite(() => ({ folder: (folder = temporaryFolder()) }))

describe('the homework tab', () => {
  test('says when its link will not work for students', async () => {
    const profile = site.newProfile()
    const json = { addresses: ['172.17.0.2'], isContainer: true }
    profile.intercept = ({ url }) => (url.endsWith('/api/addresses') ? Response.json(json) : undefined)
    const tab = await profile.visit((await createClassWithHomework(site.url)).tab)
    await tab.waitForText(addressText.container)
    json.isContainer = false
    await tab.advance(10_000)
    await tab.waitForText(addressText.private.homework)
  })

  test.each([
    ['this server', undefined, 'Its link will stop working'],
    ['a static site', 'https://example.org/netsplit', 'Its link will still open'],
  ])('says what withdrawing does to the link of homework on %s', async (_where, address, text) => {
    const tab = await site.visit((await createClassWithHomework(site.url, { site: address })).tab)
    await tab.click('button', texts.withdraw.button)
    await tab.find('dialog', text)
  })

  test('warns of a round that an exploitable version counted', async () => {
    const { code, exercise, tab: path } = await createClassWithHomework(site.url)
    const task = taskOf('heartbeat', exercise)
    const [work, keys] = [`/api/classes/${code}/work`, path.split('#').slice(1)]
    const body = { who: { name: 'Ana' }, content: encodeAttempt(task, solve(task).solution) }
    await httpRequest(site.url, `${work}/handed/${itemKey(roundItemOf(exercise))}`, { keys, method: 'POST', body })
    const { text } = await httpRequest(site.url, work, { keys })
    const earlier = text.replace(/"counting":\d+/, '"counting":1')
    expect(earlier).not.toBe(text)
    const profile = site.newProfile()
    profile.intercept = ({ url }) => (url.endsWith(work) ? Response.json(JSON.parse(earlier)) : undefined)
    const tab = await profile.visit(path)
    await tab.waitForText('its grade may be too high: Ana')
  })
})

describe('an imported code that waits for a decision', () => {
  const decision = texts.codes.confirmClear({ count: 1 })

  async function importAnasCode() {
    const { code, exercise, tab: path } = await createClassWithHomework(site.url)
    const task = taskOf('heartbeat', exercise)
    const [work, secret] = [`/api/classes/${code}/work`, path.split('#')[1] ?? '']
    const enrolment = { method: 'POST', body: { name: 'Ana' } }
    const { student } = (await httpRequest<StudentCredentials>(site.url, `${work}/students`, enrolment)).body
    const tab = await site.visit(path)
    await tab.click('button', texts.codes.title)
    await tab.fill(texts.codes.label, encodeSolution(task, { ...solve(task).solution, name: 'Ana', pass: null }))
    await tab.click('button', texts.codes.check)
    await tab.findControl('button', decision)
    return {
      tab,
      removeAna: () =>
        httpRequest(site.url, `${work}/students`, {
          keys: [secret],
          method: 'DELETE',
          body: { students: [student.id] },
        }),
      fetchWork: async () => (await httpRequest<ClassWork>(site.url, work, { keys: [secret] })).body,
    }
  }

  test('is still there after a visit to another tab of the page', async () => {
    const { tab } = await importAnasCode()
    await tab.click('radio', gradeText.tabs.term)
    await tab.waitForNone('.homework-codes')
    await tab.click('radio', gradeText.tabs.homework)
    await tab.findControl('button', decision)
  })

  test('is still there after a reload, until it is decided', async () => {
    const { tab } = await importAnasCode()
    await tab.reload()
    await tab.click('button', decision)
    await tab.waitForText(texts.codes.sum({ filed: 1, refused: 0, undecided: 0, waiting: 0 }))
    await tab.reload()
    await tab.click('button', texts.codes.title)
    expect(tab.all('.homework-codes li')).toEqual([])
  })

  test('does not bring back a student who was removed before the reload', async () => {
    const { tab, removeAna, fetchWork } = await importAnasCode()
    await removeAna()
    await tab.reload()
    await tab.waitForText(texts.codes.noMatch)
    expect((await fetchWork()).students).toEqual([])
  })
})

describe("an instructor's grade of a round", () => {
  test('outlasts a later attempt, which is flagged, until the automatic grade is used again', async () => {
    const { code, exercise, tab: path } = await createClassWithHomework(site.url)
    const task = taskOf('heartbeat', exercise)
    const handIn = (seed: number) =>
      httpRequest(site.url, `/api/classes/${code}/work/handed/${itemKey(roundItemOf(exercise))}`, {
        keys: path.split('#').slice(1),
        method: 'POST',
        body: {
          who: { name: 'Ana' },
          content: encodeAttempt(task, solve(task, { seed, strategy: answerCorrectly }).solution),
        },
      })
    const { levels, comment } = gradeText.sheets
    await handIn(1)
    const tab = await site.visit(path)
    await tab.click('button', `${texts.results.change}: Ana`)
    await tab.fill(comment, 'Copied.')
    await tab.user.click(await tab.find('dialog .key', levels.minimum))
    await tab.waitForText(gradeText.work.overridden)
    await handIn(2)
    await tab.advance(3_000)
    const newer = texts.results.newerAttempt({ grade: `${levels.excellent}, 100 of 100` })
    await tab.find('.homework-table td', new RegExp(`^${levels.minimum}.*Copied\\..*${newer}`))
    await tab.find('dialog a[href^="/replay?"]', gradeText.work.answers)
    await tab.waitForText(gradeText.work.newerAttempt({ points: 100 }))
    await tab.press('{Escape}')
    await tab.click('button', `${gradeText.work.useAutomatic}: Ana`)
    await tab.find('.homework-table td', new RegExp(`^${levels.excellent}.*${texts.results.change}$`))
  })
})

test("a round's cell in the term table opens its replay on the student's node, or its grade", async () => {
  const { code, exercise, tab: path } = await createClassWithHomework(site.url)
  const task = taskOf('heartbeat', exercise)
  await httpRequest(site.url, `/api/classes/${code}/work/handed/${itemKey(roundItemOf(exercise))}`, {
    keys: path.split('#').slice(1),
    method: 'POST',
    body: { who: { name: 'Ana' }, content: encodeAttempt(task, solve(task).solution) },
  })
  const tab = await site.visit(path.replace('tab=homework', 'tab=term'))
  const link = await tab.find('.term .term-work a')
  link.focus()
  await tab.press('{ArrowRight}{Enter}')
  await tab.waitForText(gradeText.work.overrideNote)
  await tab.goto(link.getAttribute('href')!)
  await tab.find('.replay-name[data-digest-ok="true"]')
  expect(tab.url.hash).toContain('node=C')
  await openTool(tab, 'share')
  await tab.waitForText(replayAddressText.share.attempt)
})

describe("a lesson's homework slide", () => {
  async function openForm(sheets: string[], missionId = 'election') {
    const opened = await openClass(site)
    const student = await opened.join()
    const steps = [{ kind: 'close', minutes: 1, cues: [{ kind: 'home', sheets }] }] as const
    await opened.command({ kind: 'session', plan: { ...missionLesson(missionId), steps } })
    const view = await opened.openView()
    await view.click('link', homeText.setHomework)
    const form = view.profile.tabs[1]!
    await form.waitForText(texts.form.lead)
    return { ...opened, student, form }
  }

  test('prefills the form, and names a worksheet that does not fit', async () => {
    const { form } = await openForm(['stamps', 'time-budget'])
    await form.findByRole('checkbox', { name: sheetTitle('time-budget'), checked: true })
    await form.waitForText(texts.form.leftOut({ sheets: [sheetTitle('stamps')] }))
  })

  test('offers no role that only a class plays', async () => {
    const { form } = await openForm(['reflection'], 'lease')
    const { worker, lock } = leaseText.lesson.roles
    const { textContent } = await form.findByRole('radiogroup', { name: texts.form.role })
    expect([worker, lock].map(({ name }) => textContent.includes(name))).toEqual([true, false])
  })

  test('says that students cannot reach a laptop from home, and presumes no way around that', async () => {
    const { form } = await openForm(['reflection'])
    const group = await form.findByRole('group', { name: texts.form.place.unreachable })
    expect([...group.querySelectorAll('input')].map(({ checked }) => checked)).toEqual([false, false])
    await form.waitForText(texts.form.place.smallServer)
  })

  test('lists the homework for the class once it is set', async () => {
    const { form, student, openProjector } = await openForm(['reflection'])
    await student.waitForText(slideText.home.nothing)
    await form.click('radio', new RegExp(texts.form.place.classroom.label))
    await form.click('button', texts.form.set)
    await form.waitForText(texts.results.nobody)
    const { name } = topicHeading('election')
    await (await openProjector()).find('.slide-list', name)
    await student.find('dialog a[href^="/homework?"]', name)
  })
})

describe.each(['an exercise', 'a lesson of version 1.1'])('a worksheet that was set by %s', origin => {
  async function handIn() {
    const { code, exercise, tab: path } = await createClassWithHomework(site.url)
    const item = origin === 'an exercise' ? itemKey(sheetItemOf(exercise, 'reflection')) : 'sheet.reflection.r0'
    const [work, keys] = [`/api/classes/${code}/work`, path.split('#').slice(1)]
    const body = { who: { name: 'Ana' }, content: createSheetWork('reflection', null) }
    await httpRequest(site.url, `${work}/handed/${item}`, { keys, method: 'POST', body })
    const sql = `UPDATE classes SET body = json_set(body, '$.takeHome', json('[{"sheet":"reflection","round":0}]'))`
    if (origin !== 'an exercise')
      await site.restart(async () => withDatabase(join(folder, 'netsplit.sqlite'), {}, db => db.exec(sql)))
    const fetchPiece = async () => (await httpRequest<ClassWork>(site.url, work, { keys })).body.pieces[0]!
    return { path, item, fetchPiece }
  }

  test('is graded under Homework, and not under Worksheets', async () => {
    const { path, fetchPiece } = await handIn()
    const tab = await site.visit(path)
    await tab.user.click(await tab.find('.homework-entry', texts.toGrade({ count: 1 })))
    await tab.click('button', texts.grade)
    await tab.user.click(await tab.find('.marking-keys .key:not(.key-refused)', gradeText.sheets.levels.target))
    await expect.poll(fetchPiece).toMatchObject({ grade: { level: 'target' } })
    await tab.click('radio', gradeText.tabs.sheets)
    await tab.waitForText(gradeText.sheets.none.title)
  })

  test('opens from its old link to the Worksheets tab', async () => {
    const { path, item, fetchPiece } = await handIn()
    const { student } = await fetchPiece()
    const tab = await site.visit(path.replace('tab=homework', `tab=sheets&item=${item}&student=${student}`))
    await tab.find('#marking-name', 'Ana')
  })
})
