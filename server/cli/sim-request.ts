import { availableParallelism } from 'node:os'
import { recordHeadlessRound, withStartPosition } from '#shared/recording/play-headless.ts'
import type { HeadlessOptions } from '#shared/recording/play-headless.ts'
import { encodeRecording } from '#shared/recording/format.ts'
import { missions } from '#shared/missions/index.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { assert } from '#shared/sim/model/assert.ts'
import { LEVELS } from '#shared/sim/model/types.ts'
import type { Level } from '#shared/sim/model/types.ts'
import { COMMAND } from '../infra/invocation.ts'
import { parseChaosOption } from './chaos.ts'
import { formatCount, formatInteger } from './print.ts'
import { quoteForShell } from './shell.ts'
import { parseChoice, parseOptions, UsageError, parseInteger } from './usage.ts'
import { findStartPosition, validateStartPosition } from '#shared/sim/model/view/start-position.ts'

/** Maximum length of a round, in simulated minutes. */
export const MINUTES_MAX = 60
const SEEDS_MAX = 1_000_000
const JOBS_MAX = 64
const PROGRESS_SECONDS_MAX = 3_600

export const simHelp = `netsplit sim [options]

Plays a mission with bots only, as fast as possible, and lists the violated invariants.

  --mission ID     the mission: ${Object.keys(missions).join(', ')} (election)
  --seed N         the seed of the round, or of the first one (1)
  --seeds N        plays N seeds, counted up from --seed, and prints statistics instead of one round (1)
  --seeds A..B     plays the seeds A to B
  --rules NAME     good; a misconception that one bot or all of them hold; or all: good, and then each misconception (good)
  --chaos NAME     none; random: random faults within the mission's limits, in the first 60% of the round;
                   default: the mission's own plan; or a fault plan file ending in .json (default)
  --minutes N      simulated length of the round, 1 to ${MINUTES_MAX} (5)
  --nodes N        the cluster size (the mission's default)
  --position ID    a start position of the mission, such as figure-8 of replicated-log: it sets the cluster size and
                   the default plan (none; with --rules all, a misconception that needs a position starts from it)
  --level L        help level, which sets the mission's pace: ${LEVELS.join(', ')} (L2)
  --json           one JSON object instead of text

One seed:
  --out FILE       writes the recording of the round

Many seeds:
  --jobs N         worker threads, 1 to ${JOBS_MAX} (one for each core); the results do not depend on it
  --quiet          no progress on stderr
  --progress N     seconds between progress lines when stderr is not a terminal, 1 to ${PROGRESS_SECONDS_MAX} (10)
  --no-shrink      does not minimise the first failing run
  --out FILE       where the recording of the first failure goes (netsplit-MISSION-RULES-INVARIANT-SEED.jsonl, in this folder)
  --no-out         writes no recording; the same as --out -

Ctrl-C stops a run of many seeds and prints the results so far; a second Ctrl-C exits at once.

Exit status: 0 nothing failed, 1 an invariant was violated, a misconception was detected or a seed could not be played,
2 bad arguments or a file that cannot be read or written, 130 stopped by Ctrl-C.
With --rules all: 0 the correct rules passed and every misconception was detected, 1 otherwise.`

/** The parsed options of `sim`. */
export interface SimRequest {
  mission: Mission
  /** The options for running the first seed with the first rule set. */
  plan: HeadlessOptions
  /**
   * The names of all rule sets to run: `good` (the correct protocol) or the names of misconceptions (deliberately wrong
   * rules).
   */
  rules: readonly string[]
  level: Level
  seeds: number
  minutes: number
  /** The value of `--chaos`, as typed. */
  chaos: string
  jobs: number
  shouldShrink: boolean
  quiet: boolean
  /** The interval between progress lines if stderr is not a terminal. */
  progressMs: number
  json: boolean
  /**
   * Where to write the recording. If `file` is null, a multi-seed run generates a name and a single run writes nothing.
   */
  out: 'nowhere' | { file: string | null }
}

/** Returns the mission with this id. Throws `UsageError` if there is none. */
export function findMission(id = 'election'): Mission {
  const mission = missions[parseChoice('mission', id, Object.keys(missions))]
  assert(mission !== undefined, `mission ${id} is not registered`)
  return mission
}

/** Parses the arguments of `sim`. Returns null for `--help`. Throws `UsageError`. */
export function parseSimRequest(args: readonly string[]): SimRequest | null {
  const { values } = parseOptions(
    args,
    {
      mission: { type: 'string' },
      seed: { type: 'string' },
      seeds: { type: 'string', default: '1' },
      rules: { type: 'string', default: 'good' },
      chaos: { type: 'string', default: 'default' },
      minutes: { type: 'string', default: '5' },
      nodes: { type: 'string' },
      position: { type: 'string' },
      level: { type: 'string', default: 'L2' },
      jobs: { type: 'string', default: String(Math.min(JOBS_MAX, availableParallelism())) },
      out: { type: 'string' },
      'no-out': { type: 'boolean', default: false },
      'no-shrink': { type: 'boolean', default: false },
      quiet: { type: 'boolean', default: false },
      progress: { type: 'string', default: '10' },
      json: { type: 'boolean', default: false },
      help: { type: 'boolean', short: 'h', default: false },
    },
    0,
  )
  if (values.help) return null
  const mission = findMission(values.mission)
  const minutes = parseInteger('minutes', values.minutes, 1, MINUTES_MAX)
  const { seed, seeds } = parseSeeds(values.seeds, values.seed)
  const level = parseChoice('level', values.level, LEVELS)
  const { position } = values
  const { min, defaultCount, max } = mission.setup.nodes
  const usualNodes = findStartPosition(mission, position)?.nodes ?? defaultCount
  const nodes =
    values.nodes === undefined ? usualNodes : parseInteger('nodes', values.nodes, Math.min(min, usualNodes), max)
  const positionError = validateStartPosition(mission, position, nodes)
  if (positionError !== null) throw new UsageError(positionError)
  const known = ['good', ...Object.keys(mission.protocol.misconceptions)]
  const named = parseChoice('rules', values.rules, [...known, 'all'])
  const rules = named === 'all' ? known : [named]
  if (values.out === '') throw new UsageError('--out must name a file, or be - for none.')
  if (values['no-out'] && values.out !== undefined && values.out !== '-')
    throw new UsageError('--out names a file, and --no-out asks for none: leave one of them out.')
  if (rules.length > 1 && values.out !== undefined && values.out !== '-')
    throw new UsageError(
      '--out names one file, and --rules all may write one for each misconception: leave it out, or use --no-out.',
    )
  return {
    mission,
    rules,
    level,
    seeds,
    minutes,
    chaos: values.chaos,
    jobs: parseInteger('jobs', values.jobs, 1, JOBS_MAX),
    shouldShrink: !values['no-shrink'],
    quiet: values.quiet,
    progressMs: parseInteger('progress', values.progress, 1, PROGRESS_SECONDS_MAX) * 1_000,
    json: values.json,
    out: values['no-out'] || values.out === '-' ? 'nowhere' : { file: values.out ?? null },
    plan: {
      seed,
      durationMs: minutes * 60_000,
      level,
      nodes,
      ...(position === undefined ? {} : { position }),
      rules: rules[0] ?? 'good',
      chaos: parseChaosOption(values.chaos, { mission, nodes, position: values.position ?? null }),
    },
  }
}

/** Parses `--seeds`, which is a count starting at `--seed` or an inclusive range `A..B`. */
function parseSeeds(text: string, seedText: string | undefined): { seed: number; seeds: number } {
  const range = /^([0-9]+)\.\.([0-9]+)$/.exec(text)
  if (range === null) {
    if (text.includes('.'))
      throw new UsageError(
        `--seeds must be a number of seeds or a range such as 1..10000, not ${JSON.stringify(text)}.`,
      )
    const seeds = parseInteger('seeds', text, 1, SEEDS_MAX)
    return { seeds, seed: parseInteger('seed', seedText ?? '1', 0, Number.MAX_SAFE_INTEGER - seeds) }
  }
  if (seedText !== undefined) throw new UsageError(`--seeds ${text} names its first seed: leave --seed out.`)
  const [seed, last] = [range[1] ?? '', range[2] ?? ''].map(bound =>
    parseInteger('seeds', bound, 0, Number.MAX_SAFE_INTEGER - 1),
  )
  if (seed === undefined || last === undefined || last < seed)
    throw new UsageError(`--seeds ${text} is empty: put the lower seed first.`)
  if (last - seed >= SEEDS_MAX) throw new UsageError(`--seeds ${text} has more than ${formatInteger(SEEDS_MAX)} seeds.`)
  return { seed, seeds: last - seed + 1 }
}

/**
 * Returns the options for running the first seed of a rule set. With `--rules all`, a misconception gets the start
 * position that it needs.
 */
export function headlessOptionsForRules({ mission, plan, rules: all }: SimRequest, rules: string): HeadlessOptions {
  return all.length > 1 ? withStartPosition(mission, { ...plan, rules }) : { ...plan, rules }
}

/** Returns the shell command that reproduces one round. */
export function reproductionCommand(request: SimRequest, seed: number, rules = request.plan.rules): string {
  const { mission, minutes, chaos } = request
  const plan = headlessOptionsForRules(request, rules)
  return `${COMMAND} sim --mission ${mission.id} --seed ${seed} --rules ${rules} --chaos ${quoteForShell(chaos)} --minutes ${minutes} --nodes ${plan.nodes} --level ${plan.level}${plan.position === undefined ? '' : ` --position ${plan.position}`}`
}

/** Summarises the options in one line. */
export function summarizeSimRequest({ mission, plan, rules, minutes, level, seeds, chaos }: SimRequest): string {
  return `${mission.title} (${mission.id})${plan.position === undefined ? '' : ` from ${plan.position}`}, ${seeds === 1 ? `seed ${plan.seed}` : `seeds ${plan.seed} to ${plan.seed + seeds - 1}`}, ${plan.nodes} nodes, ${formatCount(minutes, 'minute')}, rules ${rules.length > 1 ? 'all' : plan.rules}, chaos ${chaos}, level ${level}`
}

/** Runs one round and returns its encoded recording. */
export function runAndEncodeRecording(mission: Mission, plan: HeadlessOptions): string {
  return encodeRecording(recordHeadlessRound(mission, plan))
}
