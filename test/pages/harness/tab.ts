// Browser tabs without a browser. A tab runs a real page in happy-dom, and offers the queries of Testing Library and
// the input of user-event. It loads no style sheets and draws no canvas.

import { configure, queries, waitFor } from '@testing-library/dom'
import type { BoundFunctions, ByRoleMatcher } from '@testing-library/dom'
import { userEvent } from '@testing-library/user-event'
import type { UserEvent } from '@testing-library/user-event'
import { Storage as HappyStorage } from 'happy-dom'
import { closeLater } from '../../helpers/cleanup.ts'
import { isFromHeldServer } from '../../helpers/held-pages.ts'
import { reportProblem } from '../../helpers/screen-problems.ts'
import { WAIT_MS } from '../../helpers/wait-limit.ts'
import { SessionHistory } from './history.ts'
import { loadPage } from './window.ts'
import type { LoadedPage, PageWindow } from './window.ts'

/** A page's time advances in steps no longer than this, so that the server can answer its pings in between. */
const ADVANCE_STEP_MS = 250

configure({
  asyncUtilTimeout: WAIT_MS,
  // The default prints the document at every failed attempt. A failed wait prints the page's text instead.
  getElementError: message => new Error(message ?? ''),
})

/** A part of a text, or a pattern. */
type TextMatch = string | RegExp

const matches = (text: string, match: TextMatch): boolean =>
  typeof match === 'string' ? text.includes(match) : match.test(text)

let profileCount = 0

/** One person's browser. Its tabs share their local storage and broadcast channels. */
export class Profile {
  readonly id = ++profileCount
  readonly origin: string
  readonly localStorage = new HappyStorage() as Storage
  /** The open tabs, oldest first, including those that a page has opened. */
  readonly tabs: Tab[] = []
  /** These two decide the media queries of pages that load from now on. */
  viewport = { width: 1366, height: 768 }
  device = { prefersReducedMotion: 'no-preference' }
  /** Sees each `fetch` of a page, and may delay it, fail it or answer it instead of the server. */
  intercept?: ((request: Request) => Response | undefined | Promise<Response | undefined>) | undefined
  /** Changes the window of each page before its script runs. */
  prepare?: (window: PageWindow) => void
  #isOffline = false

  constructor(origin: string) {
    this.origin = origin
  }

  get isOffline(): boolean {
    return this.#isOffline
  }

  /** Cuts all WebSockets and fails all requests, or ends that. */
  setOffline(isOffline: boolean): void {
    this.#isOffline = isOffline
    for (const tab of this.tabs) {
      if (isOffline) tab.disconnect()
      tab.dispatchLater(isOffline ? 'offline' : 'online')
    }
  }

  newTab(opener?: Tab): Tab {
    const tab = new Tab(this, opener)
    this.tabs.push(tab)
    closeLater(() => tab.close())
    return tab
  }

  /** Opens a path or URL in a new tab, and resolves once the page's script has run. */
  async visit(path: string): Promise<Tab> {
    const tab = this.newTab()
    await tab.goto(path)
    return tab
  }
}

/** Declares the queries that the constructor of `Tab` assigns. */
const WithQueries = Object as unknown as new () => BoundFunctions<typeof queries>

/** A tab. Its queries, such as `findByRole`, search whichever page it shows, also after a navigation. */
export class Tab extends WithQueries {
  readonly profile: Profile
  readonly opener: Tab | undefined
  readonly history: SessionHistory
  readonly sessionStorage = new HappyStorage() as Storage
  /** The files that the page has saved. */
  readonly downloads: File[] = []
  /** The text of the page at each call of `print`. */
  readonly printouts: string[] = []
  /** Whether the page's timers run only in `advance`. The countdowns of a class with a held clock always do. */
  isClockHeld = false
  #current: (LoadedPage & { user: UserEvent }) | undefined
  #loading = Promise.resolve()

  constructor(profile: Profile, opener?: Tab) {
    super()
    this.profile = profile
    this.opener = opener
    this.history = new SessionHistory(`${profile.origin}/blank`, {
      load: () => void (this.#loading = this.#loading.then(() => this.#load()).catch(error => this.reportError(error))),
      onHashChange: urls => this.dispatchLater('hashchange', urls),
    })
    for (const name of Object.keys(queries)) {
      const query = (...args: unknown[]) => Reflect.get(queries, name.replace('find', 'get'))(this.body, ...args)
      const find = (...args: unknown[]) => this.waitFor(() => query(...args))
      Reflect.set(this, name, name.startsWith('find') ? find : query)
    }
  }

  get #page(): LoadedPage & { user: UserEvent } {
    if (this.#current === undefined) throw new Error('The tab shows no page.')
    return this.#current
  }

  get url(): URL {
    return new URL(this.history.location.href)
  }

  get window(): PageWindow {
    return this.#page.window
  }

  get body(): HTMLElement {
    return this.window.document.body
  }

  get user(): UserEvent {
    return this.#page.user
  }

  async #load(): Promise<void> {
    const response = await fetch(this.url, { headers: { 'accept-encoding': 'identity' } })
    const html = await response.text()
    if (!this.profile.tabs.includes(this)) return
    this.#unload()
    const page = loadPage(this, html, isFromHeldServer(response))
    this.#current = { ...page, user: userEvent.setup({ document: page.window.document, pointerEventsCheck: 0 }) }
    this.profile.prepare?.(page.window)
    // A script may wait for the answer to a dialog before it renders its page.
    let timer: NodeJS.Timeout | undefined
    const dialogOpened = new Promise<void>(resolve => {
      timer = setInterval(() => page.window.document.querySelector('dialog[open]') && resolve(), 20)
    })
    await Promise.race([page.run(), dialogOpened]).finally(() => clearInterval(timer))
  }

  #unload(): void {
    this.#current?.unload()
    this.#current = undefined
  }

  async goto(path: string): Promise<void> {
    this.history.location.assign(path)
    await this.#loading
  }

  /** Loads the page again. Storage and the history entry stay, and all other state is lost. */
  async reload(): Promise<void> {
    this.history.location.reload()
    await this.#loading
  }

  close(): void {
    this.#unload()
    if (this.profile.tabs.includes(this)) this.profile.tabs.splice(this.profile.tabs.indexOf(this), 1)
  }

  /** Cuts the page's WebSockets, as a network does. */
  disconnect(): void {
    this.#current?.disconnect()
  }

  reportError(error: unknown): void {
    reportProblem(`Page error in ${this.url.pathname}: ${error instanceof Error ? error.stack : String(error)}`)
  }

  /** Raises an event on the window in a later task. */
  dispatchLater(type: string, fields: object = {}): void {
    const window = this.#current?.window
    setImmediate(() => window?.closed === false && window.dispatchEvent(Object.assign(new window.Event(type), fields)))
  }

  /** Lets `ms` pass on the page's clock at once, and runs the timers that fall due. */
  async advance(ms: number, stepMs = ADVANCE_STEP_MS): Promise<void> {
    for (let leftMs = ms; leftMs > 0; leftMs -= stepMs) {
      this.#page.clock.tick(Math.min(leftMs, stepMs))
      await new Promise(setImmediate)
    }
  }

  /** Lets `ms` pass as on a sleeping laptop: each timer that falls due runs once, at the end. */
  sleep(ms: number): void {
    this.#page.clock.jump(ms)
  }

  /** Calls `probe` until it no longer throws, and returns its result. */
  async waitFor<T>(probe: () => T | Promise<T>): Promise<T> {
    const stackTraceError = new Error('The wait began here.')
    await this.#loading
    return waitFor(probe, { container: this.body, interval: 20 }).catch((error: Error) => {
      throw Object.assign(stackTraceError, {
        message: `${error.message}\nThe page shows: ${this.text().slice(0, 3_000)}`,
      })
    })
  }

  /** Returns the elements that match a CSS selector and contain `text`. */
  all<E extends HTMLElement = HTMLElement>(selector: string, text: TextMatch = ''): E[] {
    return [...this.body.querySelectorAll<E>(selector)].filter(element => matches(element.textContent, text))
  }

  /** Returns the text of each element that matches a CSS selector. */
  texts(selector: string): string[] {
    return this.all(selector).map(element => element.textContent)
  }

  /** Returns what the page's `Reader`s have said in the last ten seconds. */
  readings(): string[] {
    return this.all('.sr-only').flatMap(host =>
      [...(host.shadowRoot?.querySelectorAll('p') ?? [])].map(p => p.textContent),
    )
  }

  /** Returns the text of the whole page. */
  text(): string {
    return this.#current?.window.document.body.textContent ?? ''
  }

  /** Waits for an element that matches a CSS selector and contains `text`, and returns the first. */
  find<E extends HTMLElement = HTMLElement>(selector: string, text: TextMatch = ''): Promise<E> {
    return this.waitFor(() => {
      const [element] = this.all<E>(selector, text)
      if (element === undefined) throw new Error(`Expected ${selector} with the text "${text}".`)
      return element
    })
  }

  /** Waits until the page contains `text`, which may span elements. */
  async waitForText(text: TextMatch): Promise<void> {
    await this.find('body > *', text)
  }

  /** Waits until no element matches a CSS selector and contains `text`. */
  waitForNone(selector: string, text: TextMatch = ''): Promise<void> {
    return this.waitFor(() => {
      if (this.all(selector, text).length > 0) throw new Error(`Expected no ${selector} with the text "${text}".`)
    })
  }

  /**
   * Waits for the one enabled control with this role and name, or else whose name contains `name`. Like a user, it
   * reaches nothing behind an open dialog or in closed details. `scope` is a CSS selector that narrows the search.
   */
  findControl<E extends HTMLElement = HTMLElement>(role: ByRoleMatcher, name: TextMatch, scope = 'body'): Promise<E> {
    return this.waitFor(() => {
      const exact: Element[] = []
      const hasName = (text: string, element: Element): boolean => {
        if (text === name) exact.push(element)
        return matches(text, name)
      }
      const found = queries
        .queryAllByRole<E>(this.all('dialog[open]').at(-1) ?? this.body, role, { name: hasName })
        .filter(control => control.closest(scope) && !control.closest('[inert], details:not([open]) > :not(summary)'))
      const [control, ...others] = found.some(it => exact.includes(it)) ? found.filter(it => exact.includes(it)) : found
      if (control === undefined || others.length > 0)
        throw new Error(`Expected one ${role} named "${name}", but found ${found.length}.`)
      if (control.matches(':disabled, [aria-disabled="true"]')) throw new Error(`The ${role} "${name}" is disabled.`)
      return control
    })
  }

  /** Clicks the control that `findControl` finds. */
  async click(role: ByRoleMatcher, name: TextMatch, scope?: string): Promise<void> {
    const control = await this.findControl(role, name, scope)
    await this.user.click(control)
  }

  /** Clicks a button, and returns the file that the page then saves. */
  async download(name: TextMatch): Promise<File> {
    const index = this.downloads.length
    await this.click('button', name)
    return this.waitFor(() => this.downloads[index] ?? Promise.reject(new Error(`Expected a file from "${name}".`)))
  }

  /** Replaces the content of a field, which is given by its label or as an element. */
  async fill(label: TextMatch | HTMLElement, value: string): Promise<void> {
    const field =
      typeof label === 'string' || label instanceof RegExp ? await this.findControl('textbox', label) : label
    await this.user.clear(field)
    if (value !== '') await this.user.paste(value)
  }

  /** Chooses the option with this value or text in a drop-down list. */
  async select(label: TextMatch, option: string, scope?: string): Promise<void> {
    const list = await this.findControl('combobox', label, scope)
    // A long list is filled only when it is opened.
    await this.user.click(list)
    await this.user.selectOptions(list, option)
  }

  /** Presses keys in the notation of user-event, such as ' ', 'p' or '{Escape}'. */
  async press(keys: string): Promise<void> {
    await this.user.keyboard(keys)
  }
}
