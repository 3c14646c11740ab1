import type { Page } from 'playwright-core'
import { describe, expect, test } from 'vitest'
import { watchLeaders } from '#shared/chaos/leaders.ts'
import { missions } from '#shared/missions/index.ts'
import type { CreatedClass } from '#shared/wire/messages.ts'
import { texts } from '#text/instructor-view'
import { texts as electionText } from '#text/missions/election'
import { texts as projectorText } from '#text/projector'
import { isMissing } from '../../helpers/needs.ts'
import { createTestClass, expectOk, factsOf, startRound } from '../../server/harness/classroom.ts'
import type { TestPage } from '../../server/harness/classroom.ts'
import { TestClock } from '../../server/harness/clock.ts'
import { leadWithoutMajority } from '../../server/harness/large-class.ts'
import { findAxeViolations } from '../../shots/axe.ts'
import { expectLayoutFits, LAPTOP_VIEWPORT, setUpApp } from '../browser.ts'
import { waitForStage } from './round-steps.ts'

const projectButton = (view: Page) => view.locator('.stage-head').getByRole('button', { name: texts.projection.start })

/** Returns the current leaders of the first cluster. */
function leadersOf(instructor: TestPage, missionId: string): readonly string[] {
  const leaders = watchLeaders(missions[missionId]!)
  for (const fact of factsOf(instructor, 0)) leaders.onFact(fact)
  return leaders.current()
}

/** Takes from a page what a browser takes from a hidden tab: its timers and its animation frames. */
const hide = (page: Page): Promise<void> =>
  page.evaluate(() => {
    for (let id = window.setTimeout(() => {}); id > 0; id--) clearInterval(id)
    Object.assign(window, { setTimeout: () => 0, setInterval: () => 0, requestAnimationFrame: () => 0 })
    Object.defineProperty(document, 'hidden', { value: true })
  })

describe.skipIf(isMissing('headless'))('a projected cluster', () => {
  const clock = new TestClock()
  const app = setUpApp('projected-cluster', () => ({ clock, newSeed: () => 1 }))

  /** Opens the instructor view and the projector view in one browser. */
  async function openViews({ code, secret }: CreatedClass, instructor: TestPage) {
    const view = await app.visit(`/instructor#${code}.${secret}`)
    const projector = await view.context().newPage()
    const { links } = await instructor.first('instructorWelcome')
    await projector.goto(`${app.served.url}/projector#${code}.${links?.projector}`)
    await projector.locator('.projector-play').waitFor()
    await waitForStage(view)
    return { view, projector }
  }

  test("shows two leaders and their terms after one press, also with the instructor's tab hidden", async () => {
    const mission = 'replicated-log'
    const { opened, instructor } = await createTestClass(app.served.url, 0)
    await startRound(instructor, 5, false, { mission, level: 'L2' })
    await clock.advanceUntil('a leader', () => leadersOf(instructor, mission).length === 1, 250)
    const { view, projector } = await openViews(opened, instructor)
    await projectButton(view).click()
    await waitForStage(projector)
    await hide(view)

    const params = { side: ['leaders-minority'] }
    await expectOk(
      instructor.command({ kind: 'fault', cluster: 0, type: 'partition', params, seed: 1, durationMs: null }),
    )
    await clock.advanceUntil('a second leader', () => leadersOf(instructor, mission).length === 2, 250)
    await expectOk(instructor.command({ kind: 'pause' }))

    await projector.getByText(projectorText.cluster.paused).waitFor()
    expect(await projector.locator('h1').innerText()).toMatch(/^Partition \w \w \| \w \w \w$/)
    const terms = leadersOf(instructor, mission).map(node => {
      const writes = factsOf(instructor, 0).flatMap(fact => (fact.kind === 'stored' && fact.node === node ? fact : []))
      return { node, term: Number(Reflect.get(writes.at(-1)!.disk, 'term')) }
    })
    expect(new Set(terms.map(({ term }) => term)).size).toBe(2)
    for (const { node, term } of terms)
      await projector.locator('.stage-twin li', { hasText: new RegExp(`^${node}, T${term}, .*leader`) }).waitFor()
    expect(await projector.locator('.projector-cluster').textContent()).not.toMatch(/quorum|majority/i)

    for (const [width, height, fontSize] of [
      [1024, 768, '28px'],
      [1920, 1080, '39.375px'],
      [LAPTOP_VIEWPORT.width, LAPTOP_VIEWPORT.height, '28px'],
    ] as const) {
      await expectLayoutFits(projector, [{ width, height }])
      const label = projector.locator('.stage-label > *').first()
      await expect.poll(() => label.evaluate(element => getComputedStyle(element).fontSize)).toBe(fontSize)
    }
    expect(await findAxeViolations(projector)).toEqual([])
  })

  test('names a violated invariant, and no student, mistake, bot or cluster', async () => {
    const { opened, instructor, students } = await createTestClass(app.served.url, 3)
    await startRound(instructor, 5, false, { mission: 'election', level: 'L2' })
    const { view, projector } = await openViews(opened, instructor)
    await projector.evaluate(() => {
      const heard: unknown[] = []
      new BroadcastChannel('netsplit-replay').onmessage = ({ data }) => heard.push(data)
      Object.assign(window, { heard })
    })
    await projectButton(view).click()
    await leadWithoutMajority(students[0]!)
    await clock.advance(1_000)
    await expectOk(instructor.command({ kind: 'pause' }))

    const { name, statement } = electionText.invariants['quorum-to-lead']
    await projector.locator('.projector-safety.is-violated', { hasText: name }).waitFor()
    await projector.locator('.projector-cluster > footer').getByText(statement).waitFor()
    await view.locator('.live-incident', { hasText: 'Node A' }).waitFor()
    await projector.getByText(projectorText.cluster.departure).waitFor()
    await waitForStage(projector)
    const names = new RegExp(`Student \\d|${instructor.lobby.clusters[0]!.name}`)
    const blame = /mistake|\bbots?\b|\bidle\b|risky/i
    // The instructor view has what the projector view must lack.
    expect(await view.locator('#app').textContent()).toMatch(names)
    expect(await view.locator('#app').textContent()).toMatch(blame)
    expect(await projector.locator('#app').innerHTML()).not.toMatch(names)
    expect(await projector.locator('#app').textContent()).not.toMatch(blame)
    expect(await projector.locator('#app').textContent()).not.toMatch(/node [A-E]\b/i)
    const heard = await projector.evaluate(() => JSON.stringify(Reflect.get(window, 'heard')))
    expect(heard).toContain('"sent"')
    expect(heard).not.toMatch(names)
    expect(heard).not.toMatch(/"(acted|mistake|incidents|isLucky|seed|playedBy|voters)"/)
  })

  test('sends a student nothing but the mark of the round', async () => {
    const { opened, instructor } = await createTestClass(app.served.url, 0)
    const student = await app.laptop()
    const frames: Buffer[] = []
    student.on('websocket', socket => socket.on('framereceived', ({ payload }) => frames.push(Buffer.from(payload))))
    await student.goto(`${app.served.url}/play?code=${opened.code}#name=Zoe`)
    await student.locator('.meet-node').waitFor()
    await startRound(instructor, 5, false, { mission: 'replicated-log', level: 'L2' })
    await clock.advance(5_000)
    await expectOk(instructor.command({ kind: 'pause' }))
    await student.locator('.round-timer .is-paused').waitFor()
    const { view, projector } = await openViews(opened, instructor)

    frames.length = 0
    await projectButton(view).click()
    await waitForStage(projector)
    await expect.poll(() => instructor.lobby.projectorHidesFaults).toBe(false)
    // Frames arrive in order, so this one comes after all that the projection caused.
    const text = 'That is all'
    await expectOk(instructor.command({ kind: 'message', text, student: null }))
    await student.getByText(text).first().waitFor()
    // The page's own pings are answered at any time.
    const sinceProjection = frames.filter(frame => !frame.includes(text) && !frame.includes('pong'))
    expect(sinceProjection.map(frame => frame.toString('latin1'))).toEqual([expect.stringMatching(/^.{1,8}$/s)])
  })

  test('cannot be shown while roles are secret, by the button or by its key', async () => {
    const { opened, instructor } = await createTestClass(app.served.url, 5)
    await startRound(instructor, 5, false, { mission: 'byzantine', level: 'L2' })
    await clock.advance(5_000)
    const { view, projector } = await openViews(opened, instructor)
    expect(await projectButton(view).getAttribute('aria-disabled')).toBe('true')
    await projectButton(view).click({ force: true })
    await view.keyboard.press('v')
    await view.locator('.instructor-say').getByText(texts.projection.secretRoles).waitFor()
    await expectOk(instructor.command({ kind: 'pause' }))
    await projector.getByText(projectorText.paused).waitFor()
    expect(await projector.locator('.projector-secret').innerText()).toBe(projectorText.secretRoles)
    expect(await projector.locator('#app').innerHTML()).not.toMatch(/traitor|loyal|Student \d/i)
    expect(instructor.lobby.projectorHidesFaults).toBe(true)
  })
})
