// The service worker of the static site. It downloads all files of one deployment before it serves any, and deletes the
// previous deployment's files when it takes over. Serwist names the cache after the site's URL.

import { Serwist } from 'serwist'
import type { PrecacheEntry } from 'serwist'

/** Every file of the site, with its hash. `server/tools/build-site.ts` inserts the list. */
declare const SITE_FILES: PrecacheEntry[]

/** The parts of `ServiceWorkerGlobalScope` that are used here. TypeScript cannot load its types beside the DOM's. */
declare const self: {
  registration: ServiceWorkerRegistration
  clients: { matchAll(options: { includeUncontrolled: true }): Promise<{ url: string; frameType: string }[]> }
  skipWaiting(): Promise<void>
  addEventListener(type: 'message', listener: (event: { waitUntil(work: Promise<void>): void }) => void): void
}

/** Takes over from the previous deployment, unless a second tab still needs that deployment's files. */
async function activateIfOnlyTab(): Promise<void> {
  const pages = await self.clients.matchAll({ includeUncontrolled: true })
  const tabs = pages.filter(({ url, frameType }) => frameType !== 'nested' && url.startsWith(self.registration.scope))
  if (tabs.length <= 1) await self.skipWaiting()
}

// The only message comes from `register.ts`, when a page has just opened.
self.addEventListener('message', event => event.waitUntil(activateIfOnlyTab()))

new Serwist({
  precacheEntries: SITE_FILES,
  precacheOptions: { ignoreURLParametersMatching: [/./] },
  // The page of the first visit must work offline too.
  clientsClaim: true,
}).addEventListeners()
