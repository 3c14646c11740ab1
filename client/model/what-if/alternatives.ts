import { validateFork } from '#shared/fork/change.ts'
import type { ForkChange, ForkPlan, InputIndex } from '#shared/fork/change.ts'
import { inputsOf } from '#shared/recording/format.ts'
import type { RecordedAction } from '#shared/sim/model/inputs.ts'
import { inboxMessageId } from '#shared/sim/engine/inbox.ts'
import type { ActionSpec } from '#shared/sim/model/mission.ts'
import type { InboxMessage, NodeId, PendingRequest, Self, MissionTypes, SimMs } from '#shared/sim/model/types.ts'
import { texts as all } from '#text/replay'
import { createOpenAction, reopenAction, describeAction } from './open-action.ts'
import type { OpenAction, FieldValues } from './open-action.ts'
import { faultBandLabel } from '../replay/replay-text.ts'
import { describeFaultTarget } from '../replay/replay.ts'
import type { ReplayRound } from '../replay/replay.ts'
import { isCardNote } from '#shared/sim/model/wait.ts'

const texts = all.whatIf

/**
 * A what-if change to a recorded round, which applies from some time (the fork time) on. Equal changes have equal keys.
 */
export interface Alternative {
  key: string
  label: string
  changes: readonly ForkChange[]
}

/** Returns a node's state at a time, or null if it is unknown. */
export type NodeStateLookup = (ms: SimMs, seat: number) => Self | null

/** Most alternatives offered at once. */
const ALTERNATIVES_MAX = 6
const FAULTS_ACTIVE_MAX = 2
const OTHER_ACTIONS_MAX = 2
export const AS_PLAYED_KEY = 'as played'
export const ALL_CORRECT_BOTS_KEY = 'good'

/** A recorded fault that is active at the fork time or starts later. */
export interface RemovableFault {
  inputNo: InputIndex
  atMs: SimMs
  isActive: boolean
  description: string
}

/** Returns the faults that are active at `atMs` or start later. */
export function removableFaults(round: ReplayRound, atMs: SimMs): RemovableFault[] {
  return inputsOf(round.replayed.recording).flatMap((input, inputNo): RemovableFault[] => {
    const fault =
      input.kind === 'fault'
        ? round.observer.faults.find(({ id, startedMs }) => id === input.id && startedMs === input.atMs)
        : undefined
    if (fault === undefined || (fault.startedMs < atMs && (fault.endedMs ?? round.endMs) <= atMs)) return []
    return [
      {
        inputNo,
        atMs: fault.startedMs,
        isActive: fault.startedMs < atMs,
        description: `${faultBandLabel(fault.type)} ${describeFaultTarget(fault)}`.trim(),
      },
    ]
  })
}

/** Returns the alternative in which the fault ends at the fork or never starts. */
export const removeFaultAlternative = ({ inputNo, isActive, description }: RemovableFault): Alternative => ({
  key: `drop ${inputNo}`,
  label: isActive ? texts.ends({ fault: description }) : texts.never({ fault: description }),
  changes: [{ kind: 'drop-fault', input: inputNo }],
})

/**
 * Suggests alternatives at a time: the round as played, removing a fault, changing the next decision, and letting a
 * correct bot play. `selectedNode` restricts the last two to one node.
 */
export function alternativesAt(
  round: ReplayRound,
  atMs: SimMs,
  selectedNode: NodeId | null,
  selfAt: NodeStateLookup,
): Alternative[] {
  const { recording } = round.replayed
  const { nodes } = recording.header
  const faults = removableFaults(round, atMs)
  const seat = selectedNode === null ? null : nodes.indexOf(selectedNode)
  return [
    { key: AS_PLAYED_KEY, label: texts.asPlayed, changes: [] },
    ...[
      ...faults.filter(({ isActive }) => isActive).slice(-FAULTS_ACTIVE_MAX),
      ...faults.filter(({ isActive }) => !isActive).slice(0, 1),
    ].map(removeFaultAlternative),
    ...decisionsFrom(round, atMs, seat, selfAt, 1).flatMap(({ alternatives }) =>
      alternatives.slice(0, 1 + OTHER_ACTIONS_MAX),
    ),
    ...(seat === null
      ? [
          {
            key: ALL_CORRECT_BOTS_KEY,
            label: texts.allGood,
            changes: nodes.map((_, index): ForkChange => ({ kind: 'play', seat: index, misconception: null })),
          },
        ]
      : [
          {
            key: `good ${seat}`,
            label: texts.good({ node: selectedNode ?? '' }),
            changes: [{ kind: 'play' as const, seat, misconception: null }],
          },
        ]),
  ]
    .filter(({ changes }) => validateFork(round.mission, recording, round.endMs, { atMs, changes }) === null)
    .slice(0, ALTERNATIVES_MAX)
}

/** A student's decision after the fork time, with its alternatives. */
export interface RecordedDecision {
  input: InputIndex
  node: NodeId
  atMs: SimMs
  /** The button's label and the action's values. */
  actionLabel: string
  alternatives: readonly Alternative[]
  /** Alternative actions that need values from the user. The recorded action comes first. */
  openActions: readonly OpenAction[]
}

/** Returns the next `limit` student decisions from a time on, for one seat or, if it is null, for all. */
export function decisionsFrom(
  round: ReplayRound,
  atMs: SimMs,
  seat: number | null,
  selfAt: NodeStateLookup,
  limit: number,
): RecordedDecision[] {
  const { recording } = round.replayed
  const next = inputsOf(recording)
    .flatMap((item, inputNo) =>
      item.kind === 'act' && !isCardNote(item.action) && item.atMs >= atMs && (seat === null || item.seat === seat)
        ? [{ input: item, inputNo }]
        : [],
    )
    .slice(0, limit)
  return next.map(({ input, inputNo }): RecordedDecision => {
    const self = selfAt(Math.max(0, input.atMs - 1), input.seat)
    const node = recording.header.nodes[input.seat] ?? ''
    const recorded =
      self === null ? null : reopenAction(round.mission, self, withAutoFilledFields(round, self, input.action))
    const actionLabel = recorded === null ? input.action.kind : describeAction(recorded, recorded.values)
    const others = self === null ? [] : otherActions(round, self, input.action)
    return {
      input: inputNo,
      node,
      atMs: input.atMs,
      actionLabel,
      openActions: [...(recorded === null ? [] : [recorded]), ...others].filter(
        ({ openFields }) => openFields.length > 0,
      ),
      alternatives: [
        {
          key: `withdraw ${inputNo}`,
          label: texts.doesNot({ node, did: actionLabel }),
          changes: [{ kind: 'withdraw', input: inputNo }],
        },
        ...others
          .filter(({ openFields }) => openFields.length === 0)
          .map((other): Alternative => replaceDecisionAlternative({ input: inputNo, node, actionLabel }, other, {})),
      ],
    }
  })
}

/** Returns the alternative in which a decision is replaced by another action with these values. */
export function replaceDecisionAlternative(
  { input, node, actionLabel }: Pick<RecordedDecision, 'input' | 'node' | 'actionLabel'>,
  openAction: OpenAction,
  values: FieldValues,
): Alternative {
  const valuesKey = Object.keys(values).length === 0 ? '' : ` ${JSON.stringify(values)}`
  return {
    key: `decide ${input} ${openAction.action.kind}${valuesKey}`,
    label: texts.does({ node, does: describeAction(openAction, values), instead: actionLabel }),
    changes: [{ kind: 'decide', input, action: { ...openAction.action, ...values } }],
  }
}

function withAutoFilledFields(round: ReplayRound, self: Self, action: RecordedAction): RecordedAction {
  const spec = (
    round.mission.protocol.actions as {
      readonly [kind: string]: ActionSpec<MissionTypes, MissionTypes['action']> | undefined
    }
  )[action.kind]
  return { ...spec?.autofill?.(self, findActionSubject(round, self, action)), ...action }
}

/** Returns the other actions that were offered for the same message or request. */
function otherActions(round: ReplayRound, self: Self, action: RecordedAction): OpenAction[] {
  const subjectType = action.message !== undefined ? 'message' : action.request !== undefined ? 'request' : null
  const subject = subjectType === null ? null : findActionSubject(round, self, action)
  if (subjectType === null || subject === null) return []
  const specs: { readonly [kind: string]: ActionSpec<MissionTypes, MissionTypes['action']> } =
    round.mission.protocol.actions
  return Object.entries(specs).flatMap(([kind, spec]): OpenAction[] => {
    const name = Object.keys(spec.fields).find(field => spec.fields[field]?.type === subjectType)
    return kind === action.kind || name === undefined || !spec.isOffered(self, subject)
      ? []
      : [createOpenAction(spec, self, { kind, ...spec.autofill?.(self, subject), [name]: action[subjectType] })]
  })
}

/** Finds the message or request that an action refers to in the node's state. */
function findActionSubject(
  round: ReplayRound,
  self: Self,
  action: RecordedAction,
): InboxMessage | PendingRequest | null {
  const { facts } = round.replayed
  const arrival = facts.find(
    fact =>
      fact.node === self.id &&
      ((fact.kind === 'delivered' && inboxMessageId(fact) === action.message) ||
        (fact.kind === 'requested' && fact.request === action.request)),
  )
  if (arrival?.kind === 'delivered') return self.inbox.find(({ n }) => n === arrival.inboxNumber) ?? null
  return arrival?.kind === 'requested' ? (self.requests.find(({ n }) => n === arrival.local) ?? null) : null
}

/**
 * Returns the fork plan for an alternative at `atMs`, or null if it is invalid there. Added faults start at the fork.
 */
export function forkPlanAt(
  round: ReplayRound,
  { changes }: Pick<Alternative, 'changes'>,
  atMs: SimMs,
): ForkPlan | null {
  const plan = {
    atMs,
    changes: changes.map((change): ForkChange =>
      change.kind === 'add-fault' ? { ...change, fault: { ...change.fault, atMs } } : change,
    ),
  }
  return validateFork(round.mission, round.replayed.recording, round.endMs, plan) === null ? plan : null
}
