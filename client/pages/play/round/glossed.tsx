import type { ComponentChildren } from 'preact'
import { Fragment } from 'preact'
import { useLayoutEffect, useRef, useState } from 'preact/hooks'

export type Glossary = { readonly [term: string]: string }
interface Part {
  text: string
  term: string | null
  meaning: string | null
}

/**
 * What finds the terms of a glossary. Screens are drawn four times a second, and a mission's glossary stays the same.
 */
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
 * Parts of a text; a term of the glossary carries its meaning. Longer terms win over those that they contain, and a
 * plural is the same term.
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

/** A text whose terms explain themselves when pointed at or touched. */
export function Glossed({ text, glossary }: { text: string; glossary: Glossary }) {
  return (
    <>
      {glossedParts(text, glossary).map(({ text: said, term, meaning }, index) => (
        <Fragment key={index}>
          {meaning === null ? (
            said
          ) : (
            <span class="term" data-term={term} data-meaning={meaning}>
              {said}
            </span>
          )}
        </Fragment>
      ))}
    </>
  )
}

/**
 * A place that explains all of its terms at once when the keyboard comes to it: one stop, however many there are, and
 * none where there are none.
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

/** What is explained now: terms with their meanings, and beside what. */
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

/** The widest that an explanation may be, and how far it keeps from the window's edge, in px. */
const widthMax = 340
const edge = 8

/** What the keyboard asked for stays until it goes on, whatever moves below a mouse that stands still. */
const unlessFocused = (now: Explaining | null): Explaining | null => (now?.of === document.activeElement ? now : null)

/** Explains the terms of a page, one place at a time; Escape puts it away. It lies over everything, sheets included. */
export function Meanings() {
  const [shown, setShown] = useState<Explaining | null>(null)
  const box = useRef<HTMLDivElement>(null)
  // Before a term can be touched, not a frame later.
  useLayoutEffect(() => {
    const stops = new AbortController()
    const listen = { signal: stops.signal, capture: true }
    document.addEventListener(
      'pointerover',
      ({ target, pointerType }) => {
        if (!(target instanceof Element) || box.current?.contains(target) === true) return
        const term = target.closest('[data-meaning]')
        // A finger on a card that is a button takes the card.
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
  // In the top layer, where the browser has one for it; else where it stands.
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
