// Lists the licences of the packages that a build distributes. Vite's own `build.license` leaves out assets such as
// fonts, and the bundles of workers.

import { readdirSync, readFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { normalizePath } from 'vite'
import type { Plugin, Rolldown } from 'vite'

export const LICENSE_FILE = 'third-party-licenses.md'
const HEADING = '# Third-party licences\n\nThe pages of Netsplit contain code and fonts from these packages.\n'

type BuiltFile = Rolldown.OutputChunk | Rolldown.OutputAsset

/** Returns the directories of the packages that built files were made from. `root` is the root of their build. */
export const packagesIn = (files: readonly BuiltFile[], root: string): string[] =>
  files
    .flatMap(file => (file.type === 'chunk' ? file.moduleIds : file.originalFileNames))
    // The bundler adds its own helper functions as a virtual module.
    .map(id => (id.startsWith('\0rolldown/') ? join(import.meta.dirname, '../../node_modules', id.slice(1)) : id))
    .filter(id => !id.startsWith('\0'))
    .flatMap(id => /^.*\/node_modules\/(?:@[^/]+\/)?[^/]+/.exec(normalizePath(resolve(root, id))) ?? [])

function formatLicense(directory: string): string {
  const read = (file: string): string => readFileSync(join(directory, file), 'utf8').trim()
  const { name, version, license } = JSON.parse(read('package.json')) as Record<string, string>
  const files = readdirSync(directory).filter(file => /^(licen[cs]e|copying|notice)/i.test(file))
  if (files.length === 0) throw new Error(`Expected a licence file in ${directory}.`)
  return `\n## ${name} - ${version} (${license})\n\n${files.map(read).join('\n\n')}\n`
}

/** Returns a Markdown section for each package. Throws if one has no licence file. */
export const formatLicenses = (directories: readonly string[]): string =>
  [...new Set([...new Set(directories)].map(formatLicense))].toSorted().join('')

/** Writes the licences of everything in the pages and their workers to `LICENSE_FILE`. */
export function listLicenses(): Plugin {
  let root = ''
  const inWorkers: string[] = []
  const workerPlugin: Plugin = {
    name: 'list-worker-licenses',
    generateBundle: (_options, bundle) => void inWorkers.push(...packagesIn(Object.values(bundle), root)),
  }
  return {
    name: 'list-licenses',
    config: () => ({ worker: { plugins: () => [workerPlugin] } }),
    configResolved: config => void (root = config.root),
    generateBundle(_options, bundle) {
      const source = HEADING + formatLicenses([...inWorkers, ...packagesIn(Object.values(bundle), root)])
      this.emitFile({ type: 'asset', fileName: LICENSE_FILE, source })
    },
  }
}
