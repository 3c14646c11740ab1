// One frame of the demo class. It cuts its window off from the server and from the browser's storage, and then loads a
// real page into it: the one whose URL is in the fragment. That page is built and served as for any class, and does not
// know that it is in the demo. This script imports none of a page's modules, because they must run after it.

import './demo-view.css'
import type { DemoResponse, MessageFromView } from '#shared/wire/demo.ts'
import { createPortDialer } from '../../room/port-dialer.ts'
import { download } from '../../loader/download.ts'
import { lazyImport } from '../../loader/lazy-import.ts'
import { isAsset, listPageFiles } from '../../loader/page-files.ts'

/** The time between two animation frames of a hidden view. */
const HIDDEN_FRAME_MS = 400

/** Sends a message to the demo page, and returns the port for the replies. */
function post(message: MessageFromView): MessagePort {
  const { port1, port2 } = new MessageChannel()
  parent.postMessage(message, location.origin, [port2])
  return port1
}

function createMemoryStorage(items: Map<string, string>): Storage {
  return {
    get length() {
      return items.size
    },
    key: index => [...items.keys()][index] ?? null,
    getItem: key => items.get(key) ?? null,
    setItem: (key, value) => void items.set(key, value),
    removeItem: key => void items.delete(key),
    clear: () => items.clear(),
  }
}

const fetchFromDemoClass = (input: RequestInfo | URL): Promise<Response> =>
  new Promise(resolve => {
    const { pathname } = new URL(input instanceof Request ? input.url : input, location.href)
    const port = post({ kind: 'fetch', path: pathname.slice(pathname.lastIndexOf('/api/')) })
    port.onmessage = ({ data: { status, body } }: MessageEvent<DemoResponse>) => {
      port.close()
      resolve(new Response(body, { status, headers: { 'content-type': 'application/json' } }))
    }
  })

/** Hands links to other pages of this site to the demo page, because the class does not exist outside it. */
function redirectLinks(): void {
  const navigate = (href: string | URL): void =>
    post({ kind: 'navigate', url: new URL(href, location.href).href }).close()
  const onClick = (event: MouseEvent): void => {
    const link = event.target instanceof Element ? event.target.closest('a') : null
    if (link === null || link.origin !== location.origin || link.hasAttribute('download')) return
    if (event.defaultPrevented || (link.pathname === location.pathname && link.search === location.search)) return
    event.preventDefault()
    navigate(link.href)
  }
  addEventListener('click', onClick)
  addEventListener('auxclick', onClick)
  window.open = (href = '') => {
    navigate(href)
    return null
  }
}

/** Lowers the frame rate while this view is hidden, because all views share one thread. */
function limitFrameRate(): void {
  const requestFrame = requestAnimationFrame.bind(window)
  const callbacks = new Map<number, FrameRequestCallback>()
  let lastId = 0
  let isScheduled = false
  const runCallbacks = (nowMs: number): void => {
    isScheduled = false
    for (const [id, callback] of [...callbacks]) {
      try {
        if (callbacks.delete(id)) callback(nowMs)
      } catch (error) {
        reportError(error)
      }
    }
  }
  window.cancelAnimationFrame = id => void callbacks.delete(id)
  window.requestAnimationFrame = callback => {
    if (!isScheduled && frameElement?.closest('.demo-frame[inert]'))
      setTimeout(() => requestFrame(runCallbacks), HIDDEN_FRAME_MS)
    else if (!isScheduled) requestFrame(runCallbacks)
    isScheduled = true
    callbacks.set(++lastId, callback)
    return lastId
  }
}

function isolate(storedItems: Map<string, string>): void {
  Object.defineProperty(window, 'localStorage', { value: createMemoryStorage(storedItems) })
  Object.defineProperty(window, 'sessionStorage', { value: createMemoryStorage(new Map()) })
  // All demo classes have the same code, so a demo in another tab would get this projector's key presses.
  window.BroadcastChannel = class extends BroadcastChannel {
    constructor(name: string) {
      super(`${name}-${parent.performance.timeOrigin}`)
    }
  }
  const fetchFromNetwork = fetch.bind(window)
  window.fetch = (input, init) =>
    typeof input === 'string' && isAsset(input) ? fetchFromNetwork(input, init) : fetchFromDemoClass(input)
  globalThis.dialDemoClass = createPortDialer(options => post({ kind: 'join', options }))
  globalThis.classClock = parent.window.classClock
  redirectLinks()
}

/** Fetches the page for a URL such as `/replay/ID`. Its links become absolute, because this frame changes its URL. */
async function fetchPage({ pathname }: URL): Promise<Document> {
  const root = new URL('./', location.href)
  const name = /^[a-z-]+/.exec(pathname.slice(root.pathname.length))?.[0] ?? 'index'
  // On the static site, the usual address of a class's page only explains that it needs a server.
  const folder = document.querySelector('meta[name="static-site"]') === null ? '' : 'demo-pages/'
  const { text: html } = await download(new URL(`${folder}${name}.html`, root).href)
  return new DOMParser().parseFromString(html.replaceAll('="./', `="${root.href}`), 'text/html')
}

/** Adds the styles and modules of a page to this document. */
async function adopt(page: Document): Promise<void> {
  document.documentElement.dataset['theme'] = page.documentElement.dataset['theme']
  document.querySelector('link[rel="home"]')?.remove()
  document.head.append(...page.querySelectorAll('link[rel="home"]'))
  await lazyImport(async () => {}, listPageFiles(page))
}

const parameters = new URLSearchParams(location.hash.slice(1))
const url = new URL(parameters.get('page') ?? '', location.href)
parameters.delete('page')
if (parent === window || url.origin !== location.origin) location.replace('./demo.html')
else
  void fetchPage(url).then(page => {
    history.replaceState(null, '', url)
    // The other parameters are the initial contents of local storage.
    isolate(new Map(parameters))
    limitFrameRate()
    return adopt(page)
  })
