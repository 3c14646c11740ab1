// Measures what requests and pages cost with 1,200 typed and 500 listed names, against a class of 40.

import type { Page } from 'playwright-core'
import type { Exercise } from '#shared/classroom/exercises.ts'
import { texts as studentText } from '#text/students'
import { texts as termText } from '#text/term'
import { launch, WAIT_MS } from '../../../e2e/browser.ts'
import { expectOk, joinAt, until } from '../../../server/harness/classroom.ts'
import {
  COSTLY_NAME,
  FULL_ROSTER,
  listedPerson,
  storeFullClass,
  USUAL_ROSTER,
} from '../../../server/harness/full-class.ts'
import { httpRequest } from '../../../server/harness/played-class.ts'
import { makeWorksheet } from '../../../server/harness/sheet.ts'
import { taskOf } from '../../../shared/lesson/homework/solved.ts'
import { assertBlocked } from '../../attack.ts'
import type { Attack } from '../../attack.ts'
import type { TargetServer } from '../../target-server.ts'
import { firstWrite, SHEET, workApiOf } from '../work/fixtures.ts'

const REPEATS = 20
/**
 * The most that a full roster may add to a request on the event loop, in ms. A join rewrites the roster, which is one
 * record, and an instructor's request may list it.
 */
const ADDED_MS_MAX = { student: 30, instructor: 60 }
/** The longest that one action on hundreds of names may hold the event loop, in ms. */
const STALL_MS_MAX = 250

/** Returns the CPU time of each kind of request by its sender's role, and the stall of each bulk action. */
async function measureRequests(server: TargetServer, size: typeof FULL_ROSTER) {
  const { url } = server
  const { code, secret, typed, tokens } = await storeFullClass(server.folder, size)
  const api = workApiOf(url, code)
  const work = async (...args: Parameters<typeof api>): Promise<void> => {
    const { status } = await api(...args)
    assertBlocked(status === 200, `${args[1]} ${args[2]} was answered ${status}`)
  }
  const get = (path: string, key = secret) => httpRequest(url, path, { keys: [key] })
  const instructor = await joinAt(url, code, { role: 'instructor', secret })
  const { id: _id, ...spec } = taskOf('election').exercise
  const homework = `/homework/${(await api<Exercise>(secret, 'POST', '/homework', spec)).body.id}`
  const pages: Awaited<ReturnType<typeof joinAt>>[] = []
  const draft = firstWrite(makeWorksheet('A draft.'), false)
  const grade = { of: 1, level: 'target', line: '' }
  const enrolLookAlike = () =>
    work('', 'POST', '/students', { name: COSTLY_NAME.replace('a', '\u0430'), namesake: 'claim' })
  const student: Record<string, (n: number) => Promise<unknown>> = {
    'class summary': () => get(`/api/classes/${code}`),
    'return to the game': async n =>
      pages.push(await joinAt(url, code, { role: 'student', name: '', token: tokens[n]! })),
    'join under a new name': n => joinAt(url, code, { role: 'student', name: `New ${n}`, namesake: 'ask' }),
    'enrol a look-alike': enrolLookAlike,
    'wrong token': n => api(`${typed[n]!.id}.wrong`, 'GET', '/own'),
    'own work': n => work(tokens[n]!, 'GET', '/own'),
    'own rounds': n => get(`/api/classes/${code}/recordings`, tokens[n]),
    'homework pass': n => work(tokens[n]!, 'GET', `${homework}/pass`),
    draft: n => work(tokens[n]!, 'PUT', `/own/${SHEET}`, draft),
    'table number': n => expectOk(pages[n]!.chooseTable(7)),
  }
  const instructors: typeof student = {
    projector: () => get(`/api/projector/${code}`),
    history: () => get(`/api/classes/${code}/history`),
    seatings: () => get(`/api/classes/${code}/seatings`),
    'all work': () => work(secret, 'GET', ''),
    'all links': () => work(secret, 'GET', '/links'),
    'all passes': () => work(secret, 'GET', `${homework}/passes`),
    grade: n => work(secret, 'PUT', `/handed/${SHEET}/${typed[n]!.id}/mark`, grade),
    excuse: n => work(secret, 'PUT', `/excused/${SHEET}/${typed[n]!.id}`, { isExcused: true }),
    rename: n => expectOk(instructor.command({ kind: 'rename', student: typed[n]!.id, name: COSTLY_NAME })),
    'set up and brief': async () => {
      await expectOk(instructor.command({ kind: 'set-up', missionId: 'election', level: 'L2', clusterSize: 5 }))
      await expectOk(instructor.command({ kind: 'brief' }))
    },
  }
  const costs = new Map<string, { ms: number; role: keyof typeof ADDED_MS_MAX }>()
  for (const [role, requests] of [
    ['student', student],
    ['instructor', instructors],
  ] as const)
    for (const [name, send] of Object.entries(requests)) {
      await server.health()
      for (let n = 0; n < REPEATS; n++) await send(n)
      costs.set(name, { role, ms: (await server.health()).loopCpuMs / REPEATS })
    }
  const merges = typed.filter((_, n) => n % 4 === 2).map(({ id, claims }) => ({ from: id, into: claims }))
  const people = Array.from({ length: size.listed }, (_, n) => listedPerson(n))
  const bulk = {
    'enrol 90 look-alikes at once': () => Promise.all(Array.from({ length: 90 }, enrolLookAlike)),
    'upload the list': () => work(secret, 'POST', '/list', { people }),
    'merge all claims': () => work(secret, 'POST', '/students/merge', { merges }),
    'renew all links': () => work(secret, 'POST', '/links'),
    'links only': () => work(secret, 'PUT', '/admission', { admission: 'links' }),
    'remove all typed names': () => work(secret, 'DELETE', '/students', { students: typed.map(({ id }) => id) }),
  }
  const stalls = new Map<string, number>()
  for (const [name, send] of Object.entries(bulk)) {
    await send()
    stalls.set(name, (await server.health()).stallCpuMs)
  }
  await until('the typed names to be gone', () => instructor.lobby.here === 0)
  await work(secret, 'POST', '/students/trial', { name: COSTLY_NAME })
  stalls.set('add the trial student', (await server.health()).stallCpuMs)
  return { costs, stalls }
}

const largestOf = (values: Iterable<readonly [string, number]>) => [...values].toSorted((a, b) => b[1] - a[1])[0]!

export const fullRosterRequests: Attack = {
  description: 'every kind of request meets 1,700 names, among them costly namesakes, claims and merges',
  isSlow: true,
  async run({ startServer, assertFast }) {
    const server = await startServer()
    // The first class warms the server up.
    await measureRequests(server, USUAL_ROSTER)
    const usual = await measureRequests(server, USUAL_ROSTER)
    const { costs, stalls } = await measureRequests(server, FULL_ROSTER)
    const summaries = (['student', 'instructor'] as const).map(role => {
      const ofRole = [...costs].filter(([, cost]) => cost.role === role)
      const [name, addedMs] = largestOf(ofRole.map(([kind, { ms }]) => [kind, ms - usual.costs.get(kind)!.ms]))
      const summary = `${role}s' requests took at most ${addedMs.toFixed(0)} ms more (${name})`
      assertFast(addedMs <= ADDED_MS_MAX[role], summary)
      return summary
    })
    const [action, stallMs] = largestOf(stalls)
    const summary = `the longest stall was ${stallMs.toFixed(0)} ms (${action})`
    assertFast(stallMs <= STALL_MS_MAX, summary)
    return [...summaries, summary].join('; ')
  },
}

/** A page may have this many elements for each name, and none for each pair of names. */
const ELEMENTS_PER_NAME_MAX = 15
/** The most CPU time that a page may take to open, in ms. */
const PAGE_MS_MAX = 3_000

export const fullRosterPages: Attack = {
  description: "the instructor's pages and dialogs open with the same names",
  needsBrowser: true,
  async run({ target: { url, folder }, assertFast }) {
    const { code, secret } = await storeFullClass(folder, FULL_ROSTER)
    const { id: _id, ...spec } = taskOf('election').exercise
    await workApiOf(url, code)(secret, 'POST', '/homework', spec)
    const people = Array.from({ length: FULL_ROSTER.listed }, (_, n) => listedPerson(n))
    const csv = [
      'First name,Last name,Email address',
      ...people.map(({ name, key }) => `${name.replace(' ', ',')},${key}`),
    ].join('\n')
    const file = { name: 'list.csv', mimeType: 'text/csv', buffer: Buffer.from(csv) }
    const click = (page: Page, label: string) => page.locator('button', { hasText: label }).last().click()
    const openGrades = (page: Page, tab: string) => page.goto(`${url}/grades?class=${code}&tab=${tab}#${secret}`)
    const steps: [name: string, open: (page: Page) => Promise<unknown>, selector: string][] = [
      ['students', page => page.goto(`${url}/instructor?students#${code}.${secret}`), '.suggestions select'],
      ['a picker', page => page.locator('.suggestions select').first().focus(), '.suggestions optgroup:nth-of-type(2)'],
      ['bulk removal', page => click(page, studentText.bulk.open({ count: 1_080 })), '.removed-names'],
      [
        'class list',
        async page => {
          await page.keyboard.press('Escape')
          await click(page, studentText.list.addMore)
          await page.locator('dialog input[type=file]').setInputFiles(file)
        },
        '.list-preview',
      ],
      ['worksheets', page => openGrades(page, 'sheets'), '.marking-list'],
      ['homework', page => openGrades(page, 'homework'), '.grades-tab h2'],
      ['term', page => openGrades(page, 'term'), '.term-grid'],
      [
        'gradebook',
        async page => {
          await click(page, termText.gradebook.title)
          await page.locator('dialog input[type=file]').setInputFiles(file)
          await click(page, termText.gradebook.useColumns)
        },
        '.suggestions select',
      ],
    ]
    const browser = await launch()
    try {
      const page = await browser.newPage()
      page.setDefaultTimeout(WAIT_MS)
      const session = await page.context().newCDPSession(page)
      await session.send('Performance.enable', { timeDomain: 'threadTicks' })
      const readCpuMs = async (): Promise<number> =>
        1_000 *
        (await session.send('Performance.getMetrics')).metrics.find(({ name }) => name === 'TaskDuration')!.value
      const costs = new Map<string, number>()
      for (const [name, open, selector] of steps) {
        const beforeMs = await readCpuMs()
        const urlBefore = page.url()
        await open(page)
        await page.locator(selector).first().waitFor({ state: 'attached' })
        const count = await page.evaluate(() => document.querySelectorAll('*').length)
        // The count begins again with each document.
        costs.set(name, (await readCpuMs()) - (page.url() === urlBefore ? beforeMs : 0))
        assertBlocked(
          count <= ELEMENTS_PER_NAME_MAX * (FULL_ROSTER.typed + FULL_ROSTER.listed),
          `${name}: ${count} elements`,
        )
      }
      const [name, ms] = largestOf(costs)
      const summary = `the slowest of ${costs.size} took ${ms.toFixed(0)} ms (${name})`
      assertFast(ms <= PAGE_MS_MAX, summary)
      return summary
    } finally {
      await browser.close()
    }
  },
}
