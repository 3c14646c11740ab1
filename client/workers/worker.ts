// The entry point of every Web Worker. The worker's name selects its program. Vite bundles each entry point separately,
// so one entry point keeps the missions from being built and downloaded once per program.

import '../boot/polyfills.ts'

const PROGRAMS = {
  futures: () => import('./futures-worker.ts'),
  term: () => import('./term-worker.ts'),
  // oxlint-disable-next-line no-restricted-imports -- The demo class runs the server's own code.
  demo: () => import('#server/demo/run-tour.ts'),
}
export type WorkerName = keyof typeof PROGRAMS

const loading: Promise<{ receive(event: MessageEvent): void }> = PROGRAMS[self.name as WorkerName]()

// The listener is added before the program has loaded, because a message that arrives without a listener is lost.
addEventListener('message', event => {
  loading.then(program => program.receive(event)).catch(reportError)
})
