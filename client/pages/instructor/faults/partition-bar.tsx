import { useRef, useState } from 'preact/hooks'
import { Button } from '../../../components/index.ts'
import type { ObservedCluster } from '../../../model/cluster/instructor-model.ts'
import { previewPartition } from '../../../model/faults/preview.ts'
import { texts as all } from '#text/instructor-view'
import { useTemporaryFocus } from '../../../components/hooks/use-temporary-focus.ts'
import { NodeChips } from '../../../components/fault-fields.tsx'
import { useStageHighlight } from './fault-commands.ts'

const texts = all.cut

interface PartitionBarProps {
  cluster: ObservedCluster
  /** Names the clusters that will be partitioned. */
  where: string
  onPartition: (side: readonly string[]) => void
  onCancel: () => void
}

/** Lets the keyboard choose the nodes of one side of a partition. The stage previews the result. */
export function PartitionBar({ cluster, where, onPartition, onCancel }: PartitionBarProps) {
  const [side, setSide] = useState<readonly string[]>([])
  const barRef = useRef<HTMLDivElement>(null)
  useTemporaryFocus(() => barRef.current?.querySelector('button')?.focus())
  const isValid = side.length > 0 && side.length < cluster.nodes.length
  useStageHighlight(isValid ? previewPartition(side, cluster.nodes) : null)
  return (
    <div class="cut-bar" ref={barRef}>
      <p role="status">{texts.description({ where })}</p>
      <div class="cut-side">
        <NodeChips label={texts.byKey} nodes={cluster.nodes} selected={side} onChange={setSide} />
        <Button icon="cut" disabledReason={isValid ? null : texts.needs} onClick={() => onPartition(side)}>
          {texts.do({ side: side.join(' ') })}
        </Button>
        <Button kind="quiet" icon="cross" label={all.close} onClick={onCancel} />
      </div>
    </div>
  )
}
