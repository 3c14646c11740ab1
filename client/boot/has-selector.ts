/**
 * Emulates `:has()` for Firefox 115. The build duplicates each such rule with an attribute selector, and this module
 * keeps the attributes up to date. It walks up from the few matching elements. The css-has-pseudo package tests every
 * element against every rule on each change, which is too slow for old laptops.
 */

const ATTRIBUTE = 'data-has'
const HAS_PATTERN = /:has\(((?:[^()]|\([^()]*\))*)\)/g
const ATTRIBUTE_PATTERN = /\[data-has~="?([^"\]]+)/g

/**
 * Replaces each `:has()` in a selector with an attribute selector. Throws unless the argument is a descendant, a list
 * of descendants or one child, the only forms that `emulateHas` supports.
 */
export const replaceHasSelectors = (selector: string): string =>
  selector.replace(HAS_PATTERN, (_all, inner: string) => {
    if (!/^(?:> ?[^\s>+~,]+|[^\s>+~,]+(?:, ?[^\s>+~,]+)*)$/.test(inner))
      throw new Error(`:has(${inner}) does not work in Firefox 115. Expected :has(.a), :has(.a, .b) or :has(> .a).`)
    return `[${ATTRIBUTE}~="${encodeURIComponent(inner)}"]`
  })

/** Returns the encoded `:has()` arguments that the page's own style sheets use. */
function findEmulatedSelectors(): Set<string> {
  const ruleTexts = [...document.styleSheets]
    .filter(({ href }) => href === null || href.startsWith(location.origin))
    .flatMap(sheet => [...sheet.cssRules].map(rule => rule.cssText))
  return new Set([...ruleTexts.join().matchAll(ATTRIBUTE_PATTERN)].map(match => match[1] ?? ''))
}

function updateAttributes(names: ReadonlySet<string>): void {
  const namesByElement = new Map(
    [...document.querySelectorAll(`[${ATTRIBUTE}]`)].map(element => [element, new Set<string>()]),
  )
  for (const name of names) {
    const inner = decodeURIComponent(name)
    const isChild = inner.startsWith('>')
    for (const matched of document.querySelectorAll(isChild ? inner.slice(1) : inner))
      for (let ancestor = matched.parentElement; ancestor !== null; ancestor = isChild ? null : ancestor.parentElement)
        namesByElement.set(ancestor, (namesByElement.get(ancestor) ?? new Set<string>()).add(name))
  }
  for (const [element, has] of namesByElement) {
    const value = [...has].join(' ')
    if (element.getAttribute(ATTRIBUTE) !== value) element.setAttribute(ATTRIBUTE, value)
  }
}

/**
 * Starts emulating `:has()` by keeping the `data-has` attributes up to date, including for style sheets that load
 * later.
 */
export function emulateHas(): void {
  let names = findEmulatedSelectors()
  updateAttributes(names)
  document.head.addEventListener('load', () => updateAttributes((names = findEmulatedSelectors())), true)
  new MutationObserver(() => updateAttributes(names)).observe(document.body, {
    subtree: true,
    childList: true,
    attributeFilter: ['class', 'aria-current'],
  })
}
