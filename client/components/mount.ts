import { render } from 'preact'
import type { ComponentChildren } from 'preact'
import { guardTranslation } from './translation.ts'
import { reloadForMissingFile } from '../link/page/updates.ts'

let root: HTMLElement | null = null

/** What stood there said that nothing runs, which is no longer so. */
function takeOver(): HTMLElement | null {
  const found = document.getElementById('app')
  if (found === null) return null
  addEventListener('vite:preloadError', reloadForMissingFile)
  guardTranslation(found)
  found.replaceChildren()
  return found
}

/** Shows a page, in place of what was shown. */
export function mount(page: ComponentChildren): void {
  root ??= takeOver()
  if (root !== null) render(page, root)
}
