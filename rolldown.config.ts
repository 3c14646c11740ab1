// Bundles the server, the command line and the library into lib/. All files are directly in lib/, as `packagePath`
// expects. With DECLARATIONS set, it writes only the library's types.
import { dirname, join } from 'node:path'
import { defineConfig } from 'rolldown'
import type { Plugin, RolldownOptions } from 'rolldown'
import manifest from './package.json' with { type: 'json' }
import { requireReservedSeats } from './scripts/vite/dependency-plugins.ts'
import { formatLicenses, LICENSE_FILE, packagesIn } from './scripts/vite/license-plugin.ts'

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

const licenses: Plugin = {
  name: 'licenses',
  generateBundle(_options, bundle) {
    const source = `# Third-party licences\n${formatLicenses(packagesIn(Object.values(bundle), import.meta.dirname))}`
    this.emitFile({ type: 'asset', fileName: LICENSE_FILE, source })
  },
}

/** Packages that Colyseus and its dependencies use only if they are installed. */
const OPTIONAL = ['@pm2/io', 'msgpackr-extract', 'supports-color']

const common = {
  platform: 'node',
  // Any other package is compiled in, as Colyseus is: see docs/contributors/releasing.md.
  external: [...Object.keys(manifest.dependencies), ...OPTIONAL].map(name => new RegExp(`^${name}($|/)`)),
  checks: { bundlerTimings: false },
} satisfies RolldownOptions

export default defineConfig(async (): Promise<RolldownOptions> => {
  const library = { index: 'server/library.ts' }
  if (process.env['DECLARATIONS'] !== undefined) {
    const { dts } = await import('rolldown-plugin-dts')
    return { ...common, input: library, plugins: [dts({ dtsOnly: true })], output: { dir: 'lib' } }
  }
  return {
    ...common,
    input: { ...library, netsplit: 'server/bin.js' },
    plugins: [workerThreads, requireReservedSeats(), licenses],
    transform: { target: 'node26' },
    output: { dir: 'lib', cleanDir: true, comments: false },
  }
})
