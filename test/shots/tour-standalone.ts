import type { Page } from 'playwright-core'
import { loadChallenge } from '#shared/challenges/registry.ts'
import { texts as joinText } from '#text/join'
import { texts as preflightText } from '#text/preflight'
import { openClassAt } from '../server/harness/classroom.ts'
import { runSetting } from '../e2e/challenges/steps.ts'
import { goOn, messageButton } from '../e2e/puzzles/steps.ts'
import type { TourContext } from './tour-context.ts'

/**
 * Tours the pages that need no running class: the join page, invalid codes and keys, the lab, puzzles, preflight
 * and replay.
 */
export async function tourStandalonePages(tour: TourContext): Promise<void> {
  const { url, capture, visit } = tour
  // This page measures for ten seconds, during the other stops.
  const preflight = await visit('/preflight?seconds=10')
  await preflight.locator('.preflight-parts').waitFor()
  await capture('preflight', preflight)

  const page = await visit('/')
  await page.locator('.join-round .stage-label').first().waitFor()
  await capture('join-empty', page)
  await page.getByLabel(joinText.codeLabel).fill('AAAAAA')
  await page.getByText(joinText.noClass).first().waitFor()
  await capture('join-unknown', page)
  const { code } = await openClassAt(url)
  await page.getByLabel(joinText.codeLabel).fill(code)
  await page.locator('#join-name').waitFor()
  await capture('join-found', page)
  await page.getByRole('link', { name: joinText.teachOpen }).click()
  await page.getByRole('radio').first().check()
  await page.keyboard.press('Enter')
  await page.locator('dialog .button-primary').waitFor()
  await capture('instructor-grading-setup', page)

  for (const [name, path, selector] of [
    ['instructor-wrong-key', `/instructor#${code}.wrong`, 'text=does not hold the key'],
    ['projector-wrong-key', `/projector#${code}.wrong`, 'text=does not open the projector'],
    ['projector-no-key', '/projector', 'text=needs the key'],
    ['play-no-class', '/play?code=AAAAAA', '#app button'],
    ['privacy', '/privacy', 'text=after its last use'],
    ['solo-final-round', '/solo?mission=crdt&position=five-lists', '.solo-briefing'],
    ['bots', '/bots#mission=election&rules=double-voter', '.stage-label'],
    ['bots-invalid', '/bots#mission=chess', '.bots-wait button'],
    ['lab', '/lab', '.curve'],
    ['replay-empty', '/replay', '#app h1'],
    ['replay-unknown', '/replay/none', 'text=no recording under this address'],
    ['styleguide', '/styleguide.html?still', '[data-part="fog"]'],
  ] as const) {
    await page.goto(url + path)
    await page.locator(selector).first().waitFor()
    await capture(name, page)
  }
  await tourPuzzles(tour, page)
  await tourChallenge(tour, page)

  await preflight.getByRole('button', { name: preflightText.copy }).waitFor()
  await capture('preflight-done', preflight)
}

/** Tours the first series of puzzles: the start, a win, the sequel and the fix. */
async function tourPuzzles({ url, capture, captureLight }: TourContext, page: Page): Promise<void> {
  await page.goto(`${url}/puzzles`)
  await messageButton(page, 'A>C store A1 #1').waitFor()
  await capture('puzzle', page)
  await captureLight('puzzle', page)
  await messageButton(page, 'A>C store A1 #1').click()
  await capture('puzzle-won', page)
  await captureLight('puzzle-won', page)
  await goOn(page)
  await page.getByText('Your old attack fails now.').waitFor()
  await capture('puzzle-sequel', page)
  await messageButton(page, 'A>B store A1 #1').click()
  await goOn(page)
  await page.getByText('The fix holds').waitFor()
  await capture('puzzle-fix', page)
  await captureLight('puzzle-fix', page)
  await goOn(page)
  await page.getByRole('dialog').waitFor()
  await captureLight('puzzle-ending', page)
}

/** Tours a challenge: an unsafe run, the win and the ending. */
async function tourChallenge({ url, capture, captureLight }: TourContext, page: Page): Promise<void> {
  const challenge = (await loadChallenge('quorum-store'))!
  await page.goto(`${url}/challenge?mission=quorum-store`)
  await runSetting(page, challenge, { readQuorum: 2, writeQuorum: 2 })
  await capture('challenge-unsafe', page)
  await captureLight('challenge-unsafe', page)
  await runSetting(page, challenge, challenge.solution)
  await captureLight('challenge-won', page)
  await capture('challenge-won', page)
}
