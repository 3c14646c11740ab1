// Turns a part of the page into the sentences that a screen reader would find in it.

import { asSentence } from '../model/announcement.ts'
import { texts } from '#text/common'

/** `data-unspoken` marks what a listener does not need at once, and can find by browsing. */
const SKIPPED =
  '[aria-hidden="true"], [hidden], [data-unspoken], [aria-disabled="true"], dialog:not([open]), details:not([open]) > :not(summary)'
/** The elements that are spoken as their name, and not as their contents. */
const NAMED = '[role="img"], svg, input, select, textarea'
const BLOCKS = 'h1, h2, h3, h4, p, li, dt, dd, tr, div, section, header, footer, legend, label, button, a.button'

function textOf(node: Node): string {
  if (!(node instanceof Element))
    return node.nodeType === Node.TEXT_NODE ? (node.textContent ?? '').replaceAll('\n', ' ') : ''
  const { display } = getComputedStyle(node)
  if (node.matches(SKIPPED) || display === 'none') return ''
  const content = node.matches(NAMED)
    ? ` ${node.getAttribute('aria-label') ?? ''} ${node.getAttribute('aria-valuetext') ?? ''} `
    : [...node.childNodes].map(textOf).join('')
  const key = node.getAttribute('aria-keyshortcuts')
  if (key !== null) return `\n${texts.keyedOption({ key, label: content.trim() })}\n`
  if (node.matches(BLOCKS)) return `\n${content}\n`
  return display === 'inline' || display === '' ? content : ` ${content} `
}

/** Returns the text of an element in reading order, with a line for each block and the key before each option. */
export const spokenLinesOf = (element: Element): string[] =>
  textOf(element)
    .split('\n')
    .map(line => line.replaceAll(/\s+/g, ' ').trim())
    .filter(line => /[\p{L}\d]/u.test(line))
    .map(asSentence)
