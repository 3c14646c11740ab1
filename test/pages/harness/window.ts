// One loaded page: a happy-dom window, completed with what happy-dom lacks or does unlike a browser.

import { resolveObjectURL } from 'node:buffer'
import { setMaxListeners } from 'node:events'
import { compileFunction, runInNewContext } from 'node:vm'
import { createClock } from '@sinonjs/fake-timers'
import { HTMLElement as HappyElement, Window as HappyWindow } from 'happy-dom'
import { WebSocket } from 'ws'
import { checkScreenText, watchScreen } from '../../helpers/screen-problems.ts'
import { runProgram } from './bundle.ts'
import type { SessionHistory } from './history.ts'

export type PageWindow = Window & typeof globalThis

/** The parts of a `Tab` and its `Profile` that a page uses. */
interface HostTab {
  profile: {
    id: number
    isOffline: boolean
    localStorage: Storage
    tabs: readonly HostTab[]
    viewport: { width: number; height: number }
    device: { prefersReducedMotion: string }
    intercept?: ((request: Request) => Response | undefined | Promise<Response | undefined>) | undefined
    newTab(opener: HostTab['opener']): HostTab
  }
  opener: { window: PageWindow } | undefined
  window: PageWindow
  url: URL
  history: SessionHistory
  sessionStorage: Storage
  downloads: File[]
  printouts: string[]
  isClockHeld: boolean
  text(): string
  close(): void
  reportError(error: unknown): void
  dispatchLater(type: string, fields: object): void
}

export interface LoadedPage {
  window: PageWindow
  clock: ReturnType<typeof createClock>
  /** Runs the page's script. */
  run(): Promise<void>
  /** Cuts the page's WebSockets. */
  disconnect(): void
  unload(): void
}

/** The page's clock follows real time in steps of this length. It falls behind on a busy machine. */
const TICK_MS = 10
const FRAME_MS = 100

/** Node has these as a browser does, and they work with its `fetch` and streams, unlike those of happy-dom. */
const FROM_NODE = ['AbortController', 'AbortSignal', 'Blob', 'DOMException', 'File', 'Headers', 'Response', 'URL']
const LANGUAGE_GLOBALS: string[] = runInNewContext('Object.getOwnPropertyNames(globalThis)')

// Tests read what a `Reader` says, which is in a closed shadow root.
const { attachShadow } = HappyElement.prototype
HappyElement.prototype.attachShadow = function () {
  return attachShadow.call(this, { mode: 'open' })
}

// There is no layout, but boards and diagrams render nothing into a box without a size.
Object.defineProperties(HappyElement.prototype, { clientWidth: { value: 900 }, clientHeight: { value: 500 } })

/** The requests of a page that has been unloaded never settle, so that its code stops. */
const never = new Promise<never>(() => {})

function createNetwork(tab: HostTab, unloaded: AbortSignal) {
  const sockets: WebSocket[] = []
  const disconnect = (): void => sockets.splice(0).forEach(socket => socket.terminate())
  const globals = {
    async fetch(path: string | URL, init?: RequestInit): Promise<Response> {
      if (unloaded.aborted) return never
      if (tab.profile.isOffline) throw new TypeError('Failed to fetch')
      const request = new Request(new URL(path, tab.url), init)
      const response = (async () => (await tab.profile.intercept?.(request)) ?? fetch(request))()
      return response.finally(() => (unloaded.aborted ? never : undefined))
    },
    WebSocket: class extends WebSocket {
      constructor(url: string) {
        super(url, { origin: tab.url.origin })
        sockets.push(this)
        // In Node, unlike in a browser, an error without a listener is thrown.
        this.on('error', () => {})
        const leave = (): void => {
          this.removeAllListeners().on('error', () => {})
          this.close(1001)
        }
        unloaded.addEventListener('abort', leave)
        if (unloaded.aborted) queueMicrotask(leave)
      }
    },
    BroadcastChannel: class extends BroadcastChannel {
      constructor(name: string) {
        super(`${tab.profile.id} ${name}`)
        unloaded.addEventListener('abort', () => this.close())
      }
    },
  }
  return { globals, disconnect }
}

/** Returns a `Worker` that runs its program on this thread, with its own modules and without a document. */
function createWorkerClass(globals: object, run: (scope: object) => Promise<void>, unloaded: AbortSignal) {
  return class extends EventTarget {
    readonly #inside = new EventTarget()
    /** Messages wait for the entry point, as in a browser. */
    readonly #started: Promise<void>
    #isTerminated = false

    constructor(_url: string, { name }: WorkerOptions) {
      super()
      const scope = {
        ...globals,
        name,
        addEventListener: this.#inside.addEventListener.bind(this.#inside),
        postMessage: (data: unknown) => this.#deliver(this, data),
      }
      this.#started = run(Object.setPrototypeOf(Object.assign(scope, { self: scope, globalThis: scope }), null))
    }

    #deliver(target: EventTarget, data: unknown, ports: MessagePort[] = []): void {
      const event = new MessageEvent('message', { data: structuredClone(data), ports })
      setImmediate(() => this.#isTerminated || unloaded.aborted || target.dispatchEvent(event))
    }

    postMessage(data: unknown, ports?: MessagePort[]): void {
      void this.#started.then(() => this.#deliver(this.#inside, data, ports))
    }

    terminate(): void {
      this.#isTerminated = true
    }
  }
}

/** Returns the profile's local storage as one tab sees it: its changes raise an event in the other tabs. */
function localStorageOf(tab: HostTab): Storage {
  const { localStorage, tabs } = tab.profile
  const write = (key: string, newValue: string | null = null): void => {
    if (localStorage.getItem(key) === newValue) return
    if (newValue === null) localStorage.removeItem(key)
    else localStorage.setItem(key, newValue)
    for (const other of tabs.filter(one => one !== tab)) other.dispatchLater('storage', { key, newValue })
  }
  return new Proxy(localStorage, {
    get: (target, name) => (name === 'setItem' || name === 'removeItem' ? write : Reflect.get(target, name)),
  })
}

/** Adds the fonts, the copy command, and what Escape does to a dialog. */
function completeDocument(window: PageWindow): void {
  const { document } = window
  const fonts = Object.assign(new EventTarget(), { ready: Promise.resolve(), [Symbol.iterator]: () => [].values() })
  Object.assign(document, { fonts, execCommand: () => false })
  const cancelDialog = (event: KeyboardEvent): void => {
    const dialog = [...document.querySelectorAll<HTMLDialogElement>('dialog[open]')].at(-1)
    if (event.key !== 'Escape' || dialog === undefined) return
    queueMicrotask(() => {
      if (!event.defaultPrevented && dialog.dispatchEvent(new window.Event('cancel', { cancelable: true })))
        dialog.close()
    })
  }
  window.addEventListener('keydown', cancelDialog, true)
}

const watchWindow = compileFunction(
  `const { document, Element, MutationObserver } = window; return (${String(watchScreen)})(report)`,
  ['window', 'report'],
)

/** Parses the server's `html` into a new window of `tab`. `isServerHeld` says whether the server has a `TestClock`. */
export function loadPage(tab: HostTab, html: string, isServerHeld: boolean): LoadedPage {
  const happyWindow = new HappyWindow({
    url: tab.url.href,
    ...tab.profile.viewport,
    settings: { handleDisabledFileLoadingAsSuccess: true, device: tab.profile.device },
  })
  const window = happyWindow as unknown as PageWindow
  const unloaded = new AbortController()
  setMaxListeners(0, unloaded.signal)
  const reportError = (error: unknown): void => void (unloaded.signal.aborted || tab.reportError(error))
  window.addEventListener('error', event => reportError(event.error))
  window.document.write(html.replaceAll(/<(script|noscript).*?<\/\1>|<link\s+rel="(?!home).*?>/gs, ''))
  completeDocument(window)
  const stopWatching: () => void = watchWindow(window, checkScreenText)

  const clock = createClock(Date.now())
  // The class's clock leaves out the real time that the page's clock has followed, and so stands still during a tick.
  let followedMs = 0
  let classMs = 0
  const classClock = { now: () => Math.max(classMs, clock.performance.now() - followedMs) }
  const ticker = setInterval(() => {
    const stepMs = tab.isClockHeld ? 0 : TICK_MS
    classMs = classClock.now()
    followedMs += stepMs
    try {
      clock.tick(stepMs)
    } catch (error) {
      reportError(error)
    }
  }, TICK_MS)
  const network = createNetwork(tab, unloaded.signal)
  const { setTimeout, clearTimeout, performance } = clock
  const common = {
    ...Object.fromEntries(FROM_NODE.map(name => [name, Reflect.get(globalThis, name)])),
    ...network.globals,
    Date: clock.Date,
    performance,
    setTimeout,
    clearTimeout,
    setInterval: clock.setInterval,
    clearInterval: clock.clearInterval,
    location: tab.history.location,
    reportError,
    process: undefined,
    Buffer: undefined,
  }
  const run = (name: string, scope: object): Promise<void> => runProgram(name, scope, globalNames).catch(reportError)
  let lastLink: HTMLAnchorElement | undefined
  const createElement = window.document.createElement.bind(window.document)
  window.document.createElement = (tag: string) => (tag === 'a' ? (lastLink = createElement(tag)) : createElement(tag))
  const own = {
    ...common,
    requestAnimationFrame: (callback: FrameRequestCallback) => setTimeout(() => callback(performance.now()), FRAME_MS),
    cancelAnimationFrame: clearTimeout,
    classClock: isServerHeld ? classClock : undefined,
    history: tab.history,
    localStorage: localStorageOf(tab),
    sessionStorage: tab.sessionStorage,
    opener: tab.opener?.window ?? null,
    Worker: createWorkerClass(common, scope => run('worker', scope), unloaded.signal),
    print: () => tab.printouts.push(tab.text()),
    close: () => tab.close(),
    // happy-dom also calls this for a click on a link.
    open(url: string, target = '_blank') {
      const blob = resolveObjectURL(url)
      if (blob !== undefined) return void tab.downloads.push(new File([blob as Blob], lastLink?.download ?? ''))
      if (target === '_self') return tab.history.location.assign(url)
      const opened = tab.profile.newTab(tab)
      if (url !== 'about:blank') opened.history.location.replace(url)
      return { location: opened.history.location, close: () => opened.close(), focus() {} }
    },
  }
  for (const [name, value] of Object.entries(own))
    Object.defineProperty(window, name, { value, configurable: true, writable: true })
  const inheritedNames = Object.getOwnPropertyNames(window).filter(
    name => !LANGUAGE_GLOBALS.includes(name) && (!(name in globalThis) || /Event|^navigator$|^FormData$/.test(name)),
  )
  const globalNames = [...new Set([...inheritedNames, ...Object.keys(own), 'globalThis', 'queueMicrotask'])]

  // The build names a page's script after its HTML file.
  const file = /<script type="module"[^>]*assets\/([\w-]+)-[\w-]{8}\.js/.exec(html)?.[1]
  if (file === undefined) throw new Error(`Expected a page at ${tab.url.href}, but got ${html.slice(0, 200)}`)
  return {
    window,
    clock,
    run: () => run(file === 'index' ? 'join' : file, window),
    disconnect: network.disconnect,
    unload() {
      window.dispatchEvent(new window.Event('pagehide'))
      stopWatching()
      unloaded.abort()
      clearInterval(ticker)
      void happyWindow.happyDOM.close()
    },
  }
}
