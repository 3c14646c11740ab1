import { useRef, useState } from 'preact/hooks'
import { texts } from '../../../texts/debrief.ts'
import { Button } from '../../../components/controls.tsx'
import { Icon } from '../../../components/icon.tsx'
import { PositionedNodeGlyph, ClusterMapPicture } from '../../../components/stage/cluster-map.tsx'
import type { NodeId } from '#shared/sim/model/types.ts'
import type { Debrief } from '#shared/debrief/debrief.ts'
import type { BeliefSnapshot } from '#shared/debrief/belief-snapshot.ts'
import { getDebriefCaption, getDebriefHeadline, describePeerBelief } from '../../../localized/debrief-text.ts'
import { formatClock } from '#shared/i18n/format.ts'
import { layoutNodes } from '../../../stage/layout.ts'
import { useSize } from '../../../components/hooks/use-size.ts'
import type { NodePosition } from '../../../stage/scene.ts'

/** Stage size in px used to lay out the peers, matching a round on a short screen. */
const STAGE = { width: 726, height: 399 }

/** Positions each peer on the same side and row as during the round, scaled to the available space. */
function computePositions(
  { nodes }: BeliefSnapshot,
  ownNode: NodeId,
  width: number,
  height: number,
): Record<NodeId, NodePosition> {
  const roundLayout = layoutNodes(
    { viewport: 'student', nodes: nodes.map(({ id }) => ({ id, own: id === ownNode })) },
    STAGE.width,
    STAGE.height,
  )
  const r = Math.min(44, height / (nodes.length > 5 ? 12 : 10.5))
  return Object.fromEntries(
    Object.entries(roundLayout).map(([id, { x, y }]) => [
      id,
      {
        x: width / 2 + Math.sign(x - STAGE.width / 2) * width * 0.18,
        y: height / 2 + Math.sign(y - STAGE.height / 2) * (height / 2 - Math.max(36, r * 1.8)),
        r: id === ownNode ? height / 6 : r,
      },
    ]),
  )
}

/** Shows the student's beliefs beside the true state, either when they differed most or at the end of the round. */
export function BeliefMap({ debrief }: { debrief: Debrief }) {
  const { last, worst, node } = debrief
  const [isEnd, setEnd] = useState(false)
  const snapshot = isEnd ? last : (worst ?? last)
  const container = useRef<HTMLDivElement>(null)
  const { width, height } = useSize(container)
  const positions = computePositions(snapshot, node, width, height)
  const [believed, actual] = getDebriefHeadline(snapshot)
  return (
    <div class="lifted">
      <h2>
        {believed} <em>{actual}</em>
      </h2>
      <p class="lifted-caption">
        {getDebriefCaption(snapshot, debrief)}
        {worst !== null && worst !== last && (
          <Button kind="quiet" onClick={() => setEnd(!isEnd)}>
            {isEnd ? texts.sight.showAt(formatClock(worst.atMs, 'm:ss')) : texts.sight.showEnd}
          </Button>
        )}
      </p>
      <div class="lifted-map" ref={container}>
        <i class="lifted-fog" />
        <ClusterMapPicture map={snapshot} positions={positions} width={width} height={height} ownNode={node}>
          <g class="lifted-believed">
            {snapshot.peers.map(
              ({ id, believed: { belief, fill, isLeader } }) =>
                positions[id] && (
                  <PositionedNodeGlyph
                    key={id}
                    position={positions[id]}
                    glyph={id}
                    fill={fill}
                    isLeader={isLeader}
                    state={belief === 'alive' ? 'ok' : belief}
                  />
                ),
            )}
          </g>
        </ClusterMapPicture>
        <ul>
          {snapshot.peers.map(peer => {
            const { x = 0, y = 0, r = 0 } = positions[peer.id] ?? {}
            const labels = describePeerBelief(snapshot, node, peer)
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
