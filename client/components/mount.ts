import { h, render, options } from 'preact'
import type { ComponentChildren, VNode } from 'preact'
import { watchSignOut } from '../navigation/sign-out.ts'
import { loadTheme } from '../storage/seats.ts'
import { ErrorBoundary } from './error-boundary.tsx'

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
function restrictBrowserTranslation(root: HTMLElement): void {
  root.setAttribute('translate', 'no')
  const previousHook = options.vnode?.bind(options)
  options.vnode = node => {
    allowTranslation(node)
    previousHook?.(node)
  }
}

let root: HTMLElement | null = null

/** Prepares the `#app` element and removes its static "not running" message. */
function initRoot(): HTMLElement | null {
  const element = document.getElementById('app')
  if (element === null) return null
  restrictBrowserTranslation(element)
  watchSignOut()
  element.replaceChildren()
  return element
}

/** Renders a page, replacing the previous one. */
export function mount(page: ComponentChildren): void {
  root ??= initRoot()
  if (root !== null) render(h(ErrorBoundary, { resetKey: page, children: page }), root)
}

/** Renders a page in the user's theme, and names its tab. */
export function mountPage(title: string, page: ComponentChildren): void {
  document.documentElement.dataset['theme'] = loadTheme()
  document.title = title
  mount(page)
}
