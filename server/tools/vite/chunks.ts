// Decides which modules the build puts into one file.

import { existsSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import type { Rolldown } from 'vite'

const top = join(import.meta.dirname, '../../../')

/**
 * The index files of invariants and components have no side effects, so importing one export need not load the rest.
 */
export const isBarrelFile = (id: string): boolean =>
  /[\\/](shared[\\/]invariants|client[\\/]components)[\\/]index\.ts$/.test(id)

/** Modules that are sent as one file: those that one of `roots` imports statically, and whose path matches `only`. */
interface ChunkGroup {
  name: string
  roots: readonly string[]
  only?: RegExp
  /** A module that fewer entry points import stays in their own chunk. */
  minShareCount?: number
}

const PLAY_PAGE = 'client/pages/play/main.tsx'
const DEBRIEF = 'client/screens/debrief/in-class.tsx'
const MISSIONS = readdirSync(join(top, 'shared/missions'))
  .map(name => `shared/missions/${name}/index.ts`)
  .filter(file => existsSync(join(top, file)))

/**
 * What a student loads, in order. Default code splitting would make over a hundred chunks of it, each with its own
 * headers and its own compression. A module belongs to the first group that matches, and takes its imports with it.
 */
const CHUNK_GROUPS: readonly ChunkGroup[] = [
  { name: 'loader', roots: ['client/link/loader/lazy-import.ts'] },
  { name: 'first', roots: ['client/pages/join/main.tsx'], minShareCount: 2 },
  { name: 'second', roots: [PLAY_PAGE], only: /^shared\/|@preact\// },
  { name: 'common', roots: [PLAY_PAGE], only: /^client\/(link|localized|components\/hooks)\//, minShareCount: 2 },
  { name: 'student', roots: [PLAY_PAGE], only: /\.tsx?$/, minShareCount: 2 },
  // The linearizability checker is large, and only some missions use it.
  { name: 'mission-kit', roots: MISSIONS, only: /^shared\/(.*missions\/kit(?!\/linearizability)|invariants\/common)/ },
  { name: 'simulation', roots: [DEBRIEF], only: /^shared\// },
  { name: 'debrief', roots: [DEBRIEF], only: /\.tsx?$/, minShareCount: 2 },
]

const topPrefix = top.replaceAll('\\', '/')
/** Returns a module's path within the project. Grouping calls it very often, so it avoids `path.relative`. */
const pathOf = (id: string): string => id.replaceAll('\\', '/').replace(topPrefix, '')

function toCodeSplittingGroup({ name, roots, only = /./, minShareCount = 1 }: ChunkGroup) {
  const nameOf = (id: string, context: Rolldown.ChunkingContext): string | null => {
    if (!only.test(pathOf(id))) return null
    // A set also iterates over what is added to it meanwhile.
    const importers = new Set([id])
    for (const importer of importers) {
      if (roots.includes(pathOf(importer))) return name
      for (const next of context.getModuleInfo(importer)?.importers ?? []) importers.add(next)
    }
    return null
  }
  return { debugName: name, name: nameOf, minShareCount }
}

export const codeSplittingGroups = CHUNK_GROUPS.map(toCodeSplittingGroup)
