import type { Page } from 'playwright-core'

/**
 * Returns one line per layout problem at the page's current size. With `forbidScroll`, vertical scrolling counts as a
 * problem.
 */
export function misfits(page: Page, fits: boolean): Promise<string[]> {
  return page.evaluate(mustFit => {
    const found: string[] = []
    const { clientWidth, clientHeight, scrollHeight } = document.documentElement
    const nameOf = (element: Element): string =>
      `${element.tagName.toLowerCase()}.${[...element.classList].join('.')} "${(element.textContent ?? '').trim().slice(0, 30)}"`
    const shown = (element: Element): boolean =>
      element.checkVisibility({ checkOpacity: true, checkVisibilityCSS: true }) &&
      element.closest('.sr-only, [aria-hidden="true"], [inert]') === null
    /** Whether the point is merely scrolled out of view within a scrollable ancestor. */
    const scrolledOut = (element: Element, x: number, y: number): boolean => {
      for (let up = element.parentElement; up !== null; up = up.parentElement) {
        const { overflowY } = getComputedStyle(up)
        const { top, bottom, left, right } = up.getBoundingClientRect()
        if ((overflowY === 'auto' || overflowY === 'scroll') && (y < top || y > bottom || x < left || x > right))
          return true
      }
      return false
    }
    /**
     * Returns the element at an offset from the centre of `element`. Returns null if that is `element` itself or the
     * point is out of view.
     */
    const hitBeside = (element: Element, byX: number, byY: number): Element | null => {
      const { left, right, top, bottom } = element.getBoundingClientRect()
      const x = (left + right) / 2 + byX
      const y = (top + bottom) / 2 + byY
      const hit =
        x < 0 || x >= clientWidth || y < 0 || y >= clientHeight || scrolledOut(element, x, y)
          ? null
          : document.elementFromPoint(x, y)
      return hit === null || element.contains(hit) ? null : hit
    }
    /** Whether a button's hit area is under 44 px high although no other control occupies that space. */
    const reachesLess = (element: Element): boolean =>
      [-21, 21].some(
        by =>
          hitBeside(element, 0, by)?.closest('button, a, input, select, textarea, label, summary, [tabindex]') === null,
      )
    const isSmall = (element: Element, { width, height }: DOMRect): boolean =>
      (height < 23.5 && [-11, 11].some(by => hitBeside(element, 0, by) !== null)) ||
      (width < 23.5 && [-11, 11].some(by => hitBeside(element, by, 0) !== null))
    if (mustFit && scrollHeight > clientHeight + 1) found.push(`scrolls: ${scrollHeight} px high`)
    const modal = document.querySelector('dialog[open], .node-menu')
    for (const element of (modal ?? document).querySelectorAll('*')) {
      if (!shown(element)) continue
      const box = element.getBoundingClientRect()
      const style = getComputedStyle(element)
      if (
        box.width > 0 &&
        (box.right > clientWidth + 1 || box.left < -1) &&
        element.closest('.stage, .wall-sea, .art, .term-scroll > *') === null
      )
        found.push(`sticks out: ${nameOf(element)}`)
      const hides =
        style.clipPath === 'none' &&
        style.overflowX === 'hidden' &&
        style.textOverflow !== 'ellipsis' &&
        element.children.length === 0
      if (hides && element.scrollWidth > element.clientWidth + 1) found.push(`cut off: ${nameOf(element)}`)
      if (element.matches('button, a.button') && box.width > 0 && isSmall(element, box))
        found.push(`small: ${nameOf(element)} ${Math.round(box.width)}x${Math.round(box.height)}`)
      // A paused node's screen is scaled down by design.
      if (
        element.matches(':is(.key, .button-primary, .button-halt):not(.is-asleep .round *)') &&
        box.width > 0 &&
        box.height < 43.5
      )
        found.push(`action below 44 px: ${nameOf(element)} ${Math.round(box.height)}`)
      if (
        element.matches('.button, .segmented button, .node-chips button, .session-strip button') &&
        box.width > 0 &&
        reachesLess(element)
      )
        found.push(`reaches less than 44 px: ${nameOf(element)}`)
      if (
        element.matches('button:not(.code-row *), a[href], select, input:not([type=file], .code-field)') &&
        box.width > 0
      ) {
        const x = (box.left + box.right) / 2
        const y = (box.top + box.bottom) / 2
        const top = document.elementFromPoint(x, y)
        const inside = y > 0 && y < document.documentElement.clientHeight
        if (
          inside &&
          !scrolledOut(element, x, y) &&
          (top === null || !(element.contains(top) || top.contains(element)))
        )
          found.push(`covered: ${nameOf(element)} by ${top === null ? 'nothing' : nameOf(top)}`)
      }
    }
    return [...new Set(found)]
  }, fits)
}
