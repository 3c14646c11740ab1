import { defineConfig } from 'oxlint'
import type { OxlintOverride } from 'oxlint'

/**
 * The layers of each directory, highest first. A file may import its own layer and the rows below it. Layers in the
 * same row may not import each other. `.` stands for the files directly in the directory.
 * docs/contributors/architecture.md says what each layer holds.
 */
const LAYERS: Record<string, string[][]> = {
  shared: [
    ['lesson'],
    ['puzzles', 'challenges'],
    ['missions'],
    ['review'],
    ['wire', 'export'],
    ['analysis'],
    ['recording'],
    ['seat'],
    ['classroom', 'describe'],
    ['chaos'],
    ['invariants'],
    ['consistency', 'faults'],
    ['sim'],
    ['i18n'],
    ['util'],
  ],
  'shared/review': [['story'], ['report', 'debrief']],
  'shared/sim': [['.'], ['node'], ['network'], ['engine'], ['model']],
  client: [
    ['pages'],
    ['screens'],
    ['solo'],
    ['components'],
    ['keys'],
    ['model'],
    ['workers'],
    ['room', 'phaser'],
    ['api'],
    ['loader'],
    ['navigation'],
    ['storage'],
    ['offline'],
    ['boot'],
    ['sound', 'style'],
  ],
  server: [
    ['programs'],
    ['.'],
    ['socket', 'demo'],
    ['http'],
    ['coursework', 'stories'],
    ['ownership'],
    ['class'],
    ['round'],
    ['store'],
    ['infra'],
  ],
}

/** Directories that must compute the same result in every JavaScript engine: no packages, clock, randomness or I/O. */
const PURE = ['sim', 'faults', 'consistency', 'invariants', 'missions', 'i18n', 'util'].map(layer => `shared/${layer}`)
const IMPURE_GLOBALS = 'Date setTimeout setInterval setImmediate queueMicrotask performance process fetch crypto'
/** `Math.random`, and the functions whose last bit differs between engines. */
const IMPURE_MATH =
  'random log log2 log10 log1p exp expm1 pow sin sinh cos cosh tan tanh asin acos atan atan2 sqrt cbrt hypot'

/** The layers of `PURE` that deal only in codes and values. */
const WITHOUT_TEXT = PURE.filter(directory => directory !== 'shared/missions')

/** The parts of the server that the demo class runs in a Web Worker. They reach Node only through `#platform`. */
const PORTABLE = ['server/demo', 'server/class', 'server/round']

/** Files in `from` may not import `to`: a directory, or with `/.` only the files directly in it. */
interface Boundary {
  from: string
  to: string
}

const layerBoundaries = Object.entries(LAYERS).flatMap(([directory, rows]) =>
  rows.flatMap((row, index) =>
    row.flatMap(layer =>
      rows
        .slice(0, index + 1)
        .flat()
        .filter(other => other !== layer)
        .map(other => ({ from: `${directory}/${layer}`, to: `${directory}/${other}` })),
    ),
  ),
)

const boundaries: Boundary[] = [
  ...layerBoundaries,
  // Missions name faults by id, so that a fault plan can be read without loading them.
  { from: 'shared/missions', to: 'shared/faults' },
  { from: 'shared', to: 'server' },
  { from: 'shared', to: 'client' },
  { from: 'server', to: 'client' },
  { from: 'client', to: 'server' },
  ...['client', 'server', 'shared'].map(from => ({ from, to: 'scripts' })),
]

interface ImportPattern {
  regex: string
  message: string
  allowTypeImports?: boolean
}

const isWithin = (path: string, directory: string): boolean => `${path}/`.startsWith(`${directory}/`)

/**
 * Builds the import rule for the files `depth` levels below `directory`. The linter matches imports as they are
 * written, and the relative path to a forbidden layer depends on the depth of the importing file.
 */
function restrictImports(directory: string, depth: number, ...extra: ImportPattern[]): OxlintOverride {
  const patterns = boundaries
    .filter(({ from }) => isWithin(directory, from))
    .map(({ from, to }) => {
      const parts = to.split('/')
      const name = parts.at(-1)
      const levelsUp = directory.split('/').length + depth - (parts.length - 1)
      const [relative, alias] = name === '.' ? ['[^/]+$', `${to.slice(0, -1)}[^/]+$`] : [`${name}/`, `${to}/`]
      return {
        regex: `^((\\.\\./){${levelsUp}}${relative}|#${alias})`,
        message: `${from} may not import ${to}: see the layers in oxlint.config.ts.`,
      }
    })
  if (!isWithin(directory, 'shared'))
    patterns.push({
      regex: `^(\\.\\./){${directory.split('/').length + depth}}shared/`,
      message: 'Import from another top-level directory as #shared/PATH.',
    })
  if (!isWithin(directory, 'server'))
    patterns.push({
      regex: isWithin(directory, 'shared/missions')
        ? `^(\\./)?(\\.\\./){${depth}}index\\.ts$`
        : '/missions/index\\.ts$',
      message: 'This loads every mission. Take the mission as an argument, or load one from the registry.',
    })
  if (WITHOUT_TEXT.some(layer => isWithin(directory, layer)))
    patterns.push({ regex: '^#text/', message: 'This layer has no text. Return a code with values.' })
  if (PURE.some(pure => isWithin(directory, pure)))
    patterns.push({
      regex: '^([^.#]|#[^t])',
      message: 'The deterministic core may not import packages or Node modules.',
    })
  else if (!isWithin(directory, 'server'))
    patterns.push({ regex: '^node:', message: 'This code runs in the browser, which has no Node modules.' })
  else if (PORTABLE.some(portable => isWithin(directory, portable)))
    patterns.push({
      regex: '^node:|/infra/(logger|metrics|secrets)\\.ts$|/missions/index\\.ts$',
      message: 'The demo class runs this code in a browser: import from #platform.',
    })
  return {
    files: [`${directory}/${'*/'.repeat(depth)}*`],
    rules: { 'no-restricted-imports': ['error', { patterns: [...patterns, ...extra] }] },
  }
}

const DEPTH_MAX = 6
// The last matching override wins, so a directory must come before its subdirectories.
const directories = [...new Set([...boundaries.map(({ from }) => from), ...PURE])].toSorted()
const importRules = directories.flatMap(directory =>
  Array.from({ length: DEPTH_MAX + 1 }, (_, depth) => restrictImports(directory, depth)),
)

const NO_SCREENS = { regex: '^#text/|/play/', message: "Only a mission's index.ts may import play/ or a catalogue." }
const TEXT_AS_ARGUMENT = { regex: '^#text/', allowTypeImports: true, message: 'Take the text as an argument.' }

/** A mission has its algorithm at the top and what people see under play/. Its index.ts joins the two with the text. */
const missionLayoutRules: OxlintOverride[] = [
  restrictImports('shared/missions', 1, NO_SCREENS),
  restrictImports('shared/missions', 2, NO_SCREENS),
  { ...restrictImports('shared/missions', 1), files: ['shared/missions/*/index.ts'] },
  { ...restrictImports('shared/missions', 1, TEXT_AS_ARGUMENT), files: ['shared/missions/kit/*'] },
  { ...restrictImports('shared/missions', 2, TEXT_AS_ARGUMENT), files: ['shared/missions/*/play/*'] },
]

const IMPURE = 'The deterministic core takes time and randomness as arguments, and uses only exact arithmetic.'

export default defineConfig({
  plugins: ['typescript', 'unicorn', 'oxc', 'import', 'vitest'],
  categories: { correctness: 'error', suspicious: 'off' },
  rules: {
    eqeqeq: 'error',
    'max-lines': ['warn', { max: 600 }],
    'no-var': 'error',
    'one-var': ['error', 'never'],
    'prefer-const': 'error',
    'import/no-cycle': ['error', { ignoreTypes: false }],
    'typescript/await-thenable': 'error',
    'typescript/consistent-type-imports': 'error',
    'typescript/no-base-to-string': 'off',
    'typescript/no-explicit-any': 'error',
    'typescript/no-floating-promises': 'error',
    // `void signal.value` is how a component subscribes to a signal whose value it does not need.
    'typescript/no-meaningless-void-operator': 'off',
    'typescript/no-misused-promises': 'error',
    'typescript/no-misused-spread': 'off',
    'typescript/restrict-template-expressions': 'off',
    'typescript/unbound-method': 'off',
    'unicorn/no-thenable': 'off',
    'unicorn/no-useless-spread': 'off',
    'vitest/expect-expect': 'off',
    'vitest/no-conditional-tests': 'off',
    'vitest/no-disabled-tests': 'error',
    'vitest/no-focused-tests': 'error',
    'vitest/require-mock-type-parameters': 'off',
    'vitest/valid-expect': ['error', { maxArgs: 2 }],
    'vitest/valid-title': 'off',
    'vitest/warn-todo': 'error',
  },
  overrides: [
    ...importRules,
    ...missionLayoutRules,
    // A starter offers functions that only the student's code will call.
    { files: ['server/programs/starters/*'], rules: { 'no-unused-vars': 'off' } },
    // A mission's whole algorithm belongs in one file.
    { files: ['shared/missions/*/protocol.ts'], rules: { 'max-lines': ['warn', { max: 1_000 }] } },
    {
      files: PURE.map(directory => `${directory}/**`),
      rules: {
        'no-restricted-globals': ['error', ...IMPURE_GLOBALS.split(' ').map(name => ({ name, message: IMPURE }))],
        'no-restricted-properties': [
          'error',
          ...IMPURE_MATH.split(' ').map(property => ({ object: 'Math', property, message: IMPURE })),
        ],
      },
    },
  ],
  ignorePatterns: ['dist/**', 'node_modules/**', 'client/phaser/**/phaser-*.js'],
})
