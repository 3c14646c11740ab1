import { describe, expect, test } from 'vitest'
import { firstLesson } from '#shared/lesson/plans/presets.ts'
import { texts } from '#text/instructor'
import { texts as controlText } from '#text/lesson-controls'
import { texts as studentText } from '#text/students'
import { texts as playText } from '#text/play'
import { texts as projectorText } from '#text/projector'
import { texts as lessonPlanText } from '#text/lesson-plans'
import { expectOk, until } from '../../server/harness/classroom.ts'
import { setUpSite } from '../harness/site.ts'
import { openClass, pressSpaceFor, setAdvanced, showDrawerSection } from './steps.ts'

const { share } = controlText
const { live, remove } = studentText

describe("the instructor's lobby", () => {
  const site = setUpSite()

  async function openLobby(studentCount = 0) {
    const created = await openClass(site, studentCount)
    const view = await created.openView()
    await view.waitForText(texts.roster.joined({ students: studentCount }))
    const startedPlan = async () =>
      (await created.instructor.first('session', ({ running }) => running !== null)).running?.plan
    return { ...created, view, startedPlan }
  }

  test('offers Join as a student only while it is empty, also in a running lesson', async () => {
    const { view, command, join } = await openLobby()
    await command({ kind: 'session', plan: firstLesson })
    await view.findByRole('button', { name: texts.activities.change })
    await view.findByRole('link', { name: texts.lobby.joinAsStudent })
    await join()
    await view.waitForNone('.trial-offer')
  })

  test('proposes a single round to the trial student', async () => {
    const { view, joinAsTrial } = await openLobby()
    await joinAsTrial()
    await view.find('.activity.is-chosen', texts.activities.single[0])
  })

  test("sends a browser without the instructor's key from the trial's address to the join page", async () => {
    const { code } = await openClass(site)
    const tab = await site.visit(`/play?code=${code}&trial`)
    await tab.findByLabelText(/Your name/)
  })

  test("does not sign a browser in as the trial student on that student's worksheets", async () => {
    const { code, joinAsTrial } = await openClass(site)
    const tab = await site.visit(`/sheet?class=${code}#name=Trial&seat=${await joinAsTrial()}`)
    await tab.findAllByText(/Trial student/)
    expect(tab.window.localStorage.getItem(`netsplit-seat-${code}`)).toBeNull()
  })

  test('renames a student after a click on the name', async () => {
    const { view } = await openLobby(2)
    await view.user.click(view.getByText('Student 2'))
    await view.fill(live.name({ name: 'Student 2' }), 'Swift Lark')
    await view.click('button', live.rename)
    await view.find('.seating', 'Swift Lark')
  })

  test('removes one student, or with them all who came later', async () => {
    const { view, students } = await openLobby(4)
    await view.click('button', texts.roster.manage)
    await view.click('checkbox', 'Student 2')
    for (const name of [remove.button, remove.yes]) await view.click('button', name)
    await view.waitForText(texts.roster.joined({ students: 3 }))
    await until('the connection to close', () => students[1]?.closed)
    await view.click('checkbox', 'Student 3')
    for (const name of [remove.tickLater, remove.button, remove.yes]) await view.click('button', name)
    await view.waitForText(texts.roster.joined({ students: 1 }))
    expect(students[0]?.closed).toBeNull()
  })

  test('remembers Advanced after a reload, and sets the number of nodes there', async () => {
    const { view, instructor } = await openLobby()
    expect(view.queryByRole('radiogroup', { name: texts.setup.nodes })).toBeNull()
    await setAdvanced(view)
    await view.reload()
    await view.findByRole('radiogroup', { name: texts.setup.nodes })
    await view.click('radio', '3')
    await expect.poll(() => instructor.lobby.clusterSize).toBe(3)
  })

  test('keeps the help level of an older class until the instructor removes it', async () => {
    const { view, instructor, command } = await openLobby()
    await command({ kind: 'set-up', missionId: 'election', stage: 'guided', level: 'L0', clusterSize: 5 })
    await view.click('radio', new RegExp(texts.activities.single[0]))
    await view.waitForText(texts.storedLevel.L0)
    await setAdvanced(view)
    await view.click('radio', '3')
    await expect.poll(() => [instructor.lobby.clusterSize, instructor.lobby.level]).toEqual([3, 'L0'])
    await view.click('button', texts.storedLevel.reset)
    await expect.poll(() => instructor.lobby.level).toBe('L2')
  })

  test('finds a draft of version 1.1, whose help level survives another edit', { tags: 'slow' }, async () => {
    const { view, startedPlan } = await openLobby()
    const base = { ...firstLesson, mission: { ...firstLesson.mission, sameSeed: true, faults: 'mission' } }
    const plan = { ...base, title: 'Week one', mission: { ...base.mission, level: 'L1' } }
    view.profile.localStorage.setItem('netsplit-lesson-drafts', JSON.stringify([{ base, plan, selected: { step: 0 } }]))
    await view.reload()
    await view.click('button', lessonPlanText.edit.openDraft)
    await view.click('button', lessonPlanText.edit.addRound)
    await view.click('button', lessonPlanText.edit.start)
    expect((await startedPlan())?.mission).toEqual({ missionId: 'quorum-store', level: 'L1' })
  })

  test('preselects the first lesson, and the mission lesson when another mission is chosen', async () => {
    const { view, instructor, startedPlan } = await openLobby()
    await view.findByRole('radio', { name: new RegExp(texts.activities.first[0]), checked: true })
    await view.select(texts.setup.mission, 'lease')
    await until('the mission', () => instructor.lobby.missionId === 'lease')
    await view.user.click(
      await view.findByRole('radio', { name: new RegExp(texts.activities.mission[0]), checked: true }),
    )
    await pressSpaceFor(view, lessonPlanText.next.puzzle)
    expect((await startedPlan())?.mission.missionId).toBe('lease')
    await until('the puzzle', () => instructor.lobby.shown?.puzzle?.includes('gc-pause'))
  })

  test("gives a round its mission's length", { tags: 'slow' }, async () => {
    const { view, instructor } = await openLobby()
    async function minutesOf(missionId: string): Promise<number> {
      await view.select(texts.setup.mission, missionId)
      await until('the mission', () => instructor.lobby.missionId === missionId)
      await view.advance(1_000)
      return instructor.lobby.minutes
    }
    expect([await minutesOf('heartbeat'), await minutesOf('lease')]).toEqual([3, 5])
  })

  test('offers the saved version of the first lesson', { tags: 'slow' }, async () => {
    const { view, startedPlan } = await openLobby()
    await view.click('button', lessonPlanText.edit.open)
    await view.waitForText(lessonPlanText.edit.total({ minutes: 60 }))
    await view.fill(lessonPlanText.edit.name, 'Week one')
    await view.click('button', lessonPlanText.edit.save)
    await view.press('{Escape}')
    await view.findByRole('radio', { name: /^Week one/, checked: true })
    await view.click('button', lessonPlanText.next.puzzle)
    expect((await startedPlan())?.title).toBe('Week one')
  })

  test("hides the co-instructor's link until it is asked for", async () => {
    const { view, instructor } = await openLobby()
    const key = (await instructor.first('instructorWelcome')).links!.coInstructor
    const links = () =>
      view
        .getAllByRole<HTMLInputElement>('textbox')
        .map(({ value }) => value)
        .join()
    await view.user.click(await view.find('.topbar .menu > button'))
    await view.click('button', share.title)
    expect(await view.findAllByRole('textbox')).toHaveLength(1)
    expect(links()).not.toContain(key)
    await view.click('button', `${share.show}: ${share.co}`)
    expect(links()).toContain(key)
  })

  test('opens the projector view in a new tab', async () => {
    const { view } = await openLobby(1)
    await view.click('link', share.openProjector)
    await view.profile.tabs[1]!.waitForText(projectorText.here({ here: 1, seats: 5 }).replaceAll('*', ''))
  })

  test.each(['card', 'sheet'] as const)('shows the class a %s outside a lesson', async kind => {
    const { view, instructor } = await openLobby()
    await showDrawerSection(view, 'lesson')
    await view.click('button', lessonPlanText.choose[kind])
    await expect.poll(() => JSON.stringify(instructor.lobby.shown)).toContain(`"kind":"${kind}"`)
  })

  test('shows the table that a student enters in the lobby or in the briefing', { tags: 'slow' }, async () => {
    const { view, students, join, command } = await openLobby(8)
    const { table } = playText
    await expectOk(students[0]!.chooseTable(7))
    await expectOk(students[1]!.chooseTable(8))
    const student = await join()
    async function enter(value: string, feedback: string): Promise<void> {
      await student.fill(table.label, value)
      await student.press('{Enter}')
      await student.waitForText(feedback)
    }
    await enter('seven', table.invalid({ max: 999 }))
    await enter('6', table.alone({ table: 6 }))
    await enter('7', table.together({ table: 7, names: ['Student 1'] }))
    await command({ kind: 'brief' })
    await student.click('button', table.open)
    await student.find('dialog', table.together({ table: 7, names: ['Student 1'] }))
    await enter('', table.hint)
    await enter('8', table.together({ table: 8, names: ['Student 2'] }))
    await view.find('.seating > div', /Tables? (7 and )?8.*Brisk Otter/)
  })
})
