// Vite plugins for the catalogues. A catalogue's module holds every language, so the build takes the messages out of
// the chunks: each chunk with text gets one text file per language, and the loader runs the right one before the chunk.
// See docs/decisions/30-text-is-data.md.

import { createHash } from 'node:crypto'
import { posix } from 'node:path'
import { normalizePath } from 'vite'
import type { Plugin } from 'vite'
import {
  formatterArgumentOf,
  formatWarning,
  LOCALES_DIRECTORY,
  MODULE_IMPORTS,
  readLocales,
  writeModules,
} from '../text/locales.ts'
import type { Locales } from '../text/locales.ts'

/** The list of languages is no catalogue. The loader keeps all its languages, because it reports failed downloads. */
const CATALOGUE_MODULE = /\/shared\/i18n\/generated\/(?!(?:languages|loader)\.js)(.+)\.js$/

const catalogueNameOf = (id: string): string | undefined => CATALOGUE_MODULE.exec(normalizePath(id))?.[1]

interface Chunk {
  fileName: string
  moduleIds?: string[]
}

/**
 * Returns the name of a chunk's text file, or undefined if it has no text. Without a language, the name has the
 * placeholder that `inPageLanguage` in `client/loader/page-files.ts` replaces.
 */
export function textFileOf({ fileName, moduleIds = [] }: Chunk, language = 'LANGUAGE'): string | undefined {
  if (!moduleIds.some(catalogueNameOf)) return undefined
  return posix.join(fileName, '..', `text.${language}.${posix.basename(fileName)}`)
}

/** Moves the messages of each chunk to its text files. These import nothing, and run as scripts or as modules. */
export function splitTextByLanguage({ languages, catalogues }: Locales): Plugin {
  const cataloguesIn = (ids: readonly string[]) => {
    const names = ids.map(catalogueNameOf)
    return catalogues.filter(({ name }) => names.includes(name))
  }
  function textFileSource(ids: readonly string[], language: string): string {
    const members = cataloguesIn(ids).map(({ name, translations }) => `"${name}":${translations.get(language)?.code}`)
    return `self.catalogues={...self.catalogues,${members.join()}}`
  }
  return {
    name: 'split-text-by-language',
    apply: 'build',
    enforce: 'pre',
    load: {
      filter: { id: CATALOGUE_MODULE },
      handler(id) {
        const catalogue = cataloguesIn([id])[0] ?? this.error(`Expected a catalogue for ${id}.`)
        const texts = `self.catalogues["${catalogue.name}"](${formatterArgumentOf(catalogue)})`
        return { code: `${MODULE_IMPORTS}export const texts = ${texts}`, moduleSideEffects: false }
      },
    },
    // Text files are named after their chunk, so its name must change with any of them.
    augmentChunkHash: ({ moduleIds }) =>
      createHash('sha256')
        .update(languages.map(language => textFileSource(moduleIds, language)).join())
        .digest('hex'),
    generateBundle(_options, bundle) {
      for (const chunk of Object.values(bundle).filter(file => file.type === 'chunk'))
        for (const language of languages) {
          const fileName = textFileOf(chunk, language)
          if (fileName !== undefined)
            this.emitFile({ type: 'asset', fileName, source: textFileSource(chunk.moduleIds, language) })
        }
    },
  }
}

/** Compiles the catalogues whenever one changes in development. The page then reloads, or shows an error in English. */
export function watchCatalogues(): Plugin {
  return {
    name: 'watch-catalogues',
    configureServer({ watcher, ws }) {
      watcher.add(LOCALES_DIRECTORY).on('all', (_event, path) => {
        if (!path.startsWith(LOCALES_DIRECTORY)) return
        try {
          const locales = readLocales()
          writeModules(locales)
          process.stderr.write(formatWarning(locales.problems))
          ws.send({ type: 'full-reload' })
        } catch (error) {
          ws.send({ type: 'error', err: { message: String(error), stack: '' } })
        }
      })
    },
  }
}
