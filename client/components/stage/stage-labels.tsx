// The text on top of the stage's canvas: each node's label and each group's quorum.

import { SIDE_LABEL_PX } from '../../stage/groups.ts'
import type { GroupQuorum } from '../../stage/groups.ts'
import type { NodePosition, StageNode } from '../../stage/scene.ts'
import { texts } from '#text/common'

/** Shows a node's player and state, below the node or beside it. */
export function NodeLabel({ node, position: { x, y, r, labelSide } }: { node: StageNode; position: NodePosition }) {
  const ringPx = node.ring ? Math.max(7, r * 0.24) : 0
  const style =
    labelSide === undefined
      ? { '--x': `${x}px`, left: `${x}px`, top: `${y + r + ringPx + (node.badge ? 12 : 6)}px` }
      : { left: `${x + (r * 1.3 + 6) * (labelSide === 'left' ? -1 : 1)}px`, top: `${y}px`, width: `${SIDE_LABEL_PX}px` }
  return (
    <div class={`stage-label is-${node.state} is-${labelSide ?? 'below'}`} style={style}>
      {node.labelLines.map((line, index) => (index === 0 ? <b>{line}</b> : <span>{line}</span>))}
    </div>
  )
}

/** Says under a group whether it has a quorum. */
export function GroupCaption({ ids, x, width, hasQuorum }: GroupQuorum) {
  return (
    <p class="stage-caption" style={{ left: `${x}px`, width: `${width}px` }}>
      {texts.stage[hasQuorum ? 'quorum' : 'noQuorum']({ count: ids.length })}
    </p>
  )
}
