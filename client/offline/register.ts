// Runs in every page of the static site. It installs the service worker, and switches to a downloaded update at the
// only time when that interrupts nothing: when a page has just opened.

async function register(): Promise<void> {
  const { serviceWorker } = navigator
  let isPageInUse = false
  for (const type of ['pointerdown', 'keydown']) addEventListener(type, () => (isPageInUse = true), true)

  const scope = new URL('./', location.href).href
  const registration = await serviceWorker.getRegistration(scope)
  // A registration with a shorter scope belongs to another site on this origin.
  if (registration?.scope !== scope) return void (await serviceWorker.register('./service-worker.js'))
  if (registration.waiting !== null) {
    serviceWorker.addEventListener('controllerchange', () => isPageInUse || location.reload())
    registration.waiting.postMessage('page-opened')
  }
  await registration.update()
}

// This fails offline, over plain HTTP and where storage is blocked. The page works all the same.
register().catch(() => undefined)
