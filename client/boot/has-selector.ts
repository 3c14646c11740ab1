/**
 * `:has()` for Firefox 115. The build gives each rule a twin that asks for an attribute instead, and this keeps those
 * attributes true. It climbs up from the few elements that match: css-has-pseudo asks every element about every rule
 * at every change, which the laptops that need it cannot afford.
 */

const MARK = 'data-has'
const HAS = /:has\(((?:[^()]|\([^()]*\))*)\)/g
const MARKED = /\[data-has~="?([^"\]]+)/g

/**
 * A selector with attributes in place of `:has()`. Throws for what `emulateHas` cannot follow: it knows descendants, a
 * list of them, and one child.
 */
export const withoutHas = (selector: string): string =>
  selector.replace(HAS, (_all, inner: string) => {
    if (!/^(?:> ?[^\s>+~,]+|[^\s>+~,]+(?:, ?[^\s>+~,]+)*)$/.test(inner))
      throw new Error(`:has(${inner}) does not work in Firefox 115. Expected :has(.a), :has(.a, .b) or :has(> .a).`)
    return `[${MARK}~="${encodeURIComponent(inner)}"]`
  })

/** What the page's own styles ask for, as it stands in their attributes. */
function asked(): Set<string> {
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

/** Keeps the attributes true from now on, also for styles that are loaded later. */
export function emulateHas(): void {
  let names = asked()
  mark(names)
  document.head.addEventListener('load', () => mark((names = asked())), true)
  new MutationObserver(() => mark(names)).observe(document.body, {
    subtree: true,
    childList: true,
    attributeFilter: ['class', 'aria-current'],
  })
}
