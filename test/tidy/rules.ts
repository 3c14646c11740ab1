import { posix } from 'node:path'
import { isPure } from './rooms.ts'
import { withoutComments } from './source-file.ts'
import type { SourceFile } from './source-file.ts'

const outside =
  /\b(Date\.now|new Date\b|Math\.(random|log\w*|exp\w*|pow|sinh?|cosh?|tanh?|asin|acos|atan2?|sqrt|cbrt|hypot)\b|setTimeout|setInterval|setImmediate|queueMicrotask|performance\.now|process\.|fetch\(|crypto\.)/g

/** Clock, chance, engine-dependent arithmetic and I/O in the parts that must give the same facts everywhere. */
export function impurities(file: SourceFile): string[] {
  if (!isPure(file)) return []
  return [...withoutComments(file.text).matchAll(outside)].map(match => `${file.path} uses ${match[0]}`)
}

/**
 * Tests that are switched off, or that switch off all others. `skipIf(needs(...))` is allowed: it is reported by name.
 */
export function switchedOffTests(file: SourceFile): string[] {
  if (!file.path.startsWith('test/')) return []
  return [...withoutComments(file.text).matchAll(/\b(?:test|it|describe)\.(?:\w+\.)*(only|skip|todo)\(/g)].map(
    match => `${file.path} has .${match[1]}(`,
  )
}

/** A file of tests is a list of cases: it may be longer than one that holds an idea. */
const linesMax = (path: string): number => (path.startsWith('test/') ? 600 : 400)

/** Files too long to hold one idea. */
export function tooLong({ path, text }: SourceFile): string[] {
  const lines = text.split('\n').length - 1
  return lines > linesMax(path) ? [`${path} has ${lines} lines, more than ${linesMax(path)}`] : []
}

const columnsMax = 120

/** Comments that run out of the window. The formatter wraps code, and leaves comments and texts as they are. */
export function tooWide({ path, text }: SourceFile): string[] {
  return text
    .split('\n')
    .flatMap((line, at) =>
      line.length > columnsMax && /^\s*(\/\/|\/?\*)/.test(line) && !/https?:\/\/\S{60}/.test(line)
        ? [`${path}:${at + 1} is a comment of ${line.length} columns, more than ${columnsMax}`]
        : [],
    )
}

const filesMax = 15
/** Folders in which one looks nothing up, or whose files a program finds there. */
const crowded: ReadonlyMap<string, string> = new Map([
  ['client', 'one HTML file a page, where the build and the server find it'],
  ['client/texts', 'one file a page, and the same in each language'],
  ['client/texts/en', 'the same'],
  ['client/texts/es', 'the same, and the sentences of the server'],
])

/** Folders with more source files than one takes in at a glance. */
export function tooMany(files: readonly SourceFile[]): string[] {
  const count = new Map<string, number>()
  for (const { path } of files) {
    const folder = posix.dirname(path)
    count.set(folder, (count.get(folder) ?? 0) + 1)
  }
  return [...count]
    .filter(([folder, many]) => many > filesMax && !crowded.has(folder))
    .map(([folder, many]) => `${folder} has ${many} files, more than ${filesMax}`)
}

/** Links and requests that begin at the top of the site. Below a school's path they lead nowhere: see `pathTo`. */
export function pathsFromTop({ path, text }: SourceFile): string[] {
  if (!/^client\/.*\.tsx?$/.test(path)) return []
  const found = withoutComments(text).matchAll(
    /(?:href=\{?|(?:fetch|assign|location\.replace|open|showAddress)\()\s*['"`]\//g,
  )
  return [...found].map(([start]) => `${path} has ${start} without pathTo`)
}
