// Builds a project that lacks what a plugin expects, as after an upgrade. Every real build shows the opposite case.
import { mkdirSync, writeFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { build } from 'vite'
import type { Plugin } from 'vite'
import { describe, expect, test } from 'vitest'
import { checkChunkGroups } from '#scripts/vite/chunks.ts'
import { localizeUplot, requireReservedSeats, trimPhaser, withoutSdkStorage } from '#scripts/vite/dependency-plugins.ts'
import { loadLazyFiles, loadWorkerFiles } from '#scripts/vite/loader-plugin.ts'
import { temporaryFolder } from '../helpers/cleanup.ts'

/** Builds a project that consists of one module. */
function buildModule(plugin: Plugin, path: string, code: string): Promise<unknown> {
  const root = temporaryFolder('build')
  const input = join(root, path)
  mkdirSync(dirname(input), { recursive: true })
  writeFileSync(input, code)
  return build({
    configFile: false,
    logLevel: 'silent',
    root,
    plugins: [plugin],
    build: { rolldownOptions: { input } },
  })
}

describe('the build fails and names the target', () => {
  test.for([
    [
      'a build flag of Phaser',
      trimPhaser,
      'phaser/src/core/Game.js',
      'typeof WEBGL_RENDERER',
      'typeof CANVAS_RENDERER',
    ],
    ['an unused module of Phaser', trimPhaser, 'phaser/src/math/Hash.js', '', 'phaser/src/math/Quaternion'],
    ["the SDK's storage", withoutSdkStorage, '@colyseus/sdk/build/TokenStorage.mjs', '', 'Storage.mjs'],
    [
      "the room's reservations",
      requireReservedSeats,
      '@colyseus/core/build/Room.mjs',
      'self.seats = {}',
      '_reservedSeats',
    ],
    ["uPlot's locale", localizeUplot, 'uPlot.esm.js', 'self.locale = navigator.language', 'nav.language'],
    ["uPlot's file", localizeUplot, 'uPlot.mjs', 'self.locale = nav.language', 'uPlot.esm.js'],
    ["Vite's preload links", loadLazyFiles, 'main.js', '', 'modulepreload'],
    ["a worker's dynamic import", loadWorkerFiles, 'main.js', '', 'import("./FILE")'],
    ['the root of a group of chunks', checkChunkGroups, 'main.js', '', 'client/pages/join/main.tsx'],
  ] as const)('without %s', async ([, createPlugin, path, code, target]) => {
    await expect(buildModule(createPlugin(), path, code)).rejects.toThrow(target)
  })
})
