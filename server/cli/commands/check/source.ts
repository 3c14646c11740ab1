import { models } from '#shared/consistency/models/index.ts'
import { parseHistory } from '../../checker/parse/index.ts'
import type { HistoryParseOptions, ParseHistoryResult } from '../../checker/parse/index.ts'
import { parseInit } from '../../checker/parse/initial-state.ts'
import { historyOf } from '#shared/export/history.ts'
import type { ReplayResult } from '#shared/recording/replay.ts'
import { assert } from '#shared/sim/model/assert.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import { readInput } from '../../files.ts'
import { formatInteger } from '../../print.ts'

/** Matches the start of a recording: a checksum followed by a header. */
const RECORDING_START = /^\["[0-9a-f]+",\{/

const unreadable = (error: string): ParseHistoryResult => ({ ok: false, line: null, error })

/** Reads a history from a file, or from stdin for `-`. A recording is replayed to obtain its clients' operations. */
export async function readHistorySource(file: string, options: HistoryParseOptions): Promise<ParseHistoryResult> {
  const input = await readInput(file)
  if (!input.ok) return unreadable(`cannot be read: ${input.why}.`)
  if (!RECORDING_START.test(input.text)) return parseHistory(input.text, options)
  // Imported lazily, because it loads all missions.
  const { parseAnyRecording } = await import('../../parse-recording.ts')
  const { replay } = await import('#shared/recording/replay.ts')
  const read = parseAnyRecording(input.text)
  if (!read.ok) return unreadable(read.error)
  const { mission } = read
  const missionError = validateMissionHistory(mission, options)
  return missionError === null
    ? buildClientHistory(replay(mission, read.recording, read.damage), mission, options)
    : unreadable(missionError)
}

/**
 * Returns an error message if the mission produces no history, or one of a different model than requested. Otherwise
 * returns null.
 */
export function validateMissionHistory(
  { workload: { history: spec }, id }: Mission,
  options: HistoryParseOptions,
): string | null {
  if (spec === undefined)
    return `the clients of the mission ${id} use no object that can be checked; netsplit replay lists the violated invariants.`
  return options.model === null || options.model === spec.model
    ? null
    : `the clients of the mission ${id} use an object of the model ${spec.model}, not ${options.model}.`
}

/** Builds the history of a round's client operations. The mission must have passed `validateMissionHistory`. */
export function buildClientHistory(
  round: Pick<ReplayResult, 'facts' | 'divergedAtFact' | 'damage'>,
  { workload: { history: spec }, id }: Mission,
  options: HistoryParseOptions,
): ParseHistoryResult {
  assert(spec !== undefined, `the mission ${id} does not define a history of client operations`)
  if (round.divergedAtFact !== null)
    return unreadable(
      `this replay differs from the recording at fact ${formatInteger(round.divergedAtFact)} or soon after: it is not what was recorded.`,
    )
  const history = historyOf(round.facts, spec)
  const init = options.init === undefined ? spec.init : parseInit(options.init, spec.model, 'json')
  const initError = models[spec.model]?.validateInit(init) ?? null
  if (initError !== null) return unreadable(`the initial state does not fit the model ${spec.model}: ${initError}.`)
  const notes = [
    `Client operations from a round of ${id}.`,
    ...(round.damage === null ? [] : [`Checked only up to the damage: ${round.damage}`]),
  ]
  return { ok: true, history: { ...history, model: { type: spec.model, init } }, lineOf: () => null, notes }
}
