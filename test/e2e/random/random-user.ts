// A user who presses controls at random (monkey testing), and from time to time follows the page to find dead ends. The
// harness reports page errors, error banners and unformatted texts, as in every browser test.
import type { ElementHandle, Page } from 'playwright-core'
import { expect } from 'vitest'
import { texts as commonTexts } from '#text/common'
import { texts as studentTexts } from '#text/students'
import { follow } from './follower.ts'
import type { Activity } from './follower.ts'
import { passTime } from './page-time.ts'
import { takeStep } from './step.ts'

const KEYS = ['Space', 'Escape', 'Enter', 'ArrowLeft', 'ArrowRight', 'PageDown', 'PageUp', '1', '2', '?']
const TYPED_TEXTS = ['', '0', '-3', '2.5', '1000000', 'Grace Hopper', 'Ñandú 複製', '<i>&amp;', 'word '.repeat(80)]
/** The share of steps that press a key, and that press the main button or answer a card. */
const SHARES = { key: 0.1, main: 0.25 }
/** These would take a page out of the class for the rest of the test. */
const AVOIDED = [
  commonTexts.signOut.label,
  studentTexts.remove.button,
  studentTexts.merge.yes,
  studentTexts.links.renew,
  studentTexts.links.renewAll.yes,
  studentTexts.admission.confirm.yes,
]
const STEPS_IN_NEW_TAB = 20
const LOADING_PAUSE_MS = 250
/** The time of a step on a fake clock. A new card accepts presses after it. */
const STEP_MS = 500
/** How often the user explores during an activity, for how many steps, and the most steps before each time. */
const EXPLORATIONS = { count: 3, steps: 8, afterStepsMax: 40 }

interface Control {
  /** The element's type, or a link's path, and its text. */
  label: string
  use: 'press' | 'point' | 'type' | 'select'
  isMain: boolean
}

/** Runs in the page. Returns the usable controls, except links and languages, which would replace the page. */
function findControls(): HTMLElement[] {
  const scope = [...document.querySelectorAll('dialog:modal')].at(-1) ?? document.body
  const candidates = scope.querySelectorAll<HTMLElement>(
    'button, summary, select, textarea, input, canvas, a[href], [role=button], [role=slider]',
  )
  return [...candidates].filter(element => {
    if (
      !element.checkVisibility({ visibilityProperty: true }) ||
      element.matches(':disabled, [readonly], [type=file], [inert] *, [lang], button:has([lang])')
    )
      return false
    if (!(element instanceof HTMLAnchorElement)) return true
    return element.origin === location.origin && (element.target === '_blank' || element.pathname === location.pathname)
  })
}

/** Runs in the page. */
function describeControls(elements: HTMLElement[]): Control[] {
  const selectors = [
    ['select', 'select'],
    ['point', 'canvas, svg *, [role=slider], [type=range]'],
    ['type', ':read-write'],
  ] as const
  return elements.map(element => {
    const text = element.ariaLabel ?? (element.closest('label') ?? element).textContent
    return {
      label: `${element instanceof HTMLAnchorElement ? element.pathname : element.localName} "${text.trim().replaceAll(/\s+/g, ' ').slice(0, 60)}"`,
      use: selectors.find(([, selector]) => element.matches(selector))?.[0] ?? 'press',
      isMain: element.matches('.button-primary, [data-option]'),
    }
  })
}

/** Controls that differ only in a number or a node's name count as one kind, and so do links to one path. */
const kindOf = ({ label }: Control): string => /^\/\S*/.exec(label)?.[0] ?? label.replaceAll(/\d+|\b[A-K]\b/g, '')

/** Lets the time of a step pass, and more while the page is blank. Throws if it stays blank. */
async function advanceUntilRendered(page: Page): Promise<void> {
  await expect
    .poll(() => page.isClosed() || passTime(page, STEP_MS).then(() => page.locator('#app').textContent()))
    .toBeTruthy()
}

/** Uses any number of pages, and keeps one trace of all steps. */
export class RandomUser {
  /** Every step so far. A test may add lines of its own. */
  readonly trace: string[] = []
  readonly #random: () => number
  readonly #useCounts = new Map<string, number>()

  /** `random` returns a number from 0 to 1. */
  constructor(random: () => number) {
    this.#random = random
  }

  /** Takes some steps on a context's first page, and in a tab that they open. Throws once any page has a problem. */
  async use(page: Page, stepCount: number): Promise<void> {
    for (let step = 0; step < stepCount; step++) {
      await this.#step(page)
      const [, tab] = page.context().pages()
      if (tab === undefined) continue
      for (let count = 0; count < STEPS_IN_NEW_TAB && !tab.isClosed(); count++) await this.#step(tab)
      for (const other of page.context().pages().slice(1)) await other.close()
    }
  }

  /** Follows the page's card or main button to the end of an activity. Throws at a dead end. */
  finish(activity: Activity): Promise<void> {
    return follow(activity, this.#random, this.trace)
  }

  /** Like `finish`, but stops at random points on the way to press other controls. */
  async exploreAndFinish(activity: Activity): Promise<void> {
    for (let count = 0; count < EXPLORATIONS.count; count++) {
      await follow(activity, this.#random, this.trace, Math.floor(this.#random() * EXPLORATIONS.afterStepsMax))
      await this.use(activity.page, EXPLORATIONS.steps)
    }
    await this.finish(activity)
  }

  #pick<T>(items: readonly T[]): T | undefined {
    return items[Math.floor(this.#random() * items.length)]
  }

  /** Returns the main button, or else one of the least used kinds of control. */
  #choose(controls: readonly Control[]): Control | undefined {
    const allowed = controls.filter(({ label }) => AVOIDED.every(text => !label.includes(`"${text}"`)))
    const main = allowed.filter(({ isMain }) => isMain)
    if (main.length > 0 && this.#random() < SHARES.main) return this.#pick(main)
    const countOf = (control: Control): number => this.#useCounts.get(kindOf(control)) ?? 0
    const countMin = Math.min(...allowed.map(countOf))
    return this.#pick(allowed.filter(control => countOf(control) === countMin))
  }

  async #step(page: Page): Promise<void> {
    await takeStep(page, this.trace, async log => {
      await advanceUntilRendered(page)
      const elements = await page.evaluateHandle(findControls)
      const controls = await elements.evaluate(describeControls)
      // The page is probably still loading.
      if (controls.length === 0) await page.waitForTimeout(LOADING_PAUSE_MS)
      const control = this.#random() < SHARES.key ? undefined : this.#choose(controls)
      if (control === undefined) {
        const key = this.#pick(KEYS)!
        log(`key ${key}`)
        await page.keyboard.press(key)
      } else {
        this.#useCounts.set(kindOf(control), (this.#useCounts.get(kindOf(control)) ?? 0) + 1)
        const element = await elements.evaluateHandle((all, index) => all[index]!, controls.indexOf(control))
        log(`${control.use} ${control.label}`)
        await this.#operate(page, element, control)
        await element.dispose()
      }
      await elements.dispose()
    })
  }

  /** Operates a control without waiting for it, because it may have left the page meanwhile. */
  async #operate(page: Page, element: ElementHandle<HTMLElement>, { use }: Control): Promise<void> {
    await element.evaluate((control, isPressed) => {
      control.scrollIntoView({ block: 'nearest' })
      control.focus()
      if (isPressed && control.isConnected) control.click()
    }, use === 'press')
    if (use === 'select') {
      const value = await element.evaluate((select, draw) => {
        const options = select.querySelectorAll<HTMLOptionElement>('option:enabled')
        const option = options[Math.floor(draw * options.length)]
        if (option === undefined || !select.isConnected) return null
        option.selected = true
        for (const type of ['input', 'change']) select.dispatchEvent(new Event(type, { bubbles: true }))
        return option.value
      }, this.#random())
      this.trace.push(`  option ${value}`)
    } else if (use === 'type') {
      const text = this.#pick(TYPED_TEXTS)!
      this.trace.push(`  text "${text.slice(0, 20)}"`)
      await page.keyboard.press('ControlOrMeta+a')
      await page.keyboard.press('Delete')
      await page.keyboard.insertText(text)
      await element.evaluate(field => field.blur())
    } else if (use === 'point') {
      const box = await element.boundingBox()
      if (box === null) return
      const [x, y] = [box.x + box.width * this.#random(), box.y + box.height * this.#random()]
      this.trace.push(`  at ${Math.round(x)}, ${Math.round(y)}`)
      await page.mouse.click(x, y)
    }
  }
}
