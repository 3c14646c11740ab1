import { faults } from '#shared/faults/index.ts'
import { FACTS_PER_DIGEST } from '#shared/recording/format.ts'
import { missionOf, parseRecording } from '#shared/recording/replay.ts'
import { startSimulation } from '#shared/sim/simulation.ts'
import type { Answer, Given, History, Played } from './answer.ts'
import { tables } from './tables.ts'

/**
 * The program that every engine runs: it replays recordings and reports their digests. It uses no clock, files or
 * network.
 */

/** Replays a recording. Throws if the text is invalid or the simulation throws. */
function historyOf(text: string): History {
  const read = parseRecording(text)
  if (!read.ok) throw new Error(read.error)
  if (read.damage !== null) throw new Error(read.damage)
  const { header, entries } = read.recording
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

function play({ seed, text }: Given): Played {
  try {
    return { seed, history: historyOf(text) }
  } catch (error) {
    return { seed, stopped: String(error) }
  }
}

/** Replays all recordings and computes all tables. A failed replay is reported in the result, not thrown. */
export function answerTo(work: readonly Given[]): Answer {
  return { agent: navigator.userAgent, tables: tables(), rounds: work.map(play) }
}
