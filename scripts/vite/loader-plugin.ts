// Vite plugins that connect the built pages and workers to `client/loader` and `client/boot`.
// See docs/decisions/28-one-loader-for-every-file.md.

import { join, posix } from 'node:path'
import { build, normalizePath } from 'vite'
import type { Plugin, Rolldown } from 'vite'
import { PatchTargets } from './patch-targets.ts'
import { textFileOf } from './text-plugin.ts'

const client = join(import.meta.dirname, '../../client')

/** What must run before each chunk, by file name: its static imports and its text file. */
type ImportGraph = ReadonlyMap<string, readonly string[]>

const graphOf = (files: readonly { fileName: string; imports?: string[]; moduleIds?: string[] }[]): ImportGraph =>
  new Map(files.map(file => [file.fileName, [file.imports ?? [], textFileOf(file) ?? []].flat()]))

/** Returns a chunk and everything that it imports, in the order of evaluation. Throws if the imports form a cycle. */
function evaluationOrder(graph: ImportGraph, chunk: string): string[] {
  const order = new Set<string>()
  function visit(file: string, importers: readonly string[]): void {
    if (importers.includes(file))
      throw new Error(`Expected chunks without an import cycle, but got ${[...importers, file].join(' > ')}.`)
    if (order.has(file)) return
    for (const imported of graph.get(file) ?? []) visit(imported, [...importers, file])
    order.add(file)
  }
  visit(chunk, [])
  return [...order]
}

/** Returns the chunks that `importer` needs for a dynamic import, without those that ran before `importer` itself. */
function chunksToLoad(graph: ImportGraph, chunk: string, importer: string): string[] {
  const finished = evaluationOrder(graph, importer).slice(0, -1)
  return evaluationOrder(graph, chunk).filter(file => !finished.includes(file))
}

const PRELOAD_HELPER = 'vite/preload-helper.js'
/** The attributes with which Vite links a page to the chunks that its script imports. */
const PRELOAD_LINK = '"modulepreload" crossorigin'

/** Routes every `import()` of the pages through `lazyImport`, which takes the place of Vite's preload helper. */
export function loadLazyFiles(): Plugin {
  let graph: ImportGraph = new Map()
  let textFiles = new Set<string | undefined>()
  const targets = new PatchTargets(PRELOAD_HELPER, PRELOAD_LINK)
  return {
    name: 'load-lazy-files',
    apply: 'build',
    enforce: 'pre',
    config: () => ({
      build: {
        modulePreload: {
          polyfill: false,
          // Vite removes chunks that hold only CSS after the graph was read, and `files` reflects that.
          resolveDependencies: (chunk, files, { hostId, hostType }) =>
            hostType === 'html'
              ? files
              : chunksToLoad(graph, chunk, hostId).filter(
                  file => textFiles.has(file) || [chunk, hostId, ...files].includes(file),
                ),
        },
      },
    }),
    load: {
      filter: { id: /vite\/preload-helper\.js$/ },
      handler() {
        targets.markFound(PRELOAD_HELPER)
        const loader = normalizePath(join(client, 'loader/lazy-import.ts'))
        return `export { lazyImport as __vitePreload } from ${JSON.stringify(loader)}`
      },
    },
    generateBundle(_options, bundle) {
      graph = graphOf(Object.values(bundle))
      textFiles = new Set(Object.values(bundle).map(file => textFileOf(file)))
    },
    transformIndexHtml: {
      order: 'post',
      handler(html, { chunk }) {
        // The inline guard, which follows the title, turns these links into scripts.
        const textLinks = evaluationOrder(graph, chunk?.fileName ?? '')
          .filter(file => textFiles.has(file))
          .map(file => `<link rel="text" href="./${file}">`)
        if (html.includes(PRELOAD_LINK)) targets.markFound(PRELOAD_LINK)
        // WebKit never repeats a failed `modulepreload`, not even after a reload
        // (https://bugs.webkit.org/show_bug.cgi?id=270357). Browsers ignore the renamed links, which the loader reads.
        return html.replace('<title>', `${textLinks.join('')}<title>`).replaceAll(PRELOAD_LINK, '"chunk"')
      },
    },
    // The pages are written after `generateBundle`.
    writeBundle: () => targets.assertAllFound(),
  }
}

/** Makes every `import()` of a worker call `loadChunks` of `client/workers/worker.ts` first. */
export function loadWorkerFiles(): Plugin {
  const target = `import("./FILE") in a worker's chunks`
  const targets = new PatchTargets(target)
  return {
    name: 'load-worker-files',
    renderChunk(code, { fileName }, _options, { chunks }) {
      const graph = graphOf(Object.values(chunks))
      return code.replaceAll(/\bimport\("(\.\/[^"]+)"\)/g, (call, path: string) => {
        targets.markFound(target)
        const files = chunksToLoad(graph, posix.join(fileName, '..', path), fileName)
        return `loadChunks(${JSON.stringify(files.map(file => posix.basename(file)))}).then(() => ${call})`
      })
    },
    generateBundle: () => targets.assertAllFound(),
  }
}

/** Bundles a file of `client` as a classic script. `define` replaces global names. */
export async function bundleScript(path: string, target: string, define = {}): Promise<Rolldown.OutputChunk> {
  const { output } = (await build({
    configFile: false,
    logLevel: 'warn',
    root: client,
    define,
    build: {
      write: false,
      target,
      rolldownOptions: { input: join(client, path), output: { format: 'iife' }, checks: { bundlerTimings: false } },
    },
  })) as Rolldown.RolldownOutput
  return output[0]
}

/**
 * Inserts two inline classic scripts, which run before each page's own: the guard of its files, and `client/boot`,
 * which also runs in browsers without modules. Development has neither, and shows errors in the console.
 */
export function injectBootScripts(): Plugin {
  let guard = ''
  let boot = ''
  return {
    name: 'inject-boot-scripts',
    apply: 'build',
    async renderStart() {
      guard = (await bundleScript('loader/page-guard.ts', 'es2021')).code.trim()
      boot = (await bundleScript('boot/main.ts', 'es2015')).code.trim()
    },
    transformIndexHtml: html =>
      html
        .replace('</body>', () => `<script>${boot}</script></body>`)
        .replace('</title>', () => `</title><script>${guard}</script>`),
  }
}
