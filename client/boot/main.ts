/**
 * Runs before every page, as a plain script that browsers of ten years ago can read: no page fails in silence. It names
 * what the browser lacks, a file that did not come, and an error that nobody caught. It needs nothing of the page.
 */
import './polyfills.ts'
import { texts } from '../texts/boot.ts'
import { emulateHas } from './has-selector.ts'
import { lacking } from './lacking.ts'
import { OLDEST } from './oldest.ts'

const DETAIL_LENGTH_MAX = 200
/** An error may come with every frame: what was closed stays closed. */
const said = new Set<string>()

function add(parent: Element, tag: string, text: string, className = ''): HTMLElement {
  return parent.appendChild(Object.assign(document.createElement(tag), { textContent: text, className }))
}

/** Puts a sentence over the page. The first one stays: the others follow from it. */
function say(sentence: string, detail: string, doesReloadHelp = true): void {
  if (said.has(detail) || document.querySelector('.trouble') !== null) return
  said.add(detail)
  document.querySelector('#app > .not-running')?.remove()
  const box = add(document.body, 'div', '', 'trouble')
  box.setAttribute('role', 'alert')
  add(add(box, 'p', `${sentence} `), 'b', detail.slice(0, DETAIL_LENGTH_MAX))
  if (doesReloadHelp) add(box, 'button', texts.reload, 'button button-primary').onclick = () => location.reload()
  add(box, 'button', texts.close, 'button button-plain').onclick = () => box.remove()
}

const lacks = lacking()
if (lacks.length > 0)
  say(texts.lacks(lacks.join(', ')), texts.take(OLDEST.chrome, OLDEST.firefox, OLDEST.safari), false)

/** Extensions and translators run their own scripts in a page. */
const isOurs = (place: unknown): boolean => String(place).includes(location.origin)

addEventListener(
  'error',
  ({ target, error, filename, message }) => {
    if (target instanceof HTMLScriptElement && isOurs(target.src)) say(texts.missing, '')
    // A resize that is put off to the next frame is told like an error, and is none.
    else if (isOurs(filename) && !message.includes('ResizeObserver loop')) say(texts.failed, String(error ?? message))
  },
  true,
)
addEventListener('unhandledrejection', ({ reason }: { reason?: Partial<Error> }) => {
  const isForeign = reason?.stack?.includes('://') === true && !isOurs(reason.stack)
  if (reason instanceof Error && reason.name !== 'AbortError' && !isForeign) say(texts.failed, String(reason))
})

if (lacks.length === 0 && !CSS.supports('selector(:has(a))')) addEventListener('load', emulateHas)
