// Plugins that adapt Phaser, Colyseus and uPlot where they have no option for what the project needs. Each fails the
// build if it does not find what it changes. They check in `renderStart`, when all modules are loaded, which the
// development server never calls. Add no patch merely to save kilobytes.

import { createRequire } from 'node:module'
import { join } from 'node:path'
import { normalizePath } from 'vite'
import type { Alias, Plugin } from 'vite'
import { PatchTargets } from './patch-targets.ts'

const top = join(import.meta.dirname, '../..')

/** The build fails by itself if one of these leads to no file. */
const PHASER_ALIASES: readonly Alias[] = [
  { find: /^phaser$/, replacement: join(top, 'client/phaser/phaser-entry.js') },
  { find: /^#phaser-plugins$/, replacement: join(top, 'client/phaser/interactive/phaser-plugins.js') },
  // Phaser loads this with `require`, so it needs the CommonJS build rather than an ES module namespace.
  { find: /^eventemitter3$/, replacement: createRequire(import.meta.url).resolve('eventemitter3') },
  // The package does not export its source modules, so resolve them by file path.
  { find: /^phaser\/src\//, replacement: join(top, 'node_modules/phaser/src/') },
]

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

const within = (directory: string, names: string): string[] => names.split(' ').map(name => `${directory}/${name}`)

/**
 * Modules that Phaser looks up only when they are used: filters, noise, tile maps, meshes, lights, dynamic or
 * file-based textures, the keyboard, and the maths of 3D. The scenes use none of them. Each entry is a regular
 * expression for the start of a path in `phaser/src`.
 */
const UNUSED_PHASER_MODULES = [
  'filters/',
  'input/keyboard/KeyboardManager',
  ...within('math', 'Hash Quaternion Euler Matrix3 Vector4 RotateVec3'),
  ...within('math', 'angle distance easing fuzzy interpolation snap').map(directory => `${directory}/index`),
  ...within('textures', 'DynamicTexture.js parsers/(?!index|Canvas|Image)'),
  ...within('renderer/webgl/renderNodes', 'filters/ DynamicTextureHandler'),
  ...within('renderer/webgl/renderNodes', 'BatchHandlerStrip.js BatchHandlerTri.js BatchHandlerPointLight'),
  ...within('renderer/webgl/renderNodes/submitter', 'SubmitterMesh SubmitterSpriteGPULayer SubmitterTilemapGPULayer'),
  ...within('renderer/webgl/shaders', 'Filter Noise Ramp PointLight SpriteGPULayer TilemapGPULayer'),
].map(path => ({ target: `phaser/src/${path}`, pattern: new RegExp(`phaser/src/${path}`) }))

/**
 * Builds Phaser from its source modules. Replaces its build flags with constants, so that the bundler can drop dead
 * branches, and stubs out the unused modules.
 */
export function trimPhaser(): Plugin {
  const targets = new PatchTargets(
    ...Object.keys(PHASER_FEATURE_FLAGS).map(flag => `typeof ${flag}`),
    ...UNUSED_PHASER_MODULES.map(({ target }) => target),
  )
  return {
    name: 'trim-phaser',
    // The source modules are CommonJS, which only a build can bundle. Development uses the package's own bundle.
    apply: 'build',
    config: () => ({ resolve: { alias: PHASER_ALIASES } }),
    transform: {
      filter: { id: /[\\/]phaser[\\/]src[\\/]/ },
      handler(code, id) {
        const unused = UNUSED_PHASER_MODULES.find(({ pattern }) => pattern.test(normalizePath(id)))
        if (unused !== undefined) {
          targets.markFound(unused.target)
          return 'module.exports = null'
        }
        return code.replace(/typeof ([A-Z0-9_]+)\b(?! *=)/g, (expression, flag: string) => {
          targets.markFound(expression)
          return String(PHASER_FEATURE_FLAGS[flag] ?? expression)
        })
      },
    },
    renderStart: () => targets.assertAllFound(),
  }
}

/**
 * Stubs the Colyseus SDK's storage. The SDK looks there for an auth token, which this app never has, and the lookup
 * would throw and prevent joining where storage is blocked.
 */
export function withoutSdkStorage(): Plugin {
  const target = '@colyseus/sdk/build/Storage.mjs'
  const targets = new PatchTargets(target)
  return {
    name: 'without-sdk-storage',
    load: {
      filter: { id: /@colyseus[\\/]sdk[\\/]build[\\/]Storage\.mjs$/ },
      handler() {
        targets.markFound(target)
        return 'export const setItem = () => {}, removeItem = () => {}, getItem = (_key, callback) => callback(null)'
      },
    },
    renderStart: () => targets.assertAllFound(),
  }
}

/** Changes nothing, but requires the private field of Colyseus's `Room` that `ClassRoom.disconnect` resets. */
export function requireReservedSeats(): Plugin {
  const code = 'this._reservedSeats = {}'
  const target = `${code} in Colyseus's Room.mjs`
  const targets = new PatchTargets(target)
  return {
    name: 'require-reserved-seats',
    transform: {
      filter: { id: /@colyseus[\\/]core[\\/]build[\\/]Room\.mjs$/, code },
      handler: () => targets.markFound(target),
    },
    renderStart: () => targets.assertAllFound(),
  }
}

/**
 * Makes uPlot format numbers in the page's language. It has no option for that, and would throw while it is imported if
 * the browser reports an invalid locale such as `en-US@posix`.
 */
export function localizeUplot(): Plugin {
  const browserLocale = 'nav.language'
  const target = `${browserLocale} in uPlot.esm.js`
  const targets = new PatchTargets(target)
  return {
    name: 'localize-uplot',
    // Plugins do not see a dependency that the development server has bundled beforehand.
    config: () => ({ optimizeDeps: { exclude: ['uplot'] } }),
    transform: {
      filter: { id: /[\\/]uPlot\.esm\.js/, code: browserLocale },
      handler(code) {
        targets.markFound(target)
        return code.replaceAll(browserLocale, 'document.documentElement.lang')
      },
    },
    renderStart: () => targets.assertAllFound(),
  }
}
