import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { basename, join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { gzipSync } from 'node:zlib'
import { build, defineConfig } from 'vite'
import type { CSSOptions, Plugin, Rolldown } from 'vite'
import { withoutHas } from './client/boot/has-selector.ts'
import { OLDEST } from './client/boot/oldest.ts'

const client = fileURLToPath(new URL('./client', import.meta.url))
const server = `http://127.0.0.1:${process.env['PORT'] ?? '2567'}`
/** In a folder whose name Vite cannot read, the project is reached by a link: see `server/tools/build.mjs`. */
const preserveSymlinks = process.execArgv.includes('--preserve-symlinks')

/** Every page is one HTML file directly in client/. */
const pages = readdirSync(client).filter(file => file.endsWith('.html'))

/**
 * Phaser asks about its build with `typeof NAME`, and an unknown name counts as wanted ('undefined' is a true string).
 */
const phaserParts: Record<string, boolean> = {
  WEBGL_RENDERER: true,
  CANVAS_RENDERER: true,
  WEBGL_DEBUG: false,
  FEATURE_SOUND: false,
  PLUGIN_CAMERA3D: false,
  PLUGIN_FBINSTANT: false,
}

/**
 * Parts that Phaser only looks up when something is drawn with them: filters, noise, tile maps, lights, textures
 * that are drawn into or come from files. The stage has none of these.
 */
const phaserUnused = new RegExp(
  `phaser/src/(${[
    'filters/',
    'textures/(DynamicTexture\\.js|parsers/(?!index|Canvas|Image))',
    'renderer/webgl/renderNodes/(filters/Filter|submitter/Submitter(Sprite|Tilemap)GPULayer|BatchHandlerPointLight)',
    'renderer/webgl/shaders/(Filter|Noise|PointLight|SpriteGPULayer|TilemapGPULayer)',
  ].join('|')})`,
)

/**
 * Answers Phaser's questions about its build, in text: then the bundler sees which branches are dead and leaves their
 * modules out.
 */
function choosePhaserParts(): Plugin {
  return {
    name: 'choose-phaser-parts',
    transform: {
      filter: { id: /[\\/]phaser[\\/]src[\\/]/ },
      handler: (code, id) =>
        phaserUnused.test(id.replaceAll('\\', '/'))
          ? 'module.exports = null'
          : code.replace(/typeof ([A-Z0-9_]+)\b(?! *=)/g, (all, name: string) => String(phaserParts[name] ?? all)),
    },
  }
}

/**
 * The SDK of Colyseus looks for a login, which we never have. Where storage is blocked that throws, and nobody could
 * join: so it is given a storage that holds nothing.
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

/** Text smaller than this, in bytes, gains nothing. */
const gzipBytesMin = 1_024

/**
 * Puts a compressed copy beside each asset that is text: the server sends that one. Browsers take no better than gzip
 * over plain http.
 */
function compressAssets(): Plugin {
  return {
    name: 'compress-assets',
    apply: 'build',
    writeBundle({ dir }, bundle) {
      for (const name of Object.keys(bundle)) {
        if (!/\.(js|css|svg)$/.test(name) || dir === undefined) continue
        const text = readFileSync(join(dir, name))
        if (text.length >= gzipBytesMin) writeFileSync(join(dir, `${name}.gz`), gzipSync(text, { level: 9 }))
      }
    },
  }
}

/**
 * What a page says before it runs, in each of our languages: without scripts, and where its script never comes to run.
 * It has no catalogue to look in.
 */
const notRunning = {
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
 * Puts those sentences into every page. The page itself takes their place as soon as it runs; `client/style/base.css`
 * shows them only late.
 */
function sayWhatIsMissing(): Plugin {
  const said = (which: 0 | 1): string =>
    Object.entries(notRunning)
      .map(([lang, sentences]) => `<p lang="${lang}">${sentences[which]}</p>`)
      .join('')
  return {
    name: 'say-what-is-missing',
    transformIndexHtml: html =>
      html.replace(
        '<div id="app"></div>',
        `<noscript><div class="not-running">${said(0)}</div></noscript><div id="app"><div class="not-running is-late">${said(1)}</div></div>`,
      ),
  }
}

/** Puts `client/boot` before every page's own script. It is built apart, for browsers that know no modules. */
function bootFirst(): Plugin {
  let src: string | null = null
  return {
    name: 'boot-first',
    async renderStart() {
      const { output } = (await build({
        configFile: false,
        logLevel: 'warn',
        root: client,
        resolve: { preserveSymlinks },
        build: {
          write: false,
          target: 'es2015',
          rolldownOptions: {
            input: join(client, 'boot/main.ts'),
            output: { format: 'iife' },
            checks: { bundlerTimings: false },
          },
        },
      })) as Rolldown.RolldownOutput
      src = `./${this.getFileName(this.emitFile({ type: 'asset', name: 'boot.js', source: output[0].code }))}`
    },
    // While developing, errors stand in the console.
    transformIndexHtml: html =>
      src === null ? html : html.replace('</title>', `</title><script defer src="${src}"></script>`),
  }
}

/** Gives each rule with `:has()` its twin for browsers without it: see `client/boot/has-selector.ts`. */
const postcss: CSSOptions['postcss'] = {
  plugins: [
    {
      postcssPlugin: 'twins-without-has',
      OnceExit(root, { atRule }) {
        root.walkRules(/:has\(/, rule => {
          const twin = rule.clone({ selector: withoutHas(rule.selector) })
          rule.after(atRule({ name: 'supports', params: 'not selector(:has(a))' }).append(twin))
        })
      },
    },
  ],
}

/**
 * What a student waits for first. Cut by who else needs it, its 50 KB would come in a dozen pieces, each with its own
 * way to the server and back.
 */
const firstPage = join(client, 'pages/join/main.tsx')

/** What a student waits for next. Of it only `shared/` is kept together: a page's own modules wait for their words. */
const secondPage = join(client, 'pages/play/main.tsx')
const isShared = (id: string): boolean => id.startsWith(fileURLToPath(new URL('./shared/', import.meta.url)))

/** Lists of claims and of components do nothing when they are loaded: who takes one from them does not load the rest. */
const isList = (id: string): boolean => /[\\/](shared[\\/]invariants|client[\\/]components)[\\/]index\.ts$/.test(id)

type Importers = (id: string) => { importers: readonly string[] } | null

/** Whether `from` needs a module to start, by itself or through others. */
function isNeededBy(from: string, id: string, infoOf: Importers, seen = new Set<string>()): boolean {
  if (id === from) return true
  if (seen.has(id)) return false
  seen.add(id)
  return (infoOf(id)?.importers ?? []).some(importer => isNeededBy(from, importer, infoOf, seen))
}

/**
 * In development `/play` is play.html, `/replay/<id>` is replay.html and `/ABC234` the start page, as the server has
 * it.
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
  // One build serves below any path: the server writes the way to the top into each page (`server/http/site/pages.ts`).
  base: './',
  appType: 'mpa',
  plugins: [choosePhaserParts(), withoutSdkStorage(), prettyPaths(), compressAssets(), sayWhatIsMissing(), bootFirst()],
  css: { postcss },
  resolve: {
    preserveSymlinks,
    // Phaser's single modules are CommonJS, which only a build can bundle; while developing, the package's own bundle
    // is as good.
    alias:
      command === 'serve'
        ? []
        : [
            { find: /^phaser$/, replacement: join(client, 'stage/phaser-entry.js') },
            // Phaser requires this one as CommonJS, as whose value a module's namespace would not do.
            {
              find: /^eventemitter3$/,
              replacement: createRequire(import.meta.url).resolve('eventemitter3'),
            },
            // The package does not offer its parts by name, so they are reached by their place.
            {
              find: /^phaser\/src\//,
              replacement: `${fileURLToPath(new URL('./node_modules/phaser/src/', import.meta.url))}`,
            },
          ],
  },
  build: {
    outDir: fileURLToPath(new URL('./dist', import.meta.url)),
    emptyOutDir: true,
    target: Object.entries(OLDEST).map(([browser, version]) => `${browser}${version}`),
    assetsDir: 'assets',
    chunkSizeWarningLimit: 1200,
    // Browsers that do not know it load the same a little later.
    modulePreload: { polyfill: false },
    rolldownOptions: {
      // On a busy machine a first start would be told how long our plugins took.
      checks: { bundlerTimings: false },
      input: pages.map(page => join(client, page)),
      treeshake: { moduleSideEffects: id => (isList(id) ? false : undefined) },
      output: {
        codeSplitting: {
          groups: [
            {
              debugName: 'first',
              name: (id, context) => (isNeededBy(firstPage, id, one => context.getModuleInfo(one)) ? 'first' : null),
              minShareCount: 2,
            },
            {
              debugName: 'second',
              name: (id, context) =>
                isShared(id) && isNeededBy(secondPage, id, one => context.getModuleInfo(one)) ? 'second' : null,
            },
          ],
        },
      },
    },
  },
  // A mission is loaded when it is asked for, in a worker too.
  worker: { format: 'es' },
  server: {
    port: 5173,
    proxy: {
      '/colyseus': { target: server, ws: true, rewrite: path => path.replace(/^\/colyseus/, '') },
      '/api': { target: server },
    },
  },
}))
