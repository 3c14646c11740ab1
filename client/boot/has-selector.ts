/**
 * Emulates `:has()` for Firefox 115. The build duplicates each such rule with an attribute selector, and this module
 * keeps the attributes up to date. It walks up from the few matching elements. The css-has-pseudo package tests every
 * element against every rule on each change, which is too slow for old laptops.
 */

const MARK = 'data-has'
const HAS = /:has\(((?:[^()]|\([^()]*\))*)\)/g
const MARKED = /\[data-has~="?([^"\]]+)/g

/**
 * Replaces each `:has()` in a selector with an attribute selector. Throws unless the argument is a descendant, a list
 * of descendants or one child, the only forms that `emulateHas` supports.
 */
export const withoutHas = (selector: string): string =>
  selector.replace(HAS, (_all, inner: string) => {
    if (!/^(?:> ?[^\s>+~,]+|[^\s>+~,]+(?:, ?[^\s>+~,]+)*)$/.test(inner))
      throw new Error(`:has(${inner}) does not work in Firefox 115. Expected :has(.a), :has(.a, .b) or :has(> .a).`)
    return `[${MARK}~="${encodeURIComponent(inner)}"]`
  })

/** Returns the encoded `:has()` arguments that the page's own style sheets use. */
function findEmulatedSelectors(): Set<string> {
  const twins = [...document.styleSheets]
    .filter(({ href }) => href === null || href.startsWith(location.origin))
    .flatMap(sheet => [...sheet.cssRules].map(rule => rule.cssText))
  return new Set([...twins.join().matchAll(MARKED)].map(found => found[1] ?? ''))
}

function mark(names: ReadonlySet<string>): void {
  const marks = new Map([...document.querySelectorAll(`[${MARK}]`)].map(element => [element, new Set<string>()]))
  for (const name of names) {
    const inner = decodeURIComponent(name)
    const isChild = inner.startsWith('>')
    for (const found of document.querySelectorAll(isChild ? inner.slice(1) : inner))
      for (let up = found.parentElement; up !== null; up = isChild ? null : up.parentElement)
        marks.set(up, (marks.get(up) ?? new Set<string>()).add(name))
  }
  for (const [element, has] of marks) {
    const value = [...has].join(' ')
    if (element.getAttribute(MARK) !== value) element.setAttribute(MARK, value)
  }
}

/** Starts keeping the attributes up to date, including for style sheets that load later. */
export function emulateHas(): void {
  let names = findEmulatedSelectors()
  mark(names)
  document.head.addEventListener('load', () => mark((names = findEmulatedSelectors())), true)
  new MutationObserver(() => mark(names)).observe(document.body, {
    subtree: true,
    childList: true,
    attributeFilter: ['class', 'aria-current'],
  })
}
