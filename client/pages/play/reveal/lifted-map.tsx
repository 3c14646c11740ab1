import { useRef, useState } from 'preact/hooks'
import { texts } from '../../../texts/reveal.ts'
import { Button } from '../../../components/controls.tsx'
import { Icon } from '../../../components/icon.tsx'
import { NodeAt, TrueMapPicture } from '../../../components/stage/true-map.tsx'
import type { NodeId } from '#shared/sim/model/types.ts'
import type { Debrief } from '#shared/reveal/reveal.ts'
import type { BeliefSnapshot } from '#shared/reveal/sight.ts'
import { captionOf, headlineOf, describePeerBelief } from '../../../localized/reveal-words.ts'
import { formatClock } from '#shared/i18n/format.ts'
import { layoutNodes } from '../../../stage/layout.ts'
import { useSize } from '../../../components/hooks/use-size.ts'
import type { Spot } from '../../../stage/scene.ts'

/** Stage size in px used to lay out the peers, matching a round on a short screen. */
const STAGE = { width: 726, height: 399 }

/** Positions each peer on the same side and row as during the round, scaled to the available space. */
function spotsOf({ nodes }: BeliefSnapshot, own: NodeId, width: number, height: number): Record<NodeId, Spot> {
  const before = layoutNodes(
    { viewport: 'student', nodes: nodes.map(({ id }) => ({ id, own: id === own })) },
    STAGE.width,
    STAGE.height,
  )
  const r = Math.min(44, height / (nodes.length > 5 ? 12 : 10.5))
  return Object.fromEntries(
    Object.entries(before).map(([id, { x, y }]) => [
      id,
      {
        x: width / 2 + Math.sign(x - STAGE.width / 2) * width * 0.18,
        y: height / 2 + Math.sign(y - STAGE.height / 2) * (height / 2 - Math.max(36, r * 1.8)),
        r: id === own ? height / 6 : r,
      },
    ]),
  )
}

/** Shows the student's beliefs beside the true state, either when they differed most or at the end of the round. */
export function LiftedMap({ debrief }: { debrief: Debrief }) {
  const { last, worst, node } = debrief
  const [isEnd, setEnd] = useState(false)
  const sight = isEnd ? last : (worst ?? last)
  const place = useRef<HTMLDivElement>(null)
  const { width, height } = useSize(place)
  const spots = spotsOf(sight, node, width, height)
  const [believed, was] = headlineOf(sight)
  return (
    <div class="lifted">
      <h2>
        {believed} <em>{was}</em>
      </h2>
      <p class="lifted-caption">
        {captionOf(sight, debrief)}
        {worst !== null && worst !== last && (
          <Button kind="quiet" onClick={() => setEnd(!isEnd)}>
            {isEnd ? texts.sight.showAt(formatClock(worst.atMs, 'm:ss')) : texts.sight.showEnd}
          </Button>
        )}
      </p>
      <div class="lifted-map" ref={place}>
        <i class="lifted-fog" />
        <TrueMapPicture map={sight} spots={spots} width={width} height={height} own={node}>
          <g class="lifted-believed">
            {sight.peers.map(
              ({ id, believed: { belief, fill, isLeader: pennant } }) =>
                spots[id] && (
                  <NodeAt
                    key={id}
                    spot={spots[id]}
                    letter={id}
                    fill={fill}
                    pennant={pennant}
                    state={belief === 'alive' ? 'ok' : belief}
                  />
                ),
            )}
          </g>
        </TrueMapPicture>
        <ul>
          {sight.peers.map(peer => {
            const { x = 0, y = 0, r = 0 } = spots[peer.id] ?? {}
            const labels = describePeerBelief(sight, node, peer)
            return (
              <li
                key={peer.id}
                class={x < width / 2 ? 'is-left' : 'is-right'}
                style={{ top: `${y}px`, width: `${Math.max(0, Math.min(x, width - x) - r * 1.5)}px` }}
              >
                <span>
                  {peer.believed.belief !== 'alive' && <Icon name="help" sizePx={18} />} {labels[0]}
                </span>
                <p>{peer.differs ? <b>{labels[1]}</b> : labels[1]}</p>
              </li>
            )
          })}
        </ul>
      </div>
    </div>
  )
}
