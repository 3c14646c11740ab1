import type { FailureReport } from './first-failure.ts'
import { formatShrinkResult } from './first-failure.ts'
import { formatObjective } from '../replay-output.ts'
import { percentServed } from '#shared/sim/model/availability.ts'
import { formatCount, formatMetric, formatInteger, formatShareAsPercent, formatTable } from '../print.ts'
import { recordingLine, reproductionCommand, summarizeSimRequest } from '../sim-request.ts'
import type { SimRequest } from '../sim-request.ts'
import { switchesToJson } from '../switches.ts'
import type { SwarmTotals } from './tally.ts'
import { formatClock, formatSecondsWithUnit } from '#shared/i18n/format.ts'
import { nearestRank } from '#shared/review/report/watch.ts'
import { mapValues } from '#shared/util/map-values.ts'
import { sumBy } from '#shared/util/arithmetic.ts'

/** The result of running many seeds with one rule set. */
export interface SwarmResult {
  totals: SwarmTotals
  failureReport: FailureReport | null
  elapsedMs: number
}

/** Maximum number of simulation errors that are listed. All of them are counted. */
const LISTED_ERRORS_MAX = 5

interface ShareObjective {
  id: string
  atMost: number
  wantedPercent: number
  seeds: number
  met: boolean
}

/** Evaluates the objectives of the form "at most X in at least P percent of the seeds". */
function evaluateShareObjectives({ mission, metrics, seeds }: SwarmTotals): ShareObjective[] {
  return [...metrics].flatMap(([id, { values }]) =>
    Object.entries(mission.scoring.metrics[id]?.percentileBounds ?? {}).map(([key, atMost]) => {
      const wanted = Number(key)
      // A run without a value, e.g. because no leader was ever elected again, counts as outside every bound.
      const within = values.filter(value => value <= atMost).length
      return { id, atMost, wantedPercent: wanted, seeds: within, met: within * 100 >= wanted * seeds }
    }),
  )
}

const stopLines = ({ seeds }: SimRequest, totals: SwarmTotals): string[] =>
  totals.seeds < seeds ? [`Stopped after ${formatInteger(totals.seeds)} of ${formatCount(seeds, 'seed')}.`] : []

function percentilesOf(values: readonly number[]) {
  const sorted = values.toSorted((a, b) => a - b)
  return mapValues({ median: 50, p90: 90, p99: 99, max: 100 }, percent => nearestRank(sorted, percent))
}

/** Formats the throughput, e.g. `10,000 seeds in 61.2 s on 2 threads: 163 seeds a second, ...`. */
function speedText({ minutes, jobs }: SimRequest, results: readonly SwarmResult[]): string {
  const seeds = sumBy(results, ({ totals }) => totals.seeds)
  const facts = sumBy(results, ({ totals }) => totals.facts)
  const seconds = Math.max(0.001, sumBy(results, ({ elapsedMs }) => elapsedMs) / 1_000)
  const rate = (value: number): string => formatInteger(Math.round(value / seconds))
  return `${formatCount(seeds, 'seed')} in ${formatSecondsWithUnit(seconds * 1_000, 'tenths')} on ${formatCount(jobs, 'thread')}: ${rate(seeds)} seeds a second, ${rate(facts)} facts a second, ${rate(seeds * minutes * 60)} times real time.`
}

/** Builds the JSON report for one rule set. */
function reportOf(request: SimRequest, { totals, failureReport, elapsedMs }: SwarmResult): object {
  const shares = evaluateShareObjectives(totals)
  return {
    rules: totals.rules,
    seeds: totals.seeds,
    stopped: totals.seeds < request.seeds,
    facts: totals.facts,
    availability: totals.availability,
    failingSeeds: totals.failingSeeds,
    exposedSeeds: totals.exposedSeeds,
    invariants: Object.fromEntries(
      [...totals.invariants].map(([id, { seeds, violations, first, severity }]) => [
        id,
        { severity, seeds, violations, firstSeed: first?.seed ?? null },
      ]),
    ),
    metrics: Object.fromEntries(
      [...totals.metrics].map(([id, { values, met, evaluated }]) => {
        const ownShares = shares.filter(share => share.id === id).map(({ id: _id, ...share }) => share)
        return [id, { seeds: values.length, ...percentilesOf(values), met, evaluated, shares: ownShares }]
      }),
    ),
    errors: totals.errors.map(({ seed, message }) => ({
      seed,
      message,
      command: reproductionCommand(request, seed, totals.rules),
    })),
    first:
      failureReport === null
        ? null
        : {
            kind: failureReport.failure.kind,
            invariant: failureReport.failure.id,
            seed: failureReport.seed,
            atMs: failureReport.atMs,
            sentence: failureReport.sentence,
            command: failureReport.command,
            shrunk: failureReport.shrunk,
            problem: failureReport.problem,
          },
    out: failureReport?.file ?? null,
    elapsedMs: Math.round(elapsedMs),
  }
}

/** Formats the `--json` output as one object. With several rule sets, their reports are listed under `results`. */
export function swarmJson(request: SimRequest, results: readonly SwarmResult[]): string {
  const { mission, plan, minutes, chaos, level, jobs, rules } = request
  const options = {
    mission: mission.id,
    seed: plan.seed,
    nodes: plan.nodes,
    stage: plan.stage,
    cooperative: plan.isCooperative,
    ...switchesToJson(plan.parameters),
    minutes,
    chaos,
    level,
    jobs,
  }
  const reports = results.map(result => reportOf(request, result))
  return JSON.stringify(
    rules.length > 1 ? { ...options, rules: 'all', results: reports } : { ...options, ...reports[0] },
  )
}

function errorLines(request: SimRequest, { errors, rules }: SwarmTotals): string[] {
  return errors.length === 0
    ? []
    : [
        '',
        `${formatCount(errors.length, 'seed')} could not be played, because of a bug in the simulation:`,
        ...errors
          .slice(0, LISTED_ERRORS_MAX)
          .flatMap(({ seed, message }) => [
            `  seed ${seed}: ${message}`,
            `    ${reproductionCommand(request, seed, rules)}`,
          ]),
      ]
}

function formatFailure(failureReport: FailureReport): string[] {
  return [
    '',
    `First: seed ${failureReport.seed}${failureReport.atMs === null ? '' : ` at ${formatClock(failureReport.atMs)}`}, ${failureReport.failure.id}. ${failureReport.sentence}`,
    `Repeat the whole round: ${failureReport.command}`,
    ...(failureReport.shrunk === null ? [] : [formatShrinkResult(failureReport.shrunk)]),
    ...(failureReport.problem === null ? [] : [failureReport.problem]),
    ...(failureReport.file === null ? [] : [recordingLine(failureReport.file)]),
  ]
}

/** Formats the text report for one rule set. */
export function formatSwarmReport(request: SimRequest, result: SwarmResult): string[] {
  const { totals, failureReport } = result
  const { mission, seeds, failingSeeds, exposedSeeds, invariants } = totals
  const shares = evaluateShareObjectives(totals)
  const invariantRows = [...invariants].map(([id, total]) => [
    id,
    total.severity,
    formatInteger(total.seeds),
    formatShareAsPercent(total.seeds, seeds),
    formatInteger(total.violations),
    total.first === null ? '-' : String(total.first.seed),
  ])
  const metricRows = [...totals.metrics].map(([id, { values, met, evaluated }]) => {
    const metric = mission.scoring.metrics[id]
    if (metric === undefined) return [id]
    return [
      metric.title,
      ...Object.values(percentilesOf(values)).map(value => formatMetric(value, metric.unit)),
      evaluated === 0 ? '-' : formatShareAsPercent(met, evaluated),
      formatObjective(metric),
    ]
  })
  return [
    summarizeSimRequest(request),
    ...stopLines(request, totals),
    `${formatCount(totals.facts, 'fact')}. ${failingSeeds === 0 ? `No invariant was violated in any of ${formatCount(seeds, 'seed')}.` : `An invariant was violated in ${formatInteger(failingSeeds)} of ${formatCount(seeds, 'seed')}, ${formatShareAsPercent(failingSeeds, seeds)}.`}`,
    `Availability: ${formatMetric(percentServed(totals.availability), 'percent')}.`,
    ...(exposedSeeds === 0
      ? []
      : [`In ${formatCount(exposedSeeds, 'seed')} an objective was missed that the correct rules meet.`]),
    '',
    ...formatTable(
      [['invariant', 'severity', 'seeds', 'share', 'violations', 'first seed'], ...invariantRows],
      [2, 3, 4, 5],
    ),
    '',
    ...formatTable([['metric', 'median', '90%', '99%', 'max', 'met', 'objective'], ...metricRows], [1, 2, 3, 4, 5]),
    ...(shares.length === 0
      ? []
      : [
          '',
          ...formatTable(
            [
              ['share of seeds', 'within', 'share', 'required', ''],
              ...shares.map(({ id, wantedPercent, atMost, seeds: within, met }) => {
                const metric = mission.scoring.metrics[id]
                return [
                  metric?.title ?? id,
                  formatMetric(atMost, metric?.unit ?? 'count'),
                  formatShareAsPercent(within, seeds),
                  `${wantedPercent}%`,
                  met ? 'met' : 'missed',
                ]
              }),
            ],
            [1, 2, 3],
          ),
        ]),
    ...errorLines(request, totals),
    ...(failureReport === null ? [] : formatFailure(failureReport)),
    '',
    speedText(request, [result]),
  ]
}

/** Formats the text report for `--rules all`, with one row for each rule set. */
export function formatAllRulesReport(request: SimRequest, results: readonly SwarmResult[]): string[] {
  const rows = results.map(({ totals, failureReport }) => {
    const shrunk = failureReport?.shrunk
    return [
      totals.rules,
      failureReport?.failure.id ?? 'nothing',
      formatShareAsPercent(totals.flaggedSeeds, totals.seeds),
      failureReport === null ? '-' : String(failureReport.seed),
      ...(shrunk === null || shrunk === undefined
        ? ['-', '-', '-']
        : [
            `${shrunk.before.inputs} to ${shrunk.after.inputs}`,
            `${shrunk.before.nodes} to ${shrunk.after.nodes}`,
            `${formatInteger(shrunk.before.facts)} to ${formatInteger(shrunk.after.facts)}`,
          ]),
      failureReport?.file ?? failureReport?.problem ?? '',
    ]
  })
  return [
    summarizeSimRequest(request),
    ...results.flatMap(({ totals }) => stopLines(request, totals).map(line => `${totals.rules}: ${line}`)),
    '',
    ...formatTable(
      [['rules', 'violated first', 'seeds', 'first seed', 'inputs', 'nodes', 'facts', 'recording'], ...rows],
      [2, 3, 4, 5, 6],
    ),
    ...results.flatMap(({ totals }) => errorLines(request, totals)),
    '',
    speedText(request, results),
  ]
}
