import type { Found } from './first-failure.ts'
import { shrunkText } from './first-failure.ts'
import { objectiveText } from '../judged.ts'
import { count, formatMetric, grouped, percent, table } from '../print.ts'
import { commandFor, titleOf } from '../sim-request.ts'
import { recordingLine } from '../shell.ts'
import type { SimRequest } from '../sim-request.ts'
import type { Totals } from './tally.ts'
import { formatClock, formatSecondsWithUnit } from '#shared/i18n/format.ts'

/** The result of running many seeds with one rule set. */
export interface Swarmed {
  totals: Totals
  found: Found | null
  elapsedMs: number
}

/** Maximum number of simulation errors that are listed. All of them are counted. */
const ERRORS_SHOWN_MAX = 5

/** Returns the nearest-rank quantile for `share` (0 to 1), or null if there are no values. */
function quantile(sorted: readonly number[], share: number): number | null {
  return sorted[Math.max(0, Math.ceil(sorted.length * share) - 1)] ?? null
}

interface ShareOf {
  id: string
  wanted: number
  atMost: number
  within: number
  met: boolean
}

/** Evaluates the objectives of the form "at most X in at least P percent of the seeds". */
function sharesOf({ mission, metrics, seeds }: Totals): ShareOf[] {
  return [...metrics].flatMap(([id, { values }]) =>
    (mission.metrics[id]?.percentileBounds ?? []).map(({ percent: wanted, atMost }) => {
      // A run without a value, e.g. because no leader was ever elected again, counts as outside every bound.
      const within = values.filter(value => value <= atMost).length
      return { id, wanted, atMost, within, met: within * 100 >= wanted * seeds }
    }),
  )
}

const stopText = ({ seeds }: SimRequest, totals: Totals): string =>
  totals.seeds < seeds ? `Stopped after ${grouped(totals.seeds)} of ${count(seeds, 'seed')}.` : ''

/** Formats the throughput, e.g. `10,000 seeds in 61.2 s on 2 threads: 163 seeds a second, ...`. */
function speedText({ minutes, jobs }: SimRequest, swarmed: readonly Swarmed[]): string {
  const seeds = swarmed.reduce((sum, { totals }) => sum + totals.seeds, 0)
  const facts = swarmed.reduce((sum, { totals }) => sum + totals.facts, 0)
  const seconds = Math.max(0.001, swarmed.reduce((sum, { elapsedMs }) => sum + elapsedMs, 0) / 1_000)
  const rate = (value: number): string => grouped(Math.round(value / seconds))
  return `${count(seeds, 'seed')} in ${formatSecondsWithUnit(seconds * 1_000, 'tenths')} on ${count(jobs, 'thread')}: ${rate(seeds)} seeds a second, ${rate(facts)} facts a second, ${rate(seeds * minutes * 60)} times real time.`
}

/** Builds the JSON report for one rule set. */
function reportOf(request: SimRequest, { totals, found, elapsedMs }: Swarmed): object {
  const shares = sharesOf(totals)
  return {
    rules: totals.rules,
    seeds: totals.seeds,
    stopped: totals.seeds < request.seeds,
    facts: totals.facts,
    failingSeeds: totals.failingSeeds,
    exposedSeeds: totals.exposedSeeds,
    invariants: Object.fromEntries(
      [...totals.invariants].map(([id, { seeds, violations, first, severity }]) => [
        id,
        { severity, seeds, violations, firstSeed: first?.seed ?? null },
      ]),
    ),
    metrics: Object.fromEntries(
      [...totals.metrics].map(([id, { values, met, judged }]) => {
        const sorted = values.toSorted((a, b) => a - b)
        return [
          id,
          {
            seeds: values.length,
            median: quantile(sorted, 0.5),
            p90: quantile(sorted, 0.9),
            p99: quantile(sorted, 0.99),
            max: quantile(sorted, 1),
            met,
            judged,
            shares: shares
              .filter(share => share.id === id)
              .map(({ wanted, atMost, within, met: reached }) => ({
                atMost,
                wantedPercent: wanted,
                seeds: within,
                met: reached,
              })),
          },
        ]
      }),
    ),
    errors: totals.errors.map(({ seed, message }) => ({
      seed,
      message,
      command: commandFor(request, seed, totals.rules),
    })),
    first:
      found === null
        ? null
        : {
            kind: found.failure.kind,
            invariant: found.failure.id,
            seed: found.seed,
            atMs: found.atMs,
            sentence: found.sentence,
            command: found.command,
            shrunk: found.shrunk,
            trouble: found.trouble,
          },
    out: found?.file ?? null,
    elapsedMs: Math.round(elapsedMs),
  }
}

/** Formats the `--json` output as one object. With several rule sets, their reports are listed under `results`. */
export function swarmJson(request: SimRequest, swarmed: readonly Swarmed[]): string {
  const { mission, plan, minutes, chaos, level, jobs, rules } = request
  const options = { mission: mission.id, seed: plan.seed, nodes: plan.nodes, minutes, chaos, level, jobs }
  const reports = swarmed.map(one => reportOf(request, one))
  return JSON.stringify(
    rules.length > 1 ? { ...options, rules: 'all', results: reports } : { ...options, ...reports[0] },
  )
}

function errorLines(request: SimRequest, { errors, rules }: Totals): string[] {
  return errors.length === 0
    ? []
    : [
        '',
        `${count(errors.length, 'seed')} could not be played, which is a mistake of the simulation:`,
        ...errors
          .slice(0, ERRORS_SHOWN_MAX)
          .flatMap(({ seed, message }) => [`  seed ${seed}: ${message}`, `    ${commandFor(request, seed, rules)}`]),
      ]
}

function foundLines(found: Found): string[] {
  return [
    '',
    `First: seed ${found.seed}${found.atMs === null ? '' : ` at ${formatClock(found.atMs)}`}, ${found.failure.id}. ${found.sentence}`,
    `The whole round again: ${found.command}`,
    ...(found.shrunk === null ? [] : [shrunkText(found.shrunk)]),
    ...(found.trouble === null ? [] : [found.trouble]),
    ...(found.file === null ? [] : [recordingLine(found.file)]),
  ]
}

/** Formats the text report for one rule set. */
export function swarmLines(request: SimRequest, swarmed: Swarmed): string[] {
  const { totals, found } = swarmed
  const { mission, seeds, failingSeeds, exposedSeeds, invariants } = totals
  const shares = sharesOf(totals)
  const invariantRows = [...invariants].map(([id, total]) => [
    id,
    total.severity,
    grouped(total.seeds),
    percent(total.seeds, seeds),
    grouped(total.violations),
    total.first === null ? '-' : String(total.first.seed),
  ])
  const metricRows = [...totals.metrics].map(([id, { values, met, judged }]) => {
    const metric = mission.metrics[id]
    if (metric === undefined) return [id]
    const sorted = values.toSorted((a, b) => a - b)
    const at = (share: number): string => formatMetric(quantile(sorted, share), metric.unit)
    return [
      metric.title,
      at(0.5),
      at(0.9),
      at(0.99),
      at(1),
      judged === 0 ? '-' : percent(met, judged),
      objectiveText(metric),
    ]
  })
  return [
    titleOf(request),
    ...[stopText(request, totals)].filter(line => line !== ''),
    `${count(totals.facts, 'fact')}. ${failingSeeds === 0 ? `No claim broke in any of ${count(seeds, 'seed')}.` : `A claim broke in ${grouped(failingSeeds)} of ${count(seeds, 'seed')}, ${percent(failingSeeds, seeds)}.`}`,
    ...(exposedSeeds === 0
      ? []
      : [`In ${count(exposedSeeds, 'seed')} a figure was missed that good rules meet there.`]),
    '',
    ...table([['claim', 'severity', 'seeds', 'share', 'breaches', 'first seed'], ...invariantRows], [2, 3, 4, 5]),
    '',
    ...table([['figure', 'median', '90%', '99%', 'most', 'met', 'objective'], ...metricRows], [1, 2, 3, 4, 5]),
    ...(shares.length === 0
      ? []
      : [
          '',
          ...table(
            [
              ['share of seeds', 'within', 'share', 'wanted', ''],
              ...shares.map(({ id, wanted, atMost, within, met }) => {
                const metric = mission.metrics[id]
                return [
                  metric?.title ?? id,
                  formatMetric(atMost, metric?.unit ?? 'count'),
                  percent(within, seeds),
                  `${wanted}%`,
                  met ? 'met' : 'missed',
                ]
              }),
            ],
            [1, 2, 3],
          ),
        ]),
    ...errorLines(request, totals),
    ...(found === null ? [] : foundLines(found)),
    '',
    speedText(request, [swarmed]),
  ]
}

/** Formats the text report for `--rules all`, with one row for each rule set. */
export function allLines(request: SimRequest, swarmed: readonly Swarmed[]): string[] {
  const rows = swarmed.map(({ totals, found }) => {
    const shrunk = found?.shrunk
    return [
      totals.rules,
      found?.failure.id ?? 'nothing',
      percent(totals.shownSeeds, totals.seeds),
      found === null ? '-' : String(found.seed),
      ...(shrunk === null || shrunk === undefined
        ? ['-', '-', '-']
        : [
            `${shrunk.before.inputs} to ${shrunk.after.inputs}`,
            `${shrunk.before.nodes} to ${shrunk.after.nodes}`,
            `${grouped(shrunk.before.facts)} to ${grouped(shrunk.after.facts)}`,
          ]),
      found?.file ?? found?.trouble ?? '',
    ]
  })
  return [
    titleOf(request),
    ...swarmed.flatMap(({ totals }) =>
      [stopText(request, totals)].filter(line => line !== '').map(line => `${totals.rules}: ${line}`),
    ),
    '',
    ...table(
      [['rules', 'broke first', 'seeds', 'first seed', 'inputs', 'nodes', 'facts', 'recording'], ...rows],
      [2, 3, 4, 5, 6],
    ),
    ...swarmed.flatMap(({ totals }) => errorLines(request, totals)),
    '',
    speedText(request, swarmed),
  ]
}
