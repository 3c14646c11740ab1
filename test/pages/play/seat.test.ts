import { describe, expect, test } from 'vitest'
import { PRESS_GUARD_MS } from '#client/model/student/press-guard.ts'
import { texts as commonText } from '#text/common'
import { texts as joinText } from '#text/join'
import { texts } from '#text/play'
import { expectOk, removeStudentAt, startRound } from '../../server/harness/classroom.ts'
import { setUpSite } from '../harness/site.ts'
import { openClass } from '../instructor/steps.ts'

describe("a student's seat", () => {
  const site = setUpSite()

  async function takeSeat() {
    const created = await openClass(site, 2)
    const tab = await created.join()
    await startRound(created.instructor, 3, false, { level: 'L2' })
    await expectOk(created.instructor.command({ kind: 'stand-in', afterS: 0 }))
    await tab.find('.round-timer')
    return { ...created, tab }
  }

  test('opens the rules with ?, and closes them with Escape', async () => {
    const { tab } = await takeSeat()
    await tab.press('?')
    const rules = await tab.findByRole('complementary', { name: texts.rules })
    expect(rules.textContent).toContain('majority')
    await tab.press('{Escape}')
    expect(rules.isConnected).toBe(false)
  })

  test('decides with a number key', async () => {
    const { tab } = await takeSeat()
    await site.clock.advanceUntil('the timeout', () => tab.all('[data-option="start-election"]')[0])
    await tab.advance(PRESS_GUARD_MS)
    await tab.press('1')
    await site.clock.advanceUntil('the new term', () => tab.all('.live-board .sr-only', 'candidate')[0])
  })

  test('says that a bot plays, and returns to the student on a key press', async () => {
    const { tab, instructor, command } = await takeSeat()
    await command({ kind: 'bot', student: instructor.lobby.clusters[0]!.seats[2]!.student, on: true })
    await site.clock.advance(100)
    await tab.waitForText(texts.standIn.title)
    await tab.press('9')
    await expect.poll(() => site.clock.advance(1).then(() => tab.text())).not.toContain(texts.standIn.title)
  })

  test.each([
    ['a keyboard', 0, true],
    ['a touch screen', 5, false],
  ])('names a key for taking the node back only where there is one: %s', async (_, maxTouchPoints, namesKey) => {
    const { tab, instructor, command } = await takeSeat()
    tab.profile.prepare = ({ navigator }) =>
      Object.defineProperty(navigator, 'maxTouchPoints', { value: maxTouchPoints })
    await tab.reload()
    await tab.find('.round-timer')
    await command({ kind: 'bot', student: instructor.lobby.clusters[0]!.seats[2]!.student, on: true })
    await site.clock.advance(100)
    await tab.find('.stand-in button', texts.standIn.button)
    expect(tab.text().includes(texts.standIn.how)).toBe(namesKey)
  })

  test('moves to a second tab and back', async () => {
    const { tab: first, code, instructor } = await takeSeat()
    const second = await first.profile.visit(`/?code=${code}`)
    await second.click('button', joinText.back({ name: 'Brisk Otter' }))
    await second.find('.play-board')
    await first.waitForText(commonText.link.replaced)
    await first.click('button', texts.playHere)
    await first.find('.play-board')
    await second.waitForText(commonText.link.replaced)
    await expect.poll(() => instructor.lobby.here).toBe(3)
  })

  test('shows markup in a name as plain text on every screen', async () => {
    const { instructor, join, openView } = await openClass(site)
    const name = '<img src=x id=pwned>'
    const [own, other, view] = [await join(name), await join('Quiet Fox'), await openView()]
    const injected = () => [own, other, view].flatMap(tab => tab.all('#pwned'))
    await own.waitForText(texts.meet({ name }))
    await other.find('.mates', name)
    await view.find('.seating', name)
    expect(injected()).toEqual([])
    await startRound(instructor, 3)
    for (const tab of [own, other]) await tab.find('.live-board')
    await view.find('.stage-label', name)
    expect(injected()).toEqual([])
  })

  test('is refused once for a wrong code, with the focus back in its field', async () => {
    const tab = await site.visit('/?code=222222')
    await tab.findByText(joinText.noClass)
    await tab.user.click(tab.getByRole('button', { name: joinText.joinClass }))
    expect(tab.url.pathname).toBe('/')
    expect(tab.getAllByText(joinText.noClass)).toHaveLength(1)
    expect(tab.getByLabelText(joinText.codeLabel, { exact: false }).matches(':focus')).toBe(true)
  })

  test('can be requested again after the instructor removed the student', async () => {
    const { code, secret, instructor, join } = await openClass(site)
    const tab = await join()
    await expect.poll(() => instructor.lobby.here).toBe(1)
    await removeStudentAt(site.url, { code, secret }, instructor.lobby.clusters[0]!.seats[0]!.student)
    await tab.waitForText(commonText.link.removed)
    await tab.click('button', texts.joinAgain)
    await tab.findControl('button', joinText.joinClass)
  })

  test('ends with the class', async () => {
    const { instructor, join } = await openClass(site)
    const tab = await join()
    await expectOk(instructor.command({ kind: 'close' }))
    await tab.waitForText(commonText.link.ended)
  })
})
