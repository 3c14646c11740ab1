// Renders an instructor's Markdown. Anyone can open a class or pass on a lesson file, so the source is hostile:
// `marked` treats HTML in it as text, and DOMPurify then keeps only the elements listed here. The result makes no
// request without a click, so no other site learns who attends a class. Import this module on demand.

import DOMPurify from 'dompurify'
import { Marked } from 'marked'
import { useLayoutEffect, useRef } from 'preact/hooks'
import './markdown.css'

const ALLOWED_TAGS = 'a blockquote br code del em h3 hr li ol p pre strong table tbody td th thead tr ul'.split(' ')
/** Elements may be nested this deep, which allows for five levels of lists. */
const DEPTH_MAX = 14
/** Maximum length of the generated HTML. Short rows of a table are padded, so one slide could make 70,000 cells. */
const HTML_LENGTH_MAX = 20_000

const parser = new Marked({
  breaks: true,
  tokenizer: { html: () => undefined, tag: () => undefined },
  renderer: {
    heading({ tokens }) {
      return `<h3>${this.parser.parseInline(tokens)}</h3>`
    },
    image({ tokens }) {
      return this.parser.parseInline(tokens)
    },
    checkbox: ({ checked }) => (checked ? '[x] ' : '[ ] '),
  },
})

/** Returns the sanitised elements, or the source as plain text if they are too many or nested too deeply. */
function renderMarkdown(source: string): DocumentFragment | string {
  let html: string
  try {
    html = parser.parse(source, { async: false })
  } catch {
    // The parser is recursive, and can exhaust the stack.
    return source
  }
  if (html.length > HTML_LENGTH_MAX) return source
  const fragment = DOMPurify.sanitize(html, {
    ALLOWED_TAGS,
    ALLOWED_ATTR: ['href', 'start', 'align'],
    ADD_URI_SAFE_ATTR: ['start', 'align'],
    ALLOWED_URI_REGEXP: /^https?:\/\//i,
    ALLOW_ARIA_ATTR: false,
    ALLOW_DATA_ATTR: false,
    RETURN_DOM_FRAGMENT: true,
  })
  if (fragment === null || fragment.querySelector(`${'* > '.repeat(DEPTH_MAX)}*`) !== null) return source
  for (const link of fragment.querySelectorAll('a')) {
    // A new tab, so that this one keeps the student's seat.
    if (link.getAttribute('href')) Object.assign(link, { target: '_blank', rel: 'noopener noreferrer' })
    else link.replaceWith(...link.childNodes)
  }
  return fragment
}

export function Markdown({ source }: { source: string }) {
  const container = useRef<HTMLDivElement>(null)
  useLayoutEffect(() => container.current?.replaceChildren(renderMarkdown(source)), [source])
  return <div class="markdown" ref={container} dir="auto" />
}
