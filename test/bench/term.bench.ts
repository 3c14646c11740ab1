import { ensureBuilt } from '../../server/tools/build.mjs'
import { launch } from '../e2e/browser.ts'
import { answerTerm, TERM_PATH } from '../e2e/marks/long-term.ts'
import { serve } from '../server/harness/classroom.ts'
import { print } from './table.ts'

/**
 * How the table of the term bears 40 students and 30 rounds of 8 clusters, each of five minutes: in a browser that has
 * never seen them, and the next time. Recordings are answered at once, so the network is left out.
 */

const ROUNDS = 30,
  MINUTES = 5

ensureBuilt()
const served = await serve(),
  browser = await launch(),
  page = await browser.newPage({ viewport: { width: 1366, height: 768 } }),
  asked = await answerTerm(page, ROUNDS, MINUTES),
  timesMs: { [what: string]: number } = {}
page.setDefaultTimeout(0)

let beganMs = performance.now()
async function until(what: string, waiting: Promise<unknown>): Promise<void> {
  await waiting
  timesMs[what] = Math.round(performance.now() - beganMs)
}
const lastCell = page.locator('.term-grid tr:last-child td:last-child')

await page.goto(served.url + TERM_PATH)
await until('first time: the table, with all marks', lastCell.waitFor())
await until('first time: all rounds, without par', page.getByText('Working out par').waitFor())
await until('first time: par too', page.locator('.term-progress').waitFor({ state: 'detached' }))
const fetched = asked.length
beganMs = performance.now()
await page.reload()
await until('next time: all of it', lastCell.locator('a').waitFor())
timesMs['sorting, to the next frame'] = await page.evaluate(async () => {
  const fromMs = performance.now()
  document.querySelectorAll<HTMLElement>('.term-grid thead button')[2]?.click()
  await new Promise(drawn => {
    requestAnimationFrame(() => setTimeout(drawn))
  })
  return Math.round(performance.now() - fromMs)
})
const { cores, keptChars } = await page.evaluate(() => ({
  cores: navigator.hardwareConcurrency,
  keptChars: JSON.stringify(localStorage).length,
}))
const fetchedAgain = asked.length - fetched
print(
  process.argv.includes('--json'),
  { timesMs, cores, keptChars, fetchedAgain },
  ['what', 'ms'],
  Object.entries(timesMs).map(([what, ms]) => [what, String(ms)]),
  [`${cores} cores. ${keptChars} characters are kept. Recordings fetched the next time: ${fetchedAgain}.`],
)
await browser.close()
await served.stop()
