import { texts } from '../texts/reveal.ts'
import { describeViolation } from './fact-words.ts'
import type { Moment } from '#shared/reveal/moments.ts'
import type { NodeId } from '#shared/sim/model/types.ts'
import type { PeerSight, Sight } from '#shared/reveal/sight.ts'
import type { Debrief } from '#shared/reveal/reveal.ts'
import type { Mission } from '#shared/sim/model/scenario.ts'
import { clockText, secondsText } from '#shared/i18n/format.ts'
import { isClosed } from '#shared/reveal/truth.ts'

/** Builds the sentences of a debrief in the page's language. */

/** Returns the headline's lines, which contrast what the node believed with what was true. */
export function headlineOf({ error, peers }: Sight): readonly string[] {
  const say = texts.headline
  if (error === null)
    return [peers.length === 0 ? say.stopped : peers.some(({ differs }) => differs) ? say.nearly : say.none]
  switch (error.kind) {
    case 'mission':
      return error.headline
    case 'alone':
    case 'unheard':
      return say[error.kind]
    case 'hidden':
      return [say.hidden(error.nodes), say.behindCut]
    case 'dead':
      return [say.trusted(error.nodes), say.dead(error.nodes)]
  }
}

/** Returns the snapshot's time and one fact about the round. */
export function captionOf({ atMs, cut, error }: Sight, { endMs, post }: Debrief): string {
  const say = texts.sight
  if (error?.kind === 'mission' && error.scene !== undefined)
    return say.scene(clockText(atMs, 'm:ss'), error.scene.caption)
  return `${atMs === endMs ? say.atEnd : say.at(clockText(atMs, 'm:ss'))} ${cut === null ? say.post(post.sent, post.lost) : say.cut(clockText(cut.sinceMs, 'm:ss'), cut.lost)}`
}

/** Describes what `ownNode` believed about a peer, and the peer's true state. */
export function describePeerBelief(
  sight: Sight,
  own: NodeId,
  { id, believed, silentMs, held }: PeerSight,
): [believed: string, was: string] {
  const say = texts.sight
  const state = sight.nodes.find(node => node.id === id)?.state ?? 'ok'
  const how =
    state !== 'ok' || sight.error?.kind === 'alone'
      ? state
      : isClosed(sight, id, own)
        ? 'cutOff'
        : isClosed(sight, own, id)
          ? 'deaf'
          : 'ok'
  return [
    silentMs === null
      ? say.never(id)
      : say[believed.belief === 'suspected' ? 'suspected' : 'heard'](id, secondsText(silentMs, 'whole')),
    `${say[how](id)} ${held ?? ''}`.trim(),
  ]
}

const verdictOf = ({ verdict, isByRule }: Extract<Moment, { kind: 'decision' }>): string =>
  verdict !== null ? texts.verdict[verdict] : isByRule ? texts.moment.byRule : ''

/** Describes what happened at a key moment and why it mattered. */
export function describeMoment(moment: Moment, mission: Mission): [what: string, why: string] {
  const say = texts.moment
  const broke = moment.cost > 0 ? `${say.broke} ${say.cost(moment.cost)}` : say.broke
  switch (moment.kind) {
    case 'decision':
      return [moment.review.did, `${moment.review.was} ${moment.broke === null ? verdictOf(moment) : broke}`.trim()]
    case 'passed':
      return [say.passed(moment.what), say.key(moment.key)]
    case 'left':
      return [
        moment.price > 0 ? `${say.left(moment.command)} ${say.cost(moment.price)}` : say.left(moment.command),
        `${moment.hold === null ? say.paused : say[moment.isByRule ? 'noted' : 'knew'](moment.hold)} ${moment.key === null ? '' : say.key(moment.key)}`.trim(),
      ]
    case 'slump':
      return [say.slump(clockText(moment.untilMs, 'm:ss'), moment.points), say.unserved(moment.unserved, moment.here)]
    case 'breach':
      return [describeViolation(moment.violation, mission), broke]
  }
}
