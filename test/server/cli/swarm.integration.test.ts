import { once } from 'node:events'
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { beforeEach, describe, expect, onTestFinished, test } from 'vitest'
import { z } from 'zod'
import { createWorkerPool, shrinkOnWorker } from '#server/cli/swarm/jobs.ts'
import { playSeeds, progressLine, ProgressReporter, TERMINAL_REDRAW_INTERVAL_MS } from '#server/cli/swarm/swarm.ts'
import { formatSwarmReport, swarmJson } from '#server/cli/swarm/swarm-report.ts'
import { runAndSummarize, SwarmTotals } from '#server/cli/swarm/tally.ts'
import { UsageError } from '#server/cli/usage.ts'
import type { HeadlessOptions } from '#shared/recording/play-headless.ts'
import { missions } from '#shared/missions/index.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { netsplit, startCli } from './run.ts'
import type { RunningCli } from './run.ts'
import { randomWorkloadOf } from '../../shared/sim/probe.ts'
import { parseSimRequest } from './parse-sim-request.ts'
import { temporaryFolder } from '../../helpers/cleanup.ts'
import { until } from '../harness/classroom.ts'

const election = missions['election'] as Mission
const size = z.object({ inputs: z.number(), nodes: z.number(), ms: z.number(), facts: z.number() })
const report = z.object({
  rules: z.string(),
  seeds: z.number(),
  stopped: z.boolean(),
  facts: z.number(),
  failingSeeds: z.number(),
  exposedSeeds: z.number(),
  out: z.string().nullable(),
  elapsedMs: z.number(),
  invariants: z.record(
    z.string(),
    z.object({ seeds: z.number(), violations: z.number(), firstSeed: z.number().nullable() }),
  ),
  metrics: z.record(z.string(), z.unknown()),
  first: z
    .object({
      kind: z.string(),
      invariant: z.string(),
      seed: z.number(),
      command: z.string(),
      problem: z.string().nullable(),
      shrunk: z.object({ before: size, after: size }).nullable(),
    })
    .nullable(),
  errors: z.array(z.object({ seed: z.number(), message: z.string(), command: z.string() })),
})
const replayed = z.object({
  digestOk: z.boolean(),
  damage: z.string().nullable(),
  violations: z.array(z.object({ invariant: z.string() })),
  facts: z.number(),
  nodes: z.number(),
})
const parsed = (out: string): z.infer<typeof report> => report.parse(JSON.parse(out))

let folder = ''
beforeEach(() => {
  folder = temporaryFolder()
})

/** Runs on one thread by default, because starting a thread takes longer than a few rounds. */
const runSwarm = (...args: string[]): ReturnType<typeof netsplit> =>
  netsplit(['sim', '--chaos', 'random', '--json', '--jobs', '1', ...args], folder)

describe('multi-seed results', () => {
  test('are identical on one thread and on three, including the recording', async () => {
    const outs = []
    for (const jobs of ['1', '3']) {
      const { status, out } = await runSwarm(
        '--seeds',
        '1..24',
        '--rules',
        'double-voter',
        '--minutes',
        '2',
        '--jobs',
        jobs,
      )
      expect(status).toBe(1)
      const result = parsed(out)
      outs.push({ ...result, elapsedMs: 0, text: readFileSync(join(folder, result.out ?? ''), 'utf8') })
    }
    expect(outs[0]?.invariants['one-vote']?.seeds).toBeGreaterThan(0)
    expect(outs[1]).toEqual(outs[0])
  })

  test('match those of each seed run on its own', async () => {
    const { out } = await runSwarm('--seeds', '11..19', '--rules', 'eager', '--no-out')
    let facts = 0
    let failing = 0
    for (let seed = 11; seed <= 19; seed++) {
      const tally = runAndSummarize(election, planOf('eager', seed))
      facts += tally.facts
      if (tally.violated.length > 0) failing++
    }
    expect(parsed(out)).toMatchObject({ facts, failingSeeds: failing })
    expect(failing).toBeGreaterThan(0)
  })
})

const planOf = (rules: string, seed: number): HeadlessOptions => ({
  seed,
  rules,
  nodes: election.setup.nodes.defaultCount,
  durationMs: 300_000,
  chaos: 'random',
  level: 'L2',
})

describe('the first failure', () => {
  test('is shrunk to at most a third of its inputs, and the printed command reproduces the violation', async () => {
    const { status, out, err } = await netsplit(
      ['sim', '--seeds', '1..40', '--chaos', 'random', '--rules', 'overconfident', '--jobs', '2', '--quiet'],
      folder,
    )
    expect(status).toBe(1)
    expect(err).toBe('')
    const [, from = '', to = ''] = /Shrunk from (\d+) to (\d+) inputs/.exec(out) ?? []
    expect(Number(from)).toBeGreaterThan(0)
    expect(Number(to) * 3).toBeLessThanOrEqual(Number(from))
    expect(out).toMatch(
      /40 seeds in \d+\.\d s on 2 threads: [\d,]+ seeds a second, [\d,]+ facts a second, [\d,]+ times real time\.$/m,
    )
    const [, text = ''] = /or: npm run -s netsplit -- (replay .*)$/m.exec(out) ?? []
    const replayResult = await netsplit([...text.split(' '), '--json'], folder)
    expect(replayResult.status).toBe(1)
    const result = replayed.parse(JSON.parse(replayResult.out))
    expect(result).toMatchObject({ digestOk: true, damage: null })
    expect(result.violations.map(({ invariant }) => invariant)).toContain('no-stale-serve')
  })

  test('is saved under a name with the mission, rules, invariant and seed', async () => {
    const { out } = await runSwarm('--seeds', '1..8', '--rules', 'double-voter')
    const { first, out: file } = parsed(out)
    expect(file).toBe(`netsplit-election-double-voter-one-vote-${first?.seed}.jsonl`)
    expect(readdirSync(folder)).toEqual([file])
  })

  test.each([[['--no-out']], [['--out', '-']]])('is not saved with %j', async args => {
    expect(parsed((await runSwarm('--seeds', '1..4', '--rules', 'double-voter', ...args)).out).out).toBeNull()
    expect(readdirSync(folder)).toEqual([])
  })

  test('is not shrunk with --no-shrink', async () => {
    const { out } = await runSwarm('--seeds', '1..4', '--rules', 'double-voter', '--no-shrink', '--out', 'whole.jsonl')
    expect(parsed(out).first?.shrunk).toBeNull()
    const whole = replayed.parse(JSON.parse((await netsplit(['replay', 'whole.jsonl', '--json'], folder)).out))
    expect(whole.facts).toBe(runAndSummarize(election, planOf('double-voter', parsed(out).first?.seed ?? 0)).facts)
  })

  test('is reported even if its file cannot be written', async () => {
    const { status, out } = await runSwarm(
      '--seeds',
      '1..4',
      '--rules',
      'double-voter',
      '--out',
      'nowhere/at/all.jsonl',
    )
    expect(status).toBe(1)
    expect(parsed(out)).toMatchObject({
      out: null,
      first: { invariant: 'one-vote', problem: 'Cannot write nowhere/at/all.jsonl: there is no such file or folder.' },
    })
  })

  test('is the missed objective if the misconception violates no invariant', async () => {
    const { status, out } = await runSwarm('--seeds', '1..20', '--rules', 'in-step', '--out', 'in-step.jsonl')
    expect(status).toBe(1)
    expect((await netsplit(['replay', 'in-step.jsonl'], folder)).out).toMatch(
      /^No invariant was violated\.\nMissed: No leader with a lease \d+%, at most 80%\.$/m,
    )
    expect(parsed(out).first).toMatchObject({ kind: 'metric', invariant: 'leaderless' })
    expect(parsed(out).exposedSeeds).toBeGreaterThan(0)
  })

  test('does not exist with correct rules: exit 0 and no file', async () => {
    const { status, out } = await runSwarm('--seeds', '1..20')
    expect(status).toBe(0)
    expect(parsed(out)).toMatchObject({ failingSeeds: 0, first: null, out: null })
    expect(readdirSync(folder)).toEqual([])
  })
})

test('--rules all reports no failure for correct rules and the known failure of each misconception', async () => {
  // Only one seed in ten exposes the rarest misconceptions. This short range has a seed for each.
  const { status, out } = await netsplit(
    ['sim', '--seeds', '15..22', '--chaos', 'random', '--rules', 'all', '--jobs', '1', '--no-out'],
    folder,
  )
  expect(status).toBe(0)
  expect(out).toMatch(/^good +nothing +0\.0%/m)
  for (const [rules, { violates, missesObjective }] of Object.entries(election.protocol.misconceptions))
    expect(out).toMatch(new RegExp(`^${rules} +${violates[0] ?? missesObjective} .*\\d to \\d`, 'm'))
})

describe('arguments', () => {
  test.each([
    ['a range backwards', ['--seeds', '9..3'], '--seeds 9..3 is empty: put the lower seed first.'],
    ['half a range', ['--seeds', '9..'], '--seeds must be a number of seeds or a range such as 1..10000, not "9..".'],
    [
      'a range of words',
      ['--seeds', 'a..b'],
      '--seeds must be a number of seeds or a range such as 1..10000, not "a..b".',
    ],
    ['three dots', ['--seeds', '1...3'], '--seeds must be a number of seeds or a range such as 1..10000, not "1...3".'],
    ['two first seeds', ['--seed', '4', '--seeds', '1..3'], '--seeds 1..3 names its first seed: leave --seed out.'],
    ['too long a range', ['--seeds', '1..1000001'], '--seeds 1..1000001 has more than 1,000,000 seeds.'],
    ['seeds beyond what a number holds', ['--seeds', '1..99999999999999999999'], '--seeds must be a whole number'],
    ['no threads', ['--jobs', '0'], '--jobs must be a whole number from 1 to 64, not "0".'],
    ['too many threads', ['--jobs', '65'], '--jobs must be a whole number from 1 to 64, not "65".'],
    ['one file for all rules', ['--rules', 'all', '--out', 'a.jsonl'], '--out names one file'],
  ])('rejects %s with a one-line error', (_, args, text) => {
    expect(() => parseSimRequest(args)).toThrow(UsageError)
    expect(() => parseSimRequest(args)).toThrow(text)
    expect(() => parseSimRequest(args)).not.toThrow('\n')
  })

  test('treats a seed range like the equivalent seed count', () => {
    const range = parseSimRequest(['--seeds', '11..25'])
    expect(range).toEqual(parseSimRequest(['--seed', '11', '--seeds', '15']))
    expect(range.seeds).toBe(15)
  })

  test('treats a range of one seed as a single run with a full report', async () => {
    const { out } = await netsplit(['sim', '--seeds', '7..7', '--minutes', '1'], folder)
    expect(out).toContain('seed 7,')
    expect(out).toMatch(/facts, digest [0-9a-f]{16}/)
  })
})

describe('Ctrl-C', () => {
  /** Waits for the first progress line. */
  async function waitForProgress({ err }: RunningCli): Promise<void> {
    await until('progress', () => err().includes(' of 1,000,000 seeds'))
  }

  test('saves partial results and the shrunk first failure, exits 130, and tolerates a duplicate signal', async () => {
    const run = startCli(
      [
        'sim',
        '--seeds',
        '1..1000000',
        '--chaos',
        'random',
        '--rules',
        'double-voter',
        '--jobs',
        '1',
        '--progress',
        '1',
      ],
      folder,
    )
    const { pid, err, result } = run
    await waitForProgress(run)
    expect(err()).toMatch(/^double-voter: [\d,]+ of 1,000,000 seeds, \d+ a second, one-vote \d+.* s left$/m)
    process.kill(pid, 'SIGINT')
    process.kill(pid, 'SIGINT')
    const { status, out } = await result
    expect(status).toBe(130)
    const [, seeds = ''] = /^Stopped after ([\d,]+) of 1,000,000 seeds\.$/m.exec(out) ?? []
    expect(Number(seeds.replaceAll(',', ''))).toBeGreaterThan(0)
    expect(out).toMatch(/one-vote +severe/)
    const [, file = ''] = /The recording is in (\S+)\./.exec(out) ?? []
    expect(existsSync(join(folder, file))).toBe(true)
    const replayResult = replayed.parse(JSON.parse((await netsplit(['replay', file, '--json'], folder)).out))
    expect(replayResult.violations.map(({ invariant }) => invariant)).toContain('one-vote')
  })

  test('exits immediately when pressed twice', async () => {
    const run = startCli(
      [
        'sim',
        '--seeds',
        '1..1000000',
        '--minutes',
        '30',
        '--nodes',
        '7',
        '--chaos',
        'random',
        '--rules',
        'in-step',
        '--jobs',
        '1',
        '--progress',
        '1',
      ],
      folder,
    )
    const { pid, err, result } = run
    await waitForProgress(run)
    process.kill(pid, 'SIGINT')
    await until('the first signal', () => err().includes('Stopping'))
    // Stop the process until the second signal, or it could finish first on a fast machine.
    process.kill(pid, 'SIGSTOP')
    await sleep(700)
    process.kill(pid, 'SIGINT')
    process.kill(pid, 'SIGCONT')
    expect(await result).toMatchObject({ status: 130, out: '' })
  })
})

describe('a seed whose simulation throws', () => {
  /** A mission whose workload throws for some seeds. */
  const brokenMission: Mission = {
    ...election,
    workload: {
      ...randomWorkloadOf(election),
      operation(client, n, rng, carried, round, roles, crowd) {
        if (rng.between('crack', 'here', 0, 3) === 0) throw new Error('the stamp is broken')
        return randomWorkloadOf(election).operation(client, n, rng, carried, round, roles, crowd)
      },
    },
  }

  test('is reported with the command that reproduces it, and the other seeds still count', () => {
    const totals = new SwarmTotals(brokenMission, 'good')
    for (let seed = 1; seed <= 20; seed++) totals.add(seed, runAndSummarize(brokenMission, planOf('good', seed)))
    const [first] = totals.errors
    expect(totals.seeds).toBe(20)
    expect(totals.errors.length).toBeGreaterThan(0)
    expect(totals.errors.length).toBeLessThan(20)
    expect(totals.facts).toBeGreaterThan(0)
    const request = parseSimRequest(['--seeds', '1..20', '--chaos', 'random'])
    if (first === undefined) throw new Error('no seed threw')
    const lines = formatSwarmReport(request, { totals, failureReport: null, elapsedMs: 1 })
    expect(lines).toContain(`  seed ${first.seed}: the stamp is broken`)
    expect(lines.join('\n')).toContain(`sim --mission election --seed ${first.seed} --rules good --chaos random`)
    expect(parsed(swarmJson(request, [{ totals, failureReport: null, elapsedMs: 1 }])).errors[0]).toMatchObject({
      seed: first.seed,
      message: 'the stamp is broken',
    })
  })

  test('does not break the worker pool for later jobs', async () => {
    const pool = createWorkerPool(2)
    try {
      const lost = await playSeeds(pool, { ...election, id: 'nowhere' }, planOf('good', 1), 20)
      expect(lost.errors.map(({ seed }) => seed)).toEqual(Array.from({ length: 20 }, (_, n) => n + 1))
      expect(lost.errors[0]?.message).toBe('there is no mission nowhere')
      const whole = await playSeeds(pool, election, planOf('good', 1), 10)
      expect(whole).toMatchObject({ seeds: 10, errors: [] })
    } finally {
      await pool.destroy()
    }
  })
})

describe('the worker pool', () => {
  test('loses only the current batch of a thread that dies', async () => {
    const pool = createWorkerPool(1)
    onTestFinished(() => pool.destroy())
    const playing = playSeeds(pool, election, planOf('good', 1), 10)
    await once(pool, 'workerCreate')
    await pool.threads[0]?.terminate()
    const { seeds, errors } = await playing
    expect([seeds, errors.map(({ seed }) => seed)]).toEqual([10, [1, 2, 3, 4, 5, 6, 7, 8]])
  })

  test('returns the best result so far from a shrink job that is told to stop', async () => {
    const pool = createWorkerPool(1)
    onTestFinished(() => pool.destroy())
    const { seed, failure } = (await playSeeds(pool, election, planOf('double-voter', 1), 4)).first!
    const stopFlag = new Uint8Array(new SharedArrayBuffer(1))
    const job = { missionId: election.id, plan: planOf('double-voter', seed), failure, runsMax: 10_000, stopFlag }
    const shrinking = shrinkOnWorker(pool, job)
    Atomics.store(stopFlag, 0, 1)
    expect(await shrinking).toMatchObject({ isMinimal: false })
  })
})

describe('progress', () => {
  test('reports the seeds done, the rate, the violations and the time left', () => {
    const totals = new SwarmTotals(election, 'eager')
    for (let seed = 1; seed <= 10; seed++) totals.add(seed, runAndSummarize(election, planOf('eager', seed)))
    const violations = totals.invariants.get('quorum-to-lead')?.violations ?? 0
    expect(progressLine(totals, 1_010, 500)).toMatch(
      new RegExp(`^eager: 10 of 1,010 seeds, 20 a second, .*quorum-to-lead ${violations}.*, 50 s left$`),
    )
    expect(progressLine(new SwarmTotals(election, 'good'), 5, 0)).toBe('good: 0 of 5 seeds, 0 a second, no violation')
  })

  test('redraws one line on a terminal, prints periodic lines elsewhere, and can be disabled', () => {
    const outputFor = (isTerminal: boolean): string[] => {
      const texts: string[] = []
      let nowMs = 0
      const progress = new ProgressReporter(
        {
          isTerminal,
          width: 40,
          everyMs: isTerminal ? TERMINAL_REDRAW_INTERVAL_MS : 10_000,
          write: text => {
            texts.push(text)
          },
        },
        100,
        () => nowMs,
      )
      for (nowMs = 0; nowMs <= 25_000; nowMs += 100) progress.show(new SwarmTotals(election, 'good'))
      progress.clear()
      return texts
    }
    const terminal = outputFor(true)
    expect(terminal).toHaveLength(126)
    for (const text of terminal)
      expect(text.startsWith('\r\x1b[K') && !text.includes('\n') && text.length <= 4 + 39).toBe(true)
    expect(terminal.at(-1)).toBe('\r\x1b[K')
    expect(outputFor(false)).toHaveLength(2)
    for (const text of outputFor(false)) expect(text.endsWith('\n') && !text.includes('\x1b')).toBe(true)
    new ProgressReporter(null, 100, () => 1e9).show(new SwarmTotals(election, 'good'))
  })
})
