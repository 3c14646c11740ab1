// Runs the last command of each exercise at its real length. The reports stay in .cache/programs.

import { join } from 'node:path'
import { execa } from 'execa'
import { describe, expect, test } from 'vitest'
import type { RunOutput } from '#server/programs/command.ts'
import { exercises } from '#shared/lesson/exercises.ts'
import { SOAK_SEED, soakCases } from '../../helpers/sample-sizes.ts'
import { BUILT_PROGRAM, programEnvironment } from '../../helpers/built-program.ts'
import { REPO_ROOT } from '../../helpers/repo-root.ts'
import { solutionOf } from './programs.ts'

describe.each(soakCases(exercises, 2))('the exercise $workload', ({ workload, runs }) => {
  async function runTenSeeds(hasBug: boolean): Promise<RunOutput['runs']> {
    const options = `${runs.at(-1)} --seeds 10 --seed ${SOAK_SEED} --json`.trim().split(' ')
    const out = join(REPO_ROOT, '.cache', 'programs', hasBug ? 'faulty' : 'correct')
    const args = [BUILT_PROGRAM, 'run', workload, ...options, '--out', out, '--', ...solutionOf(workload, { hasBug })]
    const { stdout } = await execa(process.execPath, args, { env: programEnvironment(), reject: false })
    return (JSON.parse(stdout) as RunOutput).runs
  }

  test('passes a correct program in 10 of 10 seeds', async () => {
    const results = await runTenSeeds(false)
    expect(results.map(({ sentence }) => sentence)).toEqual(Array.from({ length: 10 }, () => 'No violation found.'))
  })

  test('finds a typical bug in at least 8 of 10 seeds', async () => {
    const results = await runTenSeeds(true)
    expect(results.filter(({ verdict }) => verdict === 'violated').length).toBeGreaterThanOrEqual(8)
  })
})
