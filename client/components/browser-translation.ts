import { options } from 'preact'
import type { VNode } from 'preact'

/**
 * Block elements that hold sentences. Browser translators copy and reorder inline content but leave blocks in place.
 */
const PROSE_TAGS = new Set(['p', 'h1', 'h2', 'h3', 'h4', 'li', 'dt', 'dd', 'blockquote', 'figcaption'])

interface Props {
  children?: unknown
  class?: string
  translate?: boolean
  textContent?: string
}

/**
 * Makes a text-only block translatable. Setting `textContent` discards any nodes that the translator inserted earlier.
 */
function allowTranslation({ type, props }: VNode<Props>): void {
  if (typeof type !== 'string' || !PROSE_TAGS.has(type)) return
  // Do not translate monospaced text, such as class codes and URLs.
  if (props.translate !== undefined || props.class?.includes('mono') === true) return
  const parts = [props.children].flat()
  if (!parts.every(part => typeof part === 'string' || typeof part === 'number')) return
  Object.assign(props, { children: undefined, textContent: parts.join(''), translate: true })
}

/**
 * Keeps a page up to date while the browser translates it. A translator replaces text nodes, and Preact keeps updating
 * the detached originals, so "1 of 3 votes" would never change. This sets `translate="no"` on the page and re-enables
 * translation for plain text blocks (HTML, "the translate attribute"). Any other block may set `translate` itself, with
 * a `key` that changes with its text.
 */
export function restrictBrowserTranslation(root: HTMLElement): void {
  root.setAttribute('translate', 'no')
  const previousHook = options.vnode?.bind(options)
  options.vnode = node => {
    allowTranslation(node)
    previousHook?.(node)
  }
}
