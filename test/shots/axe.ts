import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import type { Page } from 'playwright-core'

const source = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8')
const TAGS = ['wcag2a', 'wcag2aa', 'wcag21a', 'wcag21aa', 'wcag22aa']

interface AxeViolation {
  id: string
  help: string
  nodes: { target: unknown[]; any: { message: string }[] }[]
}

/**
 * Runs axe-core against WCAG 2.2 A and AA, and returns one line per offending element. It checks what the selector
 * `scope` matches, or the whole page if that is nothing.
 */
export async function findAxeViolations(page: Page, scope = ':root'): Promise<string[]> {
  if (!(await page.evaluate(() => 'axe' in window))) await page.evaluate(source)
  const results = await page.evaluate(
    async ([tags, selector]) => {
      const { axe } = window as unknown as {
        axe: { run(context: string, options: object): Promise<{ violations: AxeViolation[] }> }
      }
      const { violations } = await axe.run(document.querySelector(selector) ? selector : ':root', {
        runOnly: { type: 'tag', values: tags },
        // Only experimental rules and those for audio need the preloaded files.
        preload: false,
        resultTypes: ['violations'],
      })
      return violations.map(({ id, help, nodes }) => ({
        id,
        help,
        nodes: nodes.map(({ target, any }) => ({ target, any: any.map(({ message }) => ({ message })) })),
      }))
    },
    [TAGS, scope] as const,
  )
  return results.flatMap(({ id, help, nodes }) =>
    nodes.map(({ target, any }) => `${id} at ${target.join(' ')}: ${any[0]?.message ?? help}`),
  )
}

/** Names the animations that never end, or that run for longer than a moment. */
export const findLongAnimations = (page: Page): Promise<string[]> =>
  page.evaluate(() =>
    document.getAnimations().flatMap(animation => {
      const { iterations, duration } = animation.effect?.getComputedTiming() ?? {}
      return iterations === Infinity || (animation.playState === 'running' && Number(duration) > 100)
        ? [animation instanceof CSSAnimation ? animation.animationName : 'a transition']
        : []
    }),
  )
