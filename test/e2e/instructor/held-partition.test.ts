import type { Locator } from 'playwright-core'
import { describe, expect, test } from 'vitest'
import { isHarmful } from '#shared/analysis/incidents/ranking.ts'
import { computeResultInSteps } from '#shared/analysis/round-result.ts'
import { isServed } from '#shared/analysis/served.ts'
import { formatClock } from '#shared/i18n/format.ts'
import { missions } from '#shared/missions/index.ts'
import type { Recording } from '#shared/recording/format.ts'
import { runToCompletion } from '#shared/recording/run-to-completion.ts'
import { texts } from '#text/instructor-view'
import { isMissing } from '../../helpers/needs.ts'
import { parseRecording } from '../../helpers/recordings.ts'
import { startedFaults } from '../../server/harness/chaos.ts'
import { expectOk, factsOf, openClassAt, startTestServer } from '../../server/harness/classroom.ts'
import { TestClock } from '../../server/harness/clock.ts'
import { joinMessyClass } from '../../server/harness/messy-class.ts'
import { setUpApp } from '../browser.ts'
import { healButton } from './round-steps.ts'

const mission = missions['quorum-store']!
const HELD_MS = 120_000
const POSITIVE = expect.toSatisfy((count: number) => count > 0)

/** Counts what each fault did from the trace of a recording, without the fold that the pages use. */
function countInRecording(recording: Recording) {
  const { trace, incidents } = runToCompletion(computeResultInSteps(recording, mission))
  const harmful = [...incidents.ranked(outline => isHarmful(mission, outline))]
  const disturbances = trace.messages.flatMap(message => message.disturbances)
  return trace.faults.map(fault => {
    const end = trace.facts.find(({ kind, because }) => kind === 'fault-ended' && because[0] === fault.start.n)!
    const meanwhile = trace.facts.slice(fault.start.n, end.n)
    const open = [...trace.requests.values()].filter(
      ({ start, end: last }) => start.n < end.n && (last?.n ?? Infinity) > end.n,
    )
    const requests = [...open, ...meanwhile.filter(({ kind }) => ['replied', 'expired', 'unreachable'].includes(kind))]
    const complaints = trace.facts.flatMap(fact => (fact.kind === 'complained' ? fact.request : []))
    const served = meanwhile.filter(
      fact => fact.kind === 'replied' && isServed(mission, fact) && !complaints.includes(fact.request),
    )
    const hit = (kind: string) => disturbances.filter(other => other.fault === fault && other.kind === kind).length
    return {
      type: fault.start.type,
      lastedMs: fault.endMs - fault.start.atMs,
      counts: {
        dropped: hit('lost'),
        delayed: hit('delayed'),
        unserved: requests.length - served.length,
        requests: requests.length,
        exposed: harmful.filter(incident => incident.fault?.start?.n === fault.start.n).length,
      },
    }
  })
}

/** Reads the numbers from the sentences about each fault. One that is not mentioned is 0. */
async function readCounts(items: Locator) {
  return (await items.allInnerTexts()).map(text => {
    const read = (pattern: RegExp): number => Number(pattern.exec(text)?.[1] ?? 0)
    const requests = read(/(\d+) requests? (?:was )?open/)
    return {
      dropped: read(/(\d+) messages? dropped/),
      delayed: read(/(\d+) messages? delayed/),
      unserved: requests - (text.includes('it was served') ? 1 : read(/(\d+) (?:was|were) served/)),
      requests,
      exposed: read(/a part in (\d+) traced harm/),
    }
  })
}

describe.skipIf(isMissing('headless'))('a partition that the instructor holds', () => {
  const clock = new TestClock()
  const app = setUpApp('held-partition', () => ({ clock }))

  test('outlasts a restart and three more faults, and has the counts of the recording on both screens', async () => {
    const opened = await openClassAt(app.served.url)
    let messy = await joinMessyClass(app.served.url, opened, clock, 5)
    const setUp = { kind: 'set-up', missionId: mission.id, stage: 'guided', level: 'L2', clusterSize: 5 } as const
    for (const command of [setUp, { kind: 'brief' }, { kind: 'start', chaos: false }] as const)
      await expectOk(messy.instructor.command(command))
    await clock.advance(20_000)
    const view = await app.visit(`/instructor#${opened.code}.${opened.secret}`)
    /** Presses a button while the round is paused, so that the press has the same time on any machine. */
    async function pressWhilePaused(name: string | RegExp, hasWorked: () => Promise<void>): Promise<void> {
      await expectOk(messy.instructor.command({ kind: 'pause' }))
      await view.locator('.fault-bar, .cut-bar').getByRole('button', { name }).click()
      await hasWorked()
      await expectOk(messy.instructor.command({ kind: 'resume' }))
    }
    const start = (title: string) => pressWhilePaused(new RegExp(`^${title}`), () => healButton(view, title).waitFor())

    await view.getByLabel(texts.faults.networkLasts).selectOption({ label: texts.faults.untilHealed })
    // The button would choose the sides at random.
    await view.locator('[data-node=A]').press('c')
    for (const name of ['A', 'B']) await view.locator('.cut-bar').getByRole('button', { name, exact: true }).click()
    await pressWhilePaused('Partition A B', () => healButton(view, 'Partition').waitFor())
    await clock.advance(HELD_MS / 2)
    await app.served.stop()
    app.served = await startTestServer({ clock, folder: app.folder, port: app.served.running.port })
    messy = await messy.rejoin()
    await clock.advanceUntil('the round to resume', () => !messy.instructor.lobby.paused)
    const partitionAgeMs = () => factsOf(messy.instructor, 0).at(-1)!.atMs - startedFaults(messy.instructor)[0]!.atMs
    await clock.advanceUntil('two minutes of partition', () => partitionAgeMs() >= HELD_MS, 1_000)
    for (const title of ['Drop', 'Delay', 'Crash']) {
      await start(title)
      await clock.advance(8_000)
    }
    await pressWhilePaused(texts.faults.healAll, () =>
      view.locator('.fault-label').first().waitFor({ state: 'detached' }),
    )
    await clock.advance(20_000)
    await expectOk(messy.instructor.command({ kind: 'pause' }))
    await clock.advance(1_000)
    const items = view.locator('.fault-effects li')
    const lastMs = factsOf(messy.instructor, 0).at(-1)!.atMs
    await expect
      .poll(() => view.locator('.stage-clock').innerText())
      .toBeOneOf([0, 1_000].map(ms => formatClock(lastMs + ms, 'm:ss')))
    const live = (await readCounts(items)).toReversed()

    await expectOk(messy.instructor.command({ kind: 'end' }))
    const { recordings } = await clock.advanceUntil('the end', () => messy.instructor.all('recordings')[0])
    const parsed = parseRecording(await (await fetch(`${app.served.url}/api/recordings/${recordings[0]?.id}`)).text())
    const recorded = parsed.ok ? countInRecording(parsed.recording) : []
    expect(recorded.map(({ type }) => type)).toEqual(['partition', 'loss', 'latency', 'crash'])
    expect(recorded[0]?.lastedMs).toBeGreaterThan(HELD_MS)
    expect(recorded[0]?.counts).toMatchObject({ dropped: POSITIVE, unserved: POSITIVE, exposed: POSITIVE })
    expect(live).toEqual(recorded.map(({ counts }) => counts))
    const replay = await app.visit(`/replay/${recordings[0]?.id}`)
    await replay.locator('.replay-overview').waitFor()
    const replayed = []
    for (const row of await replay.locator('.replay-row[data-row^="fault-"]').all()) {
      await row.click()
      await replay.locator(`.replay-overview[data-moment="${await row.getAttribute('data-row')}"]`).waitFor()
      replayed.push(...(await readCounts(replay.locator('.replay-headline small'))))
    }
    expect(replayed).toEqual(live)
  })
})
