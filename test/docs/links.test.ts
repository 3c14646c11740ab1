import { existsSync } from 'node:fs'
import { join, posix } from 'node:path'
import { describe, expect, test } from 'vitest'
import { readFiles } from '../tidy/sources.ts'
import type { SourceFile } from '../tidy/sources.ts'
import { REPO_ROOT } from '../helpers/repo-root.ts'
import { documents, prose } from './documents.ts'

const exists = (path: string): boolean => existsSync(join(REPO_ROOT, path))

/** Lists the anchors that GitHub generates for the headings of a document. */
const anchorsOf = (document: SourceFile): string[] =>
  [...prose(document).matchAll(/^#+ (.*)$/gm)].map(([, heading = '']) =>
    heading
      .toLowerCase()
      .replaceAll(/[^\p{L}\d _-]/gu, '')
      .replaceAll(' ', '-'),
  )

/** Lists the relative links and images of a document, with paths from the repository root. */
function linksOf(document: SourceFile): { link: string; path: string; anchor: string | undefined }[] {
  return [...prose(document).matchAll(/\]\((?!https?:)([^)\s]+)\)/g)].map(([, link = '']) => {
    const [target = '', anchor] = link.split('#')
    return { link, path: target === '' ? document.path : posix.join(posix.dirname(document.path), target), anchor }
  })
}

function brokenLinks(document: SourceFile): string[] {
  return linksOf(document)
    .filter(({ path, anchor }) => {
      if (anchor === undefined) return !exists(path)
      const target = documents.find(other => other.path === path)
      return target === undefined || !anchorsOf(target).includes(anchor)
    })
    .map(({ link }) => link)
}

/** Finds source paths in backticks that do not exist. A path with a placeholder such as `NAME` is not checked. */
function missingPaths(document: SourceFile): string[] {
  return [...prose(document).matchAll(/`((?:client|scripts|server|shared|test|docs|deploy)\/[\w./-]*)`/g)]
    .map(([, path = '']) => path)
    .filter(path => !/[A-Z]{2}|\.env$/.test(path) && !exists(path))
}

describe.each(documents)('$path', document => {
  test('has no broken link', () => expect(brokenLinks(document)).toEqual([]))
  test('names only paths that exist', () => expect(missingPaths(document)).toEqual([]))
})

describe('the documents', () => {
  test('and their images are all linked from an index or another document', () => {
    const linked = documents.flatMap(linksOf).map(({ path }) => path)
    const files = readFiles('docs/**/*.{md,png,gif}').map(({ path }) => path)
    expect(files.filter(path => !linked.includes(path))).toEqual([])
  })

  test('are reported for a missing file, anchor or path', () => {
    const text = '[a](gone.md) [b](../README.md#gone) [c](../README.md#the-course) `shared/gone.ts` `shared/NAME.ts`'
    const planted = { path: 'docs/planted.md', text }
    expect([brokenLinks(planted), missingPaths(planted)]).toEqual([
      ['gone.md', '../README.md#gone'],
      ['shared/gone.ts'],
    ])
  })
})
