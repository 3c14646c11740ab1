import { render } from 'preact'
import type { ComponentChildren } from 'preact'
import { guardTranslation } from './translation.ts'
import { reloadForMissingFile } from '../link/page/updates.ts'

let root: HTMLElement | null = null

/** Prepares the `#app` element and removes its static "not running" message. */
function takeOver(): HTMLElement | null {
  const found = document.getElementById('app')
  if (found === null) return null
  addEventListener('vite:preloadError', reloadForMissingFile)
  guardTranslation(found)
  found.replaceChildren()
  return found
}

/** Renders a page, replacing the previous one. */
export function mount(page: ComponentChildren): void {
  root ??= takeOver()
  if (root !== null) render(page, root)
}
