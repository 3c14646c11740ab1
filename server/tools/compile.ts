// Compiles the server, the command line and the library into lib/, for the npm package. Node does not strip types from
// files in node_modules. Dependencies stay external. All files are directly in lib/, so `../dist` finds the pages from
// there as it does from server/.

import { rmSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { build } from 'rolldown'
import type { BuildOptions, Plugin } from 'rolldown'
import { dts } from 'rolldown-plugin-dts'

const top = resolve(import.meta.dirname, '..', '..')
const dir = join(top, 'lib')

/** Compiles each worker thread's module as an entry point, and points its `new URL(...)` at the result. */
const workers: Plugin = {
  name: 'worker-threads',
  transform(code, id) {
    return code.replaceAll(/new URL\('(\.\/[\w-]+\.ts)', import\.meta\.url\)/g, (_match, path: string) => {
      const reference = this.emitFile({ type: 'chunk', id: join(dirname(id), path), preserveSignature: 'strict' })
      return `new URL(import.meta.ROLLUP_FILE_URL_${reference})`
    })
  },
}

const common = {
  cwd: top,
  platform: 'node',
  external: /^(?![.#/]|\w:[\\/]|server\/)/,
  checks: { bundlerTimings: false },
} satisfies BuildOptions

rmSync(dir, { recursive: true, force: true })
await build({
  ...common,
  input: { netsplit: 'server/tools/bin.mjs', cli: 'server/cli.ts', index: 'server/library.ts' },
  plugins: [workers],
  transform: { target: 'node20' },
  output: { dir, comments: false },
})
await build({ ...common, input: { index: 'server/library.ts' }, plugins: [dts({ dtsOnly: true })], output: { dir } })
