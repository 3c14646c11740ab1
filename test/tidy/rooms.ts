import { importsOf, target, targetsOf } from './source-file.ts'
import type { SourceFile } from './source-file.ts'

/**
 * Rooms that stand one above the other. A file may import its own room and all rows below it; rooms of one row do not
 * know each other. `.` is for the files that lie in no room. What stands in no row is let alone.
 */
const stacks: { readonly [folder: string]: readonly (readonly string[])[] } = {
  'shared/': [
    ['lesson'],
    ['report', 'reveal'],
    ['wire', 'shrink', 'export'],
    ['analysis', 'fork'],
    ['recording'],
    ['seat'],
    ['classroom', 'describe'],
    ['chaos'],
    ['scenarios'],
    ['invariants'],
    ['consistency', 'faults', 'lab'],
    ['sim'],
    ['i18n'],
  ],
  'shared/sim/': [['.'], ['node'], ['network'], ['engine'], ['model']],
  'client/': [
    ['pages'],
    ['solo'],
    ['components'],
    ['model'],
    ['link', 'localized', 'stage'],
    ['workers'],
    ['boot'],
    ['texts', 'sound', 'style'],
  ],
  'server/': [['.'], ['socket'], ['http'], ['work'], ['ownership'], ['class'], ['round'], ['store'], ['infra']],
}

/** Missions name faults by their ids, so that a plan can be read without them. */
const never: readonly (readonly [from: string, to: string])[] = [
  ['shared/scenarios/', 'shared/faults/'],
  ['shared/', 'server/'],
  ['shared/', 'client/'],
  ['server/', 'client/'],
  ['client/', 'server/'],
]

/** What must give the same facts everywhere, and so has neither packages nor a clock. */
const pureRooms = ['sim', 'faults', 'consistency', 'invariants', 'scenarios', 'i18n'].map(room => `shared/${room}/`)
export const isPure = ({ path }: SourceFile): boolean => pureRooms.some(room => path.startsWith(room))

/** The row of a stack in which a path lies; -1 for none. */
function rowOf(path: string, folder: string, rows: readonly (readonly string[])[]): number {
  const rest = path.slice(folder.length)
  const room = rest.includes('/') ? rest.slice(0, rest.indexOf('/')) : '.'
  return rows.findIndex(row => row.includes(room))
}

/** Whether an import runs upwards in a stack, or across a row. */
function climbs(from: string, to: string): boolean {
  return Object.entries(stacks).some(([folder, rows]) => {
    if (!from.startsWith(folder) || !to.startsWith(folder)) return false
    const roomOf = (path: string): string => path.slice(folder.length).split('/').slice(0, -1)[0] ?? '.'
    if (roomOf(from) === roomOf(to)) return false
    const [above, below] = [rowOf(from, folder, rows), rowOf(to, folder, rows)]
    return above >= 0 && below >= 0 && below <= above
  })
}

/** Imports that cross a border of the layout. */
export function forbiddenImports(file: SourceFile): string[] {
  return importsOf(file.text).flatMap(imported => {
    const to = target(file.path, imported)
    const isWrong =
      to !== null
        ? climbs(file.path, to) || never.some(([from, into]) => file.path.startsWith(from) && to.startsWith(into))
        : imported.startsWith('node:')
          ? /^(shared|client)\//.test(file.path)
          : isPure(file)
    return isWrong ? [`${file.path} imports ${to ?? imported}`] : []
  })
}

/**
 * Files that import each other in a circle, types included: whoever wants to read one of them has to read them all. Of
 * each file in a circle the shortest one is told, each circle once, from the first of its files by name.
 */
export function importCircles(files: readonly SourceFile[]): string[] {
  const known = new Set(files.map(({ path }) => path))
  const imports = new Map(
    files.map(({ path, text }) => [
      path,
      importsOf(text)
        .map(imported => target(path, imported))
        .filter(to => to !== null && known.has(to)) as string[],
    ]),
  )
  const circles = files.flatMap(({ path }) => {
    const circle = wayBack(path, imports)
    if (circle === null) return []
    const first = circle.indexOf(circle.toSorted()[0] ?? '')
    return [[...circle.slice(first), ...circle.slice(0, first + 1)].join(' -> ')]
  })
  return [...new Set(circles)].toSorted()
}

/** The shortest way along imports from a file back to itself, without its end; null when there is none. */
function wayBack(path: string, imports: ReadonlyMap<string, readonly string[]>): string[] | null {
  const cameFrom = new Map<string, string>()
  const open = [path]
  for (const from of open) {
    for (const to of imports.get(from) ?? []) {
      if (to === path) {
        const way = [from]
        for (let at = from; at !== path; way.unshift(at)) at = cameFrom.get(at) ?? path
        return way
      }
      if (cameFrom.has(to)) continue
      cameFrom.set(to, from)
      open.push(to)
    }
  }
  return null
}

/**
 * Files that something outside the source starts: programs, pages, and what Vitest and `npm run bench` find by name.
 */
const isEntry = (path: string): boolean =>
  /^server\/(main|cli)\.ts$/.test(path) ||
  /^client\/[^/]+\.html$/.test(path) ||
  /^test\/.*\.(test|soak)\.tsx?$/.test(path) ||
  /^test\/bench\/[^/]+\.bench\.ts$/.test(path) ||
  path === 'test/bench/page/stage/index.html' ||
  path === 'client/boot/main.ts' ||
  path === 'test/shots/shots.ts' ||
  path === 'test/attack/run.ts' ||
  path === 'test/tools/all.ts' ||
  path === 'test/tools/built.ts' ||
  path.endsWith('.d.ts')

/** Source files that no entry reaches by imports, worker URLs or script tags. */
export function deadFiles(files: readonly SourceFile[]): string[] {
  const byPath = new Map(files.map(file => [file.path, file]))
  const reached = new Set<string>()
  const open = files.filter(file => isEntry(file.path))
  for (let file = open.pop(); file !== undefined; file = open.pop()) {
    if (reached.has(file.path)) continue
    reached.add(file.path)
    for (const to of targetsOf(file)) {
      const next = byPath.get(to)
      if (next !== undefined) open.push(next)
    }
  }
  return files
    .filter(file => /\.tsx?$/.test(file.path) && !reached.has(file.path))
    .map(file => `${file.path} is reached from nowhere`)
}
