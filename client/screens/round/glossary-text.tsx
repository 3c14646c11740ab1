import type { ComponentChildren } from 'preact'
import { useLayoutEffect, useRef, useState } from 'preact/hooks'
import { texts } from '#text/common'
import { readKey } from '../../model/read-key.ts'

export type Glossary = { readonly [term: string]: string }
interface TextSegment {
  text: string
  term: string | null
  meaning: string | null
}

const SUFFIXES = ['', ...texts.pluralSuffixes.split(',').map(suffix => suffix.trim())]

/** Returns a pattern that matches any of the words, and prefers the longest. */
function anyOf(words: readonly string[]): string {
  const escaped = words.toSorted((a, b) => b.length - a.length).map(word => word.replace(/[.*+?^${}()|[\]\\]/g, '\\$&'))
  return `(?:${escaped.join('|')})`
}

/** Compiled pattern for each glossary. Screens render four times a second, and a mission's glossary never changes. */
const patternCache = new WeakMap<Glossary, RegExp>()
function termPattern(glossary: Glossary): RegExp | null {
  const terms = Object.keys(glossary)
  if (terms.length === 0) return null
  const pattern =
    patternCache.get(glossary) ??
    new RegExp(`(?<![\\p{L}\\d])(${anyOf(terms)}${anyOf(SUFFIXES)})(?![\\p{L}\\d])`, 'giu')
  patternCache.set(glossary, pattern)
  return pattern
}

/**
 * Splits a text into plain segments and glossary terms with their meanings. Prefers the longest term and also matches
 * plurals.
 */
export function splitByTerms(text: string, glossary: Glossary): TextSegment[] {
  const pattern = termPattern(glossary)
  if (pattern === null) return [{ text, term: null, meaning: null }]
  return text
    .split(pattern)
    .filter(part => part !== '')
    .map(part => {
      const lower = part.toLowerCase()
      const term =
        Object.keys(glossary).find(candidate => SUFFIXES.some(suffix => lower === candidate.toLowerCase() + suffix)) ??
        null
      return { text: part, term, meaning: term === null ? null : (glossary[term] ?? null) }
    })
}

/** Renders text whose glossary terms show a tooltip on hover or touch. */
export function GlossaryText({ text, glossary }: { text: string; glossary: Glossary }) {
  return splitByTerms(text, glossary).map(({ text: segmentText, term, meaning }) =>
    meaning === null ? (
      segmentText
    ) : (
      <span class="glossary-term" data-term={term} data-meaning={meaning}>
        {segmentText}
      </span>
    ),
  )
}

/**
 * A region that shows the meanings of all its terms when it receives keyboard focus. It is a single tab stop, or none
 * if it contains no terms.
 */
export function GlossaryRegion({ label, children }: { label: string; children: ComponentChildren }) {
  const element = useRef<HTMLDivElement>(null)
  const [hasTerms, setHasTerms] = useState(false)
  useLayoutEffect(() => {
    setHasTerms(element.current?.querySelector('[data-meaning]') !== null)
  })
  return (
    <div ref={element} class="explained" role="group" aria-label={label} tabIndex={hasTerms ? 0 : undefined}>
      {children}
    </div>
  )
}

/** The terms in a tooltip, and the element it is anchored to. */
interface Tooltip {
  anchor: Element
  terms: readonly (readonly [term: string, meaning: string])[]
}

function createTooltip(anchor: Element, elements: Iterable<Element>): Tooltip | null {
  const terms = new Map<string, string>()
  for (const element of elements)
    if (element instanceof HTMLElement && element.getClientRects().length > 0)
      terms.set(element.dataset['term'] ?? '', element.dataset['meaning'] ?? '')
  return terms.size === 0 ? null : { anchor, terms: [...terms] }
}

/** The tooltip's maximum width and its margin from the window's edge, in px. */
const widthMax = 340
const edgeMargin = 8

/**
 * Closes the tooltip unless its anchor has keyboard focus, so that content moving under a stationary pointer does not
 * dismiss it.
 */
const unlessFocused = (current: Tooltip | null): Tooltip | null =>
  current?.anchor === document.activeElement ? current : null

/** The page's single glossary tooltip. It appears above everything, including dialogs, and Escape closes it. */
export function GlossaryTooltip() {
  const [tooltip, setTooltip] = useState<Tooltip | null>(null)
  const box = useRef<HTMLDivElement>(null)
  // A layout effect, so that the listeners exist before a term can be touched.
  useLayoutEffect(() => {
    const controller = new AbortController()
    const listen = <Type extends keyof DocumentEventMap>(
      type: Type,
      listener: (event: DocumentEventMap[Type]) => void,
    ) => document.addEventListener(type, listener, { signal: controller.signal, capture: true })
    listen('pointerover', ({ target, pointerType }) => {
      if (!(target instanceof Element) || box.current?.contains(target) === true) return
      const term = target.closest('[data-meaning]')
      // On touch, tapping a term inside a button activates the button instead.
      if (term === null || (pointerType === 'touch' && term.closest('button') !== null)) setTooltip(unlessFocused)
      else setTooltip(createTooltip(term, [term]))
    })
    listen('focusin', ({ target }) => {
      if (target instanceof Element && target.matches('.explained:focus-visible'))
        setTooltip(createTooltip(target, target.querySelectorAll('[data-meaning]')))
    })
    listen('focusout', ({ target }) => setTooltip(current => (current?.anchor === target ? null : current)))
    listen('scroll', () => setTooltip(unlessFocused))
    listen('keydown', event => {
      if (readKey(event) === 'Escape') setTooltip(null)
    })
    return () => controller.abort()
  }, [])
  // Use the top layer if the browser supports popovers; otherwise render in place.
  useLayoutEffect(() => {
    box.current?.showPopover?.()
  }, [tooltip !== null])
  if (tooltip === null) return null
  const { left, top, bottom } = tooltip.anchor.getBoundingClientRect()
  const isAbove = top > innerHeight - bottom
  return (
    <div
      ref={box}
      class="meanings"
      popover="manual"
      role="status"
      style={{
        maxWidth: `${widthMax}px`,
        left: `${Math.max(edgeMargin, Math.min(left, innerWidth - widthMax - edgeMargin))}px`,
        [isAbove ? 'bottom' : 'top']: `${isAbove ? innerHeight - top : bottom}px`,
      }}
    >
      {tooltip.terms.map(([term, meaning]) => (
        <p key={term}>
          <b>{term}</b> {meaning}
        </p>
      ))}
    </div>
  )
}
