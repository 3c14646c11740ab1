import {
  expectedSuspicionRate,
  LAB_LIMITS,
  measureTimeouts,
  LESSON_LAB_SETTINGS,
  validateLabSettings,
} from '#shared/lab/heartbeat.ts'
import type { TimeoutMeasurement, LabSettings } from '#shared/lab/heartbeat.ts'
import { formatTable } from '../print.ts'
import { parseOptions, UsageError, parseInteger } from '../usage.ts'
import { formatPercent } from '#shared/i18n/format.ts'

const SECONDS_MAX = 100_000_000
/** Maximum simulated seconds for each point of the timeout curve. The requested timeout also gets a full-length run. */
const CURVE_SECONDS = 20_000

const labHelp = `netsplit lab heartbeat [options]

Simulates a failure detector. Nodes send heartbeats, some of them late. An observer polls the nodes and suspects any that has
been silent for longer than the timeout. Prints how often a live node is suspected, the analytical value for comparison, the
time to detect a crash, and a table for other timeouts. All times are in seconds.

  --interval S     the heartbeat interval, ${LAB_LIMITS.intervalS.join(' to ')} (${LESSON_LAB_SETTINGS.intervalS})
  --slow P         the probability that a heartbeat is late, 0 to 1 (${LESSON_LAB_SETTINGS.slowShare})
  --extra A..B     the extra delay of a late heartbeat, uniformly distributed (${LESSON_LAB_SETTINGS.extraS.join('..')})
  --timeout S      the silence after which a node is suspected (${LESSON_LAB_SETTINGS.timeoutS})
  --poll S         the polling interval (${LESSON_LAB_SETTINGS.pollS})
  --nodes N        the number of nodes, 1 to ${LAB_LIMITS.nodes[1]} (${LESSON_LAB_SETTINGS.nodes})
  --seconds N      simulated seconds, 1 to ${SECONDS_MAX.toLocaleString('en')} (10,000,000)
  --seed N         the seed of the run (1)
  --json           one JSON object instead of tables; suspectedShare is the share of polls that suspect a live node

Exit status: 0 done, 2 bad arguments.`

function parseSeconds(option: string, text: string | undefined, defaultValue: number): number {
  if (text === undefined) return defaultValue
  const value = /^\d*\.?\d+$/.test(text) ? Number(text) : NaN
  if (Number.isFinite(value)) return value
  throw new UsageError(`--${option} must be a number such as ${defaultValue}, not ${JSON.stringify(text)}.`)
}

function parseExtraDelay(text: string | undefined): LabSettings['extraS'] {
  if (text === undefined) return LESSON_LAB_SETTINGS.extraS
  const parts = text.split('..')
  if (parts.length !== 2)
    throw new UsageError(
      `--extra must be two times such as ${LESSON_LAB_SETTINGS.extraS.join('..')}, not ${JSON.stringify(text)}.`,
    )
  return [
    parseSeconds('extra', parts[0], LESSON_LAB_SETTINGS.extraS[0]),
    parseSeconds('extra', parts[1], LESSON_LAB_SETTINGS.extraS[1]),
  ]
}

/** Runs `lab` and returns the lines for stdout. */
export function runLab(args: readonly string[]): { lines: string[]; status: 0 } {
  const { values, positionals } = parseOptions(
    args,
    {
      interval: { type: 'string' },
      slow: { type: 'string' },
      extra: { type: 'string' },
      timeout: { type: 'string' },
      poll: { type: 'string' },
      nodes: { type: 'string' },
      seconds: { type: 'string' },
      seed: { type: 'string' },
      json: { type: 'boolean' },
      help: { type: 'boolean', short: 'h' },
    },
    1,
  )
  if (values.help === true) return { lines: [labHelp], status: 0 }
  if (positionals[0] !== 'heartbeat')
    throw new UsageError(
      positionals[0] === undefined
        ? 'No experiment given. Usage: netsplit lab heartbeat'
        : `There is no experiment ${JSON.stringify(positionals[0])}; the only one is heartbeat.`,
    )
  const settings: LabSettings = {
    intervalS: parseSeconds('interval', values.interval, LESSON_LAB_SETTINGS.intervalS),
    slowShare: parseSeconds('slow', values.slow, LESSON_LAB_SETTINGS.slowShare),
    extraS: parseExtraDelay(values.extra),
    timeoutS: parseSeconds('timeout', values.timeout, LESSON_LAB_SETTINGS.timeoutS),
    pollS: parseSeconds('poll', values.poll, LESSON_LAB_SETTINGS.pollS),
    nodes:
      values.nodes === undefined ? LESSON_LAB_SETTINGS.nodes : parseInteger('nodes', values.nodes, ...LAB_LIMITS.nodes),
  }
  const settingsError = validateLabSettings(settings)
  if (settingsError !== null) throw new UsageError(settingsError)
  const durationS = parseInteger('seconds', values.seconds ?? '10000000', 1, SECONDS_MAX)
  const seed = parseInteger('seed', values.seed ?? '1', 0, Number.MAX_SAFE_INTEGER - 1)
  const [point] = measureTimeouts(settings, [settings.timeoutS], 1, durationS, seed) as [TimeoutMeasurement]
  const curve = measureTimeouts(settings, timeoutsAround(settings), 1, Math.min(durationS, CURVE_SECONDS), seed)
  const expected = expectedSuspicionRate(settings)
  if (values.json === true)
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
