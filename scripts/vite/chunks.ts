// Decides which modules the build puts into one file. See docs/decisions/46-a-lesson-takes-few-requests.md.

import { existsSync, readdirSync } from 'node:fs'
import { join } from 'node:path'
import type { Plugin, Rolldown } from 'vite'

const top = join(import.meta.dirname, '../../')

const topPrefix = top.replaceAll('\\', '/')
/** Returns a module's path within the project. Grouping calls it very often, so it avoids `path.relative`. */
const pathOf = (id: string): string => id.replaceAll('\\', '/').replace(topPrefix, '')

/** These index files have no side effects, so importing one export need not load the rest. */
const BARREL_FILES = ['shared/invariants/index.ts', 'client/components/index.ts']

export const isBarrelFile = (id: string): boolean => BARREL_FILES.includes(pathOf(id))

/** The modules that one of `roots` imports statically, and whose path matches `only` but not `except`. */
interface Selection {
  roots: readonly string[]
  only?: RegExp
  except?: RegExp
}

/** Modules that are sent as one script, with at most one style sheet and one text file. */
interface ChunkGroup {
  name: string
  selections: readonly Selection[]
  /** Leaves out the imports that no selection names, because other pages need those without the group. */
  isWithoutImports?: true
}

const JOIN_PAGE = 'client/pages/join/main.tsx'
const JOIN_PICTURE = 'client/pages/join/live-round.tsx'
const PLAY_PAGE = 'client/pages/play/main.tsx'
/** A personal link opens this page first. */
const SHEET_PAGE = 'client/pages/sheet/main.tsx'
const PUZZLES = 'client/pages/play/slides/puzzle.tsx'
const SLIDES = 'client/pages/play/slides/slide-content.tsx'
const DEBRIEF = ['client/screens/debrief/in-class.tsx', 'client/screens/coach/coach.tsx']
const MISSIONS = readdirSync(join(top, 'shared/missions'))
  .map(name => `shared/missions/${name}/index.ts`)
  .filter(file => existsSync(join(top, file)))

/** How the paths of a student's round begin. Most other pages do not show a round. */
const ROUND_PATHS = [
  'client/screens/',
  'client/solo/',
  'client/model/student/',
  'client/sound/',
  'client/phaser/board/',
  'client/components/stage/board',
  'client/components/stage/live-board',
]
const ROUND_CODE = new RegExp(`^(${ROUND_PATHS.join('|')})`)

/** What a student loads, in order. A module belongs to the first group that selects it or one of its importers. */
const CHUNK_GROUPS: readonly ChunkGroup[] = [
  { name: 'first', selections: [{ roots: [JOIN_PAGE], except: /^client\/pages\/.*\.tsx?$/ }] },
  {
    name: 'common',
    selections: [
      // Sequence diagrams stay in the class page's own script, because a round outside a class needs none.
      { roots: [PLAY_PAGE], except: new RegExp(`^client/pages|/sequence/|${ROUND_CODE.source}`) },
      { roots: ['client/api/format-reason.ts', 'client/components/course/continue.tsx'] },
      // Each later file would otherwise need a second request for its styles, and a third for its text.
      { roots: [PLAY_PAGE, SHEET_PAGE, JOIN_PICTURE, PUZZLES, SLIDES, ...DEBRIEF], only: /\.css$/ },
      { roots: [PLAY_PAGE, JOIN_PICTURE, ...DEBRIEF], only: /^shared\/i18n\/generated\// },
      { roots: MISSIONS, only: /^shared\/i18n\/generated\/missions\/kit/ },
    ],
  },
  { name: 'round', selections: [{ roots: [PLAY_PAGE], only: ROUND_CODE }] },
  {
    name: 'simulation',
    selections: [
      // The linearizability checker is large. It and Raft's rules serve only some missions.
      { roots: MISSIONS, only: /^shared\/(missions\/kit|invariants\/common)\//, except: /linearizability|raft/ },
      { roots: DEBRIEF, only: /^shared\//, except: /^shared\/review\// },
      { roots: [JOIN_PICTURE] },
    ],
  },
  { name: 'phaser', selections: [{ roots: ['client/phaser/board/mount-board.ts', 'client/phaser/mount.ts'] }] },
  { name: 'puzzles', selections: [{ roots: [PUZZLES], only: /puzzle(?!-step\.ts)/ }], isWithoutImports: true },
  { name: 'slides', selections: [{ roots: [SLIDES], only: /\/(slides|cards|reading)\// }], isWithoutImports: true },
  { name: 'debrief', selections: [{ roots: DEBRIEF, only: ROUND_CODE }], isWithoutImports: true },
]

type ModuleGraph = Pick<Rolldown.ChunkingContext, 'getModuleInfo'>

function isSelected(id: string, { roots, only, except }: Selection, context: ModuleGraph): boolean {
  if (only?.test(pathOf(id)) === false || except?.test(pathOf(id)) === true) return false
  // A set also iterates over what is added to it meanwhile.
  const importers = new Set([id])
  for (const importer of importers) {
    if (roots.includes(pathOf(importer))) return true
    for (const next of context.getModuleInfo(importer)?.importers ?? []) importers.add(next)
  }
  return false
}

export const codeSplitting: Rolldown.CodeSplittingOptions = {
  groups: CHUNK_GROUPS.map(({ name, selections, isWithoutImports }) => ({
    debugName: name,
    name: (id, context) => (selections.some(selection => isSelected(id, selection, context)) ? name : null),
    includeDependenciesRecursively: isWithoutImports !== true,
  })),
  // Any other shared module is copied into each file that imports it, so a mission is one file although puzzles and
  // worksheets use parts of it. The copies share their state. A second copy of a style sheet would change the cascade,
  // and Zod is too large.
  inlineChunks: { maxSize: Infinity, maxDuplicatedSize: Infinity, exclude: /\.css$|[\\/]zod[\\/]/ },
}

/** Fails the build if this file names a path that the pages do not import, or has a selection without a module. */
export function checkChunkGroups(): Plugin {
  return {
    name: 'check-chunk-groups',
    apply: 'build',
    buildEnd(error) {
      if (error !== undefined) return
      const ids = [...this.getModuleIds()]
      const paths = ids.map(pathOf)
      const roots = CHUNK_GROUPS.flatMap(({ selections }) => selections.flatMap(selection => selection.roots))
      const missing = [...new Set([...BARREL_FILES, ...ROUND_PATHS, ...roots])].filter(
        start => !paths.some(path => path.startsWith(start)),
      )
      if (missing.length > 0) this.error(`Expected the pages to import ${missing.join(', ')}, as chunks.ts says.`)
      for (const { name, selections } of CHUNK_GROUPS)
        for (const [index, selection] of selections.entries())
          if (!ids.some(id => isSelected(id, selection, this)))
            this.error(`Expected a module in selection ${index + 1} of the group "${name}" in chunks.ts.`)
    },
  }
}
