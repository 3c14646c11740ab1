// Runs in every page of the static site. It installs the service worker, and switches to a downloaded update at the
// only time when that interrupts nothing: when a page has just opened.

import { fallBackToNetwork, findRegistration } from './registration.ts'

/** Holds a shared lock, named after the worker that serves this page, until the page closes. */
function lockWorker(): void {
  const name = navigator.serviceWorker.controller?.scriptURL
  if (name !== undefined) void navigator.locks.request(name, { mode: 'shared' }, () => new Promise(() => {}))
}

/** Registers the worker once no page uses one that was given up. Chrome would otherwise put that one back in use. */
async function registerWorker(): Promise<ServiceWorkerRegistration> {
  const url = new URL('./service-worker.js', location.href).href
  return navigator.locks.request(url, () => navigator.serviceWorker.register(url))
}

async function register(): Promise<void> {
  const { serviceWorker } = navigator
  let isPageInUse = false
  for (const type of ['pointerdown', 'keydown']) addEventListener(type, () => (isPageInUse = true), true)

  lockWorker()
  serviceWorker.addEventListener('controllerchange', lockWorker)
  const registration = (await findRegistration()) ?? (await registerWorker())
  if (registration.active === null) return
  if (registration.waiting !== null) {
    serviceWorker.addEventListener('controllerchange', () => isPageInUse || location.reload())
    registration.waiting.postMessage('page-opened')
  }
  // This rejects if the worker's own script is missing or broken. The worker handles a failure of any other file.
  await registration.update().catch(() => fallBackToNetwork(registration))
}

// This fails offline, over plain HTTP and where storage is blocked. The page works all the same.
register().catch(() => undefined)
