import { existsSync, readdirSync } from 'node:fs'
import { createRequire } from 'node:module'
import { basename, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { defineConfig } from 'vite'
import type { CSSOptions, Plugin, Rolldown } from 'vite'
import { replaceHasSelectors } from './client/boot/has-selector.ts'
import { BROWSER_VERSIONS_MIN } from './client/boot/browser-versions.ts'
import { injectBootScripts, loadLazyFiles, loadWorkerFiles } from './server/tools/loader-plugin.ts'
import { listLicenses } from './server/tools/license-plugin.ts'
import { localizeUplot } from './server/tools/uplot-plugin.ts'

const top = fileURLToPath(new URL('.', import.meta.url))
const client = join(top, 'client')
const server = `http://127.0.0.1:${process.env['PORT'] ?? '2567'}`
/**
 * If Vite cannot handle the project's directory name, the build goes through a symlink: see `server/tools/build.mjs`.
 */
const preserveSymlinks = process.execArgv.includes('--preserve-symlinks')

/** Every page is one HTML file directly in client/. */
const pages = readdirSync(client).filter(file => file.endsWith('.html'))

/**
 * Phaser tests its build flags with `typeof NAME`. An undefined flag counts as enabled, because the string 'undefined'
 * is truthy.
 */
const PHASER_FEATURE_FLAGS: Record<string, boolean> = {
  WEBGL_RENDERER: true,
  CANVAS_RENDERER: true,
  WEBGL_DEBUG: false,
  FEATURE_SOUND: false,
  PLUGIN_CAMERA3D: false,
  PLUGIN_FBINSTANT: false,
}

/**
 * Modules that Phaser looks up only when they are used: filters, noise, tile maps, meshes, lights, dynamic or
 * file-based textures, input devices, and the maths of 3D. The stage uses none of them.
 */
const UNUSED_PHASER_MODULES = new RegExp(
  `phaser/src/(${[
    'filters/',
    'input/(keyboard/Keyboard|mouse/Mouse|touch/Touch)Manager',
    'math/(Hash|Quaternion|Euler|Matrix3|Vector4|RotateVec3|(angle|distance|easing|fuzzy|interpolation|snap)/index)',
    'renderer/webgl/renderNodes/(DynamicTextureHandler|BatchHandler(Strip|Tri)\\.js|submitter/SubmitterMesh)',
    'textures/(DynamicTexture\\.js|parsers/(?!index|Canvas|Image))',
    'renderer/webgl/renderNodes/(filters/|submitter/Submitter(Sprite|Tilemap)GPULayer|BatchHandlerPointLight)',
    'renderer/webgl/shaders/(Filter|Noise|Ramp|PointLight|SpriteGPULayer|TilemapGPULayer)',
  ].join('|')})`,
)

/**
 * Replaces Phaser's build flags with constants, so that the bundler can drop dead branches, and stubs out the unused
 * modules.
 */
function trimPhaser(): Plugin {
  return {
    name: 'trim-phaser',
    transform: {
      filter: { id: /[\\/]phaser[\\/]src[\\/]/ },
      handler: (code, id) =>
        UNUSED_PHASER_MODULES.test(id.replaceAll('\\', '/'))
          ? 'module.exports = null'
          : code.replace(/typeof ([A-Z0-9_]+)\b(?! *=)/g, (match, name: string) =>
              String(PHASER_FEATURE_FLAGS[name] ?? match),
            ),
    },
  }
}

/**
 * Stubs the Colyseus SDK's storage. The SDK looks there for an auth token, which this app never has, and the lookup
 * would throw and prevent joining where storage is blocked.
 */
function withoutSdkStorage(): Plugin {
  return {
    name: 'without-sdk-storage',
    load: {
      filter: { id: /@colyseus[\\/]sdk[\\/]build[\\/]Storage\.mjs$/ },
      handler: () => 'export const setItem = () => {}, removeItem = () => {}, getItem = (_key, tell) => tell(null)',
    },
  }
}

/**
 * Texts for a page whose scripts do not run, in each language: first for disabled JavaScript, then for scripts that
 * fail to load. No text catalogue is available at that point.
 */
const FALLBACK_TEXTS = {
  en: [
    'Netsplit is a game that runs in the page: it needs JavaScript. Switch it on, or take another browser.',
    'If nothing else appears here, the files of this page do not arrive, or this browser is too old for Netsplit. Load the page anew, then ask your instructor: a proxy before the server may be set up wrongly.',
  ],
  es: [
    'Netsplit es un juego que corre en la página: necesita JavaScript. Actívalo, o usa otro navegador.',
    'Si aquí no aparece nada más, los archivos de esta página no llegan, o este navegador es demasiado viejo para Netsplit. Vuelve a cargarla, y luego pregunta a quien dirige: puede haber un proxy mal configurado.',
  ],
} as const

/**
 * Inserts the fallback texts into every page. The app replaces them when it starts, and `client/style/base.css` shows
 * them only after a delay.
 */
function injectFallbackTexts(): Plugin {
  const renderParagraphs = (index: 0 | 1): string =>
    Object.entries(FALLBACK_TEXTS)
      .map(([lang, sentences]) => `<p lang="${lang}">${sentences[index]}</p>`)
      .join('')
  return {
    name: 'inject-fallback-texts',
    transformIndexHtml: html =>
      html.replace(
        '<div id="app"></div>',
        `<noscript><div class="not-running">${renderParagraphs(0)}</div></noscript><div id="app"><div class="not-running is-late">${renderParagraphs(1)}</div></div>`,
      ),
  }
}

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

/**
 * The index files of invariants and components have no side effects, so importing one export need not load the rest.
 */
const isBarrelFile = (id: string): boolean =>
  /[\\/](shared[\\/]invariants|client[\\/]components)[\\/]index\.ts$/.test(id)

/** Modules that are sent as one file: those that one of `roots` imports statically, and whose path matches `only`. */
interface ChunkGroup {
  name: string
  roots: readonly string[]
  only?: RegExp
  /** A module that fewer entry points import stays in their own chunk. */
  minShareCount?: number
}

const PLAY_PAGE = 'client/pages/play/main.tsx'
const DEBRIEF = 'client/pages/play/debrief/in-class.tsx'
const MISSIONS = readdirSync(join(top, 'shared/missions'))
  .map(name => `shared/missions/${name}/index.ts`)
  .filter(file => existsSync(join(top, file)))

/**
 * What a student loads, in order. Default code splitting would make over a hundred chunks of it, each with its own
 * headers and its own compression. A module belongs to the first group that matches, and takes its imports with it.
 *
 * `shared/` and `client/` have separate groups because client modules await their Spanish text, which imports from
 * `shared/`: in one chunk, each would wait for the other.
 */
const CHUNK_GROUPS: readonly ChunkGroup[] = [
  { name: 'loader', roots: ['client/link/loader/lazy-import.ts'] },
  { name: 'first', roots: ['client/pages/join/main.tsx'], minShareCount: 2 },
  { name: 'second', roots: [PLAY_PAGE], only: /^shared\/|@preact\// },
  { name: 'common', roots: [PLAY_PAGE], only: /^client\/(link|localized|components\/hooks)\//, minShareCount: 2 },
  { name: 'student', roots: [PLAY_PAGE], only: /\.tsx?$/, minShareCount: 2 },
  { name: 'mission-kit', roots: MISSIONS, only: /^shared\/(missions\/kit|invariants\/common)\// },
  { name: 'simulation', roots: [DEBRIEF], only: /^shared\// },
  { name: 'debrief', roots: [DEBRIEF], only: /\.tsx?$/, minShareCount: 2 },
]

const topPrefix = top.replaceAll('\\', '/')
/** Returns a module's path within the project. Grouping calls it very often, so it avoids `path.relative`. */
const pathOf = (id: string): string => id.replaceAll('\\', '/').replace(topPrefix, '')

function toCodeSplittingGroup({ name, roots, only = /./, minShareCount = 1 }: ChunkGroup) {
  const nameOf = (id: string, context: Rolldown.ChunkingContext): string | null => {
    if (!only.test(pathOf(id))) return null
    // A set also iterates over what is added to it meanwhile.
    const importers = new Set([id])
    for (const importer of importers) {
      if (roots.includes(pathOf(importer))) return name
      for (const next of context.getModuleInfo(importer)?.importers ?? []) importers.add(next)
    }
    return null
  }
  return { debugName: name, name: nameOf, minShareCount }
}

/**
 * Mirrors the server's routes in development: `/play` is play.html, `/replay/<id>` is replay.html and `/ABC234` is the
 * start page.
 */
function prettyPaths(): Plugin {
  return {
    name: 'pretty-paths',
    configureServer(dev) {
      dev.middlewares.use((request, _response, next) => {
        const [path = '/', query] = (request.url ?? '/').split('?')
        const page = path.split('/')[1] ?? ''
        const known = page !== '' && !page.includes('.') && existsSync(join(client, `${basename(page)}.html`))
        const isCode = !known && /^\/[a-z0-9]{6}\/?$/i.test(path)
        if (known || isCode) request.url = `/${isCode ? 'index' : page}.html${query === undefined ? '' : `?${query}`}`
        next()
      })
    },
  }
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
      output: { codeSplitting: { groups: CHUNK_GROUPS.map(toCodeSplittingGroup) } },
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
