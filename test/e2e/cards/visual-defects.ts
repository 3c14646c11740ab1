import type { Page } from 'playwright-core'

/**
 * Returns one line per visual defect of the cards on a page: text that overflows its card, picture or packet,
 * overlapping text, and any use of yellow.
 */
export function findVisualDefects(page: Page): Promise<string[]> {
  return page.evaluate(() => {
    const defects: string[] = []
    const isInside = (inner: DOMRect, outer: DOMRect): boolean =>
      inner.left >= outer.left && inner.right <= outer.right && inner.top >= outer.top && inner.bottom <= outer.bottom
    /** Bounding box of the glyphs, without the font's padding above and below. */
    const glyphBounds = (element: Element): DOMRect => {
      const range = document.createRange()
      range.selectNodeContents(element)
      const { x, y, width, height } = (element instanceof SVGElement ? element : range).getBoundingClientRect()
      return new DOMRect(x, y + height * 0.15, width, height * 0.7)
    }
    for (const card of document.querySelectorAll<HTMLElement>('.concept-card')) {
      const report = (problem: string): number => defects.push(`${card.dataset['card']}: ${problem}`)
      const texts = [...card.querySelectorAll('.concept-idea span, .concept-ask, text, tbody :is(th, td)')]
        .filter(element => element.textContent !== '')
        .map(element => ({ element, quoted: `"${element.textContent}"`, bounds: glyphBounds(element) }))
      for (const [index, { element, quoted, bounds }] of texts.entries()) {
        const frame = element.closest('.concept-picture')?.getBoundingClientRect() ?? card.getBoundingClientRect()
        const margin = frame.width / 100
        const allowed = new DOMRect(frame.x + margin, frame.y, frame.width - 2 * margin, frame.height)
        if (!isInside(bounds, allowed)) report(`${quoted} leaves its place`)
        const packetWidth = element.closest('.card-slip')?.querySelector('path')?.getBBox().width ?? Infinity
        if (element instanceof SVGTextElement && element.getComputedTextLength() > packetWidth - 24)
          report(`${quoted} is too wide for its packet`)
        for (const other of texts.slice(index + 1))
          if (
            bounds.left < other.bounds.right &&
            other.bounds.left < bounds.right &&
            bounds.top < other.bounds.bottom &&
            other.bounds.top < bounds.bottom
          )
            report(`${quoted} lies on ${other.quoted}`)
      }
      const probe = document.createElement('i')
      probe.style.color = 'var(--accent)'
      card.append(probe)
      const yellow = getComputedStyle(probe).color
      probe.remove()
      const isYellow = (part: Element): boolean => {
        const { fill, stroke, color, backgroundColor } = getComputedStyle(part)
        return [fill, stroke, color, backgroundColor].includes(yellow)
      }
      if ([...card.querySelectorAll('*')].some(isYellow)) report('has yellow')
    }
    return defects
  })
}
