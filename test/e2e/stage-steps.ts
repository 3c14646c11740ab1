// Points at the nodes, links and messages on the stage's canvas with the real mouse.

import type { FrameLocator, Page } from 'playwright-core'
import { fail } from '#shared/sim/model/assert.ts'

/** A link is written `B D`, in alphabetical order. `message` counts the messages in flight from 0. */
type Target = { node: string } | { link: string } | { message: number }

/** Returns where a target is in the viewport. The canvas has no elements, so this asks the focus caption. */
export async function locateOnStage(view: Page | FrameLocator, target: Target): Promise<{ x: number; y: number }> {
  const list = view.locator('.stage-twin')
  const button =
    'message' in target
      ? list.locator('[data-message]').nth(target.message)
      : list.locator('node' in target ? `[data-node="${target.node}"]` : `[data-link="${target.link}"]`)
  await view.locator('.stage[aria-busy="false"]').waitFor()
  await button.focus()
  const at = await view.locator('.stage-focus[data-at]').getAttribute('data-at')
  await list.locator(':focus').blur()
  const [x = NaN, y = NaN] = at?.split(' ').map(Number) ?? []
  const container = view.locator('.stage-container')
  const box = (await container.boundingBox()) ?? fail('the stage is hidden')
  const scale = box.width / (await container.evaluate(element => element.clientWidth))
  return { x: box.x + x * scale, y: box.y + y * scale }
}

/** Clicks a target. A message stays in place only while the round is paused. */
export async function clickOnStage(page: Page, target: Target, view: Page | FrameLocator = page): Promise<void> {
  const { x, y } = await locateOnStage(view, target)
  await page.mouse.click(x, y)
}
