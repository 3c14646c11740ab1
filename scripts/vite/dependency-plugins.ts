// Vite plugins that adapt Phaser, the Colyseus SDK and uPlot where they have no option for what the pages need.

import { createRequire } from 'node:module'
import { join } from 'node:path'
import type { Alias, Plugin } from 'vite'

const top = join(import.meta.dirname, '../..')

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

/**
 * Modules that Phaser looks up only when they are used: filters, noise, tile maps, meshes, lights, dynamic or
 * file-based textures, the keyboard, and the maths of 3D. The stage uses none of them.
 */
const UNUSED_PHASER_MODULES = new RegExp(
  `phaser/src/(${[
    'filters/',
    'input/keyboard/KeyboardManager',
    'math/(Hash|Quaternion|Euler|Matrix3|Vector4|RotateVec3|(angle|distance|easing|fuzzy|interpolation|snap)/index)',
    'renderer/webgl/renderNodes/(DynamicTextureHandler|BatchHandler(Strip|Tri)\\.js|submitter/SubmitterMesh)',
    'textures/(DynamicTexture\\.js|parsers/(?!index|Canvas|Image))',
    'renderer/webgl/renderNodes/(filters/|submitter/Submitter(Sprite|Tilemap)GPULayer|BatchHandlerPointLight)',
    'renderer/webgl/shaders/(Filter|Noise|Ramp|PointLight|SpriteGPULayer|TilemapGPULayer)',
  ].join('|')})`,
)

/**
 * Builds Phaser from its source modules. Replaces its build flags with constants, so that the bundler can drop dead
 * branches, and stubs out the unused modules.
 */
export function trimPhaser(): Plugin {
  return {
    name: 'trim-phaser',
    // The source modules are CommonJS, which only a build can bundle. Development uses the package's own bundle.
    apply: 'build',
    config: () => ({ resolve: { alias: PHASER_ALIASES } }),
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
export function withoutSdkStorage(): Plugin {
  return {
    name: 'without-sdk-storage',
    load: {
      filter: { id: /@colyseus[\\/]sdk[\\/]build[\\/]Storage\.mjs$/ },
      handler: () => 'export const setItem = () => {}, removeItem = () => {}, getItem = (_key, tell) => tell(null)',
    },
  }
}

const BROWSER_LOCALE = 'nav.language'

/**
 * Makes uPlot format numbers in the page's language. It has no option for that, and would throw while it is imported if
 * the browser reports an invalid locale such as `en-US@posix`.
 */
export function localizeUplot(): Plugin {
  return {
    name: 'localize-uplot',
    // Plugins do not see a dependency that the development server has bundled beforehand.
    config: () => ({ optimizeDeps: { exclude: ['uplot'] } }),
    transform: {
      filter: { id: /[\\/]uPlot\.esm\.js/ },
      handler(code) {
        if (!code.includes(BROWSER_LOCALE)) this.error(`Expected uPlot to read ${BROWSER_LOCALE}.`)
        return code.replaceAll(BROWSER_LOCALE, 'document.documentElement.lang')
      },
    },
  }
}
