/**
 * Focuses the first action button inside `selector` after the next render. Selecting a card replaces the focused
 * element with its action buttons.
 */
export function focusFirstButton(selector: string): void {
  requestAnimationFrame(() =>
    requestAnimationFrame(() => document.querySelector<HTMLElement>(`${selector} .key`)?.focus()),
  )
}
