// The layout check: finds clipped, covered and overflowing text and controls, and boards that are too small to read.

import type { CDPSession, Page } from 'playwright-core'
import { BOARD_TEXT_PX_MIN } from '#client/phaser/board/fit.ts'
import { COMPACT_BOARD, WIDE_BOARD } from '#shared/sim/model/view/board.ts'
import { PROBE_FUNCTIONS } from './layout-probe.ts'
import type { ProbeOptions } from './layout-probe.ts'

/** A viewport in CSS pixels, without the browser's bars, and the browser's settings. */
export interface Screen {
  width: number
  height: number
  /** The font size setting. Default: 16. */
  fontPx?: number
  /** Whether vertical scrolling is a problem on this screen. */
  forbidScroll?: boolean
  /** Whether menus, drawers and dialogs are left to the more extreme screens. */
  skipsOverlays?: boolean
}

export const SIDEWAYS_PHONE: Screen = { width: 667, height: 331 }
export const UPRIGHT_PHONE: Screen = { width: 375, height: 553, skipsOverlays: true }
export const LARGE_FONT_PHONE: Screen = { width: 375, height: 553, fontPx: 24 }

/** Every page works on a narrow phone, and on a laptop of 1366x768 at 200% zoom or with a large font. */
export const PAGE_SCREENS: readonly Screen[] = [
  { width: 320, height: 568 },
  { width: 683, height: 384 },
  { width: 1366, height: 768, fontPx: 24 },
]
/** A student's page also works on the shortest screen and on the narrowest, which is a phone with a large font. */
export const STUDENT_SCREENS: readonly Screen[] = [
  SIDEWAYS_PHONE,
  UPRIGHT_PHONE,
  ...PAGE_SCREENS.map(screen => ({ ...screen, skipsOverlays: true })),
  LARGE_FONT_PHONE,
]

/** Returns a screen on which the page must fit without scrolling. */
export const unscrolled = (screen: Screen): Screen => ({ ...screen, forbidScroll: true, skipsOverlays: true })

/** What covers a page by design, until it is closed or its cause ends. Its own content is checked. */
const OVERLAYS = [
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
/** Selects what an opener reveals. */
export const OPENED = ['dialog[open]', 'details[open]', '.frame-drawer', '.round-advanced', ...OVERLAYS].join()

/** What opens a menu, a drawer, a section of the instructor's drawer or a dialog. */
const OPENERS = [
  '[aria-expanded="false"]:not(.board-handle)',
  '[aria-haspopup]',
  'details:not([open]) > summary',
  '.frame-switch[aria-checked="false"]',
  '.advanced-tools [role="radio"]',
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
  // The page keeps the functions, so that it compiles them only once.
  const script = `(window.probeLayout ??= (() => { ${PROBE_FUNCTIONS.join('\n')}; return probeLayout })())(${JSON.stringify(options)})`
  return [...new Set(await page.evaluate<string[]>(script))]
}

/** Names a screen, as in `375x553-font24`. */
export const nameOfScreen = ({ width, height, fontPx }: Screen): string =>
  `${width}x${height}${fontPx === undefined ? '' : `-font${fontPx}`}`

/** Waits until the fonts have loaded and the page has reacted to its size. */
const waitForLayout = (page: Page): Promise<void> =>
  page.evaluate(async () => {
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
  visit: (screen: Screen) => Promise<void>,
): Promise<void> {
  if (screens.length === 0) return
  const viewport = page.viewportSize()!
  const session = sessions.get(page) ?? (await page.context().newCDPSession(page))
  sessions.set(page, session)
  async function emulate({ width, height, fontPx = 16 }: Screen): Promise<void> {
    await Promise.all([
      session.send('Page.setFontSizes', { fontSizes: { standard: fontPx } }),
      page.setViewportSize({ width, height }),
    ])
    await waitForLayout(page)
  }
  try {
    for (const screen of screens) {
      await emulate(screen)
      await visit(screen)
    }
  } finally {
    await emulate(viewport)
  }
}

/**
 * Opens each menu, drawer and dialog that the page offers, also those inside another, calls `visit`, and closes it
 * again. The `key` of an overlay is the same in all missions. Overlays in `seen` are left out, and others are added.
 */
export async function forEachOverlay(
  page: Page,
  seen: Set<string>,
  visit: (label: string, key: string) => Promise<void>,
): Promise<void> {
  const dialogs = page.locator('dialog[open]')
  const found = await page.evaluateHandle(selector => {
    const scope = [...document.querySelectorAll('dialog[open]')].at(-1) ?? document.body
    return [...scope.querySelectorAll<HTMLElement>(selector)].filter(it =>
      it.checkVisibility({ visibilityProperty: true }),
    )
  }, `:is(${OPENERS.join()}):not([inert] *, [aria-disabled], dialog [aria-haspopup])`)
  const openers = await found.evaluate(elements =>
    elements.map((element, index) => {
      const { textContent, ariaLabel, ariaHasPopup, ariaChecked } = element
      // All cells of a column of the term table open the same dialog, and so do those of all rounds.
      const cell = element.closest<HTMLTableCellElement>('.term-grid td')
      const column = cell?.matches('.term-round') === true ? 'round' : cell?.cellIndex
      const label = textContent.trim() || (ariaLabel ?? '')
      const opensDialog = ariaHasPopup === 'dialog'
      // A dialog looks the same in every state of its page.
      const place = opensDialog ? '' : `${document.documentElement.lang} ${document.querySelector('main')?.className}`
      return {
        index,
        label,
        opensDialog,
        isOpen: ariaChecked === 'true',
        key: `${location.pathname} ${place} ${column ?? label}`,
      }
    }),
  )
  const mission = new URL(page.url()).searchParams.get('mission')
  const unseen = []
  for (const opener of openers) {
    const keyInMission = `${opener.key} ${mission}`
    if (!opener.isOpen && !seen.has(keyInMission)) unseen.push(opener)
    seen.add(keyInMission)
  }
  for (const { index, label, key, opensDialog } of unseen) {
    const dialogCount = opensDialog ? await dialogs.count() : 0
    const closer = await found.evaluateHandle((elements, at) => {
      const element = elements[at]!
      const selected = element.closest('[role="radiogroup"]')?.querySelector<HTMLElement>('[aria-checked="true"]')
      // The event does not bubble, so a menu stays open for its other choices.
      element.dispatchEvent(new MouseEvent('click'))
      return selected ?? element
    }, index)
    if (opensDialog) await dialogs.nth(dialogCount).waitFor()
    await visit(label, key)
    await forEachOverlay(page, seen, (inner, innerKey) => visit(`${label} > ${inner}`, innerKey))
    if (opensDialog) {
      await dialogs.last().evaluate((dialog: HTMLDialogElement) => dialog.close())
      await page.locator('dialog').nth(dialogCount).waitFor({ state: 'detached' })
    } else await closer.evaluate(element => element.ariaExpanded === 'false' || element.click())
  }
}
