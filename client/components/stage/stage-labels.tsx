// The text on top of the stage's canvas, and the flashes that draw the eye to a node that has changed.

import { useRef } from 'preact/hooks'
import { texts } from '#text/common'
import { CAPTION_PX } from '../../phaser/layout.ts'
import { LABEL_LINE_PX } from '../../phaser/node-labels.ts'
import type { GroupQuorum } from '../../phaser/partitions.ts'
import { STAGE_FONT_PX } from '../../phaser/scene.ts'
import type { LabelBox, NodePosition, SceneLayout, StageNode, StageScene } from '../../phaser/scene.ts'

/** An upper estimate of a character's average width. It decides whether a clause can stay on one line. */
const CHARACTER_PX = 7
/** A label that lies this far to one side of its node's centre is aligned towards it. */
const ALIGN_SLOP_PX = 12

const toEm = (stagePx: number): string => `${stagePx / STAGE_FONT_PX}em`

interface StageLabelsProps {
  scene: StageScene
  quorums: readonly GroupQuorum[]
  layout: SceneLayout
  /** CSS pixels per stage px. */
  zoom: number
}

export function StageLabels({ scene, quorums, layout, zoom }: StageLabelsProps) {
  const { positions, labels, divide, hasCaptions } = layout
  return (
    <div
      class="stage-labels"
      style={{ fontSize: `${STAGE_FONT_PX * zoom}px`, lineHeight: LABEL_LINE_PX / STAGE_FONT_PX }}
    >
      {scene.nodes.map(node => {
        const position = positions[node.id]
        const box = labels[node.id]
        return (
          position && (
            // Another cluster gets new elements, so that switching to it flashes nothing.
            <div key={`${scene.key} ${node.id}`} style={{ left: toEm(position.x), top: toEm(position.y) }}>
              <Flash node={node} position={position} />
              {box && <NodeLabel node={node} box={box} />}
            </div>
          )
        )
      })}
      {hasCaptions && divide && quorums.length === 2 && (
        <footer style={{ height: toEm(CAPTION_PX), gridTemplateColumns: `max(10em, ${toEm(divide.line[0].x)}) 1fr` }}>
          {quorums.map(({ ids, hasQuorum }) => (
            <p class="stage-caption">{texts.stage[hasQuorum ? 'quorum' : 'noQuorum']({ count: ids.length })}</p>
          ))}
        </footer>
      )}
    </div>
  )
}

/** Sends a ring out from a node whose role has changed, and a smaller one from its badge if only that has. */
function Flash({ node, position: { r } }: { node: StageNode; position: NodePosition }) {
  // A partly filled node is often just busy, so that is no change of role. A candidate's new term flashes its badge.
  const role = `${node.fill === 'full'} ${node.isLeader}`
  const last = useRef({ role, badge: node.badge, changes: 0, kind: '' })
  if (role !== last.current.role || node.badge !== last.current.badge) {
    const kind = role === last.current.role ? 'badge' : 'role'
    last.current = { role, badge: node.badge, changes: last.current.changes + 1, kind }
  }
  const { changes, kind } = last.current
  // A new element starts the animation again.
  return changes === 0 ? null : <i key={changes} class={`stage-flash is-${kind}`} style={{ '--r': toEm(r) }} />
}

/** Shows a node's player and state. In a single line, it shows the state of a node that is down, or else the player. */
function NodeLabel({ node, box }: { node: StageNode; box: LabelBox }) {
  const { x, y, width, lines } = box
  const height = lines * LABEL_LINE_PX
  const isDown = node.state === 'crashed' || node.state === 'paused'
  const visible = lines > 1 ? node.labelLines : isDown ? node.labelLines.slice(-1) : node.labelLines.slice(0, 1)
  const stateLines = lines - visible.length + 1
  const alignTo = (middle: number): string =>
    Math.abs(middle) < ALIGN_SLOP_PX ? 'center' : middle < 0 ? 'end' : 'start'
  const style = {
    left: toEm(x),
    top: toEm(y),
    width: toEm(width),
    height: toEm(height),
    textAlign: x < 0 && x + width > 0 ? 'center' : x < 0 ? 'right' : 'left',
    alignContent: alignTo(y + height / 2),
    '--lines': stateLines,
  }
  return (
    <div class={`stage-label is-${node.state}`} style={style}>
      {visible.length > 1 && <bdi>{visible[0]}</bdi>}
      <span class={stateLines > 1 ? 'is-clamped' : undefined}>
        {visible
          .at(-1)
          ?.split(/(?<=[,:]) /)
          .flatMap((clause, index) => [
            index > 0 && ' ',
            <span class={clause.length * CHARACTER_PX <= width ? 'is-whole' : undefined}>{clause}</span>,
          ])}
      </span>
    </div>
  )
}
