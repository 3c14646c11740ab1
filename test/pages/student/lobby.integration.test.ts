import { describe, expect, test } from 'vitest'
import { firstLesson } from '#shared/lesson/plans/presets.ts'
import { missions } from '#shared/missions/index.ts'
import { texts as coachText } from '#text/coach'
import { texts as commonText } from '#text/common'
import { texts as instructorText } from '#text/instructor'
import { texts as joinText } from '#text/join'
import { texts as playText } from '#text/play'
import { texts as lessonPlanText } from '#text/lesson-plans'
import { texts as debriefText } from '#text/student-debrief'
import { closeLater } from '../../helpers/cleanup.ts'
import { createClassWithHomework } from '../../e2e/homework/steps.ts'
import { BlockingProxy } from '../../e2e/student/blocking-proxy.ts'
import { Profile } from '../harness/tab.ts'
import { openClass } from '../instructor/steps.ts'
import { expectOk, joinAt, startRound } from '../../server/harness/classroom.ts'
import { chooseOption, skipCoach, waitForBoard } from './steps.ts'
import { setUpStories } from './story.ts'

const { site, briefStory } = setUpStories()

test('the end of a lesson thanks a student who played, and welcomes one who arrives later', async () => {
  const { instructor, command, join, endRound } = await openClass(site)
  const ana = await join('Ana')
  await command({ kind: 'session', plan: firstLesson })
  await startRound(instructor, 3)
  await ana.find('.decision-card')
  await endRound()
  await command({ kind: 'session', plan: null })
  await ana.waitForText(playText.lessonOver)
  expect(ana.texts('.lobby form, .lobby .button-primary')).toEqual([])
  await (await join('Ben')).waitForText(playText.betweenLessons({ name: 'Ben' }))
})

describe('a student who joins', () => {
  test('sees the open homework although the first request for it fails', async () => {
    const { code } = await createClassWithHomework(site.url)
    const profile = site.newProfile()
    let failureCount = 0
    profile.intercept = ({ url }) =>
      url.endsWith('/work/own') && failureCount++ === 0 ? new Response('', { status: 503 }) : undefined
    const tab = await profile.visit(`/play?code=${code}#name=Ada`)
    await expect.poll(() => tab.advance(5_000).then(() => tab.all('.open-homework a').length)).toBe(1)
  })

  test('and presses Back is offered the same seat instead of a second one', async () => {
    const { code, instructor } = await openClass(site)
    const tab = await site.visit(`/?code=${code}`)
    await tab.fill(joinText.nameLabel, 'Ada')
    await tab.click('button', joinText.joinClass)
    await tab.waitForText(playText.youAre({ node: 'A' }))
    tab.history.back()
    await tab.click('button', joinText.back({ name: 'Ada' }))
    await tab.waitForText(playText.youAre({ node: 'A' }))
    await expect.poll(() => [...instructor.lobby.clusters[0]!.seats].flatMap(({ name }) => name || [])).toEqual(['Ada'])
  })

  test('before the lookup finishes is admitted as soon as it does', async () => {
    const { code } = await openClass(site)
    const tab = await site.visit('/')
    let answer = (): void => undefined
    const answered = new Promise<undefined>(resolve => void (answer = () => resolve(undefined)))
    tab.profile.intercept = () => answered
    await tab.user.type(await tab.findByLabelText(joinText.codeLabel, { exact: false }), `${code}{Enter}`)
    await tab.waitForText(joinText.soon)
    answer()
    await tab.find('.meet-node')
  })

  test('a debrief learns of its round before its result, which the page would otherwise discard', async () => {
    const { code, instructor, students } = await openClass(site, 1)
    const { token } = await students[0]!.first('welcome')
    await startRound(instructor, 3)
    await expectOk(instructor.command({ kind: 'end' }))
    await site.clock.advance(500)
    await instructor.first('recordings')
    const returned = await joinAt(site.url, code, { role: 'student', name: 'Student 1', token })
    await returned.first('result')
    expect(returned.received.map(({ type }) => type).join()).toMatch(/recordings.*result/)
  })

  test('has one next step: the table number, and then the coach', async () => {
    const tab = await (await openClass(site)).join()
    await tab.findControl('button', coachText.open)
    expect(tab.texts('.button-primary')).toEqual([playText.table.save])
    await tab.fill(playText.table.label, '7')
    await tab.press('{Enter}')
    await tab.waitForText(playText.table.alone({ table: 7 }))
    expect(tab.texts('.button-primary')).toEqual([coachText.open])
  })

  test('gets the dark theme by default, and a chosen theme persists', async () => {
    const tab = await (await openClass(site)).join()
    const theme = () => tab.window.document.documentElement.dataset['theme']
    expect(theme()).toBe('dark')
    await tab.click('button', playText.light)
    expect(theme()).toBe('light')
    await tab.reload()
    await tab.findControl('button', playText.dark)
    expect(theme()).toBe('light')
  })

  test('a full round, or returns to one, is offered practice until it ends', async () => {
    const { code, instructor, join } = await openClass(site, 3)
    const returning = await join()
    await expect.poll(() => instructor.lobby.here).toBe(4)
    await returning.goto('/privacy')
    await expect.poll(() => instructor.lobby.here).toBe(3)
    await startRound(instructor, 3)
    returning.history.back()
    const tabs = [returning, await site.visit(`/play?code=${code}#name=Late`)]
    for (const tab of tabs) {
      await tab.waitForText(playText.noSeatNow)
      await tab.find('a[href="/course"]')
    }
    await returning.click('button', coachText.open)
    await returning.find('.coach-steps')
    await expectOk(instructor.command({ kind: 'end' }))
    await site.clock.advance(500)
    for (const tab of tabs) await tab.waitForText(debriefText.over)
  })
})

test('the start page opens a class, and lists it later', async () => {
  const tab = await site.visit('/')
  await tab.click('link', joinText.teachOpen)
  await tab.click('radio', /^No/)
  await tab.fill(instructorText.open.field, 'Thursday group')
  await tab.press('{Enter}')
  await tab.find('.frame', 'Thursday group')
  await tab.goto('/')
  await tab.click('link', 'Thursday group')
  await tab.find('.frame-next', lessonPlanText.next.puzzle)
})

describe('the coach', () => {
  test("follows the mission's goal in a first briefing, and comes before the rules", async () => {
    const { a } = await briefStory({ missionId: 'quorum-store', names: ['Ada'] })
    await a.findControl('button', coachText.skip)
    expect(a.texts('.briefing-goal')).toEqual([missions['quorum-store']!.play.goal])
    expect(a.all('.coach-steps, .briefing-rules')).toEqual([])
    await skipCoach(a)
    await a.reload()
    await a.find('.briefing-rules')
  })

  test('explains and undoes a wrong pick, and is offered again after a reload', async () => {
    const { a, start } = await briefStory({ missionId: 'quorum-store', clusterSize: 5, names: ['Ada'] })
    await a.waitForText(playText.briefing)
    await a.click('button', coachText.open)
    await waitForBoard(a, 'C has not replied')
    expect(a.texts('.decision-rule')).toEqual([''])
    await chooseOption(a, 'reply-value')
    await a.waitForText('Two replies are not enough.')
    await a.find('.decision-rule', 'Wait for 3 replies')
    await waitForBoard(a, 'E holds 205')
    await a.find('[data-ready] .is-crossed[data-option="reply-value"]')
    await a.press('0')
    await a.waitForText('C had a newer value.')
    await waitForBoard(a, 'E has not replied')
    for (const id of ['next', 'write-back', 'next', 'wait', 'next']) await chooseOption(a, id)
    await a.waitForText(playText.briefing)
    await a.reload()
    await a.click('button', coachText.openAgain)
    await a.waitForText(coachText.progress({ n: 1, count: 3 }))
    await start()
    expect(a.all('.coach-steps')).toEqual([])
  })

  test('is offered again before a cooperative round, with only the new card', async () => {
    const { a, command } = await briefStory({ missionId: 'quorum-store', stage: 'guided' })
    await skipCoach(a)
    await command({
      kind: 'set-up',
      missionId: 'quorum-store',
      stage: 'unguided',
      level: 'L2',
      clusterSize: 3,
      minutes: 4,
    })
    await command({ kind: 'brief' })
    await a.click('button', coachText.open)
    await a.waitForText(coachText.progress({ n: 1, count: 2 }))
    for (const id of ['overwrite', 'next', 'keep', 'next']) await chooseOption(a, id)
    await a.find('.briefing-rules')
  })
})

describe('a network that blocks WebSockets', () => {
  async function visitBlocked(mode: 'refused' | 'swallowed', path: string) {
    const proxy = await BlockingProxy.start(site.url, mode)
    closeLater(() => proxy.stop())
    const tab = await new Profile(proxy.url).visit(path)
    /** Waits for a text, while the page's timeouts pass faster. */
    const hurryTo = (text: string) =>
      expect.poll(() => tab.advance(200).then(() => tab.text()), { interval: 20 }).toContain(text)
    return { proxy, tab, hurryTo, hostname: tab.url.host }
  }

  test.each(['refused', 'swallowed'] as const)('%s: tells the student what to ask for, until it ends', async mode => {
    const { code, instructor } = await openClass(site)
    const { proxy, tab, hurryTo, hostname } = await visitBlocked(mode, `/play?code=${code}#name=Ada`)
    await hurryTo(commonText.blocked.title)
    expect(tab.texts('.blocked blockquote')).toEqual([commonText.blocked.request({ hostname })])
    await tab.find('a[href="/preflight"]', commonText.blocked.test)
    proxy.socketMode = 'open'
    await hurryTo(playText.meet({ name: 'Ada' }))
    // When blocked again during a class, the page shows a banner over its current screen.
    proxy.socketMode = 'refused'
    proxy.dropSockets()
    await hurryTo(commonText.blocked.short({ hostname }))
    await tab.find('.play-banner', commonText.blocked.short({ hostname }))
    proxy.socketMode = 'open'
    await tab.waitForNone('.play-banner')
    await expect.poll(() => instructor.lobby.here).toBe(1)
  })

  test('is also reported in the instructor view', async () => {
    const { code, secret } = await openClass(site)
    const { proxy, tab, hurryTo } = await visitBlocked('refused', `/instructor#${code}.${secret}`)
    await hurryTo(commonText.blocked.ask.instructor)
    proxy.socketMode = 'open'
    await tab.find('.frame-next', lessonPlanText.next.puzzle)
  })
})
