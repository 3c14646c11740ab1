import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks'
import { Button } from '../../../components/index.ts'
import type { ObservedCluster } from '../../../model/cluster/instructor-model.ts'
import { previewPartition } from '../../../model/faults/preview.ts'
import { texts as all } from '#text/instructor-view'
import { stageHighlight, targetsAllClusters } from './fault-commands.ts'

const texts = all.cut

export interface PartitionBarProps {
  cluster: ObservedCluster
  clusterCount: number
  /** Whether a keyboard shortcut opened the bar, in which case it takes the focus. */
  byKeyboard: boolean
  /** One side of the partition that is being drawn with the mouse. */
  draggedSide: readonly string[] | null
  onPartition: (side: readonly string[]) => void
  onCancel: () => void
}

/**
 * Lets the instructor create a partition by dragging a line across the stage or by selecting the nodes of one side. The
 * stage previews the result.
 */
export function PartitionBar({
  cluster,
  clusterCount,
  byKeyboard,
  draggedSide,
  onPartition,
  onCancel,
}: PartitionBarProps) {
  const [side, setSide] = useState<readonly string[]>([])
  const barRef = useRef<HTMLDivElement>(null)
  useLayoutEffect(() => {
    if (byKeyboard) barRef.current?.querySelector('button')?.focus()
  }, [])
  const isValid = side.length > 0 && side.length < cluster.nodes.length
  const previewSide = draggedSide ?? (isValid ? side : null)
  useEffect(() => {
    stageHighlight.value = previewSide === null ? null : previewPartition(previewSide, cluster.nodes)
    return () => {
      stageHighlight.value = null
    }
  }, [previewSide?.join()])
  return (
    <div class="cut-bar" ref={barRef}>
      <p role="status">
        {draggedSide !== null
          ? texts.parts({
              side: draggedSide.join(' '),
              rest: cluster.nodes.filter(node => !draggedSide.includes(node)).join(' '),
            })
          : targetsAllClusters.value && clusterCount > 1
            ? texts.descriptionAll
            : texts.description}
      </p>
      <div class="cut-side">
        <div class="node-chips" role="group" aria-label={texts.byKey}>
          {cluster.nodes.map(node => (
            <button
              type="button"
              key={node}
              aria-pressed={side.includes(node)}
              onClick={() =>
                setSide(cluster.nodes.filter(id => (id === node ? !side.includes(id) : side.includes(id))))
              }
            >
              {node}
            </button>
          ))}
        </div>
        <Button icon="cut" disabledReason={isValid ? null : texts.needs} onClick={() => onPartition(side)}>
          {texts.do({ side: side.join(' ') })}
        </Button>
        <Button kind="quiet" icon="cross" label={all.close} onClick={onCancel}>
          {''}
        </Button>
      </div>
    </div>
  )
}
