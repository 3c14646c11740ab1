// What a player does on the page of a puzzle, with a real pointer or the keyboard.

import type { Locator, Page } from 'playwright-core'
import { isNodeMove, messageToolsOf, nodeToolsOf } from '#shared/puzzles/moves.ts'
import type { Move, NodeMove } from '#shared/puzzles/moves.ts'
import type { Puzzle } from '#shared/puzzles/puzzle.ts'
import { startTimesOf } from '#shared/puzzles/run.ts'
import { texts } from '#text/puzzles/page'

export const messageButton = (page: Page, id: string): Locator => page.locator(`.puzzle-message[data-message="${id}"]`)
const laneButton = (page: Page, node: string): Locator => page.locator(`.puzzle-lane[data-node="${node}"]`)
export const winHeading = (page: Page): Locator => page.getByRole('heading', { name: /^Broken with/ })
export const movesOn = (page: Page): Promise<string[]> => page.locator('.puzzle-move').allInnerTexts()

/** Presses the button that leads to the sequel, the fix or the ending. */
export const goOn = (page: Page): Promise<void> => page.locator('.puzzle-outcome .button-primary').click()

const needsChoice = ({ setup: { tools } }: Puzzle): boolean =>
  messageToolsOf(tools).length > 1 || nodeToolsOf(tools).length > 1
const toolButton = (page: Page, { tool }: Move): Locator => page.getByRole('radio', { name: texts.tools[tool].name })

/** Returns the point of the page at which a click starts a fault at an instant. */
export async function pointOf(
  page: Page,
  { setup }: Puzzle,
  { node, atMs }: Pick<NodeMove, 'node' | 'atMs'>,
): Promise<[x: number, y: number]> {
  const { x, y, width, height } = (await laneButton(page, node).boundingBox())!
  return [x + (width * (atMs + setup.stepMs / 2)) / setup.durationMs, y + height / 2]
}

/** Drags the newest fault by its middle. */
export async function dragFault(page: Page, puzzle: Puzzle, byMs: number): Promise<void> {
  const { x, y, width, height } = (await page.getByRole('slider').last().boundingBox())!
  const [from] = await pointOf(page, puzzle, { node: 'A', atMs: 0 })
  const [to] = await pointOf(page, puzzle, { node: 'A', atMs: byMs })
  await page.mouse.move(x + width / 2, y + height / 2)
  await page.mouse.down()
  await page.mouse.move(x + width / 2 + to - from, y + height / 2, { steps: 4 })
  await page.mouse.up()
}

/** Where a fault of the same tool covers the place, starts the new one at the end of the bar and drags it there. */
export async function makeMoveByMouse(page: Page, puzzle: Puzzle, move: Move): Promise<void> {
  if (needsChoice(puzzle)) await toolButton(page, move).click()
  if (!isNodeMove(move)) return messageButton(page, move.message).click()
  const point = await pointOf(page, puzzle, move)
  const isFree = await page.evaluate(
    ([x, y]) => document.elementFromPoint(x, y)?.matches('.puzzle-lane, .puzzle-fault:not(.is-selected)'),
    point,
  )
  if (isFree) return page.mouse.click(...point)
  const lastMs = startTimesOf(puzzle.setup).at(-1)!
  await page.mouse.click(...(await pointOf(page, puzzle, { ...move, atMs: lastMs })))
  await dragFault(page, puzzle, move.atMs - lastMs)
}

const TABS_MAX = 120

export async function tabTo(page: Page, target: Locator): Promise<void> {
  await target.waitFor()
  for (let count = 0; count < TABS_MAX; count++) {
    if (await target.evaluate(element => element === document.activeElement)) return
    await page.keyboard.press('Tab')
  }
  throw new Error(`Tab does not reach ${target}`)
}

export async function makeMoveByKeyboard(page: Page, puzzle: Puzzle, move: Move): Promise<void> {
  if (needsChoice(puzzle) && !(await toolButton(page, move).isChecked())) {
    await tabTo(page, page.getByRole('radio', { checked: true }))
    await page.keyboard.press('ArrowRight')
  }
  await tabTo(page, isNodeMove(move) ? laneButton(page, move.node) : messageButton(page, move.message))
  await page.keyboard.press('Enter')
  if (!isNodeMove(move)) return
  const startMs = Number(await page.locator('.puzzle-fault:focus').getAttribute('aria-valuenow'))
  for (let atMs = startMs; atMs < move.atMs; atMs += puzzle.setup.stepMs) await page.keyboard.press('ArrowRight')
}
