import { isNodeDownBy, linkEffectOf, nodeEffectOf } from '#shared/faults/effects.ts'
import type { Fact } from '#shared/sim/model/facts.ts'
import type { NodeId, SimMs } from '#shared/sim/model/types.ts'
import { formatClock, formatDuration } from '#shared/i18n/format.ts'
import type { StageCut } from '../../stage/scene.ts'
import { texts } from '../../texts/cockpit.ts'
import { measures } from './fault-effects.ts'
import type { Measured, FaultSeen } from './fault-effects.ts'

/** Duration of a partition's opening and closing animation, in simulated ms. */
const tearMs = 360

/** Tracks all faults of a cluster, for any point in time. There are few, so lookups scan them. */
export interface FaultsSeen {
  readonly all: readonly FaultSeen[]
  /** Processes a fact. Returns whether it started, changed or ended a fault. */
  add(fact: Fact): boolean
  at(nowMs: SimMs): FaultSeen[]
  /** Returns a fault's effects as of the latest fact, or null for an unknown fault. */
  measured(fault: FaultSeen): Measured | null
  /** Returns the partitions to draw. With `isPaused` they are not animated. */
  cutsAt(nowMs: SimMs, still: boolean): StageCut[]
  /** The periods in which links were partitioned. `toMs` is null for an ongoing one. */
  readonly cutSpans: readonly CutSpan[]
  /** Returns the node's processing delay per event at that time; 0 if it is not slowed. */
  workMs(node: NodeId, nowMs: SimMs): number
  /** Returns when the node's crash or pause ends by itself, or null if it does not. */
  endOf(node: NodeId, effect: 'crash' | 'pause', nowMs: SimMs): SimMs | null
}

/** A period in which a fault partitioned links. Each part separates two groups of nodes. */
export interface CutSpan {
  key: string
  fromMs: SimMs
  toMs: SimMs | null
  parts: readonly { sides: readonly [readonly NodeId[], readonly NodeId[]]; oneWay: boolean }[]
}

/** One partition between two groups. An intermittent fault creates a new one in each active phase. */
interface Cut {
  fault: FaultSeen
  sides: [NodeId[], NodeId[]]
  oneWay: boolean
  span: { -readonly [K in keyof CutSpan]: CutSpan[K] }
  first: boolean
}

export function faultsSeen(nodes: readonly NodeId[]): FaultsSeen {
  const all: FaultSeen[] = []
  const cuts: Cut[] = []
  const cutSpans: Cut['span'][] = []
  const turns = new Map<FaultSeen, { atMs: SimMs; phase: number }[]>()
  const measured = measures()
  const active = (fault: FaultSeen, nowMs: SimMs): boolean =>
    fault.startedMs <= nowMs && (fault.endedMs === null || fault.endedMs > nowMs)
  const open = (fault: FaultSeen, phase: number, atMs: SimMs): void => {
    const parts = cutsOf(fault, nodes, phase)
    const span = { key: `${fault.id}.${fault.fact}.${phase}`, fromMs: atMs, toMs: null, parts }
    const made = parts.map((one, at): Cut => ({ ...one, fault, span, first: at === 0 }))
    cuts.push(...made)
    if (made.length > 0) cutSpans.push(span)
  }
  const close = (fault: FaultSeen, atMs: SimMs): void => {
    for (const cut of cuts) if (cut.fault === fault && cut.span.toMs === null) cut.span.toMs = atMs
  }
  return {
    all,
    add(fact) {
      if (fact.kind === 'fault-started') {
        const first = [{ atMs: fact.atMs, phase: 0 }]
        const fault: FaultSeen = {
          id: fact.fault,
          type: fact.type,
          params: fact.params as FaultSeen['params'],
          endsAtMs: fact.endsAtMs,
          fact: fact.n,
          startedMs: fact.atMs,
          endedMs: null,
          nodes: fact.nodes,
          links: fact.links,
          turns: first,
        }
        all.push(fault)
        turns.set(fault, first)
        open(fault, 0, fact.atMs)
        measured.started(fault)
        return true
      }
      if (fact.kind === 'fault-turned') {
        const fault = all.findLast(one => one.id === fact.fault && one.endedMs === null)
        if (fault === undefined) return true
        turns.get(fault)?.push({ atMs: fact.atMs, phase: fact.phase })
        close(fault, fact.atMs)
        open(fault, fact.phase, fact.atMs)
        return true
      }
      if (fact.kind !== 'fault-ended') {
        measured.add(fact)
        return false
      }
      const ended = all.findLast(one => one.id === fact.fault && one.endedMs === null)
      if (ended !== undefined) {
        ended.endedMs = fact.atMs
        close(ended, fact.atMs)
        measured.ended(ended)
      }
      return true
    },
    measured: fault => measured.of(fault),
    at: nowMs => all.filter(fault => active(fault, nowMs)),
    cutsAt: (nowMs, still) =>
      cuts.flatMap((cut, index): StageCut[] => {
        const { fromMs, toMs } = cut.span
        const { endsAtMs } = cut.fault
        if (fromMs > nowMs || (toMs !== null && toMs + (still ? 0 : tearMs) <= nowMs)) return []
        const progress = still
          ? 1
          : toMs !== null && toMs <= nowMs
            ? 1 - (nowMs - toMs) / tearMs
            : Math.min(1, (nowMs - fromMs) / tearMs)
        const heals =
          endsAtMs === null ? texts.stage.untilHealed : texts.stage.healsIn(formatDuration(endsAtMs - nowMs))
        return [
          {
            key: `${cut.fault.id}.${index}`,
            sides: cut.sides,
            oneWay: cut.oneWay,
            progress,
            // Only the first of a fault's partitions is labelled.
            label: cut.first ? texts.stage.cutSince(formatClock(fromMs, 'mm:ss')) : '',
            sublabel: !cut.first ? '' : cut.oneWay ? texts.stage.oneWay(heals) : heals,
          },
        ]
      }),
    cutSpans,
    workMs: (node, nowMs) =>
      all.reduce(
        (max, fault) =>
          active(fault, nowMs) ? Math.max(max, nodeEffectOf(fault, node, { ids: nodes, phase: 0 })?.workMs ?? 0) : max,
        0,
      ),
    endOf(node, effect, nowMs) {
      let end: SimMs | null = null
      for (const fault of all) {
        const turn = { ids: nodes, phase: 0 }
        const keeps =
          effect === 'crash' ? isNodeDownBy(fault, node, turn) : nodeEffectOf(fault, node, turn)?.power === 'pause'
        if (!active(fault, nowMs) || !keeps) continue
        if (fault.endsAtMs === null) return null
        end = Math.max(end ?? 0, fault.endsAtMs)
      }
      return end
    },
  }
}

/** Groups the links that the fault blocks into partitions between two groups of nodes. Most faults yield one. */
function cutsOf(fault: FaultSeen, nodes: readonly NodeId[], phase: number): Pick<Cut, 'sides' | 'oneWay'>[] {
  const open = new Set(
    fault.links
      .filter(([from, to]) => linkEffectOf(fault, from, to, { ids: nodes, phase })?.partitioned === true)
      .map(([from, to]) => `${from} ${to}`),
  )
  const found: Pick<Cut, 'sides' | 'oneWay'>[] = []
  for (const first of open) {
    const [a, b] = first.split(' ') as [NodeId, NodeId]
    const sides: [NodeId[], NodeId[]] = [
      nodes.filter(id => open.has(`${id} ${b}`)),
      nodes.filter(id => open.has(`${a} ${id}`)),
    ]
    const pairs = sides[0].flatMap(from => sides[1].map(to => [from, to] as const))
    const whole = pairs.every(([from, to]) => open.has(`${from} ${to}`))
    const oneWay = !pairs.every(([from, to]) => open.has(`${to} ${from}`))
    const cut: Pick<Cut, 'sides' | 'oneWay'> = whole
      ? { sides, oneWay }
      : { sides: [[a], [b]], oneWay: !open.has(`${b} ${a}`) }
    for (const from of cut.sides[0])
      for (const to of cut.sides[1]) {
        open.delete(`${from} ${to}`)
        if (!cut.oneWay) open.delete(`${to} ${from}`)
      }
    found.push(cut)
  }
  return found
}
