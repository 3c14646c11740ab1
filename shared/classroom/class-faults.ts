// The faults of a class's next round. They are part of the class record, so that every instructor view agrees.

import { outageIdOf, planOfChoice } from '../chaos/fault-choice.ts'
import type { FaultChoice } from '../chaos/fault-choice.ts'
import { acceptChange, rejectChange } from './class-record.ts'
import type { ClassChange, ClassRecord } from './class-record.ts'

/** Returns the choice that `chooseFaults` stored in a class's record, or that a round was started with. */
export function faultChoiceOf({ plan, outage }: Pick<ClassRecord, 'plan' | 'outage'>): FaultChoice {
  if (outage !== undefined) return { outage }
  if (plan === undefined) return 'mission'
  return plan.steps.length === 0 ? 'none' : { plan }
}

/**
 * Sets the faults of the next rounds, between rounds. It changes no other setting, so the caller sets an outage's
 * mission, size and parameters. The plan is checked against the settings when a round starts with it.
 */
export function chooseFaults(record: ClassRecord, choice: FaultChoice): ClassChange {
  if (record.phase === 'round' || record.phase === 'closed') return rejectChange({ code: 'plan-locked' })
  const { plan: _plan, outage: _outage, ...rest } = record
  const plan = planOfChoice(choice)
  const outage = outageIdOf(choice)
  return acceptChange({ ...rest, ...(plan && { plan }), ...(outage !== undefined && { outage }) })
}
