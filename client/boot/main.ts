/**
 * Runs before every page, as a classic script that ten-year-old browsers can parse, so that no page fails silently.
 * Reports missing browser features and uncaught errors. It does not depend on the page's code.
 */
import { texts } from '#text/boot'
import { configureZod } from './configure-zod.ts'
import { findMissingFeatures } from './missing-features.ts'
import { restoreQuery } from './query-copy.ts'
import { BROWSER_VERSIONS_MIN } from './browser-versions.ts'

const DETAIL_LENGTH_MAX = 200
/** Errors already reported. An error can recur on every frame, and must not reappear once dismissed. */
const reportedDetails = new Set<string>()

function appendElement(parent: Element, tag: string, text: string, className = ''): HTMLElement {
  return parent.appendChild(Object.assign(document.createElement(tag), { textContent: text, className }))
}

/** Shows an error banner, unless one is already visible: later errors usually follow from the first. */
function showError(sentence: string, detail: string, doesReloadHelp = true): void {
  if (reportedDetails.has(detail) || document.querySelector('.trouble') !== null) return
  reportedDetails.add(detail)
  document.querySelector('#app > .not-running')?.remove()
  const box = appendElement(document.body, 'div', '', 'trouble')
  box.setAttribute('role', 'alert')
  appendElement(appendElement(box, 'p', `${sentence} `), 'b', detail.slice(0, DETAIL_LENGTH_MAX))
  if (doesReloadHelp)
    appendElement(box, 'button', texts.reload, 'button button-primary').onclick = () => location.reload()
  appendElement(box, 'button', texts.close, 'button button-plain').onclick = () => box.remove()
}

const missingFeatures = findMissingFeatures()
if (missingFeatures.length > 0)
  showError(
    texts.missingFeatures({ names: missingFeatures.join(', ') }),
    texts.supportedBrowsers({
      chrome: BROWSER_VERSIONS_MIN.chrome,
      firefox: BROWSER_VERSIONS_MIN.firefox,
      safari: BROWSER_VERSIONS_MIN.safari,
    }),
    false,
  )

/** Tests whether a URL or stack trace refers to this origin. Extensions and translators inject their own scripts. */
const isSameOrigin = (source: unknown): boolean => String(source).includes(location.origin)

addEventListener('error', ({ error, filename, message }) => {
  // Browsers report a resize that is deferred to the next frame as an error. It is harmless.
  if (isSameOrigin(filename) && !message.includes('ResizeObserver loop'))
    showError(texts.failed, String(error ?? message))
})
addEventListener('unhandledrejection', ({ reason }: { reason?: Partial<Error> }) => {
  const isForeign = reason?.stack?.includes('://') === true && !isSameOrigin(reason.stack)
  if (reason instanceof Error && reason.name !== 'AbortError' && !isForeign) showError(texts.failed, String(reason))
})

configureZod()
restoreQuery()
addEventListener('hashchange', () => restoreQuery() && location.reload())
