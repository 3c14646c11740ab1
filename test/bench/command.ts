// The command line that all benchmarks share: their options, their output and their exit status.

import { Command, Option } from '@commander-js/extra-typings'
import { integerOption } from '#server/cli/options.ts'
import { formatTable } from '#server/cli/print.ts'
import { missions } from '#shared/missions/index.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { ROUND_STAGES } from '#shared/sim/model/types.ts'
import type { RoundStage } from '#shared/sim/model/types.ts'
import { baselineOf, compareWithBaseline, formatComparisons, recordBaseline } from './baseline.ts'
import type { Metric } from './baseline.ts'

/** Returns a benchmark's command, to which it may add options. A usage error exits with status 2. */
export const benchCommand = (name: string) =>
  new Command(name)
    .option('--json', 'print one JSON object')
    .option('--record', 'store the results as the baseline')
    .showHelpAfterError()
    .exitOverride(({ exitCode }) => process.exit(exitCode === 0 ? 0 : 2))

/** Returns the option that limits a run to some missions. They are compared with the baseline of a full run. */
export const missionOption = () => new Option('--mission <id...>', 'only these missions').choices(Object.keys(missions))

/** Returns the missions with these ids, or all. */
export const selectMissions = (ids = Object.keys(missions)): Mission[] => ids.map(id => missions[id]!)

/** Missions are tuned against these benchmarks on low seeds, so their baselines use others. */
const TUNING_BENCHMARKS = [
  'outages',
  'stories',
  'consequences',
  'cooperative',
  'dependence',
  'pace',
  'solo',
  'stages',
  'scores',
  'presses',
]
const UNTUNED_FIRST_SEED = 9_001

/** Parses the command line of a benchmark that plays seeded rounds of each mission. */
export function parsePlayCommand(name: string, defaultRounds: number, args = process.argv.slice(2)) {
  const command = benchCommand(name)
    .addOption(missionOption())
    .addOption(integerOption('--rounds <n>', 'the number of seeds', 1, 1e6).default(defaultRounds))
    .addOption(
      integerOption('--first-seed <n>', 'the first seed', 0, 1e9).default(
        TUNING_BENCHMARKS.includes(name) ? UNTUNED_FIRST_SEED : 1,
      ),
    )
    .parse(args, { from: 'user' })
  const { mission, rounds, firstSeed } = command.opts()
  return { command, missions: selectMissions(mission), seeds: Array.from({ length: rounds }, (_, n) => firstSeed + n) }
}

/** Alternates between a lesson's two rounds at every second seed, because odd and even seeds have different plots. */
export const lessonStageOf = (seed: number): 'guided' | 'unguided' => (seed % 4 < 2 ? 'guided' : 'unguided')

/** Returns whether a mission is one of the four that most courses play, which have stricter goals. */
export const isCoreMission = ({ id }: Mission): boolean =>
  ['quorum-store', 'heartbeat', 'election', 'logical-clocks'].includes(id)

/** Returns the stages in which a class of five plays cooperatively. */
export const cooperativeStagesOf = ({ stages }: Mission): RoundStage[] =>
  ROUND_STAGES.filter(stage => stages[stage].cooperative !== undefined)

/** Returns the percentage of items that pass a test, or 0 if there are none. */
export const percentOf = <T>(items: readonly T[], test: (item: T) => boolean = Boolean): number =>
  (100 * items.filter(test).length) / Math.max(1, items.length)

interface ParsedCommand {
  name(): string
  args: string[]
  opts(): { json?: true; record?: true; mission?: string[] }
}

interface Report {
  metrics: readonly Metric[]
  /** Details for the reader. The first row holds the headings. */
  table?: readonly (readonly string[])[]
  notes?: readonly string[]
  /** Details for `--json`. */
  data?: object
}

/**
 * Prints a benchmark's results beside its baseline. With `--record` it renews the baseline. Otherwise it sets the exit
 * status to 1 if a metric is worse.
 */
export function report(
  command: ParsedCommand,
  { metrics, table = [], notes = [], data }: Report,
  locateBaseline = baselineOf,
): void {
  const { json, record, mission, ...settings } = command.opts()
  const name = [command.name(), ...command.args].join('-')
  const options = Object.entries(settings).map(entry => entry.join('='))
  const location = locateBaseline(name, options.toSorted().join(' '))
  const comparisons = compareWithBaseline(location, metrics)
  const sections = [
    formatTable(table, [...(table[0] ?? []).keys()].slice(1)),
    notes,
    formatComparisons(location, comparisons),
    record ? [`Recorded the baseline in ${location.file}.`] : [],
  ]
  const text = sections.flatMap(lines => lines.join('\n') || []).join('\n\n')
  if (record) recordBaseline(location, metrics, { isPartial: mission !== undefined })
  else if (comparisons.some(({ verdict }) => verdict === 'WORSE')) process.exitCode = 1
  process.stdout.write(`${json ? JSON.stringify({ bench: name, ...data, metrics: comparisons }) : text}\n`)
}
