// The service worker's registration, as the pages and the worker itself use it.

const siteUrl = (): string => new URL('./', location.href).href

/** Returns this site's registration, if it has one. Rejects over plain HTTP and where storage is blocked. */
export async function findRegistration(): Promise<ServiceWorkerRegistration | undefined> {
  const registration = await navigator.serviceWorker.getRegistration(siteUrl())
  // A registration with a shorter scope belongs to another site on this origin.
  return registration?.scope === siteUrl() ? registration : undefined
}

/**
 * Gives up a stored copy that is outdated or incomplete, unless the host cannot be reached. Open pages keep their
 * worker. The next page comes from the network, and tries to store the site again.
 */
export async function fallBackToNetwork(registration: ServiceWorkerRegistration): Promise<void> {
  // The service worker answers only GET.
  const response = await fetch(`${siteUrl()}index.html`, { method: 'HEAD', cache: 'no-store' }).catch(() => null)
  // The browser unregisters only after a running installation has ended, so an installation must not wait for it.
  if (response?.ok === true) void registration.unregister()
}

/** `abandoned` means that this page came from a stored copy that has since been given up. */
export type OfflineState = 'unavailable' | 'ready' | 'abandoned'

/** Returns whether the next page would open without a network. Rejects as `findRegistration` does. */
export async function getOfflineState(): Promise<OfflineState> {
  const registration = await findRegistration()
  if (registration?.active) return registration.installing === null ? 'ready' : 'unavailable'
  return navigator.serviceWorker.controller?.scriptURL.startsWith(siteUrl()) === true ? 'abandoned' : 'unavailable'
}
