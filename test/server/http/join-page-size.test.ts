import { readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { gzipSync } from 'node:zlib'
import { describe, expect, test } from 'vitest'
import { inPageLanguage } from '#client/loader/page-files.ts'
import { REPO_ROOT } from '../../helpers/repo-root.ts'

describe('built join page', () => {
  const dist = join(REPO_ROOT, 'dist')
  const bytesMax = 100 * 1024

  /** Returns the transfer size of every file that the page loads, directly or transitively, excluding lazy imports. */
  function initialDownloadSizes(): Map<string, number> {
    const sizes = new Map<string, number>()
    const pending = ['index.html']
    for (let name = pending.pop(); name !== undefined; name = pending.pop()) {
      if (sizes.has(name)) continue
      const file = join(dist, name)
      if (!/\.(html|js|css)$/.test(name)) {
        sizes.set(name, statSync(file).size)
        continue
      }
      const text = readFileSync(file, 'utf8')
      sizes.set(name, gzipSync(text).length)
      const names = name.endsWith('.html')
        ? text.matchAll(/(?:src|href)="\.\/([^"]+)"/g)
        : name.endsWith('.css')
          ? text.matchAll(/url\(\.\/([^)]+?)\)/g)
          : text.matchAll(/(?:from|import)\s*["']\.\/([^"']+)["']/g)
      for (const [, reference = ''] of names)
        pending.push(name.endsWith('.html') ? inPageLanguage(reference) : `assets/${reference}`)
    }
    return sizes
  }

  test('is at most 100 KB including fonts', () => {
    const sizes = initialDownloadSizes()
    const total = [...sizes.values()].reduce((sum, size) => sum + size, 0)
    expect([...sizes.keys()].filter(name => name.endsWith('.woff2')).length).toBe(2)
    expect([...sizes.keys()].filter(name => name.endsWith('.js')).length).toBeGreaterThan(0)
    expect(total).toBeLessThanOrEqual(bytesMax)
    expect(total).toBeGreaterThan(40 * 1024)
  })
})
