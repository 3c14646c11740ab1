// Renders an instructor's Markdown. Anyone can open a class or pass on a lesson file, so the source is hostile:
// `marked` treats HTML in it as text, and DOMPurify then keeps only the elements listed here. The result makes no
// request without a click, so no other site learns who attends a class. Import this module on demand.

import { signal } from '@preact/signals'
import DOMPurify from 'dompurify'
import { Marked } from 'marked'
import type { Token, TokenizerAndRendererExtension } from 'marked'
import { useLayoutEffect, useRef } from 'preact/hooks'
import { DISPLAY_FORMULA, FORMULA, parseFormula } from '#shared/lesson/markup/formulas.ts'
import { withoutNotes } from '#shared/lesson/markup/notes.ts'
import { scanMarkup } from '#shared/lesson/markup/syntax.ts'
import { tryOr } from '../../storage/safe-storage.ts'
import type { renderFormula } from './formula.ts'
import './markdown.css'

/** A `var` holds the source of a formula, until the formula replaces it. */
const INLINE_TAGS = 'a br code del em pre strong var'.split(' ')
const BLOCK_TAGS = 'blockquote h3 hr li ol p table tbody td th thead tr ul'.split(' ')
/** Elements may be nested this deep, which allows for five levels of lists. */
const DEPTH_MAX = 14
/** Maximum length of the generated HTML. Short rows of a table are padded, so one slide could make 70,000 cells. */
const HTML_LENGTH_MAX = 20_000
export const WEB_LINK = /^https?:\/\//i

/** Returns an extension of `marked` that makes a token of each match of `pattern`. */
function extension(
  name: string,
  level: 'block' | 'inline',
  pattern: RegExp,
  toHtml: (source: string) => string,
): TokenizerAndRendererExtension {
  const atStart = new RegExp(`^(?:${pattern.source})`)
  const later = level === 'block' ? new RegExp(`\n(?:${pattern.source})`) : pattern
  return {
    name,
    level,
    start: source => later.exec(source)?.index,
    tokenizer(source) {
      const raw = atStart.exec(source)?.[0]
      return raw === undefined ? undefined : { type: name, raw }
    },
    renderer: ({ raw }) => toHtml(raw),
  }
}

const toPlaceholder = (formula: string): string =>
  `<var>${formula.trim().replaceAll('&', '&amp;').replaceAll('<', '&lt;')}</var>`

const parser = new Marked({
  breaks: true,
  tokenizer: { html: () => undefined, tag: () => undefined },
  extensions: [
    // As a block too, because its lines may look like a list or a heading.
    extension('formula', 'block', DISPLAY_FORMULA, toPlaceholder),
    extension('formula', 'inline', FORMULA, toPlaceholder),
    extension('image', 'inline', /<img\b[^<>]*>/, () => ''),
    extension('br', 'inline', /<br ?\/?>/, () => '<br>'),
  ],
  renderer: {
    heading({ tokens }) {
      return `<h3>${this.parser.parseInline(tokens)}</h3>`
    },
    image: () => '',
    checkbox: ({ checked }) => (checked ? '[x] ' : '[ ] '),
  },
})

/** Returns the tokens of a text, nested ones included. */
export function tokensOf(source: string): Token[] {
  const tokens: Token[] = []
  // The parser is recursive, and can exhaust the stack.
  tryOr(() => void parser.walkTokens(parser.lexer(source), token => void tokens.push(token)), undefined)
  return tokens
}

/** Null until a text has needed it. */
export const formulaRenderer = signal<typeof renderFormula | null>(null)

/** Loads `formulaRenderer`. If that fails, formulas stay as they were written. */
export const loadFormulaRenderer = (): Promise<void> =>
  import('./formula.ts').then(loaded => void (formulaRenderer.value = loaded.renderFormula), console.error)

/** Makes no block but code, so that an option such as "> 3" or "1." is neither a quote nor a list. */
const toInlineHtml = (text: string): string =>
  scanMarkup(text)
    .map(({ kind, source }) =>
      kind === 'code' ? parser.parse(source, { async: false }) : parser.parseInline(source.trim(), { async: false }),
    )
    .join('')

/** Returns the sanitised elements, or null if they are too many or nested too deeply. */
function toElements(source: string, isInline: boolean): DocumentFragment | null {
  const html = tryOr(() => (isInline ? toInlineHtml(source) : parser.parse(source, { async: false })), null)
  if (html === null || html.length > HTML_LENGTH_MAX) return null
  const fragment = DOMPurify.sanitize(html, {
    ALLOWED_TAGS: isInline ? INLINE_TAGS : [...INLINE_TAGS, ...BLOCK_TAGS],
    ALLOWED_ATTR: ['href', 'start', 'align'],
    ADD_URI_SAFE_ATTR: ['start', 'align'],
    ALLOWED_URI_REGEXP: WEB_LINK,
    ALLOW_ARIA_ATTR: false,
    ALLOW_DATA_ATTR: false,
    RETURN_DOM_FRAGMENT: true,
  })
  return fragment === null || fragment.querySelector(`${'* > '.repeat(DEPTH_MAX)}*`) !== null ? null : fragment
}

function renderInto(container: HTMLElement, source: string, isInline: boolean): void {
  container.replaceChildren(toElements(source, isInline) ?? source)
  const isInButton = container.closest('button') !== null
  for (const link of container.querySelectorAll('a')) {
    const isUsable = link.getAttribute('href') && !isInButton
    // A new tab, so that this one keeps the student's seat.
    if (isUsable) Object.assign(link, { target: '_blank', rel: 'noopener noreferrer' })
    else link.replaceWith(...link.childNodes)
  }
  for (const code of container.querySelectorAll('pre')) {
    const lines = code.textContent.replaceAll('\t', '    ').split('\n')
    code.style.setProperty('--columns', String(Math.max(1, ...lines.map(line => line.length))))
    // Wide code scrolls, also by keyboard.
    code.tabIndex = 0
  }
  for (const placeholder of container.querySelectorAll('var')) {
    const render = formulaRenderer.peek()
    if (render === null) void loadFormulaRenderer()
    const written = placeholder.textContent
    const formula = render?.(written)
    // A button's name does not include MathML.
    if (isInButton) formula?.querySelector('math')?.setAttribute('aria-label', parseFormula(written).tex)
    placeholder.replaceWith(formula ?? written)
  }
}

function useRendered<E extends HTMLElement>(source: string, isInline: boolean) {
  const container = useRef<E>(null)
  useLayoutEffect(() => {
    if (container.current !== null) renderInto(container.current, source, isInline)
  }, [source, formulaRenderer.value])
  return container
}

/** Renders all of `source`, with paragraphs, lists and tables. */
export function Markdown({ source }: { source: string }) {
  return <div class="markdown" ref={useRendered<HTMLDivElement>(source, false)} dir="auto" />
}

/** Renders a short text without its notes, for a heading, a button or a sentence. */
export function InlineMarkdown({ source }: { source: string }) {
  return <span class="markdown" ref={useRendered<HTMLSpanElement>(withoutNotes(source), true)} dir="auto" />
}
