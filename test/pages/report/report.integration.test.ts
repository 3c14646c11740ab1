import { beforeAll, describe, expect, test } from 'vitest'
import { formatMoves } from '#shared/describe/results.ts'
import { missions } from '#shared/missions/index.ts'
import { aggregateMetrics } from '#shared/review/report/class-metrics.ts'
import { buildReport } from '#shared/review/report/index.ts'
import { formatMetricValue } from '#shared/review/report/metric-rows.ts'
import type { Report } from '#shared/review/report/report.ts'
import type { RecordingViewer } from '#shared/wire/recording-info.ts'
import { texts as betweenText } from '#text/between-rounds'
import { texts as homeText } from '#text/class-home'
import { texts as common } from '#text/common'
import { texts as instructorText } from '#text/instructor'
import { texts as frameText } from '#text/instructor-frame'
import { texts as joinText } from '#text/join'
import { texts as replayText } from '#text/replay'
import { texts } from '#text/report'
import { texts as metricText } from '#text/report-metrics'
import { formatServedCounts } from '#shared/describe/results.ts'
import { texts as resultText } from '#text/results'
import { texts as lessonPlanText } from '#text/lesson-plans'
import { texts as debriefText } from '#text/student-debrief'
import { encodeClassRecordings, mockResponse, NAMES } from '../../e2e/replay/report-class.ts'
import { replay } from '../../helpers/recordings.ts'
import { startRound } from '../../server/harness/classroom.ts'
import { parseReplayable } from '../../shared/recording/parse-replayable.ts'
import { setUpSite } from '../harness/site.ts'
import type { Tab } from '../harness/tab.ts'
import { openClass, setAdvanced } from '../instructor/steps.ts'
import { chooseFile } from '../replay/steps.ts'
import { continueToClosing } from '../student/steps.ts'

const site = setUpSite()
const hrefOf = async (tab: Tab, name: string) => (await tab.findControl('link', name)).getAttribute('href')

describe('the report page', () => {
  const ada = NAMES['heron']!
  let recordings: ReturnType<typeof encodeClassRecordings>
  let heron: Report
  const reportOn = (id: string) => buildReport(replay(parseReplayable(recordings[id]!)!), missions['election']!)
  beforeAll(() => {
    recordings = encodeClassRecordings()
    heron = reportOn('heron')
  })
  const formatMs = (value: number | null = null) => formatMetricValue({ value, unit: 'ms' })

  async function openReport(viewer: RecordingViewer | null, served = recordings): Promise<Tab> {
    const profile = site.newProfile()
    profile.intercept = ({ url }) => {
      const { body, ...init } = mockResponse(url, served, viewer)
      return url.includes('/api/recordings/') ? new Response(body, init) : undefined
    }
    const tab = await profile.visit('/report/heron')
    await tab.find('h1', 'Heron, round 2')
    return tab
  }
  const downloadJson = async (tab: Tab): Promise<unknown> => JSON.parse(await (await tab.download(texts.json)).text())

  test("shows the instructor a cluster's metrics, violations and names", async () => {
    const tab = await openReport('instructor')
    const line = (label: string) => tab.all('.report-lines > div', label)[0]?.querySelector('dd')?.textContent
    const { asked, answered, latencyMs } = heron.metrics.clients!
    expect([line(metricText.lines.asked), line(metricText.lines.p99)]).toEqual([
      String(asked),
      formatMs(latencyMs['99']),
    ])
    await tab.find('.report-glance', resultText.causes(heron.result!.safety))
    await tab.find('.report-glance', formatServedCounts(heron.result!.availability))
    expect(tab.texts('.report-incident .chain li')).toEqual(
      heron.incidents.flatMap(({ decision, fault, harm }) =>
        [decision, fault, harm]
          .filter(part => part !== null)
          .toSorted((a, b) => a.atMs - b.atMs)
          .map(({ sentence }) => expect.stringContaining(sentence)),
      ),
    )
    await tab.find('.report-table tr', /Without a leader.*met/)
    expect(tab.all('.report-strip i')).toHaveLength(answered)
    await tab.find(`[aria-label^="${texts.strip}"][aria-label*="p50: ${formatMs(latencyMs['50'])}"]`)
    const { id, title } = heron.incidents[0]!
    expect(await hrefOf(tab, `${texts.watch}: ${title}`)).toBe(`/replay/heron#incident=${id}`)
    expect(tab.texts('.report-name')).toEqual([ada, '', '', '', ''])
  })

  test("shows the instructor each node's report", async () => {
    const tab = await openReport('instructor')
    const { quality, score } = heron.seats[0]!
    await tab.click('button', texts.reportOf({ node: 'A' }))
    await tab.find('main:focus h1', ada)
    await tab.find('.score-number', `Score ${score!.percent}`)
    await tab.find('.score-counts', formatMoves({ ...quality!.moves, late: 0 }))
    expect([tab.all('.decisions li').length, tab.all('.report-seat .report-incident').length]).toEqual([
      quality!.mistakes.length,
      1,
    ])
    tab.getByRole('radio', { name: 'A' }).focus()
    await tab.press('{ArrowRight}')
    await tab.find('h1', 'B of Heron')
    await tab.find('.decisions', texts.nobody)
    expect(tab.all('.score-summary')).toEqual([])
  })

  test('exports the report as JSON', async () => {
    const tab = await openReport('instructor')
    const seats = heron.seats.map(seat => ({ name: seat.node === 'A' ? ada : null, ...seat }))
    expect(await downloadJson(tab)).toEqual(JSON.parse(JSON.stringify({ ...heron, seats })))
  })

  test('shows a student only their own seat', async () => {
    const tab = await openReport('student')
    await tab.waitForText(texts.ownOnly)
    expect(tab.texts('.report-name')).toEqual([ada])
    expect(tab.texts('.report-seats tbody tr')).toEqual([expect.stringContaining(texts.own)])
    await tab.findControl('button', texts.mine, '.is-own')
    expect(tab.texts(`[aria-label="${texts.views}"] [role="radio"]`)).toEqual([texts.cluster, 'A'])
    await tab.find('.report-glance', /\d+ right, \d+ wrong/)
    expect(await downloadJson(tab)).toMatchObject({ seats: [{ node: 'A' }] })
  })

  test.each(['anyone', null] as const)('shows no names and no class view to the viewer %s', async viewer => {
    const tab = await openReport(viewer)
    expect([...tab.all('.report-name, .is-own'), ...tab.all('[role="radio"]', texts.wholeClass.open)]).toEqual([])
    expect(tab.body.innerHTML + JSON.stringify(await downloadJson(tab))).not.toContain('HYPERLINK')
  })

  test('shows the whole class with combined percentiles', async () => {
    const tab = await openReport('instructor')
    const { latencyMs } = aggregateMetrics(Object.keys(NAMES).map(reportOn)).clients!
    await tab.click('radio', texts.wholeClass.open)
    await expect.poll(() => tab.texts('.report-class tbody th')).toEqual(['Heron', 'Osprey', 'Plover'])
    expect(tab.texts('.report-class tfoot td').slice(2, 6)).toEqual(
      (['50', '95', '99', '99.9'] as const).map(percent => formatMs(latencyMs[percent])),
    )
    expect(tab.texts('.report-name')).toEqual(Object.values(NAMES))
  })

  test('names a cluster that fails to load', async () => {
    const { osprey: _lost, ...rest } = recordings
    const tab = await openReport('instructor', rest)
    await tab.click('radio', texts.wholeClass.open)
    await tab.waitForText(texts.wholeClass.failed({ name: 'Osprey', errorText: '' }))
    await expect.poll(() => tab.texts('.report-class tbody th')).toEqual(['Heron', 'Plover'])
  })

  test('reports on a local file, and explains an unknown id and a file that is not a recording', async () => {
    const tab = await site.visit('/report/none')
    await tab.waitForText(replayText.failed.unknown)
    await tab.goto('/report')
    await chooseFile(tab, 'no recording')
    await tab.find('[role="alert"]', replayText.failed.broken)
    await chooseFile(tab, recordings['osprey']!)
    await tab.find('h1', 'Osprey, round 2')
    expect(tab.queryAllByRole('link')).toEqual([])
  })
})

describe("a class's finished round", () => {
  const first = { cluster: 'Heron', n: 1 }

  /** Plays a round with one student. */
  async function playRound() {
    const created = await openClass(site)
    const [student, view] = [await created.join(), await created.openView()]
    await startRound(created.instructor)
    await created.command({ kind: 'pause' })
    await created.command({ kind: 'end' })
    const { recordings } = await created.instructor.first('recordings')
    return { ...created, student, view, id: recordings[0]!.id }
  }
  /** Waits for a link to a past round. It expands the class home's lists of clusters whenever they are collapsed. */
  const pastHrefOf = (tab: Tab, name: string) =>
    tab.waitFor(() => {
      for (const button of tab.all('.past-round [aria-expanded="false"]')) button.click()
      return tab.getByRole('link', { name }).getAttribute('href')
    })

  test('is linked from both debriefs, the lobby and the class home', async () => {
    const { id, student, view } = await playRound()
    await continueToClosing(student)
    expect(await hrefOf(student, debriefText.inClass.report)).toBe(`/report/${id}#own`)
    await view.find('.between-rounds')
    await setAdvanced(view)
    await view.click('radio', betweenText.drawer.sections.results)
    await view.find(`.debrief-metrics a[href="/report/${id}"]`)
    const report = await site.visit(`/report/${id}`)
    await expect.poll(() => report.texts('.report-seats tbody td:nth-child(2)').join()).toBe('student,bot,bot,bot,bot')

    await view.click('radio', betweenText.drawer.sections.round)
    await view.click('button', lessonPlanText.next.brief)
    await view.find('.frame-next', lessonPlanText.next.start)
    await view.click('button', lessonPlanText.next.back)
    await view.find('.instructor-lobby')
    expect(await hrefOf(student, common.rounds.reportOf(first))).toBe(`/report/${id}`)
    await view.click('button', frameText.home)
    expect(await pastHrefOf(view, common.rounds.replayOf(first))).toBe(`/replay/${id}`)
    await view.click('button', homeText.backToClass)
    await view.find('.instructor-lobby')
  })

  test('is linked from the next debrief and from the closed class, also after a reload', async () => {
    const { id, code, student, view, command } = await playRound()
    await command({ kind: 'brief' }, { kind: 'start', chaos: false }, { kind: 'pause' })
    await student.find('.play-screen')
    await command({ kind: 'end' })
    await continueToClosing(student)
    expect(await hrefOf(student, common.rounds.reportOf(first))).toBe(`/report/${id}`)
    await view.click('button', frameText.home)
    await view.find('.past-lessons')
    await view.user.click(await view.find('.topbar .menu > button'))
    for (const name of [instructorText.bar.close, instructorText.bar.reallyClose]) await view.click('button', name)
    for (const tab of [view, student, view, student]) {
      await tab.find('h1, h2', instructorText.link.over)
      expect(await pastHrefOf(tab, common.rounds.reportOf(first))).toBe(`/report/${id}`)
      await pastHrefOf(tab, common.rounds.replayOf({ ...first, n: 2 }))
      await tab.reload()
    }
    await student.goto(`/?code=${code}`)
    await student.click('link', joinText.ownRounds)
    await student.click('link', common.rounds.reportOf(first))
    const own = student.profile.tabs[1]!
    await own.find('h1', 'Heron, round 1')
    expect(own.all('.report-seats tbody tr')).toHaveLength(1)
  })
})
