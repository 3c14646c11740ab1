import { describe, expect, test } from 'vitest'
import { texts as viewText } from '#text/instructor-view'
import { texts as projectorText } from '#text/projector'
import { factsOf, startRound } from '../../server/harness/classroom.ts'
import { setUpSite } from '../harness/site.ts'
import type { Tab } from '../harness/tab.ts'
import { openPausedRound } from '../instructor/steps.ts'

const { start, stop } = viewText.projection
const { noFault } = projectorText.cluster
const HEADING = '.projector-cluster h1'

const project = (view: Tab) => view.click('button', start, '.stage-head')

describe('Show on projector', () => {
  const site = setUpSite(() => ({ newSeed: () => 1 }))

  /** Opens a paused round of two clusters, in the second of which C is partitioned. */
  async function openRound() {
    const round = await openPausedRound(site, 6)
    await round.command({ kind: 'fault', cluster: 1, type: 'partition', params: { side: ['C'] }, durationMs: null })
    const { links } = await round.instructor.first('instructorWelcome')
    async function openProjectorBeside({ profile }: Tab): Promise<Tab> {
      const projector = await profile.visit(`/projector#${round.code}.${links?.projector}`)
      await projector.find('.projector-screen')
      return projector
    }
    return { ...round, links, openProjectorBeside }
  }

  async function openProjection() {
    const round = await openRound()
    const projector = await round.openProjectorBeside(round.view)
    await project(round.view)
    await projector.find(HEADING, noFault)
    return { ...round, projector }
  }

  test('follows the selection, until the cluster is taken off', async () => {
    const { view, projector, instructor } = await openProjection()
    await view.press('2')
    await projector.find(HEADING, 'Partition C | A B D E')
    await view.click('button', stop, '.stage-head')
    await projector.find('.projector-service')
    await expect.poll(() => instructor.lobby.projectorHidesFaults).toBe(true)
  })

  test('returns after a reload of the projector view, and after the instructor view has reconnected', async () => {
    const { view, projector, command } = await openProjection()
    await view.press('2')
    await projector.reload()
    await projector.find(HEADING, 'Partition')
    view.disconnect()
    await command({ kind: 'heal-all', cluster: null })
    await projector.find(HEADING, noFault)
    await projector.find('.projector-cluster footer', 'Partition C | A B D E, from 0:00 to 0:00.')
  })

  test('is covered by a vote and by Blank, and returns after each', async () => {
    const { projector, command } = await openProjection()
    await command({ kind: 'ask', text: 'Who leads?', options: ['Somebody', 'Nobody'] })
    await projector.waitForText('Who leads?')
    expect(projector.all(HEADING)).toEqual([])
    await command({ kind: 'dismiss' })
    await projector.find(HEADING)
    await command({ kind: 'blank', on: true })
    await projector.waitForNone(HEADING)
    await command({ kind: 'blank', on: false })
    await projector.find(HEADING)
  })

  test('ends with the round, and the next round starts without it', async () => {
    const { view, projector, instructor, endRound } = await openProjection()
    await endRound()
    await projector.waitForNone(HEADING)
    await startRound(instructor, 5)
    await view.findControl('button', start, '.stage-head')
    await projector.find('.projector-service')
    expect(instructor.lobby.projectorHidesFaults).toBe(true)
  })

  test('passes to a second instructor tab, and ends when that tab closes', async () => {
    const { view, projector, code, secret, instructor } = await openProjection()
    const second = await view.profile.visit(`/instructor#${code}.${secret}`)
    await second.find('.stage-label')
    await second.press('2')
    await project(second)
    await projector.find(HEADING, 'Partition')
    await view.findControl('button', start, '.stage-head')
    await expect.poll(() => instructor.lobby.projectorHidesFaults).toBe(false)
    second.close()
    await projector.waitForNone(HEADING)
  })

  test("works on a lectern from a co-instructor's link, with the faults that the laptop injects", async () => {
    const { view, code, links, openProjectorBeside } = await openRound()
    const lectern = await site.visit(`/instructor#${code}.${links?.coInstructor}`)
    const projector = await openProjectorBeside(lectern)
    await project(lectern)
    await projector.find(HEADING, noFault)
    await view.click('button', /^Crash/, '.fault-bar')
    await projector.find(HEADING, 'Crash')
  })

  test("takes the instructor's tab if no projector view follows, where faults and Pause still work", async () => {
    const { view, instructor, openProjectorBeside } = await openRound()
    await project(view)
    await view.find(`.one-screen ${HEADING}`, noFault)
    expect(view.text()).not.toMatch(/Student \d/)
    await view.click('button', 'Partition', '.one-screen-faults')
    await view.find(HEADING, 'Partition')
    await (await openProjectorBeside(view)).find(HEADING, 'Partition')
    await view.click('button', viewText.faults.healAll, '.one-screen-faults')
    await view.find(HEADING, noFault)
    await view.press(' ')
    await expect.poll(() => instructor.lobby.paused).toBe(false)
    await view.press('w')
    await view.findControl('button', stop, '.stage-head')
  })

  test('lets the keys choose the cluster in one-screen mode', async () => {
    const { view } = await openRound()
    await project(view)
    await view.find(`.one-screen ${HEADING}`, noFault)
    await view.press('n')
    await view.find(HEADING, 'Partition')
  })

  test("is ignored by another class's projector view", async () => {
    const [{ view }, other] = [await openRound(), await openRound()]
    const projector = await other.openProjectorBeside(view)
    await project(view)
    await view.find(`.one-screen ${HEADING}`)
    expect(projector.all(HEADING)).toEqual([])
  })

  test('changes the status of a running cluster only every five seconds', async () => {
    const { view, projector, command } = await openProjection()
    const status = (): string => projector.texts('.projector-safety').join()
    const clockText = (): string => projector.texts('[role=timer]').join()
    const before = status()
    await command({ kind: 'resume' })
    await site.clock.advanceUntil('an invariant to hold', () => view.all('.invariant-status-kept').length > 0, 500)
    const timeBefore = clockText()
    await site.clock.advance(1_000)
    await expect.poll(clockText).not.toBe(timeBefore)
    expect(status()).toBe(before)
    await view.advance(5_000)
    await site.clock.advance(500)
    await expect.poll(status).not.toBe(before)
  })

  /** Projects a paused round of Heartbeats, in which the first heartbeats are in flight. */
  async function openHeartbeats() {
    const round = await openPausedRound(site, 0, 'heartbeat')
    await round.command({ kind: 'step', cluster: 0 })
    await project(round.view)
    await round.view.find(`.one-screen ${HEADING}`, noFault)
    return round
  }

  test('says what each press of Next event did, as the stage does', async () => {
    const { view, instructor } = await openHeartbeats()
    const lastFact = () => factsOf(instructor, 0).at(-1)!
    let fact = lastFact()
    do {
      await view.click('button', viewText.bar.step, '.one-screen')
      await expect.poll(() => lastFact().n).toBeGreaterThan(fact.n)
      fact = lastFact()
    } while (fact.kind !== 'delivered' || fact.body.kind !== 'heartbeat')
    const { node, from } = fact
    await view.find('.projector-cluster footer', `Last event: Node ${node} receives “heartbeat” from ${from}.`)
    await view.press('w')
    await view.find('.stage-event', `Last event: Node ${node} receives heartbeat 1 from ${from}.`)
  })

  test('records a message that was dropped by hand until a newer fault, and the panel keeps it', async () => {
    const { view, instructor, command } = await openHeartbeats()
    const { message, node, to } = factsOf(instructor, 0)
      .filter(fact => fact.kind === 'sent')
      .findLast(({ body }) => body.kind === 'heartbeat')!
    await command({ kind: 'drop-message', cluster: 0, message, copy: 0 })
    const record = `the “heartbeat” message from ${node} to ${to} was dropped by hand.`
    await view.find(HEADING, `Dropped: “heartbeat” from ${node} to ${to}`)
    await view.find('.projector-cluster footer', record)
    await view.click('button', 'Partition', '.one-screen-faults')
    await view.find(HEADING, 'Partition')
    expect(view.text()).not.toContain(record)
    await view.press('w')
    await view.find('.fault-effects', record)
  })

  test('is offered beside Pause in a round without planned faults, and not in one with them', async () => {
    const { view } = await openPausedRound(site, 1)
    await view.findControl('button', start, '.frame-bottom')
    const planned = await openPausedRound(site, 1, 'election', true)
    expect(planned.view.all('.frame-bottom button', start)).toEqual([])
  })
})
