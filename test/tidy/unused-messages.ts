// Finds the messages of a catalogue that no code can show. Code reads a message by name, or looks it up by a code that
// occurs somewhere in the source. The check compares words, so it misses a message whose key is in use for another one.

import { posix } from 'node:path'
import { membersOf } from '#scripts/text/compile-catalogue.ts'
import type { Entry } from '#scripts/text/compile-catalogue.ts'
import type { SourceFile } from './sources.ts'

const COMMENT = /\/\*[^]*?\*\/|(?<=^|\s)\/\/.*/gm
const WORD = /\w+/g
/** A string literal, or a key of an object or an interface. */
const CODE = /(?<=['"])[^'"\n]+(?=['"])|\w+(?=\??:)|(?<=^ +)\w+(?=,$)/gm
/** Groups that code passes on whole. The contract tests compare the coach's `otherOptions` with its cards. */
const LISTED_WHOLE = /(^lesson\/glossary: |: lesson\.glossary\.|\.otherOptions\.)$/

const matchesIn = (files: readonly SourceFile[], pattern: RegExp): Set<string> =>
  new Set(files.flatMap(({ text }) => text.replaceAll(COMMENT, '').match(pattern) ?? []))

/** Returns the keys of the unused messages and groups, such as `join: form.submit`. */
export function findUnusedMessages(
  catalogues: readonly { name: string; english: Entry }[],
  sources: readonly SourceFile[],
): string[] {
  const codes = matchesIn(sources, CODE)
  return catalogues.flatMap(({ name, english }) => {
    const importers = sources.filter(({ text }) => text.includes(`'#text/${name}'`))
    if (importers.length === 0) return [name]
    // In shared/, a module may hand its text to the modules beside and below it.
    const folders = importers.flatMap(({ path }) => (path.startsWith('shared/') ? `${posix.dirname(path)}/` : []))
    const neighbours = sources.filter(({ path }) => folders.some(folder => path.startsWith(folder)))
    const words = matchesIn([...importers, ...neighbours], WORD)
    // A group may also serve as the arguments of other messages.
    for (const argument of JSON.stringify(english).match(/(?<=\{)\w+(?=[,}])/g) ?? []) words.add(argument)
    function findIn(entry: Entry, path: string): string[] {
      if (typeof entry === 'string' || LISTED_WHOLE.test(path)) return []
      return membersOf(entry).flatMap(([key, member]) =>
        Array.isArray(entry) || words.has(key) || codes.has(key) ? findIn(member, `${path}${key}.`) : path + key,
      )
    }
    return findIn(english, `${name}: `)
  })
}
