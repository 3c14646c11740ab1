import { globSync, readFileSync } from 'node:fs'
import { normalizePath } from 'vite'
import { defineConfig } from 'vitest/config'

/**
 * What judges how soon something comes: there should be little. Most of its time it waits, so that two files leave the
 * machine idle.
 */
const alone = ['test/attack/**/*.test.ts', 'test/e2e/speed.test.ts', 'test/server/socket/{back,churn,pulse}.test.ts']
/** Servers and programs wait for most of their time: there are more of them than a machine of tests has cores. */
const rooms = ['test/{engines,server}/**/*.test.ts']
const ROOMS_AT_ONCE = 4
/** Pages draw all the time: with more files at once than cores each takes several times as long. */
const pages = ['test/e2e/**/*.test.ts']
const PAGES_AT_ONCE = 3
/** Some soaks wait for ten minutes: with one file a core, a core would be idle for as long. */
const SOAKS_AT_ONCE = 3
/** The longest searches. Projects begin in the order of their names, so these do not leave one core idle at the end. */
const longest = ['test/shared/scenarios/contract/{hunt/hunt,clicking,good}.test.ts']
/** Tests that draw (`test/draws.ts`): `npm run soak` runs them with all of their draws. */
const drawing = globSync('test/**/*.test.ts').filter(path =>
  /\b(draws|firstOf|runs)\(/.test(readFileSync(path, 'utf8')),
)
/**
 * Tests make much garbage and keep little. With room for it (in MB), searches take a sixth less time, and a worker
 * seldom looks through all modules that it has loaded. No core is free for helpers of the garbage collector, and much
 * code is hot for one mission only: it is optimized later than usual.
 */
const execArgv = [
  '--min-semi-space-size=64',
  '--max-semi-space-size=64',
  '--initial-old-space-size=512',
  '--single-threaded-gc',
  '--invocation-count-for-maglev=1500',
  '--invocation-count-for-turbofan=15000',
]
/**
 * Node loads the simulation and the server by itself, as it does outside of tests. In Vitest's own loader each call of
 * an import goes through a getter, and searches take a third longer.
 */
const top = normalizePath(import.meta.dirname).replaceAll(/[^\w/]/g, '\\$&'),
  server = { deps: { external: [new RegExp(`^${top}/(shared|server)/`)] } }

/** What holds in `npm test` and in the soak. */
const common = {
  execArgv,
  server,
  // Who comes and goes is told to those tests that ask for it.
  env: { LOG_LEVEL: 'warn' },
  // Pages on a busy machine need more than the usual second; what holds at once is seen at once.
  expect: { poll: { timeout: 45_000 } },
}

export default defineConfig(({ mode }) => {
  if (mode === 'soak') {
    return {
      test: {
        ...common,
        testTimeout: 3_600_000,
        hookTimeout: 120_000,
        passWithNoTests: true,
        maxWorkers: SOAKS_AT_ONCE,
        projects: [
          { extends: true, test: { name: 'longest', include: longest } },
          {
            extends: true,
            test: {
              name: 'soak',
              include: ['test/**/*.soak.ts', ...drawing],
              exclude: longest,
              globalSetup: 'test/tools/built.ts',
            },
          },
        ],
      },
    }
  }
  return {
    test: {
      ...common,
      pool: 'forks',
      // The files of a worker share its modules, its browser, and the time that both take to start.
      isolate: false,
      unstubGlobals: true,
      testTimeout: 180_000,
      hookTimeout: 60_000,
      projects: [
        {
          extends: true,
          test: {
            name: 'pure',
            include: ['test/**/*.test.{ts,tsx}'],
            exclude: [...rooms, ...pages, ...alone],
            maxWorkers: 2,
            sequence: { groupOrder: 0 },
          },
        },
        {
          extends: true,
          test: {
            name: 'rooms',
            include: rooms,
            exclude: alone,
            globalSetup: 'test/tools/built.ts',
            maxWorkers: ROOMS_AT_ONCE,
            sequence: { groupOrder: 2 },
          },
        },
        {
          extends: true,
          test: {
            name: 'pages',
            include: pages,
            exclude: alone,
            globalSetup: 'test/tools/built.ts',
            maxWorkers: PAGES_AT_ONCE,
            sequence: { groupOrder: 3 },
          },
        },
        {
          extends: true,
          test: {
            name: 'alone',
            include: alone,
            globalSetup: 'test/tools/built.ts',
            maxWorkers: 2,
            sequence: { groupOrder: 1 },
          },
        },
      ],
    },
    // The tests need no pages, so nothing of vite.config.ts but the way JSX is read.
    oxc: { jsx: { runtime: 'automatic', importSource: 'preact' } },
  }
})
