import type { LabelledFault } from '#shared/describe/faults.ts'
import { validateFork } from '#shared/fork/change.ts'
import type { ForkChange, InputIndex } from '#shared/fork/change.ts'
import { inputsOf } from '#shared/recording/format.ts'
import type { FaultParams } from '#shared/sim/model/fault.ts'
import type { NodeId, SimMs } from '#shared/sim/model/types.ts'
import { texts as all } from '#text/replay'
import { removeFaultAlternative } from './alternatives.ts'
import type { Alternative, RemovableFault } from './alternatives.ts'
import { summarizeParams } from '../faults/form.ts'
import { shortFaultName } from '../faults/groups.ts'
import type { ReplayRound } from '../replay/replay.ts'

const texts = all.whatIf

/** Returns the alternative that starts a fault at the fork. Node selectors in `params` must already be resolved. */
export function addFaultAlternative(
  round: ReplayRound,
  {
    type,
    fault,
    params,
    durationMs,
  }: { type: string; fault: LabelledFault; params: FaultParams; durationMs: number | null },
  atMs: SimMs,
): Alternative {
  const { recording } = round.replayed
  const takenIds = new Set(inputsOf(recording).flatMap(input => (input.kind === 'fault' ? [input.id] : [])))
  const freeId =
    Array.from({ length: takenIds.size + 1 }, (_, n) => `what-if-${type}${n === 0 ? '' : `-${n}`}`).find(
      id => !takenIds.has(id),
    ) ?? type
  const description =
    `${shortFaultName(type) ?? fault.title} ${summarizeParams(fault, params, recording.header.nodes)}`.trim()
  return {
    key: `add ${JSON.stringify([type, params, durationMs])}`,
    label: texts.also({ fault: description }),
    changes: [
      { kind: 'add-fault', fault: { kind: 'fault', atMs, id: freeId, type, params: { ...params }, durationMs } },
    ],
  }
}

/**
 * Returns the alternative in which a bot plays the node from the fork on, with a misconception or, if null, correctly.
 */
export function botAlternative(round: ReplayRound, node: NodeId, misconception: string | null): Alternative {
  const seat = round.replayed.recording.header.nodes.indexOf(node)
  const idea =
    misconception === null ? '' : (round.mission.protocol.misconceptions[misconception]?.statement ?? misconception)
  return {
    key: `play ${seat} ${misconception ?? ''}`,
    label: misconception === null ? texts.good({ node }) : texts.believes({ node, idea }),
    changes: [{ kind: 'play', seat, misconception }],
  }
}

/** Returns a key for what a change affects. Changes with equal keys conflict. */
const changeTarget = (change: ForkChange): string =>
  change.kind === 'play'
    ? `seat ${change.seat}`
    : change.kind === 'add-fault'
      ? `fault ${change.fault.id}`
      : `input ${change.input}`

/** Combines several alternatives into one. */
export function combineAlternatives(parts: readonly Alternative[]): Alternative {
  return {
    key: parts.map(({ key }) => key).join(' and '),
    label: parts.map(({ label }) => label).join('; '),
    changes: parts.flatMap(({ changes }) => changes),
  }
}

/** Adds `part` to the alternatives that are to be combined, and removes those that conflict with it. */
export function addAlternativePart(parts: readonly Alternative[], part: Alternative): Alternative[] {
  const targets = new Set(part.changes.map(changeTarget))
  return [...parts.filter(({ changes }) => !changes.some(change => targets.has(changeTarget(change)))), part]
}

/** Returns the recorded faults that the parts remove. */
export const removedFaults = (parts: readonly Alternative[]): ReadonlySet<InputIndex> =>
  new Set(
    parts.flatMap(({ changes }) => changes.flatMap(change => (change.kind === 'drop-fault' ? [change.input] : []))),
  )

/** Updates the parts so that they remove exactly the faults in `removed`. `faults` lists all removable ones. */
export function withRemovedFaults(
  parts: readonly Alternative[],
  faults: readonly RemovableFault[],
  removed: ReadonlySet<InputIndex>,
): Alternative[] {
  const rest = parts.filter(part => removedFaults([part]).size === 0)
  const removedList = faults.filter(({ inputNo }) => removed.has(inputNo))
  const combined = combineAlternatives(removedList.map(removeFaultAlternative))
  return removedList.length === 0
    ? rest
    : [
        ...rest,
        removedList.length > 1 && removedList.length === faults.length
          ? { ...combined, label: texts.noFaults }
          : combined,
      ]
}

/** Returns why the alternative is invalid at that time, or null if it is valid. */
export function validateAlternative(round: ReplayRound, { changes }: Alternative, atMs: SimMs): string | null {
  return validateFork(round.mission, round.replayed.recording, round.endMs, { atMs, changes })
}
