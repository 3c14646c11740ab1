import type { ComponentChildren } from 'preact'
import { Fragment } from 'preact'
import { useLayoutEffect, useRef, useState } from 'preact/hooks'

export type Glossary = { readonly [term: string]: string }
interface Part {
  text: string
  term: string | null
  meaning: string | null
}

/** Compiled pattern for each glossary. Screens render four times a second, and a mission's glossary never changes. */
const finders = new WeakMap<Glossary, RegExp>()
function finderOf(glossary: Glossary): RegExp | null {
  const terms = Object.keys(glossary)
    .sort((a, b) => b.length - a.length)
    .map(term => term.replace(/[.*+?^${}()|[\]\\]/g, '\\$&'))
  if (terms.length === 0) return null
  const finder =
    finders.get(glossary) ?? new RegExp(`(?<![\\p{L}\\d])((?:${terms.join('|')})(?:e?s)?)(?![\\p{L}\\d])`, 'giu')
  finders.set(glossary, finder)
  return finder
}

/**
 * Splits a text into plain segments and glossary terms with their meanings. Prefers the longest term and also matches
 * plurals.
 */
export function glossedParts(text: string, glossary: Glossary): Part[] {
  const finder = finderOf(glossary)
  if (finder === null) return [{ text, term: null, meaning: null }]
  return text
    .split(finder)
    .filter(part => part !== '')
    .map(part => {
      const lower = part.toLowerCase()
      const term =
        Object.keys(glossary).find(each => ['', 's', 'es'].some(end => lower === each.toLowerCase() + end)) ?? null
      return { text: part, term, meaning: term === null ? null : (glossary[term] ?? null) }
    })
}

/** Renders text whose glossary terms show a tooltip on hover or touch. */
export function Glossed({ text, glossary }: { text: string; glossary: Glossary }) {
  return (
    <>
      {glossedParts(text, glossary).map(({ text: segmentText, term, meaning }, index) => (
        <Fragment key={index}>
          {meaning === null ? (
            segmentText
          ) : (
            <span class="term" data-term={term} data-meaning={meaning}>
              {segmentText}
            </span>
          )}
        </Fragment>
      ))}
    </>
  )
}

/**
 * A region that shows the meanings of all its terms when it receives keyboard focus. It is a single tab stop, or none
 * if it contains no terms.
 */
export function Explained({ label, children }: { label: string; children: ComponentChildren }) {
  const place = useRef<HTMLDivElement>(null)
  const [some, setSome] = useState(false)
  useLayoutEffect(() => {
    setSome(place.current?.querySelector('[data-meaning]') !== null)
  })
  return (
    <div ref={place} class="explained" role="group" aria-label={label} tabIndex={some ? 0 : undefined}>
      {children}
    </div>
  )
}

/** The terms in a tooltip, and the element it is anchored to. */
interface Explaining {
  of: Element
  terms: readonly (readonly [term: string, meaning: string])[]
}

function explaining(of: Element, places: Iterable<Element>): Explaining | null {
  const terms = new Map<string, string>()
  for (const place of places)
    if (place instanceof HTMLElement && place.getClientRects().length > 0)
      terms.set(place.dataset['term'] ?? '', place.dataset['meaning'] ?? '')
  return terms.size === 0 ? null : { of, terms: [...terms] }
}

/** The tooltip's maximum width and its margin from the window's edge, in px. */
const widthMax = 340
const edge = 8

/**
 * Closes the tooltip unless its anchor has keyboard focus, so that content moving under a stationary pointer does not
 * dismiss it.
 */
const unlessFocused = (now: Explaining | null): Explaining | null => (now?.of === document.activeElement ? now : null)

/** The page's single glossary tooltip. It appears above everything, including dialogs, and Escape closes it. */
export function Meanings() {
  const [shown, setShown] = useState<Explaining | null>(null)
  const box = useRef<HTMLDivElement>(null)
  // A layout effect, so that the listeners exist before a term can be touched.
  useLayoutEffect(() => {
    const stops = new AbortController()
    const listen = { signal: stops.signal, capture: true }
    document.addEventListener(
      'pointerover',
      ({ target, pointerType }) => {
        if (!(target instanceof Element) || box.current?.contains(target) === true) return
        const term = target.closest('[data-meaning]')
        // On touch, tapping a term inside a button activates the button instead.
        if (term === null || (pointerType === 'touch' && term.closest('button') !== null)) setShown(unlessFocused)
        else setShown(explaining(term, [term]))
      },
      listen,
    )
    document.addEventListener(
      'focusin',
      ({ target }) => {
        if (target instanceof Element && target.matches('.explained:focus-visible'))
          setShown(explaining(target, target.querySelectorAll('[data-meaning]')))
      },
      listen,
    )
    document.addEventListener('focusout', ({ target }) => setShown(now => (now?.of === target ? null : now)), listen)
    document.addEventListener('scroll', () => setShown(unlessFocused), listen)
    document.addEventListener(
      'keydown',
      ({ key }) => {
        if (key === 'Escape') setShown(null)
      },
      listen,
    )
    return () => stops.abort()
  }, [])
  // Use the top layer if the browser supports popovers; otherwise render in place.
  useLayoutEffect(() => {
    box.current?.showPopover?.()
  }, [shown !== null])
  if (shown === null) return null
  const { left, top, bottom } = shown.of.getBoundingClientRect()
  const above = top > innerHeight - bottom
  return (
    <div
      ref={box}
      class="meanings"
      popover="manual"
      role="status"
      style={{
        maxWidth: `${widthMax}px`,
        left: `${Math.max(edge, Math.min(left, innerWidth - widthMax - edge))}px`,
        [above ? 'bottom' : 'top']: `${above ? innerHeight - top : bottom}px`,
      }}
    >
      {shown.terms.map(([term, meaning]) => (
        <p key={term}>
          <b>{term}</b> {meaning}
        </p>
      ))}
    </div>
  )
}
