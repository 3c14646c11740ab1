import { describe, expect, test } from 'vitest'
import { SAVED_LESSONS_MAX } from '#shared/classroom/lesson/plan.ts'
import type { LessonPlan } from '#shared/classroom/lesson/plan.ts'
import { lessonsFileOf } from '#shared/lesson/plans/lessons-file.ts'
import { appendQuestion, appendRound, newLesson } from '#shared/lesson/plans/own-lesson.ts'
import { missionLesson } from '#shared/lesson/plans/presets.ts'
import { pausedLeader } from '#shared/lesson/plans/ready-faults.ts'
import { topicHeading } from '#shared/lesson/topic-heading.ts'
import { texts as homeText } from '#text/class-home'
import { texts as fileText } from '#text/lesson-files'
import { texts } from '#text/lesson-plans'
import { until } from '../../server/harness/classroom.ts'
import { httpRequest } from '../../server/harness/played-class.ts'
import { setUpSite } from '../harness/site.ts'
import type { Tab } from '../harness/tab.ts'
import { openClass, pressSpaceFor } from './steps.ts'

const { edit } = texts
const lessonOf = (title: string, missionId = 'heartbeat'): LessonPlan => ({ ...newLesson(missionId), title })
const fileOf = (...plans: LessonPlan[]): File => new File([JSON.stringify(lessonsFileOf(plans))], 'term.json')
const upload = async (view: Tab, file: File) => view.user.upload(await view.find('dialog input[type=file]'), file)

describe('prepared lessons', () => {
  const site = setUpSite()

  /** Opens a class with saved lessons, of which the last is the newest. */
  async function openClassWith(...lessons: LessonPlan[]) {
    const opened = await openClass(site, 1)
    const request = (options = {}) =>
      httpRequest<string[]>(site.url, `/api/classes/${opened.code}/lessons`, { keys: [opened.secret], ...options })
    for (const body of lessons) await request({ method: 'POST', body })
    return {
      ...opened,
      titles: async (): Promise<string[]> => (await request()).body.map(text => JSON.parse(text).title),
      async openList(): Promise<Tab> {
        const view = await opened.openView()
        await view.click('button', texts.label)
        return view
      },
    }
  }

  /** Opens the home of a class that has been taught Quorums, so that Failure detection is next. */
  async function openHome() {
    const opened = await openClassWith()
    const earlier = missionLesson('quorum-store')
    await opened.command({ kind: 'session', plan: { ...earlier, steps: earlier.steps.slice(0, 1) } })
    await opened.command({ kind: 'session', plan: null })
    const view = await opened.openView()
    await view.find('.home-next h2', topicHeading('heartbeat').name)
    return { ...opened, view }
  }

  async function saveAndClose(view: Tab): Promise<void> {
    await view.click('button', edit.save)
    await view.waitForText(edit.saved)
    await view.user.click(await view.find('dialog .sheet-close'))
  }

  test('are offered on the home after their mission has changed, until they have been taught', async () => {
    const { view, instructor, command, endRound } = await openHome()
    await view.click('button', texts.titles.own)
    await view.fill(edit.name, 'Tuesday')
    await view.select(edit.mission, 'replicated-log')
    await saveAndClose(view)
    await view.reload()
    await view.find('.home-next h2', 'Tuesday')
    await pressSpaceFor(view, homeText.start)
    await until('the lesson', () => instructor.lobby.missionId === 'replicated-log')
    await command({ kind: 'session-go', step: 1, cue: 0 }, { kind: 'start', chaos: true })
    await endRound()
    await command({ kind: 'session', plan: null })
    await view.reload()
    await view.find('.home-next h2', topicHeading('paxos').name)
  })

  test('can give way to the next topic', async () => {
    const { view } = await openHome()
    await view.click('button', texts.titles.own)
    await saveAndClose(view)
    await view.click('button', homeText.topicInstead({ topic: topicHeading('heartbeat').name }))
    await view.find('.home-next h2', topicHeading('heartbeat').name)
  })

  test("are the first choice in a new class's lobby", async () => {
    const { openView, instructor } = await openClassWith(lessonOf('Monday'), lessonOf('Tuesday'))
    const view = await openView()
    await view.find('.activity.is-chosen', 'Tuesday')
    await pressSpaceFor(view, /./)
    await instructor.first('session', ({ running }) => running?.plan.title === 'Tuesday')
  })

  test('announce their mission to students only once they have begun', async () => {
    const { students, command } = await openClassWith(lessonOf('Monday'))
    await until('the lobby', () => students[0]?.lobby.missionId === 'quorum-store')
    expect(students[0]?.lobby.nextMissionId).toBe('')
    await command({ kind: 'session', plan: lessonOf('Monday') })
    await expect.poll(() => students[0]?.lobby.nextMissionId).toBe('heartbeat')
  })

  test('say that the yellow button opens a briefing', async () => {
    const { openView, instructor } = await openClassWith(lessonOf('Monday'))
    const view = await openView()
    await pressSpaceFor(view, texts.next.briefRound({ mission: topicHeading('heartbeat').name }))
    await until('the briefing', () => instructor.lobby.phase === 'briefing')
  })

  test('are offered as a draft after a reload, if they were never saved', async () => {
    const view = await (await openClassWith()).openView()
    await view.click('button', texts.titles.own)
    await view.fill(edit.name, 'Tuesday')
    await view.reload()
    await view.click('button', edit.resumeDraft({ title: 'Tuesday' }))
    await view.findByDisplayValue('Tuesday')
  })

  test('keep apart under the default title, and leave no twin when they get their own', async () => {
    const { openView, titles } = await openClassWith()
    const view = await openView()
    await view.click('button', texts.titles.own)
    await saveAndClose(view)
    await view.click('button', texts.titles.own)
    await view.select(edit.mission, 'paxos')
    await view.click('button', edit.save)
    await expect.poll(titles).toEqual([`${texts.titles.own} 2`, texts.titles.own])
    await view.waitForText(edit.saved)
    await view.fill(edit.name, 'Friday')
    await view.click('button', edit.save)
    await expect.poll(titles).toEqual(['Friday', texts.titles.own])
  })

  test('run in another class after export, where a moment is a plain question', async () => {
    const moment = { recording: 'secret-recording-id', fragment: '#t=1' }
    const twoRounds = appendRound(lessonOf('Heartbeats to Raft'), {
      kind: 'round',
      minutes: 3,
      missionId: 'replicated-log',
      faults: { plan: pausedLeader },
    })
    const plan = appendQuestion(twoRounds, { kind: 'question', text: 'Who leads?', options: ['A', 'B'], moment })
    const file = await (await (await openClassWith(lessonOf('Monday'), plan)).openList()).download(fileText.export)
    expect(await file.text()).not.toContain(moment.recording)

    const { openList, titles, instructor, students, command, endRound } = await openClassWith()
    const view = await openList()
    await upload(view, file)
    await view.waitForText(fileText.imported({ count: 2 }))
    expect(await titles()).toEqual([plan.title, 'Monday'])
    await view.click('button', new RegExp(`^Start: ${plan.title}`))
    await instructor.first('session', ({ running }) => running !== null)
    const played = []
    for (const step of [1, 3]) {
      await command({ kind: 'session-go', step, cue: 0 }, { kind: 'start', chaos: true })
      await until('the round', () => instructor.lobby.phase === 'round')
      played.push([instructor.lobby.missionId, instructor.all('plan').at(-1)?.plan?.steps])
      await endRound()
    }
    expect(played).toEqual([
      ['heartbeat', undefined],
      ['replicated-log', pausedLeader.steps],
    ])
    await command({ kind: 'session-go', step: 5, cue: 0 })
    await students[0]!.first('question', ({ question }) => question?.text === 'Who leads?')
  })

  test('are imported beside a namesake, and only once', async () => {
    const { openList, titles } = await openClassWith(lessonOf('Monday', 'paxos'))
    const view = await openList()
    await upload(view, fileOf(lessonOf('Monday'), lessonOf('Friday')))
    await view.waitForText('2 lessons imported. One title was taken, so it got a number: “Monday 2”.')
    await upload(view, fileOf(lessonOf('Monday'), lessonOf('Friday')))
    await view.waitForText('No lesson imported. 2 were already in this class.')
    expect(await titles()).toEqual(['Monday 2', 'Friday', 'Monday'])
  })

  test('are not imported at all if some have no room', async () => {
    const { openList, titles } = await openClassWith(lessonOf('Monday'))
    const view = await openList()
    await upload(view, fileOf(...Array.from({ length: SAVED_LESSONS_MAX }, (_, n) => lessonOf(`Week ${n}`))))
    await view.waitForText('would have 51. Delete 1 first. Nothing was imported.')
    expect(await titles()).toEqual(['Monday'])
  })
})
