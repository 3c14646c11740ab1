import { faults } from '#shared/faults/index.ts'
import { FACTS_PER_DIGEST } from '#shared/recording/format.ts'
import { startSimulation } from '#shared/sim/simulation.ts'
import { missionOf } from '#shared/missions/index.ts'
import type { EngineResult, ReplayJob, History, ReplayResult } from './protocol.ts'
import { tables } from './tables.ts'
import { parseRecording } from '../helpers/recordings.ts'

/**
 * The program that every engine runs: it replays recordings and reports their digests. It uses no clock, files or
 * network.
 */

/** Replays a recording. Throws if the text is invalid or the simulation throws. */
function historyOf(text: string): History {
  const parsed = parseRecording(text)
  if (!parsed.ok) throw new Error(parsed.error)
  if (parsed.damage !== null) throw new Error(parsed.damage)
  const { header, entries } = parsed.recording
  const digests: History['digests'] = []
  let facts = 0
  const sim = startSimulation(
    {
      mission: missionOf(header),
      faults,
      sink: fact => {
        facts++
        if ((fact.n + 1) % FACTS_PER_DIGEST === 0) digests.push([fact.n, sim.digest()])
      },
    },
    header.seed,
    header.settings,
  )
  for (const entry of entries) if (entry.t === 'input') sim.submit(entry.input)
  return { facts, digests, last: sim.digest() }
}

function play({ seed, text }: ReplayJob): ReplayResult {
  try {
    return { seed, history: historyOf(text) }
  } catch (error) {
    return { seed, stopped: String(error) }
  }
}

/** Replays all recordings and computes all tables. A failed replay is reported in the result, not thrown. */
export function runJobs(work: readonly ReplayJob[]): EngineResult {
  return { agent: navigator.userAgent, tables: tables(), rounds: work.map(play) }
}
