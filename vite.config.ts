import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { defineConfig } from 'vite'
import { compression } from 'vite-plugin-compression2'
import { BROWSER_VERSIONS_MIN } from './client/boot/browser-versions.ts'
import { readLocales } from './scripts/text/locales.ts'
import { checkChunkGroups, codeSplitting, isBarrelFile } from './scripts/vite/chunks.ts'
import { localizeUplot, trimPhaser, withoutSdkStorage } from './scripts/vite/dependency-plugins.ts'
import { injectBootScripts, loadLazyFiles, loadWorkerFiles } from './scripts/vite/loader-plugin.ts'
import { listLicenses } from './scripts/vite/license-plugin.ts'
import { injectFallbackTexts, prettyPaths } from './scripts/vite/page-plugins.ts'
import { splitTextByLanguage, watchCatalogues } from './scripts/vite/text-plugin.ts'

const top = import.meta.dirname
const client = join(top, 'client')
const server = `http://127.0.0.1:${process.env['PORT'] ?? '2567'}`

/** Every page is one HTML file directly in client/. */
const pages = readdirSync(client).filter(file => file.endsWith('.html'))

export default defineConfig(({ command }) => {
  // Vite would follow an inherited NODE_ENV, such as a test runner's, and put development code into the build.
  process.env['NODE_ENV'] = command === 'build' ? 'production' : 'development'
  const locales = readLocales()
  return {
    root: client,
    // One build works under any path prefix, because the server writes the base path into each page
    // (`server/http/site/pages.ts`).
    base: './',
    appType: 'mpa',
    plugins: [
      trimPhaser(),
      withoutSdkStorage(),
      prettyPaths(),
      injectFallbackTexts(),
      injectBootScripts(),
      splitTextByLanguage(locales),
      watchCatalogues(),
      loadLazyFiles(),
      localizeUplot(),
      checkChunkGroups(),
      listLicenses(),
      // Browsers accept nothing better than gzip over plain HTTP. A file's own size in bytes decides whether it gets a
      // gzipped copy. Its compressed size must not, because that depends on the zlib in the user's Node.
      compression({ algorithms: ['gzip'], include: /\.(js|css|svg)$/, threshold: 200, skipIfLargerOrEqual: false }),
    ],
    build: {
      outDir: join(top, 'dist'),
      emptyOutDir: true,
      target: Object.entries(BROWSER_VERSIONS_MIN).map(([browser, version]) => `${browser}${version}`),
      chunkSizeWarningLimit: 1200,
      rolldownOptions: {
        // File hashes depend on module paths relative to this directory.
        cwd: top,
        // A first start would print these warnings: that the machine is busy, and that some files could not be merged.
        // The tests of page weights and requests show whether the files are few enough.
        checks: { bundlerTimings: false, ineffectiveChunkOptimization: false },
        input: pages.map(page => join(client, page)),
        treeshake: { moduleSideEffects: id => (isBarrelFile(id) ? false : undefined) },
        // Copying shared modules requires this. A page's entry exports nothing.
        preserveEntrySignatures: false,
        output: { codeSplitting },
      },
    },
    // Workers load missions by dynamic import, which needs the ES format.
    worker: { format: 'es', plugins: () => [splitTextByLanguage(locales), loadWorkerFiles()] },
    server: {
      port: 5173,
      proxy: {
        '/colyseus': { target: server, ws: true, rewrite: path => path.replace(/^\/colyseus/, '') },
        // The modules of client/api have the same prefix as the server's routes.
        '^/api/(?![\\w-]+\\.ts($|\\?))': { target: server },
      },
    },
  }
})
