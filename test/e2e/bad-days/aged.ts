import { createRequire } from 'node:module'
import type { CompatData, Identifier } from '@mdn/browser-compat-data'
import type { BrowserContext } from 'playwright-core'
import { BROWSER_VERSIONS_MIN } from '#client/boot/oldest.ts'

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
const tooNewIn = (features: Identifier, above: string[] = []): string[][] =>
  Object.entries(features).flatMap(([name, feature]) => {
    if (name === '__compat') return []
    const path = [...above, name.replace(/_static$/, '')]
    return isTooNew(feature as Identifier) ? [path] : above.length === 0 ? tooNewIn(feature as Identifier, path) : []
  })

/** Runs in the browser. */
function takeAway(paths: string[][]): void {
  const all = globalThis as unknown as Record<string, { prototype?: object } | undefined>
  const owners = (name: string): unknown[] =>
    name === 'Window'
      ? [all]
      : name === 'TypedArray'
        ? [Object.getPrototypeOf(Int8Array.prototype)]
        : [all[name], all[name]?.prototype]
  for (const [name = '', member] of paths)
    for (const owner of member === undefined ? [all] : owners(name)) Reflect.deleteProperty(owner ?? {}, member ?? name)
}

/**
 * Deletes from pages and workers every global and method that one of the oldest supported browsers lacks, according to
 * MDN's compatibility data. Does not affect syntax, which the build handles, or CSS.
 */
export async function age(context: BrowserContext): Promise<void> {
  const { api, javascript } = createRequire(import.meta.url)('@mdn/browser-compat-data') as CompatData
  const script = `(${String(takeAway)})(${JSON.stringify([api, javascript['builtins']!].flatMap(one => tooNewIn(one)))});`
  await context.addInitScript(script)
  await context.route('**/assets/*-worker-*.js', async route => {
    const response = await route.fetch()
    await route.fulfill({ contentType: 'text/javascript', body: script + (await response.text()) })
  })
}
