// Draws puzzles before the stored attack, after it and with the fix, without building the pages:
// `npm run shots -- puzzles ID[,ID]|all FOLDER [--es] [--light] [--size WxH]`.

import { parseArgs } from 'node:util'
import { formatAddress } from '#client/model/puzzle/address.ts'
import { allSeries, findPuzzle, puzzles } from '#shared/puzzles/registry.ts'
import { fail } from '#shared/sim/model/assert.ts'
import { openBundledPage } from './open-story-page.ts'
import { PICTURE_OPTIONS, drawPictures } from './pictures.ts'
import type * as PuzzlePage from './puzzle-page.tsx'

declare const puzzlePage: typeof PuzzlePage

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { es: PICTURE_OPTIONS.es, light: PICTURE_OPTIONS.light, size: { type: 'string', default: '1366x768' } },
})
const [ids = '', folder = fail('expected puzzles and a folder')] = positionals
const [width = 0, height = fail('expected a size such as 1366x768')] = values.size.split('x').map(Number)
const chosen = ids === 'all' ? puzzles : ids.split(',').map(id => findPuzzle(id) ?? fail(`there is no puzzle ${id}`))

await drawPictures(folder, { width, height }, async (page, shoot) => {
  await openBundledPage(page, 'puzzle-page.tsx', 'puzzlePage', values.es ? 'es' : 'en', values.light ? 'light' : 'dark')
  for (const puzzle of chosen) {
    const fixed = allSeries.flatMap(series => series.fixed).find(({ id }) => id === puzzle.id)
    const fragments = {
      start: formatAddress(puzzle),
      won: formatAddress(puzzle, puzzle.attack),
      ...(fixed && { fixed: formatAddress(fixed, puzzle.attack) }),
    }
    for (const [name, fragment] of Object.entries(fragments)) {
      await page.evaluate(address => puzzlePage.show(address), fragment)
      await page.locator('.seq-drawing').waitFor()
      await shoot(`${puzzle.id}-${name}`)
    }
  }
})
