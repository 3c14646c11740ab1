import { Argument, Option } from '@commander-js/extra-typings'
import type { Command } from '@commander-js/extra-typings'
import {
  expectedSuspicionRate,
  LAB_LIMITS,
  measureTimeouts,
  LESSON_LAB_SETTINGS,
  validateLabSettings,
} from '#shared/lesson/lab/heartbeat.ts'
import type { TimeoutMeasurement, LabSettings } from '#shared/lesson/lab/heartbeat.ts'
import { formatTable } from '../print.ts'
import type { CommandDefinition, CommandResult } from '../definition.ts'
import { integerOption } from '../options.ts'
import type { OptionsOf } from '../options.ts'
import { UsageError } from '../usage.ts'
import { formatPercent } from '#shared/i18n/format.ts'

const SECONDS_MAX = 100_000_000
/** Maximum simulated seconds for each point of the timeout curve. The requested timeout also gets a full-length run. */
const CURVE_SECONDS = 20_000

const DESCRIPTION = `Simulates a failure detector. Nodes send heartbeats, some of them late. An
observer polls the nodes and suspects any that has been silent for longer than
the timeout. Prints how often a live node is suspected, the analytical value for
comparison, the time to detect a crash, and a table for other timeouts. All
times are in seconds.`

const HELP_NOTES = `
Exit status: 0 done, 2 bad arguments.`

const declareLab = (command: Command) =>
  command
    .description(DESCRIPTION)
    .usage('heartbeat [options]')
    .addArgument(new Argument('<experiment>', 'the experiment').choices(['heartbeat']))
    .addOption(
      decimalOption(
        '--interval <s>',
        `the heartbeat interval, ${LAB_LIMITS.intervalS.join(' to ')}`,
        LESSON_LAB_SETTINGS.intervalS,
      ),
    )
    .addOption(
      decimalOption('--slow <p>', 'the probability that a heartbeat is late, 0 to 1', LESSON_LAB_SETTINGS.slowShare),
    )
    .addOption(
      new Option('--extra <a..b>', 'the extra delay of a late heartbeat, uniformly distributed')
        .argParser(parseExtraDelay)
        .default(LESSON_LAB_SETTINGS.extraS, LESSON_LAB_SETTINGS.extraS.join('..')),
    )
    .addOption(
      decimalOption('--timeout <s>', 'the silence after which a node is suspected', LESSON_LAB_SETTINGS.timeoutS),
    )
    .addOption(decimalOption('--poll <s>', 'the polling interval', LESSON_LAB_SETTINGS.pollS))
    .addOption(
      integerOption(
        '--nodes <n>',
        `the number of nodes, ${LAB_LIMITS.nodes.join(' to ')}`,
        ...LAB_LIMITS.nodes,
      ).default(LESSON_LAB_SETTINGS.nodes),
    )
    .addOption(
      integerOption('--seconds <n>', `simulated seconds, 1 to ${SECONDS_MAX}`, 1, SECONDS_MAX).default(10_000_000),
    )
    .addOption(integerOption('--seed <n>', 'the seed of the run', 0, Number.MAX_SAFE_INTEGER - 1).default(1))
    .option(
      '--json',
      'one JSON object instead of tables; suspectedShare is the share of polls that suspect a live node',
    )
    .addHelpText('after', HELP_NOTES)

export const defineLab: CommandDefinition = (command, finish) =>
  declareLab(command).action((_experiment, options) => finish(runLab(options)))

function decimalOption<Flags extends string>(flags: Flags, description: string, defaultValue: number) {
  const option = new Option(flags, description)
  return option.argParser(text => parseDecimal(option.name(), text, defaultValue)).default(defaultValue)
}

function parseDecimal(option: string, text: string, example: number): number {
  const value = /^\d*\.?\d+$/.test(text) ? Number(text) : NaN
  if (Number.isFinite(value)) return value
  throw new UsageError(`--${option} must be a number such as ${example}, not ${JSON.stringify(text)}.`)
}

function parseExtraDelay(text: string): LabSettings['extraS'] {
  const example = LESSON_LAB_SETTINGS.extraS
  const [min, max, ...rest] = text.split('..')
  if (min === undefined || max === undefined || rest.length > 0)
    throw new UsageError(`--extra must be two times such as ${example.join('..')}, not ${JSON.stringify(text)}.`)
  return [parseDecimal('extra', min, example[0]), parseDecimal('extra', max, example[1])]
}

function runLab(options: OptionsOf<typeof declareLab>): CommandResult {
  const settings: LabSettings = {
    intervalS: options.interval,
    slowShare: options.slow,
    extraS: options.extra,
    timeoutS: options.timeout,
    pollS: options.poll,
    nodes: options.nodes,
  }
  const settingsError = validateLabSettings(settings)
  if (settingsError !== null) throw new UsageError(settingsError)
  const { seconds: durationS, seed } = options
  const [point] = measureTimeouts(settings, [settings.timeoutS], 1, durationS, seed) as [TimeoutMeasurement]
  const curve = measureTimeouts(settings, timeoutsAround(settings), 1, Math.min(durationS, CURVE_SECONDS), seed)
  const expected = expectedSuspicionRate(settings)
  if (options.json === true)
    return {
      lines: [JSON.stringify({ ...settings, seconds: durationS, seed, ...point, expectedShare: expected, curve })],
      status: 0,
    }
  const percent = (share: number): string => `${formatPercent(share, 2)}%`
  return {
    lines: [
      `${settings.nodes} nodes send a heartbeat every ${settings.intervalS} s, ${percent(settings.slowShare)} of them late by ${settings.extraS.join(' to ')} s, polled every ${settings.pollS} s for ${durationS.toLocaleString('en')} s.`,
      `With a timeout of ${settings.timeoutS} s ${percent(point.suspectedShare)} of ${point.polls.toLocaleString('en')} polls suspect a live node; the analytical value is ${percent(expected)}. A crash is detected after ${point.detectionS.toFixed(2)} s on average.`,
      '',
      ...formatTable(
        [
          ['timeout', 'suspected', 'crash detected after'],
          ...curve.map(curvePoint => [
            `${curvePoint.timeoutS.toFixed(2)} s`,
            percent(curvePoint.suspectedShare),
            `${curvePoint.detectionS.toFixed(2)} s`,
          ]),
        ],
        [0, 1, 2],
      ),
    ],
    status: 0,
  }
}

/** Returns up to 17 timeouts centred on the requested one: 0.4 to 1.2 s with the lesson's settings. */
function timeoutsAround({ timeoutS }: LabSettings): number[] {
  const step = Math.max(0.01, Math.round((timeoutS / 16) * 1_000) / 1_000)
  return Array.from({ length: 17 }, (_, index) => Math.round((timeoutS + (index - 8) * step) * 1_000) / 1_000).filter(
    candidate => candidate > 0,
  )
}
