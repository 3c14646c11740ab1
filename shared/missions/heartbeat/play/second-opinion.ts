// A screen of the debrief about a false suspicion of the student's that moved no job, because no second opinion
// arrived. Its picture shows which heartbeats of the suspect each node received.

import type { PlayText } from '#text/missions/heartbeat'
import type { FactOf } from '../../../sim/model/facts.ts'
import type { NodeId, SimMs } from '../../../sim/model/types.ts'
import type { Board, BoardMark } from '../../../sim/model/view/board.ts'
import type { Illustration, IllustrationContext } from '../../../sim/model/view/play.ts'
import { centredRect, line, mark, nodeMark, rect, strong, text, textMark } from '../../../sim/model/view/shapes.ts'
import { isBeliefChange, isHeartbeatArrival, isUnconfirmedSuspicion, takesJobs } from '../blame.ts'
import type { HeartbeatFact } from '../blame.ts'
import type { HeartbeatTypes } from '../state.ts'
import { createDetectorStates, trackCrash, trackDelivery } from '../tracking.ts'

type Text = PlayText['secondOpinion']

/** A suspicion of a live peer that stayed unconfirmed. The peer was silent from `silentSinceMs` to `heardAtMs`. */
interface AbsorbedSuspicion {
  peer: NodeId
  /** The jobs that the suspicion would have restarted with a quorum of one. */
  jobCount: number
  silentSinceMs: SimMs
  suspectedAtMs: SimMs
  heardAtMs: SimMs
}

/** Returns the first arrival of a new heartbeat from the peer after a suspicion. */
function findRefutation(facts: readonly HeartbeatFact[], { node, n }: HeartbeatFact, peer: NodeId) {
  const detectors = createDetectorStates()
  return facts.find(fact => {
    if (fact.kind === 'crashed') trackCrash(detectors, fact)
    const isArrival = fact.kind === 'delivered' && isHeartbeatArrival(fact, { node, peer })
    return isArrival && trackDelivery(detectors, fact) && fact.n > n
  })
}

/** Returns how an unconfirmed suspicion turned out, or null unless it was refuted and moved no job. */
function outcomeOf(
  facts: readonly HeartbeatFact[],
  suspicion: FactOf<'acted', HeartbeatTypes>,
): AbsorbedSuspicion | null {
  const { node, action, atMs, n } = suspicion
  if (!('peer' in action && 'silenceMs' in action && 'jobCount' in action)) return null
  const { peer } = action
  const refutation = findRefutation(facts, suspicion, peer)
  if (refutation === undefined) return null
  const silentSinceMs = atMs - Number(action.silenceMs)
  const hasCrashed = facts
    .slice(0, refutation.n)
    .some(
      fact =>
        (fact.kind === 'crashed' || fact.kind === 'restarted') &&
        (fact.node === peer || fact.node === node) &&
        fact.atMs > silentSinceMs,
    )
  const trust = facts.slice(refutation.n).find(fact => isBeliefChange(fact, 'trust', { node, peer }))
  if (hasCrashed || facts.slice(n, trust?.n).some(fact => takesJobs(fact, { node, peer }))) return null
  return { peer, jobCount: Number(action.jobCount), silentSinceMs, suspectedAtMs: atMs, heardAtMs: refutation.atMs }
}

const WIDE = { left: 120, right: 1_120, top: 70, beatWidth: 14 }
const COMPACT = { left: 10, right: 296, top: 44, beatWidth: 6 }
/** The time that the picture shows before and after the silence. */
const MARGIN_MS = 7_000

function drawHeartbeatsOf(
  facts: readonly HeartbeatFact[],
  { peer, silentSinceMs, suspectedAtMs, heardAtMs }: AbsorbedSuspicion,
  context: IllustrationContext,
  t: Text,
): Board {
  const { size, nodes, ownNode } = context
  const { left, right, top, beatWidth } = size.isCompact ? COMPACT : WIDE
  const sizePx = size.fontPxMin
  const observers = [ownNode, ...nodes.filter(node => node !== ownNode && node !== peer)]
  const pitch = (size.height - top - 8) / observers.length
  const height = Math.round(pitch * 0.6)
  const fromMs = silentSinceMs - MARGIN_MS
  const toMs = heardAtMs + MARGIN_MS
  const xOf = (atMs: SimMs): number => left + ((right - left) * (atMs - fromMs)) / (toMs - fromMs)
  const visible = facts.filter(({ atMs }) => atMs > fromMs && atMs < toMs)
  const drawRow = (node: NodeId, index: number): BoardMark[] => {
    const y = top + pitch * (index + 0.5)
    const isOwn = node === ownNode
    const band = (startMs: SimMs, endMs: SimMs, fill: 'ground' | 'dots') =>
      rect([xOf(startMs), -height / 2], xOf(endMs) - xOf(startMs), height, { fill })
    return [
      mark(
        `strip ${node}`,
        [0, y],
        [band(fromMs, toMs, 'ground'), ...(isOwn ? [band(silentSinceMs, heardAtMs, 'dots')] : [])],
      ),
      ...visible
        .filter(fact => isHeartbeatArrival(fact, { node, peer }))
        .map(({ n, atMs }) =>
          mark(`heartbeat ${n}`, [xOf(atMs), y], [centredRect(beatWidth, height * 0.6, { fill: 'beat' }, 3)]),
        ),
      nodeMark(node, [right + 2 * sizePx, y], context, {
        state: isOwn ? 'own' : 'known',
        label: isOwn ? t.you : undefined,
        nameSide: 'right',
      }),
    ]
  }
  return {
    summary: t.summary({ peer, seconds: Math.ceil((heardAtMs - silentSinceMs) / 1_000) }),
    marks: [
      textMark('title', [left, sizePx], t.title({ peer }), { sizePx, anchor: 'start' }),
      ...observers.flatMap(drawRow),
      mark(
        'suspicion',
        [xOf(suspectedAtMs), top],
        [
          line([0, 0], [0, (pitch + height) / 2], { stroke: 'accent-ink', strokeWidth: 3 }),
          text([0, -sizePx / 1.5], t.suspected({ peer }), strong(sizePx, 'accent-ink')),
        ],
      ),
    ],
  }
}

/** Illustrates the first of the student's absorbed suspicions that had jobs at stake. Empty if there is none. */
export function illustrateAbsorbedSuspicion(
  facts: readonly HeartbeatFact[],
  context: IllustrationContext,
  t: Text,
): Illustration[] {
  const absorbed = facts
    .filter(fact => fact.kind === 'acted')
    .filter(fact => fact.node === context.ownNode && fact.rule === null && isUnconfirmedSuspicion(fact))
    .flatMap(fact => outcomeOf(facts, fact) ?? [])
    .find(({ jobCount }) => jobCount > 0)
  if (absorbed === undefined) return []
  const board = drawHeartbeatsOf(facts, absorbed, context, t)
  return [{ headline: t.headline(absorbed), board, notes: [t.saved(absorbed), t.lesson] }]
}
