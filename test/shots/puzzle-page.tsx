// The script of the page on which `puzzles.ts` draws. Its exports become the global `puzzlePage`.

import '#client/style/index.css'
import { render } from 'preact'
import { PuzzlesPage } from '#client/pages/puzzles/puzzles-page.tsx'

/** Renders the page anew for the fragment of an address. */
export async function show(fragment: string): Promise<void> {
  await Promise.all(Array.from(document.fonts, font => font.load()))
  render(null, document.body)
  history.replaceState(null, '', `${location.href.split('#')[0]}${fragment}`)
  render(<PuzzlesPage />, document.body)
}
