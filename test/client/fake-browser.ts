// The parts of a browser that the client uses, for tests without a page. The stubs last until the next test.

import { vi } from 'vitest'
import { KEYS_HEADER } from '#shared/wire/headers.ts'

/** Returns an empty storage area. As in a browser, its entries are its own properties. */
function createStorage(): object {
  const entries = Object.create({
    get length() {
      return Object.keys(entries).length
    },
    key: (index: number) => Object.keys(entries)[index] ?? null,
    getItem: (key: string) => entries[key] ?? null,
    setItem: (key: string, value: string) => void (entries[key] = value),
    removeItem: (key: string) => void delete entries[key],
  }) as Record<string, string>
  return entries
}

/** Provides empty local and session storage. */
export function stubStorage(): void {
  vi.stubGlobal('localStorage', createStorage())
  vi.stubGlobal('sessionStorage', createStorage())
}

/** Provides empty storage and a page at `path`. Returns the page's window, whose navigations are only recorded. */
export function stubPage(path = '/') {
  stubStorage()
  const location = Object.assign(new URL(path, 'http://school'), { replace: vi.fn(), reload: vi.fn() })
  const replaceState = (state: unknown, _title: string, url = location.href): void => {
    history.state = state
    location.href = new URL(url, location.href).href
  }
  const history = { state: null as unknown, replaceState, pushState: replaceState }
  const document = Object.assign(new EventTarget(), {
    hidden: false,
    querySelector: () => null,
    body: { style: {} },
    documentElement: { dataset: {} },
  })
  const window = Object.assign(new EventTarget(), { name: '', localStorage, sessionStorage, location, document })
  const addEventListener = window.addEventListener.bind(window)
  for (const [name, value] of Object.entries({ window, location, history, document, addEventListener }))
    vi.stubGlobal(name, value)
  return window
}

interface ApiRequest {
  path: string
  /** The bearer token, or '' for none. */
  key: string
  body: unknown
}

/** Answers each `fetch` with a response, or with an object as JSON. Returns the list of the requests so far. */
export function stubApi(respond: (request: ApiRequest) => object): ApiRequest[] {
  const requests: ApiRequest[] = []
  vi.stubGlobal('fetch', async (path: string, sent: { headers: Record<string, string>; body?: string }) => {
    const key = sent.headers[KEYS_HEADER]?.replace('Bearer ', '') ?? ''
    const request: ApiRequest = { path, key, body: JSON.parse(sent.body ?? 'null') }
    requests.push(request)
    const response = respond(request)
    return response instanceof Response ? response : Response.json(response)
  })
  return requests
}

/** Returns an error response in the server's format. `code` names the reason. */
export const errorResponse = (status: number, code?: string): Response =>
  Response.json({ code: status, error: 'No.', ...(code !== undefined && { reason: { code } }) }, { status })
