// Bundles the server, the command line and the library into lib/. All files are directly in lib/, so `../dist` finds
// the pages from there as it does from server/.
import { dirname, join } from 'node:path'
import { defineConfig } from 'rolldown'
import type { Plugin, RolldownOptions } from 'rolldown'

/** Compiles each worker thread's module as an entry point, and points its `new URL(...)` at the result. */
const workerThreads: Plugin = {
  name: 'worker-threads',
  transform: {
    filter: { code: 'import.meta.url' },
    handler(code, id) {
      return code.replaceAll(/new URL\('(\.\/[\w-]+\.ts)', import\.meta\.url\)/g, (_match, path: string) => {
        const reference = this.emitFile({ type: 'chunk', id: join(dirname(id), path), preserveSignature: 'strict' })
        return `new URL(import.meta.ROLLUP_FILE_URL_${reference})`
      })
    },
  },
}

const common = {
  platform: 'node',
  external: /^(?![.#/]|\w:[\\/]|server\/)/,
  checks: { bundlerTimings: false },
} satisfies RolldownOptions

export default defineConfig({
  ...common,
  input: { netsplit: 'server/bin.js', index: 'server/library.ts' },
  plugins: [workerThreads],
  transform: { target: 'node20' },
  output: { dir: 'lib', cleanDir: true, comments: false },
})
