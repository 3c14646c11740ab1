// The options of `sim`, some of which `plan` shares, and their conversion to a request.

import { availableParallelism } from 'node:os'
import { Option } from '@commander-js/extra-typings'
import type { Command } from '@commander-js/extra-typings'
import { missions, missionOf } from '#shared/missions/index.ts'
import { LEVELS, ROUND_STAGES, STAGES } from '#shared/sim/model/types.ts'
import { findStartPosition, validateStartPosition } from '#shared/sim/model/start-position.ts'
import { parseChaosOption } from './chaos.ts'
import { integerOption } from './options.ts'
import type { OptionsOf } from './options.ts'
import { formatInteger } from './print.ts'
import { MINUTES_MAX } from './sim-request.ts'
import type { SimRequest } from './sim-request.ts'
import { findUnknownSwitch, SWITCH_FLAGS, switchesToParameters } from './switches.ts'
import { parseChoice, parseInteger, UsageError } from './usage.ts'
import { levelOfStage } from '#shared/sim/model/stages.ts'

const SEEDS_MAX = 1_000_000
const JOBS_MAX = 64
const PROGRESS_SECONDS_MAX = 3_600

const HELP_NOTES = `
Ctrl-C stops a run of many seeds and prints the results so far; a second Ctrl-C
exits at once.

Exit status: 0 nothing failed, 1 an invariant was violated, a misconception was
detected or a seed could not be played, 2 bad arguments or a file that cannot be
read or written, 130 stopped by Ctrl-C.

With --rules all: 0 the correct rules passed and every misconception was
detected, 1 otherwise.`

export const missionOption = (description: string) =>
  new Option('--mission <id>', description).choices(Object.keys(missions)).default('election')

/** Creates `--nodes`. Its limits depend on the mission, so the command parses its value. */
export const nodesOption = () => new Option('--nodes <n>', "the cluster size (default: the mission's)")

export const minutesOption = () =>
  integerOption('--minutes <n>', `simulated length of the round, 1 to ${MINUTES_MAX}`, 1, MINUTES_MAX).default(5)

/** Refuses `--out FILE` together with `--no-out`. Commander stores both in one value, so `conflicts` cannot. */
function refuseOutWithNoOut(command: Command): Command {
  let hasFile = false
  let hasNoOut = false
  return command
    .on('option:out', file => {
      hasFile = file !== '-'
    })
    .on('option:no-out', () => {
      hasNoOut = true
    })
    .hook('preAction', () => {
      if (hasFile && hasNoOut)
        throw new UsageError('--out names a file, and --no-out asks for none: leave one of them out.')
    })
}

/** Adds the options and the help of `sim` to a command. */
export const declareSim = (command: Command) =>
  refuseOutWithNoOut(command)
    .description('Plays a mission with bots only, as fast as possible, and lists the violated invariants.')
    .addOption(missionOption('the mission'))
    .option('--seed <n>', 'the seed of the round, or of the first one (default: 1)')
    .option(
      '--seeds <n|a..b>',
      'plays n seeds, counted up from --seed, or the seeds a to b, and prints statistics instead of one round',
    )
    .option(
      '--rules <name>',
      'good; a misconception that one bot or all of them hold; or all: good, and then each misconception',
      'good',
    )
    .option(
      '--chaos <name>',
      "none; random: random faults within the mission's limits, in the first 60% of the round; " +
        "default: the mission's own plan; or a fault plan file ending in .json",
      'default',
    )
    .addOption(minutesOption())
    .addOption(nodesOption())
    .option(
      '--position <id>',
      'a start position of the mission, such as figure-8 of replicated-log: it sets the cluster size and the ' +
        'default plan. With --rules all, a misconception that needs a position starts from it.',
    )
    .addOption(
      new Option(
        '--stage <stage>',
        'a stage of the mission: it sets the clients, the default plan, the level and any start position',
      ).choices(STAGES),
    )
    .option('--cooperative', 'with --stage, the setup of a cluster in which several students play')
    .option(SWITCH_FLAGS.preVote, 'in replicated-log: a node starts an election only if a majority would vote for it')
    .option(SWITCH_FLAGS.checkQuorum, 'in replicated-log: a leader steps down if it stops hearing from a majority')
    .addOption(
      new Option('--level <level>', "help level, which sets the mission's pace; L2, or L3 in a challenge").choices(
        LEVELS,
      ),
    )
    .option('--json', 'one JSON object instead of text')
    .option(
      '--out <file>',
      'writes the recording of the round; with many seeds, that of the first failure, which otherwise goes to ' +
        'netsplit-MISSION-RULES-INVARIANT-SEED.jsonl in this folder',
    )
    .optionsGroup('Many seeds:')
    .addOption(
      integerOption(
        '--jobs <n>',
        `worker threads, 1 to ${JOBS_MAX}; the results do not depend on it`,
        1,
        JOBS_MAX,
      ).default(Math.min(JOBS_MAX, availableParallelism()), 'one for each core'),
    )
    .option('--quiet', 'no progress on stderr')
    .addOption(
      integerOption(
        '--progress <n>',
        `seconds between progress lines when stderr is not a terminal, 1 to ${PROGRESS_SECONDS_MAX}`,
        1,
        PROGRESS_SECONDS_MAX,
      ).default(10),
    )
    // The default must be explicit: commander infers it before it loads this command, and so misses this option.
    .option('--no-shrink', 'does not minimise the first failing run', true)
    .option('--no-out', 'writes no recording; the same as --out -')
    .addHelpText('after', HELP_NOTES)

/** Validates the options that depend on the mission or on each other, and returns the request. Throws `UsageError`. */
export function toSimRequest(options: OptionsOf<typeof declareSim>): SimRequest {
  const mission = missionOf({ missionId: options.mission })
  const preset = options.stage && mission.stages[options.stage]
  if (options.stage && preset === undefined) throw new UsageError(`${mission.id} has no ${options.stage}.`)
  const { minutes, stage, level = levelOfStage(stage), position } = options
  const { seed, seeds } = parseSeeds(options.seeds ?? '1', options.seed)
  const { min, defaultCount, max } = mission.setup.nodes
  const usualNodes = findStartPosition(mission, position)?.nodes ?? defaultCount
  const nodes =
    options.nodes === undefined ? usualNodes : parseInteger('nodes', options.nodes, Math.min(min, usualNodes), max)
  const positionError = validateStartPosition(mission, position, nodes)
  if (positionError !== null) throw new UsageError(positionError)
  if (options.cooperative && preset?.cooperative === undefined) {
    const stages = ROUND_STAGES.filter(other => mission.stages[other].cooperative !== undefined)
    throw new UsageError(
      stages.length === 0
        ? `${mission.id} has no cooperative setup: leave out --cooperative.`
        : `--cooperative needs --stage ${stages.join(' or ')}.`,
    )
  }
  const unknownSwitch = findUnknownSwitch(mission, options)
  if (unknownSwitch !== undefined)
    throw new UsageError(
      `${SWITCH_FLAGS[unknownSwitch]} needs --mission replicated-log: ${mission.id} has no such switch.`,
    )
  const known = ['good', ...Object.keys(mission.protocol.misconceptions)]
  const named = parseChoice('rules', options.rules, [...known, 'all'])
  const rules = named === 'all' ? known : [named]
  if (options.out === '') throw new UsageError('--out must name a file, or be - for none.')
  const out = options.out === false || options.out === '-' ? 'nowhere' : { file: options.out ?? null }
  if (rules.length > 1 && out !== 'nowhere' && out.file !== null)
    throw new UsageError(
      '--out names one file, and --rules all may write one for each misconception: leave it out, or use --no-out.',
    )
  return {
    mission,
    rules,
    level,
    seeds,
    minutes,
    chaos: options.chaos,
    jobs: options.jobs,
    shouldShrink: options.shrink,
    quiet: options.quiet === true,
    progressMs: options.progress * 1_000,
    json: options.json === true,
    out,
    plan: {
      seed,
      durationMs: minutes * 60_000,
      level,
      nodes,
      ...(stage && { stage }),
      ...(options.cooperative && { isCooperative: true }),
      ...(position === undefined ? {} : { position }),
      ...switchesToParameters(options),
      rules: rules[0] ?? 'good',
      chaos: parseChaosOption(options.chaos, { mission, nodes, position: position ?? null }),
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
