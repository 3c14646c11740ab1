import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks'
import { Button } from '../../../components/index.ts'
import type { ClusterSeen } from '../../../model/cluster/cockpit.ts'
import { aimOfCut } from '../../../model/faults/preview.ts'
import { texts as all } from '../../../texts/cockpit.ts'
import { aim, everywhere } from './fault-commands.ts'

const texts = all.cut

export interface CutBarProps {
  cluster: ClusterSeen
  clusters: number
  /** Whether a keyboard shortcut opened the bar, in which case it takes the focus. */
  byKeyboard: boolean
  /** One side of the partition that is being drawn with the mouse. */
  drawn: readonly string[] | null
  onCut: (side: readonly string[]) => void
}

/**
 * Lets the instructor create a partition by dragging a line across the stage or by selecting the nodes of one side. The
 * stage previews the result.
 */
export function CutBar({ cluster, clusters, byKeyboard, drawn, onCut }: CutBarProps) {
  const [side, setSide] = useState<readonly string[]>([])
  const place = useRef<HTMLDivElement>(null)
  useLayoutEffect(() => {
    if (byKeyboard) place.current?.querySelector('button')?.focus()
  }, [])
  const possible = side.length > 0 && side.length < cluster.nodes.length
  const parted = drawn ?? (possible ? side : null)
  useEffect(() => {
    aim.value = parted === null ? null : aimOfCut(parted, cluster.nodes)
    return () => {
      aim.value = null
    }
  }, [parted?.join()])
  return (
    <div class="cut-bar" ref={place}>
      <p role="status">
        {drawn !== null
          ? texts.parts(drawn.join(' '), cluster.nodes.filter(node => !drawn.includes(node)).join(' '))
          : everywhere.value && clusters > 1
            ? texts.descriptionAll
            : texts.description}
      </p>
      <div class="cut-side">
        <span id="cut-side">{texts.byKey}</span>
        <div class="node-chips" role="group" aria-labelledby="cut-side">
          {cluster.nodes.map(node => (
            <button
              type="button"
              key={node}
              aria-pressed={side.includes(node)}
              onClick={() =>
                setSide(cluster.nodes.filter(one => (one === node ? !side.includes(one) : side.includes(one))))
              }
            >
              {node}
            </button>
          ))}
        </div>
        <Button icon="cut" refusal={possible ? null : texts.needs} onClick={() => onCut(side)}>
          {texts.do(side.join(' '))}
        </Button>
      </div>
    </div>
  )
}
