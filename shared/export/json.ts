import type { Operation } from '../consistency/history.ts'
import type { Fact } from '../sim/model/facts.ts'
import { faultEventOf, arrayLines, NS_PER_MS, toChunks, terminalSafeJson } from './format.ts'
import type { ExportFormat, RoundToExport } from './format.ts'
import { historyOf } from './history.ts'

/** The values of the `format` member in an export of operations, and in one of facts. */
const HISTORY_FORMAT = 'history/1'
const FACTS_FORMAT = 'netsplit-facts/1'

const sourceOf = ({ header, endMs, damage }: RoundToExport): object => ({
  program: 'netsplit',
  mission: header.missionId,
  missionVersion: header.missionVersion,
  simVersion: header.simVersion,
  seed: header.seed,
  cluster: header.cluster,
  round: header.round,
  endMs,
  damage,
})

/** Formats an operation for `history/1`, in which omitted fields mean no key, no argument and any result. */
function formatOperation({ id, client, f, key, arg, status, call, ret, result, atMs }: Operation): string {
  return terminalSafeJson({
    id,
    client,
    f,
    ...(key === null ? {} : { key }),
    ...(arg === null ? {} : { arg }),
    status,
    call,
    ret,
    result,
    ...(atMs === undefined
      ? {}
      : { callTime: atMs[0] * NS_PER_MS, ...(atMs[1] === null ? {} : { retTime: atMs[1] * NS_PER_MS }) }),
  })
}

function* formatFaults(facts: readonly Fact[]): Generator<string, void, void> {
  for (const fact of facts) {
    const event = faultEventOf(fact)
    if (event === null) continue
    const value = event.fact.kind === 'fault-started' ? event.fact.params : null
    yield terminalSafeJson({ at: fact.n, node: 'nemesis', f: event.f, value, time: fact.atMs * NS_PER_MS })
  }
}

function* historyLines(
  round: RoundToExport,
  spec: NonNullable<RoundToExport['mission']['workload']['history']>,
): Generator<string, void, void> {
  const { model, operations } = historyOf(round.facts, spec)
  yield '{'
  yield `"format":${terminalSafeJson(HISTORY_FORMAT)},`
  yield `"id":${terminalSafeJson(`${round.header.missionId}-${round.header.seed}-${round.header.cluster}-${round.header.round}`)},`
  yield `"source":${terminalSafeJson(sourceOf(round))},`
  yield `"model":${terminalSafeJson(model)},`
  yield '"expected":{},'
  yield '"faults":['
  yield* arrayLines(formatFaults(round.facts), '],')
  yield '"ops":['
  yield* arrayLines(formatEach(operations, formatOperation), ']')
  yield '}'
}

function* factLines(round: RoundToExport): Generator<string, void, void> {
  yield '{'
  yield `"format":${terminalSafeJson(FACTS_FORMAT)},`
  yield `"source":${terminalSafeJson(sourceOf(round))},`
  yield `"nodes":${terminalSafeJson(round.header.nodes)},`
  yield `"settings":${terminalSafeJson(round.header.settings)},`
  yield '"facts":['
  yield* arrayLines(formatEach(round.facts, terminalSafeJson), ']')
  yield '}'
}

/** Formats items lazily, so that a long round's output is never in memory all at once. */
function* formatEach<T>(items: readonly T[], format: (item: T) => string): Generator<string, void, void> {
  for (const item of items) yield format(item)
}

/**
 * Exports all facts as one `netsplit-facts/1` JSON object, with one fact per line. It is separate from `jsonFormat` so
 * that the facts of a mission with a history model can also be exported.
 */
export const factsFormat: ExportFormat = {
  title: 'all facts in one JSON object, one per line (netsplit-facts/1)',
  supportsKey: false,
  write: round => ({ ok: true, chunks: toChunks(factLines(round)) }),
}

/** Exports `history/1` if the mission has a history model, and otherwise the facts. The `format` member says which. */
export const jsonFormat: ExportFormat = {
  title: 'client operations (history/1), or all facts if the mission has no such history',
  supportsKey: false,
  write: (round, options) => {
    const { history } = round.mission.workload
    return history === undefined
      ? factsFormat.write(round, options)
      : { ok: true, chunks: toChunks(historyLines(round, history)) }
  },
}
