// The `history` and `location` of a tab. Those of happy-dom raise `hashchange` for `replaceState`, and lose the state
// in a reload, while the pages depend on both to keep keys out of the address bar.

interface Entry {
  href: string
  state: unknown
}

interface Navigation {
  /** Loads the page at the current location. */
  load(): void
  onHashChange(urls: { oldURL: string; newURL: string }): void
}

const withoutHash = (href: string): string => href.replace(/#.*/, '')

export class SessionHistory {
  readonly location: URL & Pick<Location, 'assign' | 'replace' | 'reload'>
  state: unknown = null
  readonly #earlier: Entry[] = []
  readonly #navigation: Navigation

  constructor(href: string, navigation: Navigation) {
    this.#navigation = navigation
    this.location = Object.assign(new URL(href), {
      assign: (url: string | URL) => this.#navigate(() => this.pushState(null, '', url)),
      replace: (url: string | URL) => this.#navigate(() => this.replaceState(null, '', url)),
      reload: () => navigation.load(),
    })
    Object.defineProperty(this.location, 'hash', {
      get: () => new URL(this.location.href).hash,
      set: (hash: string) => {
        this.location.assign(hash.replace(/^#?/, '#'))
      },
    })
  }

  replaceState(state: unknown, _title: string, url: string | URL = this.location.href): void {
    this.state = structuredClone(state)
    this.location.href = new URL(url, this.location.href).href
  }

  pushState(state: unknown, title: string, url?: string | URL): void {
    this.#earlier.push({ href: this.location.href, state: this.state })
    this.replaceState(state, title, url)
  }

  back(): void {
    const entry = this.#earlier.pop()
    if (entry !== undefined) this.#navigate(() => this.replaceState(entry.state, '', entry.href), true)
  }

  #navigate(changeEntry: () => void, isTraversal = false): void {
    const oldURL = this.location.href
    changeEntry()
    const newURL = this.location.href
    const isSamePage = withoutHash(oldURL) === withoutHash(newURL) && (isTraversal || newURL.includes('#'))
    if (!isSamePage) this.#navigation.load()
    else if (oldURL !== newURL) this.#navigation.onHashChange({ oldURL, newURL })
  }
}
