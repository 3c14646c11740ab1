// The facts of a finished round are cached next to its recording. A recording of a changed mission may not replay to
// the same facts, so it is displayed from this cache instead. The cache can be discarded, and a simulation is never
// resumed from it.

import { z } from 'zod'
import { unpackFacts } from './packed-facts.ts'
import type { PackedFact } from './packed-facts.ts'
import { recordingEndMs, REPLAY_FACTS_MAX, DigestVerifier } from './format.ts'
import type { RecordingHeader, Recording } from './format.ts'
import { compareVersion } from './replay.ts'
import type { ReplayResult } from './replay.ts'
import { FactsDigest } from '../sim/engine/digest.ts'
import { FACT_KINDS } from '../sim/model/facts.ts'
import type { Fact, FactOf } from '../sim/model/facts.ts'
import type { Mission } from '../sim/model/mission.ts'

const causes = z.array(z.int().min(0))
const factSchema = z.looseObject({
  n: z.int().min(0),
  atMs: z.int().min(0),
  kind: z.string(),
  node: z.string().nullable(),
  before: causes,
  because: causes,
})
const kinds: ReadonlySet<string> = new Set(FACT_KINDS)

/**
 * Parses cached facts. Returns null if they are malformed, out of order, of a kind that this version does not know, or
 * name a node that is not in `header`.
 */
export function parseCachedFacts(text: string, header: RecordingHeader): Fact[] | null {
  let value: unknown
  try {
    value = JSON.parse(text)
  } catch {
    return null
  }
  const parsed = z.array(factSchema).max(REPLAY_FACTS_MAX).safeParse(value)
  if (!parsed.success) return null
  let lastMs = 0
  for (const [index, fact] of parsed.data.entries()) {
    const causesPrecede = [...fact.before, ...fact.because].every(cause => cause < index)
    if (
      fact.n !== index ||
      fact.atMs < lastMs ||
      !causesPrecede ||
      !kinds.has(fact.kind) ||
      (fact.node !== null && !header.nodes.includes(fact.node))
    )
      return null
    lastMs = fact.atMs
  }
  // Kind-specific fields are not validated, because this program wrote them.
  return unpackFacts(parsed.data as unknown as PackedFact[])
}

/**
 * Builds a replay result from cached facts, without running the simulation. The digests are recomputed and compared
 * with the recording's. The result has no checkpoints, so node state is unavailable.
 */
export function replayFromCache(
  mission: Mission,
  recording: Recording,
  damage: string | null,
  facts: readonly Fact[],
): ReplayResult {
  const digests = new DigestVerifier(recording.entries)
  const running = new FactsDigest()
  for (const fact of facts) {
    running.observe(fact)
    digests.check(fact.n, () => running.hex)
  }
  const end = recording.entries.findLast(entry => entry.t === 'closed')
  if (end?.t === 'closed') digests.compare(end.facts, end.digest === running.hex && end.facts === facts.length)
  return {
    mission,
    recording,
    facts,
    damage,
    violations: facts.filter((fact): fact is FactOf<'violated'> => fact.kind === 'violated'),
    checkpoints: [],
    fromCache: true,
    digest: running.hex,
    digestOk: digests.divergedAt === null,
    digestsCompared: digests.compared,
    divergedAtFact: digests.divergedAt,
    endMs: Math.max(recordingEndMs(recording), facts[facts.length - 1]?.atMs ?? 0),
    version: compareVersion(mission, recording.header),
    closed: end !== undefined,
  }
}
