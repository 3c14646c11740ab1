import { describe, expect, test } from 'vitest'
import { PROGRESS_KEY } from '#client/storage/progress.ts'
import type { Progress } from '#client/storage/progress.ts'
import { formatAddress } from '#client/model/puzzle/address.ts'
import { allSeries, findPuzzle, puzzles } from '#shared/puzzles/registry.ts'
import { isMissing } from '../../helpers/needs.ts'
import { setUpApp } from '../browser.ts'
import { goOn, makeMoveByKeyboard, makeMoveByMouse, movesOn, tabTo, winHeading } from './steps.ts'

describe.skipIf(isMissing('chromium'))('solving the puzzles', () => {
  const app = setUpApp('solve-puzzles')

  test('takes a mouse through every puzzle, patch, fix and ending', async () => {
    const page = await app.visit('/puzzles')
    for (const series of allSeries) {
      await page.goto(`${app.served.url}/puzzles${formatAddress(series.puzzles[0]!)}`)
      for (const [index, puzzle] of series.puzzles.entries()) {
        await page.getByRole('heading', { name: puzzle.text.title, exact: true }).waitFor()
        await page.locator('.seq-drawing').waitFor()
        if (index > 0) {
          await page.getByText('Your old attack fails now.').waitFor()
          await page.getByRole('button', { name: 'Clear' }).click()
        }
        for (const move of puzzle.attack) await makeMoveByMouse(page, puzzle, move)
        await expect.poll(() => winHeading(page).count(), { message: puzzle.id }).toBe(1)
        await goOn(page)
      }
      if (series.fixed.length > 0) {
        await page.getByRole('heading', { name: 'The fix holds' }).waitFor()
        await page.locator('.puzzle-ticks li:not(.is-met)').first().waitFor()
        await goOn(page)
      }
      const ending = page.getByRole('dialog', { name: series.ending.anomaly })
      expect(await ending.getByRole('link', { name: series.source.title }).getAttribute('href')).toBe(series.source.url)
    }
    const stored: Progress = JSON.parse(await page.evaluate(key => localStorage[key], PROGRESS_KEY))
    expect(puzzles.filter(({ id }) => stored.puzzles[id]?.stars !== 3).map(({ id }) => id)).toEqual([])
  })

  test.each(['second-opinion', 'gc-pause', 'forgotten-key'])('needs only a keyboard: %s', async id => {
    const puzzle = findPuzzle(id)!
    const page = await app.visit(`/puzzles${formatAddress(puzzle)}`)
    for (const move of puzzle.attack) await makeMoveByKeyboard(page, puzzle, move)
    await winHeading(page).waitFor()
    expect(await movesOn(page)).toHaveLength(puzzle.attack.length)
    await tabTo(page, page.locator('.puzzle-outcome .button-primary'))
    await page.keyboard.press('Enter')
    await winHeading(page).waitFor({ state: 'detached' })
  })
})
