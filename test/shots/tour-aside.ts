import { openAt } from '../server/harness/classroom.ts'
import { answerFor, classTexts } from '../e2e/replay/report-class.ts'
import type { Walk } from './tour-class.ts'

/**
 * Tours the pages that need no running class: the join page, invalid codes and keys, the lab, preflight, privacy,
 * replay and report.
 */
export async function aside({ url, look, visit, browser }: Walk): Promise<void> {
  const join = await visit('/')
  await join.getByRole('heading', { name: 'You are one machine' }).waitFor()
  await look('join-empty', join)
  await join.keyboard.type('AAAAAA')
  await join.getByText('This code has no class').first().waitFor()
  await look('join-unknown', join)
  await join.getByRole('button', { name: 'I teach: open a class' }).click()
  await look('join-teach', join)
  const spanish = await visit('/?lang=es')
  await spanish.locator('h1').waitFor()
  await look('join-spanish', spanish)
  const { code } = await openAt(url, 'Aside')
  const wrongKey = await visit(`/host#${code}.wrong`)
  await wrongKey.getByText('does not hold the key').waitFor()
  await look('host-wrong-key', wrongKey)
  const projector = await visit(`/wall#${code}.wrong`)
  await projector.getByText('does not open the wall').waitFor()
  await look('wall-wrong-key', projector)
  const noKey = await visit('/wall')
  await noKey.getByText('needs the key').waitFor()
  await look('wall-no-key', noKey)
  const nobody = await visit('/play?code=AAAAAA')
  await nobody.getByRole('button').last().waitFor()
  await look('play-no-class', nobody)
  const lab = await visit('/lab')
  await lab.locator('.curve').first().waitFor()
  await look('lab', lab)
  const preflight = await visit('/preflight?seconds=10')
  await preflight.getByText('there and back').waitFor()
  await look('preflight', preflight)
  await preflight.getByRole('button', { name: 'Copy the result' }).waitFor()
  await look('preflight-done', preflight)
  const privacy = await visit('/privacy')
  await privacy.getByText('30 days after its last use').waitFor()
  await look('privacy', privacy)
  await classesOfOne({ url, look, visit })
  const replay = await visit('/replay')
  await replay.getByText('Watch a round again').waitFor()
  await look('replay-open', replay)
  const gone = await visit('/replay/none')
  await gone.getByText('no recording under this address').waitFor()
  await look('replay-unknown', gone)
  const report = await visit('/report')
  await report.getByText('A report on a round').waitFor()
  await look('report-open', report)
  await reports({ look, visit })
  const guide = await visit('/styleguide.html?still')
  await guide.getByRole('heading').first().waitFor()
  await look('styleguide', guide)
  const context = await browser.newContext({ viewport: { width: 1366, height: 768 }, javaScriptEnabled: false })
  const plain = await context.newPage()
  await plain.goto(`${url}/`)
  await look('no-script', plain)
  await context.close()
}

/** Tours closing and deleting a class, with the confirmation step, as its instructor. */
async function classesOfOne({ url, look, visit }: Pick<Walk, 'url' | 'look' | 'visit'>): Promise<void> {
  const { code, secret } = await openAt(url, 'Tuesday')
  const page = await visit(`/host#${code}.${secret}`)
  await page.getByRole('button', { name: 'Close the class' }).click()
  await page.getByRole('button', { name: 'Remove the names' }).waitFor()
  await look('host-end', page)
  await page.goto(`${url}/privacy#${code}`)
  await page.getByRole('button', { name: 'Delete the class' }).click()
  await page.getByText('Gone will be').waitFor()
  await look('privacy-sure', page)
}

/** Tours the report: the instructor's cluster, node and class views, the student's view and the print layout. */
async function reports({ look, visit }: Pick<Walk, 'look' | 'visit'>): Promise<void> {
  const texts = classTexts()
  for (const viewer of ['instructor', 'student'] as const) {
    const page = await visit('/report')
    await answerFor(page, texts, viewer)
    await page.goto(new URL('/report/heron', page.url()).href)
    await page.getByRole('heading', { name: 'Heron, round 2' }).waitFor()
    await look(`report-${viewer}`, page)
    if (viewer === 'student') continue
    await page.getByRole('radio', { name: 'A', exact: true }).click()
    await look('report-seat', page)
    await page.getByRole('radio', { name: 'Whole class' }).click()
    await page.locator('.report-class tbody tr').nth(2).waitFor()
    await page.locator('.report > main .notice').waitFor({ state: 'detached' })
    await look('report-class', page)
    await page.emulateMedia({ media: 'print' })
    await look('report-paper', page)
  }
}
