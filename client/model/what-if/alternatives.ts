import { validateFork } from '#shared/fork/change.ts'
import type { ForkChange, ForkPlan, InputIndex } from '#shared/fork/change.ts'
import { inputsOf } from '#shared/recording/format.ts'
import type { RecordedAction } from '#shared/sim/model/inputs.ts'
import { inboxMessageId } from '#shared/sim/engine/inbox.ts'
import type { ActionSpec } from '#shared/sim/model/scenario.ts'
import type { InboxMessage, NodeId, PendingRequest, Self, MissionTypes, SimMs } from '#shared/sim/model/types.ts'
import { texts as all } from '../../texts/replay.ts'
import { openAction, sameAction, describeAction } from './open-action.ts'
import type { OpenAction, Values } from './open-action.ts'
import { bandWord } from '../replay/replay-words.ts'
import { targetOf } from '../replay/replay.ts'
import type { Round } from '../replay/replay.ts'

const texts = all.whatIf

/** A change to a round from some time on. Equal changes have equal keys. */
export interface Alternative {
  key: string
  label: string
  changes: readonly ForkChange[]
}

/** Returns a node's state at a time, or null if it is unknown. */
export type SelfAt = (ms: SimMs, seat: number) => Self | null

/** Most alternatives offered at once. */
const ALTERNATIVES_MAX = 6
const FAULTS_ACTIVE_MAX = 2
const OTHERS_MAX = 2
export const AS_PLAYED = 'as played'
export const ALL_GOOD = 'good'

/** A recorded fault that is active at the fork time or starts later. */
export interface FaultThen {
  no: InputIndex
  atMs: SimMs
  acts: boolean
  description: string
}

/** Returns the faults that are active at `atMs` or start later. */
export function faultsFrom(round: Round, atMs: SimMs): FaultThen[] {
  return inputsOf(round.replayed.recording).flatMap((input, no): FaultThen[] => {
    const seen =
      input.kind === 'fault'
        ? round.above.faults.find(({ id, startedMs }) => id === input.id && startedMs === input.atMs)
        : undefined
    if (seen === undefined || (seen.startedMs < atMs && (seen.endedMs ?? round.endMs) <= atMs)) return []
    return [
      {
        no,
        atMs: seen.startedMs,
        acts: seen.startedMs < atMs,
        description: `${bandWord(seen.type)} ${targetOf(seen)}`.trim(),
      },
    ]
  })
}

/** Returns the alternative in which the fault ends at the fork or never starts. */
export const withoutFault = ({ no, acts, description }: FaultThen): Alternative => ({
  key: `drop ${no}`,
  label: acts ? texts.ends(description) : texts.never(description),
  changes: [{ kind: 'drop-fault', input: no }],
})

/**
 * Suggests alternatives at a time: the round as played, removing a fault, changing the next decision, and letting a
 * correct bot play. `selectedNode` restricts the last two to one node.
 */
export function alternativesAt(round: Round, atMs: SimMs, picked: NodeId | null, selfAt: SelfAt): Alternative[] {
  const { recording } = round.replayed
  const { nodes } = recording.header
  const faults = faultsFrom(round, atMs)
  const seat = picked === null ? null : nodes.indexOf(picked)
  return [
    { key: AS_PLAYED, label: texts.asPlayed, changes: [] },
    ...[
      ...faults.filter(({ acts }) => acts).slice(-FAULTS_ACTIVE_MAX),
      ...faults.filter(({ acts }) => !acts).slice(0, 1),
    ].map(withoutFault),
    ...decisionsFrom(round, atMs, seat, selfAt, 1).flatMap(({ otherwise }) => otherwise.slice(0, 1 + OTHERS_MAX)),
    ...(seat === null
      ? [
          {
            key: ALL_GOOD,
            label: texts.allGood,
            changes: nodes.map((_, at): ForkChange => ({ kind: 'play', seat: at, misconception: null })),
          },
        ]
      : [
          {
            key: `good ${seat}`,
            label: texts.good(picked ?? ''),
            changes: [{ kind: 'play' as const, seat, misconception: null }],
          },
        ]),
  ]
    .filter(({ changes }) => validateFork(round.mission, recording, round.endMs, { atMs, changes }) === null)
    .slice(0, ALTERNATIVES_MAX)
}

/** A student's decision after the fork time, with its alternatives. */
export interface Decision {
  input: InputIndex
  node: NodeId
  atMs: SimMs
  /** The button's label and the action's values. */
  did: string
  otherwise: readonly Alternative[]
  /** Alternative actions that need values from the user. The recorded action comes first. */
  open: readonly OpenAction[]
}

/** Returns the next `limit` student decisions from a time on, for one seat or, if it is null, for all. */
export function decisionsFrom(
  round: Round,
  atMs: SimMs,
  seat: number | null,
  selfAt: SelfAt,
  limit: number,
): Decision[] {
  const { recording } = round.replayed
  const next = inputsOf(recording)
    .flatMap((one, no) =>
      one.kind === 'act' && one.atMs >= atMs && (seat === null || one.seat === seat) ? [{ input: one, no }] : [],
    )
    .slice(0, limit)
  return next.map(({ input, no }): Decision => {
    const self = selfAt(Math.max(0, input.atMs - 1), input.seat)
    const node = recording.header.nodes[input.seat] ?? ''
    const own = self === null ? null : sameAction(round.mission, self, withFills(round, self, input.action))
    const did = own === null ? input.action.kind : describeAction(own, own.values)
    const others = self === null ? [] : othersOf(round, self, input.action)
    return {
      input: no,
      node,
      atMs: input.atMs,
      did,
      open: [...(own === null ? [] : [own]), ...others].filter(({ asks }) => asks.length > 0),
      otherwise: [
        { key: `withdraw ${no}`, label: texts.doesNot(node, did), changes: [{ kind: 'withdraw', input: no }] },
        ...others
          .filter(({ asks }) => asks.length === 0)
          .map((other): Alternative => decidedAs({ input: no, node, did }, other, {})),
      ],
    }
  })
}

/** Returns the alternative in which a decision is replaced by another action with these values. */
export function decidedAs(
  { input, node, did }: Pick<Decision, 'input' | 'node' | 'did'>,
  open: OpenAction,
  values: Values,
): Alternative {
  const valuesKey = Object.keys(values).length === 0 ? '' : ` ${JSON.stringify(values)}`
  return {
    key: `decide ${input} ${open.action.kind}${valuesKey}`,
    label: texts.does(node, describeAction(open, values), did),
    changes: [{ kind: 'decide', input, action: { ...open.action, ...values } }],
  }
}

function withFills(round: Round, self: Self, action: RecordedAction): RecordedAction {
  const spec = (
    round.mission.actions as { readonly [kind: string]: ActionSpec<MissionTypes, MissionTypes['action']> | undefined }
  )[action.kind]
  return { ...spec?.autofill?.(self, onOf(round, self, action)), ...action }
}

/** Returns the other actions that were offered for the same message or request. */
function othersOf(round: Round, self: Self, action: RecordedAction): OpenAction[] {
  const about = action.letter !== undefined ? 'letter' : action.request !== undefined ? 'request' : null
  const on = about === null ? null : onOf(round, self, action)
  if (about === null || on === null) return []
  const specs: { readonly [kind: string]: ActionSpec<MissionTypes, MissionTypes['action']> } = round.mission.actions
  return Object.entries(specs).flatMap(([kind, spec]): OpenAction[] => {
    const name = Object.keys(spec.fields).find(field => spec.fields[field]?.type === about)
    return kind === action.kind || name === undefined || !spec.isOffered(self, on)
      ? []
      : [openAction(spec, self, { kind, ...spec.autofill?.(self, on), [name]: action[about] })]
  })
}

/** Finds the message or request that an action refers to in the node's state. */
function onOf(round: Round, self: Self, action: RecordedAction): InboxMessage | PendingRequest | null {
  const { facts } = round.replayed
  const came = facts.find(
    fact =>
      fact.node === self.id &&
      ((fact.kind === 'delivered' && inboxMessageId(fact) === action.letter) ||
        (fact.kind === 'requested' && fact.request === action.request)),
  )
  if (came?.kind === 'delivered') return self.inbox.find(({ n }) => n === came.letter) ?? null
  return came?.kind === 'requested' ? (self.requests.find(({ n }) => n === came.local) ?? null) : null
}

/**
 * Returns the fork plan for an alternative at `atMs`, or null if it is invalid there. Added faults start at the fork.
 */
export function planAt(round: Round, { changes }: Pick<Alternative, 'changes'>, atMs: SimMs): ForkPlan | null {
  const plan = {
    atMs,
    changes: changes.map((change): ForkChange =>
      change.kind === 'add-fault' ? { ...change, fault: { ...change.fault, atMs } } : change,
    ),
  }
  return validateFork(round.mission, round.replayed.recording, round.endMs, plan) === null ? plan : null
}
