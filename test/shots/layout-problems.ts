// The layout check: finds clipped, covered and overflowing text and controls, and boards that are too small to read.

import type { CDPSession, Page } from 'playwright-core'
import { BOARD_TEXT_PX_MIN } from '#client/stage/board/fit.ts'
import { COMPACT_BOARD, WIDE_BOARD } from '#shared/sim/model/view/board.ts'
import { PROBE_FUNCTIONS } from './layout-probe.ts'
import type { ProbeOptions } from './layout-probe.ts'

/** A viewport in CSS pixels, without the browser's bars, and the browser's settings. */
export interface Screen {
  width: number
  height: number
  /** Device pixels per CSS pixel. Default: 1. */
  zoom?: number
  /** The font size setting. Default: 16. */
  fontPx?: number
}

export const SIDEWAYS_PHONE: Screen = { width: 667, height: 331 }
export const UPRIGHT_PHONE: Screen = { width: 375, height: 553 }
export const NARROW_PHONE: Screen = { width: 320, height: 568 }
/** 1366x768 at 200%. */
export const ZOOMED_LAPTOP: Screen = { width: 683, height: 384, zoom: 2 }
export const LARGE_FONT_LAPTOP: Screen = { width: 1366, height: 768, fontPx: 24 }
export const LARGE_FONT_PHONE: Screen = { ...UPRIGHT_PHONE, fontPx: 24 }

/** What covers a page by design, until it is closed or its cause ends. Its own content is checked. */
const OVERLAYS = [
  '.play-menu-items',
  '.drawer',
  '.play-notices',
  '.play-banner',
  '.toast',
  '.asleep',
  '.question',
  '.meanings',
  '.menu-items',
  '.stage-menu',
  '.more-faults',
  '.instructor-say',
  '.demo-busy',
  // A sequence diagram scrolls under the names of its lanes.
  '.seq-gutter',
]
/** What opens a menu, a drawer, a section of the instructor's drawer or a dialog. */
const OPENERS = [
  '[aria-expanded="false"]:not(.board-handle)',
  '[aria-haspopup]',
  'details:not([open]) > summary',
  '.frame-switch[aria-checked="false"]',
  '.advanced-tools [aria-checked="false"]',
]

/**
 * Returns one line per layout problem at the page's current size. With `forbidScroll`, vertical scrolling counts as a
 * problem.
 */
export async function findLayoutProblems(page: Page, forbidScroll = false): Promise<string[]> {
  const options: ProbeOptions = {
    forbidScroll,
    overlays: OVERLAYS.join(),
    // A worksheet's timeline hides a label that does not fit by clipping all of it.
    ignored: '[inert], .detector-span',
    boardSizes: [COMPACT_BOARD, WIDE_BOARD],
    boardTextPxMin: BOARD_TEXT_PX_MIN,
  }
  const script = `(() => { ${PROBE_FUNCTIONS.join('\n')}; return probeLayout(${JSON.stringify(options)}) })()`
  return [...new Set(await page.evaluate<string[]>(script))]
}

/** Names a screen, as in `683x384-zoom200`. */
export const nameOfScreen = ({ width, height, zoom, fontPx }: Screen): string =>
  `${width}x${height}${zoom === undefined ? '' : `-zoom${100 * zoom}`}${fontPx === undefined ? '' : `-font${fontPx}`}`

/** Waits until the fonts have loaded and the page has reacted to its size. */
const waitForLayout = (page: Page): Promise<void> =>
  page.evaluate(async () => {
    // A page without scripts runs no callbacks.
    if (matchMedia('(scripting: none)').matches) return
    await document.fonts.ready
    await new Promise(resolve => {
      requestAnimationFrame(() => setTimeout(resolve))
    })
  })

/** An emulation ends with its session, so each page keeps one. */
const sessions = new WeakMap<Page, CDPSession>()

/** Shows a page on each screen in turn and calls `visit`. Afterwards the page has its own viewport again. */
export async function forEachScreen(
  page: Page,
  screens: readonly Screen[],
  visit: (screen: Screen, session: CDPSession) => Promise<void>,
): Promise<void> {
  const session = sessions.get(page) ?? (await page.context().newCDPSession(page))
  sessions.set(page, session)
  async function emulate({ width, height, zoom = 1, fontPx = 16 }: Screen): Promise<void> {
    await Promise.all([
      session.send('Page.setFontSizes', { fontSizes: { standard: fontPx } }),
      session.send('Emulation.setDeviceMetricsOverride', { width, height, deviceScaleFactor: zoom, mobile: false }),
    ])
    await waitForLayout(page)
  }
  try {
    for (const screen of screens) {
      await emulate(screen)
      await visit(screen, session)
    }
  } finally {
    const viewport = page.viewportSize()
    if (viewport !== null) await emulate(viewport)
  }
}

/**
 * Opens each menu, drawer and dialog that the page offers, also those inside another, calls `visit` with its label, and
 * closes it again. Openers whose key is in `seen` are left out, and the others are added to it.
 */
export async function forEachOverlay(
  page: Page,
  seen: Set<string>,
  visit: (label: string) => Promise<void>,
): Promise<void> {
  const dialogs = page.locator('dialog[open]')
  const dialogCount = await dialogs.count()
  const scope = dialogCount === 0 ? page.locator('body') : dialogs.last()
  const openers = scope.locator(
    `:is(${OPENERS.join()}):not([inert] *, [aria-disabled], dialog [aria-haspopup]):visible`,
  )
  const unseen = []
  for (const opener of await openers.elementHandles()) {
    const { label, place, opensDialog } = await opener.evaluate((element: Element) => ({
      label: element.textContent.trim() || (element.ariaLabel ?? ''),
      place: `${document.documentElement.lang} ${document.querySelector('main')?.className}`,
      opensDialog: element.ariaHasPopup === 'dialog',
    }))
    // A dialog looks the same in every state of its page.
    const key = `${new URL(page.url()).pathname} ${opensDialog ? '' : place} ${label}`
    if (!seen.has(key)) unseen.push({ opener, label, opensDialog })
    seen.add(key)
  }
  for (const { opener, label, opensDialog } of unseen) {
    const closer = await opener.evaluateHandle((element: HTMLElement) => {
      const selected = element.closest('[role="radiogroup"]')?.querySelector<HTMLElement>('[aria-checked="true"]')
      // The event does not bubble, so a menu stays open for its other choices.
      element.dispatchEvent(new MouseEvent('click'))
      return selected ?? element
    })
    if (opensDialog) await dialogs.nth(dialogCount).waitFor()
    await visit(label)
    await forEachOverlay(page, seen, inner => visit(`${label} > ${inner}`))
    if (opensDialog) {
      await dialogs.last().evaluate((dialog: HTMLDialogElement) => dialog.close())
      await page.locator('dialog').nth(dialogCount).waitFor({ state: 'detached' })
    } else await closer.evaluate(element => element.ariaExpanded === 'false' || element.click())
  }
}
