// The text on top of the stage's canvas: each node's label, each partition's label, and each group's quorum.

import { SIDE_LABEL_PX } from '../../stage/groups.ts'
import type { GroupQuorum, PartitionLine } from '../../stage/groups.ts'
import { placePartitionLabel } from '../../stage/layout.ts'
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
    <div class={`stage-label is-${node.state} is-${labelSide ?? 'below'}${node.own ? ' is-own' : ''}`} style={style}>
      {node.labelLines.map((line, index) => (index === 0 ? <b>{line}</b> : <span>{line}</span>))}
    </div>
  )
}

interface PartitionLabelsProps {
  partitionLines: readonly PartitionLine[]
  positions: Record<string, NodePosition>
  width: number
  height: number
}

/** Labels each partition once: above its line between two groups, or else beside its blocked links. */
export function PartitionLabels({ partitionLines, positions, width, height }: PartitionLabelsProps) {
  const partitions = new Set(partitionLines.map(({ partition }) => partition).filter(({ label }) => label !== ''))
  return (
    <>
      {[...partitions].map(partition => {
        const own = partitionLines.filter(partitionLine => partitionLine.partition === partition)
        const above = own.find(partitionLine => partitionLine.isBetweenGroups)?.line[0]
        const lines = own.map(({ line }) => line)
        const { x, y } = above ? { x: above.x, y: 4 } : placePartitionLabel(lines, positions, width, height)
        return (
          <div class={`stage-label is-cut${above ? ' is-above' : ''}`} style={{ left: `${x}px`, top: `${y}px` }}>
            <b>{partition.label}</b>
            <span>{partition.sublabel}</span>
          </div>
        )
      })}
    </>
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
