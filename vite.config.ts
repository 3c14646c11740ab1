import { readdirSync } from 'node:fs'
import { createRequire } from 'node:module'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { defineConfig } from 'vite'
import type { CSSOptions } from 'vite'
import { replaceHasSelectors } from './client/boot/has-selector.ts'
import { BROWSER_VERSIONS_MIN } from './client/boot/browser-versions.ts'
import { codeSplittingGroups, isBarrelFile } from './server/tools/vite/chunks.ts'
import { localizeUplot, trimPhaser, withoutSdkStorage } from './server/tools/vite/dependency-plugins.ts'
import { injectBootScripts, loadLazyFiles, loadWorkerFiles } from './server/tools/vite/loader-plugin.ts'
import { listLicenses } from './server/tools/vite/license-plugin.ts'
import { injectFallbackTexts, prettyPaths } from './server/tools/vite/page-plugins.ts'

const top = fileURLToPath(new URL('.', import.meta.url))
const client = join(top, 'client')
const server = `http://127.0.0.1:${process.env['PORT'] ?? '2567'}`
/**
 * If Vite cannot handle the project's directory name, the build goes through a symlink: see `server/tools/build.mjs`.
 */
const preserveSymlinks = process.execArgv.includes('--preserve-symlinks')

/** Every page is one HTML file directly in client/. */
const pages = readdirSync(client).filter(file => file.endsWith('.html'))

/** Adds a fallback for each rule that uses `:has()`, for browsers without it: see `client/boot/has-selector.ts`. */
const postcss: CSSOptions['postcss'] = {
  plugins: [
    {
      postcssPlugin: 'has-selector-fallback',
      OnceExit(root, { atRule }) {
        root.walkRules(/:has\(/, rule => {
          const fallback = rule.clone({ selector: replaceHasSelectors(rule.selector) })
          rule.after(atRule({ name: 'supports', params: 'not selector(:has(a))' }).append(fallback))
        })
      },
    },
  ],
}

export default defineConfig(({ command }) => ({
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
    loadLazyFiles(),
    localizeUplot(),
    listLicenses(),
  ],
  css: { postcss },
  resolve: {
    preserveSymlinks,
    // Phaser's individual modules are CommonJS, which only a production build can bundle. Development uses the
    // package's own bundle.
    alias:
      command === 'serve'
        ? []
        : [
            { find: /^phaser$/, replacement: join(client, 'stage/phaser-entry.js') },
            // Phaser loads this with `require`, so it needs the CommonJS build rather than an ES module namespace.
            {
              find: /^eventemitter3$/,
              replacement: createRequire(import.meta.url).resolve('eventemitter3'),
            },
            // The package does not export its source modules, so resolve them by file path.
            {
              find: /^phaser\/src\//,
              replacement: `${fileURLToPath(new URL('./node_modules/phaser/src/', import.meta.url))}`,
            },
          ],
  },
  build: {
    outDir: fileURLToPath(new URL('./dist', import.meta.url)),
    emptyOutDir: true,
    target: Object.entries(BROWSER_VERSIONS_MIN).map(([browser, version]) => `${browser}${version}`),
    assetsDir: 'assets',
    chunkSizeWarningLimit: 1200,
    rolldownOptions: {
      // File hashes depend on module paths relative to this directory, which must be the symlink if there is one.
      cwd: top,
      // Suppresses the plugin timing warning, which a first start on a busy machine would print.
      checks: { bundlerTimings: false },
      input: pages.map(page => join(client, page)),
      treeshake: { moduleSideEffects: id => (isBarrelFile(id) ? false : undefined) },
      output: { codeSplitting: { groups: codeSplittingGroups } },
    },
  },
  // Workers load missions by dynamic import, which needs the ES format.
  worker: { format: 'es', plugins: () => [loadWorkerFiles()] },
  server: {
    port: 5173,
    proxy: {
      '/colyseus': { target: server, ws: true, rewrite: path => path.replace(/^\/colyseus/, '') },
      '/api': { target: server },
    },
  },
}))
