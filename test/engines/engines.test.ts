import { execFile } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { beforeAll, describe, expect, test } from 'vitest'
import { temporaryFolder } from '../helpers/cleanup.ts'
import { launch } from '../e2e/browser.ts'
import { byTier } from '../helpers/sample-sizes.ts'
import { isMissing } from '../helpers/needs.ts'
import { LEVELS } from '#shared/sim/model/types.ts'
import { engineResultSchema } from './protocol.ts'
import type { EngineResult, ReplayJob } from './protocol.ts'
import { bundle } from './bundle.ts'
import type { Bundle } from './bundle.ts'
import { listDifferences } from './compare.ts'
import type { ExpectedResult } from './compare.ts'
import { openFirefox } from './firefox.ts'
import { runInBrowser } from './loopback.ts'
import type { BrowserHandle } from './loopback.ts'
import { FAULT_MODES, MINUTES, recordRounds, ROUNDS, allTestRounds } from './recordings.ts'

/**
 * Cross-engine determinism: 200 recordings must produce the same facts in every JavaScript engine that a class may use.
 */

const ENGINE_MS_MAX = 120_000
const allRounds = allTestRounds()
const selectedRounds = allRounds.slice(0, byTier({ test: 40, soak: ROUNDS }))
let work: ReplayJob[] = []
let expected: ExpectedResult = { tables: {}, rounds: [] }
let bundled: Bundle = { folder: '', shell: '', page: '' }

beforeAll(async () => {
  ;({ work, expected } = recordRounds(selectedRounds))
  bundled = await bundle(temporaryFolder('engines'))
})

/** Runs the program in a command-line engine. `args` precede the program's path. */
async function runInShell(engine: string, args: readonly string[], jobs: readonly ReplayJob[]): Promise<EngineResult> {
  const run = temporaryFolder('engine-run')
  const workFile = join(run, 'work.json')
  const answerFile = join(run, 'answer.json')
  writeFileSync(workFile, JSON.stringify(jobs))
  await promisify(execFile)(engine, [...args, bundled.shell, workFile, answerFile], { timeout: ENGINE_MS_MAX })
  return engineResultSchema.parse(JSON.parse(readFileSync(answerFile, 'utf8')))
}

async function openChromium(url: string): Promise<BrowserHandle> {
  const browser = await launch()
  try {
    const page = await browser.newPage()
    const ended = new Promise<string>(resolve => {
      page.once('crash', () => {
        resolve('the page crashed')
      })
      browser.once('disconnected', () => {
        resolve('the browser is gone')
      })
    })
    // The load event fires only after the program has finished, so do not wait for it.
    await page.goto(url, { waitUntil: 'commit' })
    return { ended, close: () => browser.close() }
  } catch (error) {
    await browser.close()
    throw error
  }
}

describe('the recordings', () => {
  test('cover every mission, cluster size, help level, fault mode and rule set in 200 rounds', () => {
    expect(ROUNDS).toBeGreaterThanOrEqual(200)
    expect(allRounds).toHaveLength(ROUNDS)
    for (const { mission } of allRounds) {
      const plans = allRounds.filter(round => round.mission === mission).map(round => round.plan)
      const countDistinct = (values: readonly (string | number)[]): number => new Set(values).size
      expect(countDistinct(plans.map(plan => plan.nodes))).toBe(mission.setup.nodes.max - mission.setup.nodes.min + 1)
      expect(countDistinct(plans.map(plan => plan.rules))).toBe(Object.keys(mission.protocol.misconceptions).length + 1)
      expect([
        countDistinct(plans.map(plan => plan.level)),
        countDistinct(plans.map(plan => plan.chaos)),
        countDistinct(plans.map(plan => plan.durationMs)),
      ]).toEqual([LEVELS.length, FAULT_MODES.length, MINUTES.length])
    }
  })

  test('have intermediate digests that locate the start of a divergence', () => {
    expect(expected.rounds.filter(round => round.history.digests.length > 0).length).toBeGreaterThan(
      selectedRounds.length / 4,
    )
    expect(new Set(expected.rounds.map(round => round.history.last)).size).toBe(selectedRounds.length)
  })
})

describe(`every engine replays ${selectedRounds.length} recordings identically`, () => {
  const check = (engine: string, agent: RegExp, actual: EngineResult): void => {
    expect(actual.agent).toMatch(agent)
    expect(listDifferences(engine, expected, actual)).toEqual([])
  }

  test('Node (V8)', async () => {
    check('Node', /^Node\.js\//, await runInShell(process.execPath, [], work))
  })

  test.skipIf(isMissing('bun'))('Bun (JavaScriptCore)', async () => {
    check('Bun', /^Bun\//, await runInShell('bun', [], work))
  })

  test.skipIf(isMissing('chromium'))('Chromium (V8)', async () => {
    check('Chromium', / (Headless)?Chrome\//, await runInBrowser(bundled, work, openChromium))
  })

  test.skipIf(isMissing('firefox'))('Firefox (SpiderMonkey)', async () => {
    check('Firefox', / Gecko\/\S+ Firefox\//, await runInBrowser(bundled, work, openFirefox))
  })
})

test('reports the differing recordings and tables of an engine that rounds differently', async () => {
  const patchedFloor = 'data:text/javascript,const floor = Math.floor; Math.floor = (x) => floor(x + 1 / 1024)'
  const reported = listDifferences(
    'Node bent',
    { ...expected, rounds: expected.rounds.slice(-5) },
    await runInShell(process.execPath, ['--import', patchedFloor], work.slice(-5)),
  )
  expect(reported).toContainEqual(
    expect.stringMatching(/^Node bent: the table [\w -]+ has the digest [0-9a-f]{16}, elsewhere [0-9a-f]{16}$/),
  )
  expect(reported).toContainEqual(
    expect.stringMatching(/^Node bent: the recording of seed \d+ has the digest [0-9a-f]{16} after /),
  )
  expect(reported.every(sentence => sentence.startsWith('Node bent: '))).toBe(true)
})
