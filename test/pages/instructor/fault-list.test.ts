import { describe, expect, test } from 'vitest'
import { describeOutage } from '#shared/describe/outage.ts'
import { appendRound, newLesson } from '#shared/lesson/plans/own-lesson.ts'
import { texts } from '#text/fault-list'
import { texts as instructorText } from '#text/instructor'
import { texts as lessonText } from '#text/lesson-plans'
import { httpRequest } from '../../server/harness/played-class.ts'
import { advanceToSimTime, makePlan, partitionStep, startedFaults } from '../../server/harness/chaos.ts'
import { startRound, until } from '../../server/harness/classroom.ts'
import { setUpSite } from '../harness/site.ts'
import type { Tab } from '../harness/tab.ts'
import { openClass } from './steps.ts'

/** A round's faults as version 3.0 saved them. */
const PLAN_OF_3_0 = `{
  "format": "netsplit-plan/1",
  "title": "Distributed systems, round 1, Heron",
  "missionId": "replicated-log",
  "seed": null,
  "steps": [
    { "do": "fault", "id": "s1", "atMs": 41250, "type": "partition", "params": { "side": ["A", "E"] }, "durationMs": 60000 },
    { "do": "fault", "id": "s2", "atMs": 900000, "type": "crash", "params": { "nodes": ["B"] }, "durationMs": 30000 }
  ]
}
`

const openSources = async (view: Tab): Promise<void> => view.user.click(await view.find('.faults-choice'))

async function choose(view: Tab, name: string): Promise<void> {
  await openSources(view)
  await view.user.click(await view.find('.fault-sources button', name))
}

const upload = async (view: Tab, text: string): Promise<void> =>
  view.user.upload(await view.find('.fault-sources input'), new File([text], 'plan.json'))

describe('the list of faults of a single round', { tags: 'slow' }, () => {
  const site = setUpSite()

  async function openLobby(clusterSize = 5) {
    const created = await openClass(site)
    await created.command({ kind: 'set-up', missionId: 'election', level: 'L2', clusterSize })
    const view = await created.openView()
    await view.click('radio', instructorText.activities.single[0])
    return { ...created, view, chosenSteps: () => created.instructor.all('plan').at(-1)?.plan?.steps }
  }

  test('loads a file of version 3.0 from another mission, and marks what comes after the end', async () => {
    const { view, chosenSteps } = await openLobby()
    await openSources(view)
    await upload(view, PLAN_OF_3_0.replace('60000', '"long"'))
    await view.find('[role="alert"]', 'plan.json: steps[0].durationMs')
    await upload(view, PLAN_OF_3_0)
    await view.find('.faults-steps li:last-child', texts.late)
    await expect.poll(chosenSteps).toEqual(JSON.parse(PLAN_OF_3_0).steps)
  })

  test('adds a fault that waits for its aim, retimes it, and loads it again from the saved file', async () => {
    const { view, chosenSteps } = await openLobby()
    await view.click('button', texts.add)
    await view.fill(await view.findControl('spinbutton', texts.timing.start), '25')
    await view.user.click(await view.find('.fault-step [type="submit"]'))
    await view.user.click(await view.find('.faults-steps .link', '0:25'))
    await view.fill(await view.findControl('spinbutton', texts.timing.length), '15')
    await view.user.click(await view.find('.fault-step [type="submit"]'))
    const own = [{ atMs: 25_000, durationMs: 15_000, params: { side: ['leaders-minority'] }, when: { kind: 'leader' } }]
    await expect.poll(chosenSteps).toMatchObject(own)
    const file = await view.download(texts.save)

    await view.user.click(await view.find('.faults-remove'))
    await view.find('.faults-choice', texts.sources.none.name)
    await openSources(view)
    await upload(view, await file.text())
    await view.find('.faults-choice', texts.ownTitle)
    await expect.poll(chosenSteps).toMatchObject(own)
  })

  test('adds a fault on a chosen node, which waits for no leader', async () => {
    const { view, chosenSteps } = await openLobby()
    await view.click('button', texts.add)
    await view.select(texts.timing.side, 'C')
    await view.user.click(await view.find('.fault-step [type="submit"]'))
    await expect.poll(chosenSteps).toMatchObject([{ params: { side: ['C'] } }])
    expect(chosenSteps()?.[0]).not.toHaveProperty('when')
  })

  test('shows a chosen outage with its note on a second page', async () => {
    const { view, openView } = await openLobby(3)
    const { title } = describeOutage('github-2018')
    await choose(view, title)
    const other = await openView()
    await other.click('radio', instructorText.activities.single[0])
    await other.find('.faults-choice', title)
    await other.find('.faults-field .outage-note')
  })

  test('projects an outage after the chart, and gives the instructor the way to its cure', async () => {
    const { instructor, students, command, endRound, openView } = await openClass(site, 5)
    await command({ kind: 'outage', id: 'github-2018' })
    await command({ kind: 'brief' })
    await command({ kind: 'start', chaos: true })
    await advanceToSimTime(site, instructor, 6_000)
    await endRound()
    const view = await openView()
    await view.find('.notes > div > .outage-note', describeOutage('github-2018').story)
    await view.find('.notes a[href$="/bots#outage=github-2018"]')
    expect(students[0]!.all('recordings').at(-1)).not.toHaveProperty('outage')

    await view.user.click(await view.find('.frame-next', lessonText.next.outage))
    const { title, cure, finding } = describeOutage('github-2018')
    await view.find('.projector-outage h1', title)
    await view.find('.projector-outage .outage-note', cure)
    await view.find('.projector-outage footer', finding({ value: 0 }))
    await view.find('.frame-next', lessonText.results.cause)
  })

  test("disables a saved lesson's round that needs other nodes, with the reason", async () => {
    const { view, code, secret } = await openLobby(3)
    const faults = { plan: makePlan([partitionStep(0, { params: { side: ['E'] } })]) }
    const body = { ...appendRound(newLesson('election'), { kind: 'round', minutes: 3, faults }), title: 'Week two' }
    await httpRequest(site.url, `/api/classes/${code}/lessons`, { keys: [secret], method: 'POST', body })
    await openSources(view)
    const entry = await view.find('.fault-sources [aria-disabled]', texts.lessonRound({ lesson: 'Week two', round: 2 }))
    expect(entry.textContent).toContain(texts.misfit.nodes({ fault: 'Partition', atMs: 0 }))
  })

  test("takes an earlier round's faults from the one cluster that got them", async () => {
    const { instructor, command, endRound, openView } = await openClass(site, 6)
    await startRound(instructor, 3, false, { mission: 'quorum-store', level: 'L2' })
    await command({ kind: 'fault', cluster: 1, type: 'crash', params: { nodes: ['B'] }, durationMs: 5_000 })
    await site.clock.advanceUntil('the fault', () => startedFaults(instructor, 1)[0])
    await advanceToSimTime(site, instructor, 6_000)
    await endRound()
    const view = await openView()
    await view.user.click(await view.find('.next-round > summary'))
    await choose(view, 'Round 1')
    await expect.poll(() => instructor.all('plan').at(-1)?.plan?.steps).toMatchObject([{ type: 'crash' }])
  })

  test('takes over "Only you inject faults" from a browser of version 3.0, once', async () => {
    const { instructor, command, code, secret } = await openClass(site)
    await command({ kind: 'brief' })
    const profile = site.newProfile()
    profile.localStorage.setItem('netsplit-host-plan', 'off')
    const view = await profile.visit(`/instructor#${code}.${secret}`)
    await view.find('.faults-choice', texts.sources.none.name)
    await until('the briefing to say so', () => instructor.lobby.lacksMissionFaults)
    expect(profile.localStorage.getItem('netsplit-host-plan')).toBeNull()
  })
})
