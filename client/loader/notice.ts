// Tells the user about a late or missing file. It needs no other file, not even a style sheet.

import { texts } from '#text/loader'

const STYLE = `position: fixed; z-index: 100; inset: 0.5rem 0.5rem auto; width: fit-content; margin: auto;
  padding: 0.5rem 1rem; border: 2px solid; border-radius: 0.5rem; background: Canvas; color: CanvasText;
  font: 1rem/1.4 system-ui, sans-serif`

const notices: HTMLElement[] = []

/** Shows a notice once the earlier ones are gone. Returns a function that removes it. */
function show(role: 'status' | 'alert', ...content: (string | Node)[]): () => void {
  const notice = Object.assign(document.createElement('div'), { className: 'load-notice' })
  notice.style.cssText = STYLE
  if (role === 'status') notice.style.pointerEvents = 'none'
  notice.setAttribute('role', role)
  notice.append(...content)
  const showFirst = (): void => {
    if (notices[0]?.isConnected === false) document.body.append(notices[0])
  }
  notices.push(notice)
  showFirst()
  return () => {
    notice.remove()
    notices.splice(notices.indexOf(notice), 1)
    showFirst()
  }
}

/** Says that the page waits for the file at `url`, or else for the server. Returns a function that removes the text. */
export function showWaiting(url?: string): () => void {
  const name = url?.replace(/^.*\/|-[\w-]{8}(?=\.\w+$)/g, '')
  return show('status', name === undefined ? texts.waitingForServer : texts.waitingForFile({ name }))
}

/** Says that a file cannot be loaded, and offers to reload the page. */
export function showLoadFailure(): void {
  if (notices.some(notice => notice.getAttribute('role') === 'alert')) return
  const button = (textContent: string, onclick: () => void): HTMLElement =>
    Object.assign(document.createElement('button'), { className: 'button button-plain', textContent, onclick })
  const reload = button(texts.reload, () => location.reload())
  const close = button(texts.close, () => hide())
  const hide = show('alert', texts.missing, ' ', reload, ' ', close)
}
