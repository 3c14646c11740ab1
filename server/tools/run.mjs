// The entry point of every npm script. It installs missing packages, builds stale pages, and runs the real program on
// the pinned Node. It is plain JavaScript without dependencies, because it runs on the user's Node before any install.
import { readdirSync } from 'node:fs'
import { join } from 'node:path'
import { ensureBuilt, oddCharacter } from './build.mjs'
import { runOnPinnedNode } from './child.mjs'
import { ensureInstalled, top } from './install.mjs'
import { isServeCommand, serverFlags } from './process.mjs'

const BENCH_SUFFIX = '.bench.ts'
/** The commands that need no test tools. */
const SERVING_COMMANDS = ['start', 'dev', 'build', 'netsplit']

/** Returns a function that runs a script with the given arguments and resolves to its exit code. */
const program =
  (path, ...fixedArgs) =>
  (...args) =>
    runOnPinnedNode([path, ...fixedArgs, ...args])

const vitest = program('node_modules/vitest/vitest.mjs', 'run')
const oxlint = program('node_modules/oxlint/bin/oxlint', '--type-aware')
const oxfmt = program('node_modules/oxfmt/bin/oxfmt')
const knip = program('node_modules/knip/bin/knip.js', '--no-progress')

/** Runs the steps in order, also after one has failed, and returns the first exit code that is not 0. */
async function runSteps(steps) {
  let exitCode = 0
  for (const [name, run] of Object.entries(steps)) {
    console.log(`== ${name}`)
    const code = await run()
    // An exit code above 128 means a signal, such as Ctrl-C.
    if (code > 128) return code
    if (code !== 0) console.log(`== FAILED: ${name}`)
    exitCode ||= code
  }
  return exitCode
}

/** Runs the fast tier of checks and tests. With arguments, runs only Vitest and passes them on. */
function test(...args) {
  if (args.length > 0) return vitest(...args)
  return runSteps({
    // The linter embeds the compiler, so one pass reports type errors too.
    'types and lint': () => oxlint('--type-check'),
    format: () => oxfmt('--check'),
    'unused code': knip,
    tests: vitest,
  })
}

function bench(name, ...args) {
  const names = readdirSync(join(top, 'test', 'bench'))
    .filter(file => file.endsWith(BENCH_SUFFIX))
    .map(file => file.slice(0, -BENCH_SUFFIX.length))
    .sort()
  if (names.includes(name)) return runOnPinnedNode([`test/bench/${name}${BENCH_SUFFIX}`, ...args])
  process.stderr.write(`Usage: npm run bench -- NAME [--json]\nNames: ${names.join(', ')}\n`)
  return 2
}

const commands = {
  start: (...args) => runOnPinnedNode([...serverFlags, 'server/tools/start.mjs', ...args]),
  build: () => ensureBuilt().then(() => 0),
  'build:site': (...args) => ensureBuilt().then(() => runOnPinnedNode(['server/tools/build-site.ts', ...args])),
  prepack: () => ensureBuilt().then(() => runOnPinnedNode(['server/tools/compile.ts'])),
  dev: program('server/tools/dev.mjs'),
  netsplit: async (...args) => {
    const serves = isServeCommand(args)
    if (serves) await ensureBuilt()
    return runOnPinnedNode([...(serves ? serverFlags : []), join('server', 'cli.ts'), ...args])
  },
  typecheck: program('node_modules/typescript/bin/tsc'),
  lint: () => runSteps({ lint: oxlint, 'unused code': knip }),
  format: oxfmt,
  'format:check': (...args) => oxfmt('--check', ...args),
  test,
  'test:unit': (...args) => vitest('--project=unit', ...args),
  'test:integration': (...args) => vitest('--mode=integration', ...args),
  soak: (...args) => vitest('--mode=soak', ...args),
  attack: program('test/attack/run.ts'),
  shots: program('test/shots/shots.ts'),
  'shots:boards': program('test/shots/boards.ts'),
  'docs:images': program('test/shots/docs.ts'),
  bench,
}

const [command = '', ...args] = process.argv.slice(2)
if (!Object.hasOwn(commands, command)) {
  process.stderr.write(`Usage: node server/tools/run.mjs ${Object.keys(commands).join('|')}\n`)
  process.exit(2)
}
if (oddCharacter !== undefined && /^(dev|test|soak)/.test(command)) {
  process.stderr.write(
    `The folder ${top} has "${oddCharacter}" in its path, which the tools of \`npm run ${command}\` cannot read. Move or rename it; \`npm start\` works as it is.\n`,
  )
  process.exit(2)
}
// Vite and Vitest choose their own mode, unless they inherit one from a machine that is set up for production.
if (/^(dev|test|soak)/.test(command)) delete process.env.NODE_ENV
await ensureInstalled(SERVING_COMMANDS.includes(command) ? 'serve' : 'all')
process.exitCode = await commands[command](...args)
