/** Fills the screen with the page. If the browser refuses, the page stays in its window. */
export function enterFullScreen(): void {
  document.documentElement.requestFullscreen?.().catch(() => undefined)
}
