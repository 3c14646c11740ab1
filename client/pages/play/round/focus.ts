/**
 * Focuses the first action button inside `selector` after the next render. Needed because selecting a message or
 * request card replaces the focused element with that card's action buttons.
 */
export function focusFirstButton(selector: string): void {
  requestAnimationFrame(() =>
    requestAnimationFrame(() => document.querySelector<HTMLElement>(`${selector} .key`)?.focus()),
  )
}
