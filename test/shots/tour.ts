// The tour visits each screen of the product once, with time stopped, and checks its layout and accessibility there.
// The tests in test/e2e/layout fail on what it finds, and `npm run shots -- pages` saves what it sees.
import type { Browser, Page } from 'playwright-core'
import { closeLater } from '../helpers/cleanup.ts'
import { tourTerm } from '../e2e/grading/tour-term.ts'
import { tourHomework } from '../e2e/homework/tour.ts'
import { acquirePage, releasePage } from '../e2e/page-pool.ts'
import { WAIT_MS } from '../helpers/wait-limit.ts'
import { findAxeViolations, findLongAnimations } from './axe.ts'
import {
  findLayoutProblems,
  forEachOverlay,
  forEachScreen,
  nameOfScreen,
  OPENED,
  PAGE_SCREENS,
} from './layout-problems.ts'
import type { Screen } from './layout-problems.ts'
import { tourClass, tourRareDialogs } from './tour-class.ts'
import type { TourContext } from './tour-context.ts'
import { tourConceptCards, tourGrading, tourSheets } from './tour-material.ts'
import { tourMissions, tourSolo } from './tour-missions.ts'
import { tourCauses, tourProjector } from './tour-projector.ts'
import { tourStandalonePages } from './tour-standalone.ts'

type TourPart = (context: TourContext) => Promise<void>

/** Between them, these parts show every page and every dialog. */
export const PAGE_PARTS = {
  class: tourClass,
  dialogs: tourRareDialogs,
  projector: tourProjector,
  solo: tourSolo,
  standalone: tourStandalonePages,
  cards: tourConceptCards,
  sheets: tourSheets,
  term: tourTerm,
  grades: tourGrading,
  homework: tourHomework,
}

/** All parts, by the name that `--part` accepts. */
export const TOUR_PARTS: Record<string, TourPart> = { ...PAGE_PARTS, missions: tourMissions, causes: tourCauses }

/** A page adapts to a new size within a few frames. A problem that lasts this long is real. */
const SETTLE_MS_MAX = WAIT_MS / 8
const RECHECK_MS = 100

interface TourOptions extends Pick<TourContext, 'url' | 'clock'> {
  browser: Browser
  /** Selects the stops whose name contains this text. The tour passes through the others. */
  only?: string
  /** Called for each stop and screen, while the page has that screen's size. */
  onView(name: string, page: Page, problems: string[]): Promise<void> | void
}

/** Calls `find` until it returns no problems, or the page has had time to settle. */
async function findLasting(page: Page, find: () => Promise<string[]>): Promise<string[]> {
  for (let waitedMs = 0, pauseMs = RECHECK_MS; ; waitedMs += pauseMs, pauseMs *= 2) {
    const problems = await find()
    if (problems.length === 0 || waitedMs >= SETTLE_MS_MAX) return problems
    await page.waitForTimeout(pauseMs)
  }
}

async function findAccessibilityProblems(page: Page, scope: string): Promise<string[]> {
  const hasWarning = await page.evaluate(() => document.querySelector('.not-running') !== null)
  return [
    ...(await findAxeViolations(page, scope)),
    ...(await findLongAnimations(page)).map(name => `moves despite reduced motion: ${name}`),
    ...(hasWarning ? ['keeps the warning for browsers that cannot run it'] : []),
  ]
}

const setTheme = (page: Page, theme: 'dark' | 'light'): Promise<void> =>
  page.evaluate(name => document.documentElement.setAttribute('data-theme', name), theme)

/** Returns the context for the parts of one tour. An overlay that one part has opened is left out by later ones. */
export function createTour({ browser, url, clock, only = '', onView }: TourOptions): TourContext {
  const seenOpeners = new Set<string>()
  const auditedOverlays = new Set<string>()

  /** `audited` selects what axe-core checks. */
  async function check(
    name: string,
    page: Page,
    screens: readonly Screen[],
    audited: string | null,
    forbidScroll = false,
  ) {
    const view = async (screen: Screen, others: string[] = []): Promise<void> => {
      const problems = await findLasting(page, () => findLayoutProblems(page, screen.forbidScroll))
      await onView(`${name}-${nameOfScreen(screen)}`, page, [...problems, ...others])
    }
    if (!name.includes(only)) return
    await page.evaluate(async () => void (await document.fonts.ready))
    await view(
      { ...page.viewportSize()!, forbidScroll },
      audited === null ? [] : await findLasting(page, () => findAccessibilityProblems(page, audited)),
    )
    await forEachScreen(page, screens, view)
  }

  return {
    url,
    clock,
    wants: name => name.includes(only) || only.includes(name),
    async capture(name, page, forbidScroll, screens = PAGE_SCREENS) {
      await check(name, page, screens, ':root', forbidScroll)
      if (screens.length === 0 || !name.includes(only)) return
      const overlayScreens = screens.filter(({ skipsOverlays }) => !skipsOverlays)
      await forEachOverlay(page, seenOpeners, async (label, key) => {
        await check(`${name} > ${label}`, page, overlayScreens, auditedOverlays.has(key) ? null : OPENED)
        auditedOverlays.add(key)
      })
    },
    captureLayout: (name, page, screens) => check(name, page, screens, null),
    async captureLight(name, page) {
      await setTheme(page, 'light')
      await check(`${name}-light`, page, [], ':root')
      await setTheme(page, 'dark')
    },
    async visit(path) {
      const page = await acquirePage(browser)
      closeLater(() => releasePage(page, url))
      await page.emulateMedia({ reducedMotion: 'reduce' })
      await page.goto(url + path)
      return page
    },
  }
}
