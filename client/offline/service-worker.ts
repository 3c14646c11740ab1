// The service worker of the static site. It downloads all files of one deployment before it serves any, and deletes the
// previous deployment's files when it takes over. Serwist names the cache after the site's URL.

import { Serwist } from 'serwist'
import type { PrecacheEntry } from 'serwist'
import { fallBackToNetwork } from './registration.ts'

/** Every file of the site, with its hash. `scripts/build-site.ts` inserts the list. */
declare const SITE_FILES: PrecacheEntry[]

/** The parts of `ServiceWorkerGlobalScope` that are used here. TypeScript cannot load its types beside the DOM's. */
declare const self: {
  registration: ServiceWorkerRegistration
  clients: { matchAll(options: { includeUncontrolled: true }): Promise<{ url: string; frameType: string }[]> }
  skipWaiting(): Promise<void>
  addEventListener(type: 'install' | 'activate' | 'message', listener: (event: WorkerEvent) => void): void
  addEventListener(type: 'fetch', listener: (event: WorkerEvent & { request: Request }) => void): void
}

type WorkerEvent = Parameters<Serwist['handleInstall']>[0] & {
  waitUntil(work: Promise<unknown>): void
}

const serwist = new Serwist({
  precacheEntries: SITE_FILES,
  precacheOptions: { ignoreURLParametersMatching: [/./] },
  // The page of the first visit must work offline too.
  clientsClaim: true,
})
// Serwist fetches a file that has left the cache with its hash, which fails if the host has changed it since.
serwist.setCatchHandler(({ request }) => fetch(request))

/** Returns whether a second tab is open, which may still need the files of the previous deployment. */
async function hasSecondTab(): Promise<boolean> {
  const pages = await self.clients.matchAll({ includeUncontrolled: true })
  const tabs = pages.filter(({ url, frameType }) => frameType !== 'nested' && url.startsWith(self.registration.scope))
  return tabs.length > 1
}

async function install(event: WorkerEvent): Promise<void> {
  const isUpdate = self.registration.active !== null
  // This deletes the files of a copy that was given up, which may be what left no room for this one.
  if (!isUpdate && !(await hasSecondTab())) await serwist.handleActivate(event)
  try {
    await serwist.handleInstall(event)
  } catch (error) {
    if (isUpdate) await fallBackToNetwork(self.registration)
    throw error
  }
}

/** Gives up the stored copy if files are missing from it. Any other site on this origin can delete them. */
async function checkStoredFiles(): Promise<void> {
  const cache = await caches.open(serwist.precacheStrategy.cacheName)
  if ((await cache.keys()).length < SITE_FILES.length) await fallBackToNetwork(self.registration)
}

async function activateIfOnlyTab(): Promise<void> {
  if (!(await hasSecondTab())) await self.skipWaiting()
}

self.addEventListener('install', event => event.waitUntil(install(event)))
self.addEventListener('activate', event => void serwist.handleActivate(event))
self.addEventListener('fetch', event => {
  serwist.handleFetch(event)
  if (event.request.mode === 'navigate') event.waitUntil(checkStoredFiles())
})
// The only message comes from `register.ts`, when a page has just opened.
self.addEventListener('message', event => event.waitUntil(activateIfOnlyTab()))
