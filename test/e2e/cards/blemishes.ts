import type { Page } from 'playwright-core'

/**
 * Returns one line per visual defect of the cards on a page: text that overflows its card, picture or packet,
 * overlapping text, and any use of yellow.
 */
export function blemishes(page: Page): Promise<string[]> {
  return page.evaluate(() => {
    const found: string[] = []
    const isIn = (inner: DOMRect, outer: DOMRect): boolean =>
      inner.left >= outer.left && inner.right <= outer.right && inner.top >= outer.top && inner.bottom <= outer.bottom
    /** Bounding box of the glyphs, without the font's padding above and below. */
    const inkOf = (element: Element): DOMRect => {
      const range = document.createRange()
      range.selectNodeContents(element)
      const { x, y, width, height } = (element instanceof SVGElement ? element : range).getBoundingClientRect()
      return new DOMRect(x, y + height * 0.15, width, height * 0.7)
    }
    for (const card of document.querySelectorAll<HTMLElement>('.concept-card')) {
      const report = (what: string): number => found.push(`${card.dataset['card']}: ${what}`)
      const all = [...card.querySelectorAll('.concept-idea span, .concept-ask, text, tbody :is(th, td)')]
        .filter(element => element.textContent !== '')
        .map(element => ({ element, quoted: `"${element.textContent}"`, ink: inkOf(element) }))
      for (const [index, { element, quoted, ink }] of all.entries()) {
        const frame = element.closest('.concept-picture')?.getBoundingClientRect() ?? card.getBoundingClientRect()
        const margin = frame.width / 100
        const room = new DOMRect(frame.x + margin, frame.y, frame.width - 2 * margin, frame.height)
        if (!isIn(ink, room)) report(`${quoted} leaves its place`)
        const slipWidth = element.closest('.card-slip')?.querySelector('path')?.getBBox().width ?? Infinity
        if (element instanceof SVGTextElement && element.getComputedTextLength() > slipWidth - 24)
          report(`${quoted} is too wide for its packet`)
        for (const other of all.slice(index + 1))
          if (
            ink.left < other.ink.right &&
            other.ink.left < ink.right &&
            ink.top < other.ink.bottom &&
            other.ink.top < ink.bottom
          )
            report(`${quoted} lies on ${other.quoted}`)
      }
      const lamp = document.createElement('i')
      lamp.style.color = 'var(--lamp)'
      card.append(lamp)
      const yellow = getComputedStyle(lamp).color
      lamp.remove()
      const isYellow = (part: Element): boolean => {
        const { fill, stroke, color, backgroundColor } = getComputedStyle(part)
        return [fill, stroke, color, backgroundColor].includes(yellow)
      }
      if ([...card.querySelectorAll('*')].some(isYellow)) report('has yellow')
    }
    return found
  })
}
