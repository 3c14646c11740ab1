import { describeFaultRefusal } from '../describe/faults.ts'
import { faults } from '../faults/index.ts'
import { inputsOf } from '../recording/format.ts'
import type { Recording } from '../recording/format.ts'
import { validateMisconception } from '../sim/create-world.ts'
import { validateFaultStart } from '../sim/validate-fault.ts'
import type { FaultRegistry } from '../sim/model/fault.ts'
import type { Input, RecordedAction } from '../sim/model/inputs.ts'
import type { Mission } from '../sim/model/mission.ts'
import type { SimMs } from '../sim/model/types.ts'

/** A 0-based index into the inputs of a recording. */
export type InputIndex = number

/** One difference between a fork and the original run. */
export type ForkChange =
  /** Removes the fault that this input started. If the fault is already active, it ends at the fork time. */
  | { kind: 'drop-fault'; input: InputIndex }
  | { kind: 'add-fault'; fault: Extract<Input, { kind: 'fault' }> }
  /** Removes a student's action. No bot performs it instead. */
  | { kind: 'withdraw'; input: InputIndex }
  | { kind: 'decide'; input: InputIndex; action: RecordedAction }
  /** From the fork time on, a bot plays the seat with a misconception, or with the correct rules if that is null. */
  | { kind: 'play'; seat: number; misconception: string | null }

/**
 * The time of a fork (a "what if" re-run of a recorded round) and its changes. Recorded inputs before `atMs` are kept
 * as they are; the later ones are submitted again where they still apply.
 */
export interface ForkPlan {
  atMs: SimMs
  changes: readonly ForkChange[]
}

/** Validates a fork of a recording. Returns an error message, or null if it is valid. */
export function validateFork(
  mission: Mission,
  recording: Recording,
  endMs: SimMs,
  { atMs, changes }: ForkPlan,
): string | null {
  if (!Number.isInteger(atMs) || atMs < 0 || atMs > endMs)
    return `A fork must be at a whole number of ms from 0 to ${endMs}, not at ${atMs}.`
  const inputs = inputsOf(recording)
  for (const change of changes) {
    const error = validateChange(mission, recording, inputs, atMs, change)
    if (error !== null) return error
  }
  return null
}

function validateChange(
  mission: Mission,
  { header: { nodes } }: Recording,
  inputs: readonly Input[],
  atMs: SimMs,
  change: ForkChange,
): string | null {
  switch (change.kind) {
    case 'drop-fault':
      return inputs[change.input]?.kind === 'fault' ? null : `Input ${change.input} did not start a fault.`
    case 'add-fault': {
      const { id, type, params, durationMs, atMs: startMs } = change.fault
      const fault = (faults as FaultRegistry)[type]
      if (startMs < atMs) return `The new fault begins at ${startMs} ms, before the fork at ${atMs} ms.`
      if (fault === undefined) return `There is no fault ${type}.`
      if (inputs.some(input => input.kind === 'fault' && input.id === id)) return `There is a fault ${id} already.`
      const refusal = validateFaultStart(fault, params, durationMs, nodes, mission)
      return refusal === null ? null : describeFaultRefusal(refusal)
    }
    case 'withdraw':
    case 'decide': {
      const input = inputs[change.input]
      if (input?.kind !== 'act') return `Input ${change.input} is not a decision.`
      return input.atMs < atMs ? `That was decided at ${input.atMs} ms, before the fork at ${atMs} ms.` : null
    }
    case 'play':
      if (change.seat < 0 || change.seat >= nodes.length)
        return `There is no seat ${change.seat} in a cluster of ${nodes.length}.`
      return change.misconception === null ? null : validateMisconception(mission, change.misconception)
  }
}
