// Finds dead ends. The follower does what a page suggests: it answers the card at random, or else presses the main
// button, and lets time pass. It knows no order of screens, only what the end of an activity looks like.
import type { Page } from 'playwright-core'
import { texts as viewTexts } from '#text/instructor-view'
import { passTime } from './page-time.ts'
import { takeStep } from './step.ts'

/** The page time of one step. A page takes a much longer one for sleep. */
const STEP_MS = 2_000
const STEPS_MAX = 1_500
/** A page is stuck if it shows no new text for this many steps and this much real time, which a worker may need. */
const STALL = { steps: 60, realMs: 20_000 }
/** Slows the steps on a page that seems stuck, so that they do not run out before that real time has passed. */
const STALLED_PAUSE_MS = 500
/** A round whose clock runs also ends if its card is broken, so ignored presses have a limit of their own. */
const IGNORED_PRESSES_MAX = 15

export interface Activity {
  page: Page
  isFinished(): boolean | Promise<boolean>
  /** Lets the time of one step pass. Default: advances the page's fake clock. */
  wait?(): Promise<void>
}

interface Attempt {
  /** The page's text before the press. */
  text: string
  /** The control that the page suggests, after the name of its screen if that has one. */
  label: string
  /** `answer` and `ignored` are presses on a card. `covered` means that something has to be closed first. */
  outcome: 'wait' | 'press' | 'answer' | 'ignored' | 'covered'
}

/** Runs in the page. Presses a suggested control, chosen by `draw` from 0 to 1, unless its label is `declined`. */
async function pressSuggested({ draw, declined }: { draw: number; declined: string[] }): Promise<Attempt> {
  const dialog = [...document.querySelectorAll('dialog:modal')].at(-1)
  const findAll = (selector: string): HTMLElement[] => [...(dialog ?? document).querySelectorAll<HTMLElement>(selector)]
  const isUsable = (element: HTMLElement): boolean =>
    element.checkVisibility({ visibilityProperty: true }) &&
    !element.matches(':disabled, [aria-disabled=true], [inert] *') &&
    !declined.some(label => element.innerText.includes(label))
  const describeCard = (): string =>
    findAll('[data-card], [data-option]')
      .map(({ dataset, className }) => `${dataset['card'] ?? dataset['option']} ${className}`)
      .join()

  /** Returns selectors, the most urgent first. */
  function listSuggestions(): string[] {
    // The main button of any other dialog belongs to a task of its own.
    if (dialog !== undefined) return ['.continue']
    const resuming = ['.play-tool[aria-expanded=true]', '.play-resume']
    // Any button beside a card leaves the activity or skips a part of it, and would hide that the card is stuck.
    if (findAll('.decision-card').some(card => card.closest('[inert], .frame, .one-screen') === null))
      return [...resuming, '[data-ready] .is-warned', '[data-ready] [data-option], .action-form button']
    return [
      ...resuming,
      '.frame-next, .one-screen > footer > :last-child',
      '.exam-answers button',
      '.button-primary:not(.frame *)',
      '.puzzle-hint button',
    ]
  }

  // Animations keep real time, and some make a new screen ignore the pointer.
  for (const animation of document.getAnimations())
    if (animation.effect?.getComputedTiming().endTime !== Infinity) animation.finish()
  const text = document.body.innerText
  const controls = listSuggestions()
    .map(selector => findAll(selector).filter(isUsable))
    .find(found => found.length > 0)
  const control = controls?.[Math.floor(draw * controls.length)]
  if (control === undefined) return { text, label: '', outcome: dialog === undefined ? 'wait' : 'covered' }
  const screen = control.closest('.debrief-offer')?.classList[1] ?? control.closest('#app > *')?.classList[0] ?? ''
  const label = `${screen} "${control.innerText.replaceAll(/\s+/g, ' ').slice(0, 60)}"`
  control.scrollIntoView({ block: 'center', behavior: 'instant' })
  const { x, y, width, height } = control.getBoundingClientRect()
  if (!control.contains(document.elementFromPoint(x + width / 2, y + height / 2)))
    return { text, label, outcome: 'covered' }
  const cardBefore = describeCard()
  control.click()
  if (!control.matches('[data-option]')) return { text, label, outcome: 'press' }
  // A local round has accepted or refused the press by the next task. The page's timers may be stopped.
  await new Promise(resolve => {
    const { port1, port2 } = new MessageChannel()
    port1.onmessage = resolve
    port2.postMessage(null)
  })
  return { text, label, outcome: describeCard() === cardBefore ? 'ignored' : 'answer' }
}

/**
 * Follows a page until its activity is finished, or for `stepCount` steps, and adds the presses to `trace`. Throws at a
 * dead end, and once any page has a problem.
 */
export async function follow(
  activity: Activity,
  random: () => number,
  trace: string[],
  stepCount = Infinity,
): Promise<void> {
  const { page } = activity
  // While a round runs, the instructor's main button only pauses it.
  const declined = [viewTexts.bar.pause]
  const seenTexts = new Set<string>()
  let progress = { step: 0, atMs: performance.now() }
  let ignoredCount = 0

  function findDeadEnd(step: number): string | null {
    if (ignoredCount >= IGNORED_PRESSES_MAX) return `the card ignored ${ignoredCount} presses in a row`
    if (step - progress.step >= STALL.steps && performance.now() - progress.atMs >= STALL.realMs)
      return `the page showed nothing new for ${step - progress.step} steps`
    return step >= STEPS_MAX ? `the activity did not end in ${step} steps` : null
  }

  for (let step = 0; step < stepCount && !(await activity.isFinished()); step++) {
    await takeStep(page, trace, async log => {
      const { text, label, outcome } = await page.evaluate(pressSuggested, { draw: random(), declined })
      if (outcome !== 'wait') log(`follow: ${outcome} ${label}`)
      if (outcome === 'covered') await page.keyboard.press('Escape')
      if (outcome === 'ignored') ignoredCount++
      if (outcome === 'answer') ignoredCount = 0
      if (!seenTexts.has(text)) progress = { step, atMs: performance.now() }
      seenTexts.add(text)
      const reason = findDeadEnd(step)
      if (reason !== null) throw new Error(`Dead end at ${page.url()}: ${reason}. It shows:\n${text}`)
      if (step - progress.step >= STALL.steps) await page.waitForTimeout(STALLED_PAUSE_MS)
      await (activity.wait?.() ?? passTime(page, STEP_MS))
    })
  }
}
