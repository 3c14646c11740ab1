import { createRequire } from 'node:module'
import type { CompatData, Identifier } from '@mdn/browser-compat-data'
import type { BrowserContext } from 'playwright-core'
import { BROWSER_VERSIONS_MIN } from '#client/boot/browser-versions.ts'

/** Whether any of the oldest supported browsers lacks a feature entirely. */
const isTooNew = ({ __compat }: Identifier): boolean =>
  __compat !== undefined &&
  (Object.keys(BROWSER_VERSIONS_MIN) as (keyof typeof BROWSER_VERSIONS_MIN)[]).some(
    browser =>
      ![__compat.support[browser] ?? []]
        .flat()
        .some(
          ({ version_added: since, flags, prefix }) =>
            !flags && !prefix && parseFloat(String(since).replace('≤', '')) <= BROWSER_VERSIONS_MIN[browser],
        ),
  )

/** Returns the paths of unsupported globals and their members, such as `['Intl', 'Segmenter']`. */
const findTooNewFeatures = (features: Identifier, parentPath: string[] = []): string[][] =>
  Object.entries(features).flatMap(([name, feature]) => {
    if (name === '__compat') return []
    const path = [...parentPath, name.replace(/_static$/, '')]
    return isTooNew(feature as Identifier)
      ? [path]
      : parentPath.length === 0
        ? findTooNewFeatures(feature as Identifier, path)
        : []
  })

/** Runs in the browser. */
function deleteFeatures(paths: string[][]): void {
  const globals = globalThis as unknown as Record<string, { prototype?: object } | undefined>
  const owners = (name: string): unknown[] =>
    name === 'Window'
      ? [globals]
      : name === 'TypedArray'
        ? [Object.getPrototypeOf(Int8Array.prototype)]
        : [globals[name], globals[name]?.prototype]
  for (const [name = '', member] of paths)
    for (const owner of member === undefined ? [globals] : owners(name))
      Reflect.deleteProperty(owner ?? {}, member ?? name)
}

/**
 * Deletes from pages and workers every global and method that one of the oldest supported browsers lacks, according to
 * MDN's compatibility data. Does not affect syntax, which the build handles, or CSS.
 */
export async function emulateOldestBrowser(context: BrowserContext): Promise<void> {
  const { api, javascript } = createRequire(import.meta.url)('@mdn/browser-compat-data') as CompatData
  const script = `(${String(deleteFeatures)})(${JSON.stringify([api, javascript['builtins']!].flatMap(features => findTooNewFeatures(features)))});`
  await context.addInitScript(script)
  await context.route(/\/assets\/worker-[\w-]{8}\.js$/, async route => {
    const response = await route.fetch()
    await route.fulfill({ contentType: 'text/javascript', body: script + (await response.text()) })
  })
}
