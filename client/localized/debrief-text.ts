// Builds the sentences of a debrief, the review after a round, in the page's language.

import { texts } from '../texts/debrief.ts'
import type { Moment } from '#shared/debrief/moments.ts'
import type { NodeId } from '#shared/sim/model/types.ts'
import type { PeerBelief, BeliefSnapshot } from '#shared/debrief/belief-snapshot.ts'
import type { Debrief } from '#shared/debrief/debrief.ts'
import { formatClock, formatSecondsWithUnit } from '#shared/i18n/format.ts'
import { isLinkBlocked } from '#shared/debrief/truth.ts'

/** Returns the headline's lines, which contrast what the node believed with what was true. */
export function getDebriefHeadline({ error, peers }: BeliefSnapshot): readonly string[] {
  const t = texts.headline
  if (error === null) return [peers.length === 0 ? t.stopped : peers.some(({ differs }) => differs) ? t.nearly : t.none]
  switch (error.kind) {
    case 'mission':
      return error.headline
    case 'alone':
    case 'unheard':
      return t[error.kind]
    case 'hidden':
      return [t.hidden(error.nodes), t.partitioned]
    case 'dead':
      return [t.trusted(error.nodes), t.dead(error.nodes)]
  }
}

/** Returns the snapshot's time and one fact about the round. */
export function getDebriefCaption({ atMs, partition, error }: BeliefSnapshot, { endMs, inbound }: Debrief): string {
  const t = texts.sight
  if (error?.kind === 'mission' && error.scene !== undefined)
    return t.scene(formatClock(atMs, 'm:ss'), error.scene.caption)
  return `${atMs === endMs ? t.atEnd : t.at(formatClock(atMs, 'm:ss'))} ${partition === null ? t.post(inbound.sent, inbound.lost) : t.cut(formatClock(partition.sinceMs, 'm:ss'), partition.lost)}`
}

/** Describes what `ownNode` believed about a peer, and the peer's true state. */
export function describePeerBelief(
  snapshot: BeliefSnapshot,
  ownNode: NodeId,
  { id, believed, silentMs, stateText }: PeerBelief,
): [believed: string, was: string] {
  const t = texts.sight
  const state = snapshot.nodes.find(node => node.id === id)?.state ?? 'ok'
  const peerStatus =
    state !== 'ok' || snapshot.error?.kind === 'alone'
      ? state
      : isLinkBlocked(snapshot, id, ownNode)
        ? 'cutOff'
        : isLinkBlocked(snapshot, ownNode, id)
          ? 'deaf'
          : 'ok'
  return [
    silentMs === null
      ? t.never(id)
      : t[believed.belief === 'suspected' ? 'suspected' : 'heard'](id, formatSecondsWithUnit(silentMs, 'whole')),
    `${t[peerStatus](id)} ${stateText ?? ''}`.trim(),
  ]
}

const describeVerdict = ({ verdict, isByRule }: Extract<Moment, { kind: 'decision' }>): string =>
  verdict !== null ? texts.verdict[verdict] : isByRule ? texts.moment.byRule : ''

/** Describes what happened at a key moment and why it mattered. */
export function describeMoment(moment: Moment): [what: string, why: string] {
  const t = texts.moment
  switch (moment.kind) {
    case 'decision':
      return [
        moment.review.knowledge,
        `${moment.review.actual} ${moment.violatedInvariant === null ? describeVerdict(moment) : t.broke}`.trim(),
      ]
    case 'passed':
      return [t.passed(moment.subject), t.key(moment.buttonLabel)]
    case 'left':
      return [
        t.left(moment.command),
        `${moment.hold === null ? t.paused : t[moment.isByRule ? 'noted' : 'knew'](moment.hold)} ${moment.buttonLabel === null ? '' : t.key(moment.buttonLabel)}`.trim(),
      ]
  }
}
