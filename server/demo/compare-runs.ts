// Compares a run of bots with earlier ones, so that the page can say what a change of belief or parameter has changed:
// by the invariant that an earlier run violated, or by the point of an outage.

import { firstUnsafeOrAny } from '#shared/analysis/root-cause.ts'
import type { BotSetup } from '#shared/classroom/bot-setup.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { SimMs } from '#shared/sim/model/types.ts'
import type { EarlierFinding, RunComparison } from '#shared/wire/bots.ts'

export interface EarlierViolation extends Pick<
  RunComparison,
  'invariant' | 'earlierAtMs' | 'hadMisconception' | 'earlierChosen'
> {
  /** The starts, changes and ends of the faults, and the messages dropped by hand, up to the violation. */
  faultFacts: readonly Fact[]
}

const faultFactsBefore = (facts: readonly Fact[], toMs: SimMs): Fact[] =>
  facts.filter(({ kind, atMs }) => atMs < toMs && (kind.startsWith('fault-') || kind === 'caught'))

/** Leaves out the numbers of facts, which differ from run to run. */
const serialize = (facts: readonly Fact[]): string =>
  JSON.stringify(facts.map(({ n: _n, before: _before, because: _because, ...fact }) => fact))

/** Returns a run's first violation of safety, else its first of any kind, or null if it has none. */
export function findViolation(facts: readonly Fact[], { rules, chosen = {} }: BotSetup): EarlierViolation | null {
  const first = firstUnsafeOrAny(facts.filter(fact => fact.kind === 'violated'))
  if (first === undefined) return null
  const { invariant, atMs } = first
  return {
    invariant,
    earlierAtMs: atMs,
    hadMisconception: rules !== undefined,
    earlierChosen: chosen,
    faultFacts: faultFactsBefore(facts, atMs + 1),
  }
}

/** Compares the run that has these facts at `nowMs`. */
export function compareRuns(
  { faultFacts, ...earlier }: EarlierViolation,
  facts: readonly Fact[],
  nowMs: SimMs,
): RunComparison {
  const toMs = Math.min(nowMs, earlier.earlierAtMs + 1)
  const isSame = serialize(faultFactsBefore(facts, toMs)) === serialize(faultFactsBefore(faultFacts, toMs))
  const violation = facts.find(fact => fact.kind === 'violated' && fact.invariant === earlier.invariant)
  return {
    ...earlier,
    faults: !isSame ? 'different' : faultFacts.length === 0 ? 'none' : 'same',
    hasPassed: nowMs > earlier.earlierAtMs,
    violatedAtMs: violation?.atMs ?? null,
  }
}

/** Adds a run's finding. Of two runs of one version the longer counts, so that a brief visit erases nothing. */
export function withFinding(earlier: readonly EarlierFinding[], latest: EarlierFinding): readonly EarlierFinding[] {
  const isOutlasted = earlier.some(({ version, untilMs }) => version === latest.version && untilMs > latest.untilMs)
  return isOutlasted ? earlier : [...earlier.filter(({ version }) => version !== latest.version), latest]
}
