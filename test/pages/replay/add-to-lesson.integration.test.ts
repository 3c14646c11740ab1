import { describe, expect, test } from 'vitest'
import type { Store } from '#server/store/types.ts'
import { parsePlan } from '#shared/chaos/validate-plan.ts'
import type { LessonPlan } from '#shared/classroom/lesson/plan.ts'
import { newLesson } from '#shared/lesson/plans/own-lesson.ts'
import { missions } from '#shared/missions/index.ts'
import type { RecordingHeader } from '#shared/recording/format.ts'
import { texts } from '#text/add-to-lesson'
import { texts as controlText } from '#text/lesson-controls'
import { texts as replayText } from '#text/replay'
import { startRound } from '../../server/harness/classroom.ts'
import { httpRequest } from '../../server/harness/played-class.ts'
import { memoryStore } from '../../server/store/memory.ts'
import { setUpSite } from '../harness/site.ts'
import type { Tab } from '../harness/tab.ts'
import { openClass } from '../instructor/steps.ts'
import { chooseFile, openTool } from './steps.ts'

describe('Add to a lesson', () => {
  /** An update leaves the stored headers with versions that the program no longer has. */
  let outdated: Partial<RecordingHeader> = {}
  const store = memoryStore()
  const readRecording: Store['readRecording'] = async id => {
    const row = await store.readRecording(id)
    return row && { ...row, header: { ...(row.header as RecordingHeader), ...outdated } }
  }
  const site = setUpSite(() => ({ store: { ...store, readRecording } }))
  const monday = { ...newLesson('heartbeat'), title: 'Monday' }

  /** Plays a round with a partition, in a class that has saved one lesson. */
  async function playRound() {
    outdated = {}
    const created = await openClass(site)
    const { code, secret, instructor, command } = created
    const [student, view] = [await created.join(), await created.openView()]
    await startRound(instructor)
    await command({ kind: 'fault', cluster: null, type: 'partition', params: { side: ['A'] }, durationMs: 2_000 })
    await site.clock.advance(3_000)
    await command({ kind: 'end' })
    const { id } = (await site.clock.advanceUntil('the end', () => instructor.all('recordings')[0])).recordings[0]!
    const lessonsPath = `/api/classes/${code}/lessons`
    await httpRequest(site.url, lessonsPath, { keys: [secret], method: 'POST', body: monday })
    const fetchLessons = async (): Promise<LessonPlan[]> =>
      (await httpRequest<string[]>(site.url, lessonsPath, { keys: [secret] })).body.map(text => JSON.parse(text))
    return { student, view, id, fetchLessons }
  }

  async function openDialog(replay: Tab): Promise<void> {
    await replay.click('button', replayText.tools.addToLesson)
    await replay.find('dialog option', monday.title)
  }

  async function add(replay: Tab): Promise<void> {
    await replay.user.click(await replay.find('dialog [type="submit"]:not([aria-disabled])'))
    await replay.waitForText(texts.added({ title: monday.title, step: monday.steps.length + 1 }))
  }

  test('is not offered to a student', async () => {
    const { student, id } = await playRound()
    const replay = await student.profile.visit(`/replay/${id}`)
    await replay.find('.replay-panes')
    expect(replay.text()).not.toContain(replayText.tools.addToLesson)
  })

  test('takes a typed question about a round of an earlier version, also into unsaved edits', async () => {
    const { view, id, fetchLessons } = await playRound()
    outdated = { missionVersion: 0, seed: 99 }
    const replay = await view.profile.visit(`/replay/${id}#t=1000`)
    const { localStorage } = replay.window
    const draft = { base: monday, plan: { ...monday, title: 'Edited' }, selected: { step: 0 } }
    localStorage.setItem('netsplit-lesson-drafts', JSON.stringify([draft]))
    await openDialog(replay)
    await replay.waitForText(texts.needsTyping)
    await replay.fill(controlText.poll.question, 'Who leads?')
    await replay.click('button', controlText.poll.nodes)
    await add(replay)
    const lessons = await fetchLessons()
    const cues = [{ text: 'Who leads?', moment: { recording: id, fragment: expect.stringContaining('t=1000') } }]
    expect(lessons.map(({ steps }) => steps.at(-1))).toMatchObject([{ cues }])
    expect(JSON.parse(localStorage.getItem('netsplit-lesson-drafts')!)).toMatchObject([
      { base: lessons[0], plan: { title: 'Edited', steps: lessons[0]!.steps } },
    ])
  })

  test('takes only the faults of a round from a file, which can also be saved as a plan', async () => {
    const { view, id, fetchLessons } = await playRound()
    const replay = await view.profile.visit('/replay')
    await chooseFile(replay, await (await fetch(`${site.url}/api/recordings/${id}`)).text())
    await openDialog(replay)
    expect(replay.text()).not.toContain(texts.kinds.question)
    await add(replay)
    await replay.click('button', texts.back)
    await openTool(replay, 'export')
    const saved = parsePlan(missions, await (await replay.download(replayText.save.faults)).text())
    if (!saved.ok) throw new Error(JSON.stringify(saved.error))
    expect(saved.plan.steps).toContainEqual(expect.objectContaining({ type: 'partition', durationMs: 2_000 }))
    const [lesson] = await fetchLessons()
    expect(lesson!.steps.at(-2)!.cues).toMatchObject([
      { missionId: saved.plan.missionId, faults: { plan: saved.plan } },
    ])
  })
})
