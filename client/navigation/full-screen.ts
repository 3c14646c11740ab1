/** Fills the screen with the page. If the browser refuses, the page stays in its window. */
export function enterFullScreen(): void {
  document.documentElement.requestFullscreen?.().catch(() => undefined)
}

/** Returns the page to its window, if it fills the screen. Safari on a phone has neither property. */
export function leaveFullScreen(): void {
  if (document.fullscreenElement) document.exitFullscreen().catch(() => undefined)
}
