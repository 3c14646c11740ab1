import { validateFork } from '#shared/fork/change.ts'
import type { ForkChange, InputIndex } from '#shared/fork/change.ts'
import { inputsOf } from '#shared/recording/format.ts'
import type { Fault, FaultParams } from '#shared/sim/model/fault.ts'
import type { NodeId, SimMs } from '#shared/sim/model/types.ts'
import { texts as all } from '../../texts/replay.ts'
import { withoutFault } from './alternatives.ts'
import type { Alternative, FaultThen } from './alternatives.ts'
import { summarizeParams } from '../faults/form.ts'
import { faultName } from '../faults/groups.ts'
import type { Round } from '../replay/replay.ts'

const texts = all.whatIf

/** Returns the alternative that starts a fault at the fork. Node selectors in `params` must already be resolved. */
export function addedFault(
  round: Round,
  { type, fault, params, durationMs }: { type: string; fault: Fault; params: FaultParams; durationMs: number | null },
  atMs: SimMs,
): Alternative {
  const { recording } = round.replayed
  const taken = new Set(inputsOf(recording).flatMap(input => (input.kind === 'fault' ? [input.id] : [])))
  const free =
    Array.from({ length: taken.size + 1 }, (_, n) => `what-if-${type}${n === 0 ? '' : `-${n}`}`).find(
      id => !taken.has(id),
    ) ?? type
  const description =
    `${faultName(type) ?? fault.title} ${summarizeParams(fault, params, recording.header.nodes)}`.trim()
  return {
    key: `add ${JSON.stringify([type, params, durationMs])}`,
    label: texts.also(description),
    changes: [{ kind: 'add-fault', fault: { kind: 'fault', atMs, id: free, type, params: { ...params }, durationMs } }],
  }
}

/**
 * Returns the alternative in which a bot plays the node from the fork on, with a misconception or, if null, correctly.
 */
export function otherPlayer(round: Round, node: NodeId, belief: string | null): Alternative {
  const seat = round.replayed.recording.header.nodes.indexOf(node)
  const idea = belief === null ? '' : (round.mission.misconceptions[belief]?.statement ?? belief)
  return {
    key: `play ${seat} ${belief ?? ''}`,
    label: belief === null ? texts.good(node) : texts.believes(node, idea),
    changes: [{ kind: 'play', seat, misconception: belief }],
  }
}

/** Returns a key for what a change affects. Changes with equal keys conflict. */
const aboutOf = (change: ForkChange): string =>
  change.kind === 'play'
    ? `seat ${change.seat}`
    : change.kind === 'add-fault'
      ? `fault ${change.fault.id}`
      : `input ${change.input}`

/** Combines several alternatives into one. */
export function joined(parts: readonly Alternative[]): Alternative {
  return {
    key: parts.map(({ key }) => key).join(' and '),
    label: parts.map(({ label }) => label).join('; '),
    changes: parts.flatMap(({ changes }) => changes),
  }
}

/** Adds a part, removing those that conflict with it. */
export function withPart(parts: readonly Alternative[], part: Alternative): Alternative[] {
  const about = new Set(part.changes.map(aboutOf))
  return [...parts.filter(({ changes }) => !changes.some(change => about.has(aboutOf(change)))), part]
}

/** Returns the recorded faults that the parts remove. */
export const goneIn = (parts: readonly Alternative[]): ReadonlySet<InputIndex> =>
  new Set(
    parts.flatMap(({ changes }) => changes.flatMap(change => (change.kind === 'drop-fault' ? [change.input] : []))),
  )

/** Updates the parts so that they remove exactly the faults in `removed`. `faults` lists all removable ones. */
export function withoutFaults(
  parts: readonly Alternative[],
  faults: readonly FaultThen[],
  gone: ReadonlySet<InputIndex>,
): Alternative[] {
  const rest = parts.filter(part => goneIn([part]).size === 0)
  const taken = faults.filter(({ no }) => gone.has(no))
  const one = joined(taken.map(withoutFault))
  return taken.length === 0
    ? rest
    : [...rest, taken.length > 1 && taken.length === faults.length ? { ...one, label: texts.noFaults } : one]
}

/** Returns why the alternative is invalid at that time, or null if it is valid. */
export function refusalOf(round: Round, { changes }: Alternative, atMs: SimMs): string | null {
  return validateFork(round.mission, round.replayed.recording, round.endMs, { atMs, changes })
}
