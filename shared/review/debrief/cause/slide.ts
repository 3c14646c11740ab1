// Turns a mission's explanation of a cause into what the projector shows: three moments in time order, and a ballot.

import { texts as t } from '#text/cause-slide'
import { faultTitle } from '../../../describe/faults.ts'
import { sidesOf } from '../../../sim/model/view/shapes.ts'
import { fail } from '../../../sim/model/assert.ts'
import type { FactKind } from '../../../sim/model/facts.ts'
import type { Mission } from '../../../sim/model/mission.ts'
import type { NodeId, SimMs } from '../../../sim/model/types.ts'
import type { Board } from '../../../sim/model/view/board.ts'
import type { CauseExplanation, CauseScene, TracedCause } from '../../../sim/model/view/cause.ts'
import type { GlobalState } from '../../../sim/model/view/screen.ts'
import { drawScene } from './picture.ts'
import type { RowOrder, ScenePicture } from './picture.ts'

/** One of the three moments. Its pictures have the size `CAUSE_BOARD`. */
interface SlideMoment extends Pick<CauseScene, 'title'> {
  /** `context` takes the place of `fault` if that moment shows no fault. */
  step: 'decision' | 'fault' | 'context' | 'effect'
  atMs: SimMs
  question: Board
  /** The same picture with the evidence marked. */
  answer: Board
}

export interface CauseSlide extends Pick<CauseExplanation, 'symptom' | 'invariant' | 'legend' | 'mistake'> {
  /** Whether `invariant` is a liveness property, which a safe cluster can violate. */
  isLiveness: boolean
  /** Three, in time order. */
  moments: readonly SlideMoment[]
  /** Three exclusive options. The nodes are in alphabetical order, so that their place does not give the answer. */
  ballot: { question: string; options: readonly string[]; nodes: readonly NodeId[]; rightIndex: number }
}

const FAULT_KINDS: readonly FactKind[] = [
  'fault-started',
  'crashed',
  'paused',
  'lost',
  'held',
  'caught',
  'clock-changed',
]

/** Returns the scene of the fault or, if there was none, of the last message that the node sent or received before. */
function faultSceneOf(cause: TracedCause): CauseScene {
  const { fault, interference, facts, node, decision } = cause
  if ((fault === null || fault.type === 'adversary') && interference !== undefined) {
    const notes = { [interference.from]: [t.sendsTo(interference)] }
    return { fact: interference, title: t.adversary[interference.kind], notes }
  }
  if (fault !== null) {
    const faultName = faultTitle(fault.type).toLowerCase()
    const title = fault.type === 'partition' ? t.networkSplits : t.faultBegins({ title: faultName })
    return { fact: fault, title }
  }
  const sent = facts
    .slice(0, decision.n)
    .findLast(fact => fact.kind === 'sent' && (fact.node === node || fact.to === node) && fact.arrivals.length > 0)
  if (sent?.kind !== 'sent') return { fact: decision, title: t.noFault }
  return { fact: sent, title: t.messageInTransit, notes: { [sent.node]: [t.sendsTo(sent)] } }
}

/** Orders the rows alike in all pictures: by the sides of the first partition among them, the smaller side first. */
function rowOrderOf(states: readonly GlobalState[], node: NodeId): RowOrder {
  const sides = states.map(state => sidesOf(state, node))
  const { near, far } = sides.find(side => side.far.length > 0) ?? sides[0] ?? fail('expected a state')
  if (far.length === 0) return { upper: near.toSorted(), lower: [] }
  return near.length <= far.length ? { upper: near.toSorted(), lower: far } : { upper: far, lower: near.toSorted() }
}

/** Returns whether `node` has the value that the slide is about, and a partition cuts off only nodes without it. */
function isValueBlocked({ rows, state }: Pick<ScenePicture, 'rows' | 'state'>, node: NodeId): boolean {
  const holders = rows.filter(({ cells }) => cells.some(({ fill }) => fill === 'solid')).map(row => row.node)
  const { far } = sidesOf(state, node)
  return holders.includes(node) && far.length > 0 && !far.some(other => holders.includes(other))
}

/** Returns null if the mission cannot picture this cause. */
export function buildCauseSlide(mission: Mission, cause: TracedCause): CauseSlide | null {
  const explanation = mission.play.explainCause(cause)
  if (explanation === null) return null
  const { symptom, invariant, legend, mistake, otherNode, columns = [], rowsOf } = explanation
  const { fault = cause.fault, blockedNote } = explanation
  const faultScene = fault !== null && 'title' in fault ? fault : faultSceneOf({ ...cause, fault })
  const scenes = [
    { step: FAULT_KINDS.includes(faultScene.fact.kind) ? ('fault' as const) : ('context' as const), ...faultScene },
    { step: 'decision' as const, ...explanation.decision },
    { step: 'effect' as const, ...explanation.effect },
  ].toSorted((a, b) => a.fact.n - b.fact.n)
  // The fault comes first, so that the partition line is that of its picture.
  const order = rowOrderOf(
    [...scenes.filter(({ step }) => step === 'fault'), ...scenes].map(({ fact }) => cause.stateAt(fact)),
    cause.node,
  )
  const moments = scenes.map(({ step, fact, title, evidence, ...scene }): SlideMoment => {
    const state = cause.stateAt(fact)
    const rows = scene.rows ?? rowsOf(state)
    const isBlocked = step === 'fault' && blockedNote !== undefined && isValueBlocked({ rows, state }, cause.node)
    const blocked = isBlocked ? { blocked: cause.node, notes: { [cause.node]: blockedNote } } : {}
    const picture = { ...scene, ...blocked, title, rows, columns, state, order }
    const question = drawScene(picture)
    const answer = evidence === undefined ? question : drawScene({ ...picture, evidence })
    return { step, atMs: fact.atMs, title, question, answer }
  })
  const nodes = [cause.node, otherNode].toSorted()
  const options = [...nodes.map(node => t.node({ node })), t.noNode]
  const ballot = { question: t.question, options, nodes, rightIndex: nodes.indexOf(cause.node) }
  const isLiveness = cause.violation.severity === 'liveness'
  return { symptom, invariant, isLiveness, legend, mistake, moments, ballot }
}
