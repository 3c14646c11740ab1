import { h, render } from 'preact'
import type { ComponentChildren } from 'preact'
import { restrictBrowserTranslation } from './browser-translation.ts'
import { watchSignOut } from '../link/page/sign-out.ts'
import { loadTheme } from '../link/storage/seats.ts'
import { ErrorBoundary } from './error-boundary.tsx'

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
