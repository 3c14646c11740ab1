// Bundles the sources of all pages into one function, whose parameters are the browser's globals. Each call evaluates
// the modules of one page afresh, so pages share no state with each other or with the server, and Node's globals stay
// as they are. A test worker bundles and compiles once.

import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { compileFunction } from 'node:vm'
import { rolldown } from 'rolldown'
import type { Plugin } from 'rolldown'
import { withoutSdkStorage } from '#scripts/vite/dependency-plugins.ts'

const client = join(import.meta.dirname, '../../../client')
const ENTRY = join(client, 'test-entry.js')

function entrySource(): string {
  const pages = readdirSync(join(client, 'pages')).map(name => `'${name}': () => import('./pages/${name}/main.tsx')`)
  // Effects run right after a render, as in Preact's `act`, so a key works as soon as a test can see its button.
  return `
    import { options } from 'preact'
    import { configureZod } from './boot/configure-zod.ts'
    options.requestAnimationFrame = queueMicrotask
    configureZod()
    await { ${pages.join()}, worker: () => import('./workers/worker.ts') }[programName]()`
}

const CANVAS_MODULES = /^uplot$|\/phaser\/(mount|board\/mount-board|interactive\/interactive-scene)\.ts$/
/** Style sheets, and files that Vite would turn into a URL. */
const ASSETS = /\.css$|[?&]url$/

const replaceModules: Plugin = {
  name: 'replace-modules',
  resolveId: {
    filter: { id: [/test-entry/, CANVAS_MODULES, ASSETS] },
    handler: id =>
      id === ENTRY ? id : ASSETS.test(id) ? 'test-asset' : join(import.meta.dirname, 'without-canvas.ts'),
  },
  load: {
    filter: { id: /test-(entry\.js|asset)$/ },
    handler: id => (id === ENTRY ? entrySource() : `export default 'data:text/javascript,'`),
  },
}

async function compile(globalNames: readonly string[]) {
  const bundle = await rolldown({
    input: ENTRY,
    platform: 'browser',
    plugins: [replaceModules, withoutSdkStorage()],
    transform: { define: { 'import.meta.env.DEV': 'false' } },
    logLevel: 'silent',
  })
  const { output } = await bundle.generate({ codeSplitting: false, comments: false, minify: false })
  await bundle.close()
  const body = `'use strict'; const { ${globalNames.join()} } = scope; return (async () => {${output[0].code}\n})()`
  return compileFunction(body, ['programName', 'scope'], { filename: 'bundled-pages' })
}

let compiled: ReturnType<typeof compile> | undefined

/**
 * Runs the page in `client/pages/NAME`, or the entry point of the Web Workers if `name` is 'worker'. The program reads
 * each of `globalNames`, which must be the same in every call, from `scope`.
 */
export async function runProgram(name: string, scope: object, globalNames: readonly string[]): Promise<void> {
  const run = await (compiled ??= compile(globalNames))
  await run(name, scope)
}
