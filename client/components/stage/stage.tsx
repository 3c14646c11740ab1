import { useEffect, useRef, useState } from 'preact/hooks'
import { readKey } from '../../model/read-key.ts'
import { parseRenderer } from '../../stage/detect-webgl.ts'
import { computeGroupQuorums, computePartitionLines } from '../../stage/groups.ts'
import type {
  NodePositions,
  StageControls,
  StageHandle,
  StageOptions,
  StageScene,
  StageTarget,
} from '../../stage/scene.ts'
import { texts } from '#text/common'
import { FaultLabels } from './fault-labels.tsx'
import { GroupCaption, NodeLabel } from './stage-labels.tsx'
import { StageList } from './stage-list.tsx'

const LABEL_REFRESH_MS = 500
const ALL_KINDS = ['node', 'link', 'message'] as const

/** With `onPick`, all kinds of target are pickable by default. */
export interface StageProps extends Partial<Omit<StageControls, 'focused'>>, Pick<StageOptions, 'sparesProcessor'> {
  /** Returns the current scene. Called repeatedly. */
  scene: () => StageScene
  /** Gives each fault's label a Heal button. */
  onHeal?: (faultId: string) => void
  theme: 'dark' | 'light'
  label?: string
  /** Whether a panel hides the stage. */
  isCovered?: boolean
}

/**
 * Draws the cluster with Phaser, which is loaded lazily, and its input and tweens only if the stage takes input. The
 * labels and the accessible list are plain DOM, and the list does not wait for Phaser.
 */
export function Stage(props: StageProps) {
  const { onPick, onHeal, theme, label = texts.stage.cluster, pickable = onPick ? ALL_KINDS : [] } = props
  const root = useRef<HTMLElement>(null)
  const container = useRef<HTMLDivElement>(null)
  const handle = useRef<StageHandle | null>(null)
  const [focused, setFocused] = useState<StageTarget | null>(null)
  const latest = useRef({ ...props, pickable, focused })
  latest.current = { ...props, pickable, focused }
  const [positions, setPositions] = useState<NodePositions>({})
  const [scene, setScene] = useState(props.scene)
  const [hasFailed, setHasFailed] = useState(false)
  const isLoading = !hasFailed && Object.keys(positions).length === 0
  const canDraw = props.onDrawPartition !== undefined
  const isInteractive = canDraw || onPick !== undefined
  const { clientWidth: width = 0, clientHeight: height = 0 } = container.current ?? {}
  const partitionLines = computePartitionLines(scene.partitions, positions, width, height)
  const quorums = computeGroupQuorums(scene, partitionLines, width)
  const locate = (target: StageTarget) => handle.current?.locate?.(target) ?? null

  useEffect(() => {
    const element = container.current
    if (!element) return
    let isUnmounted = false
    const refresh = (): void => setScene(latest.current.scene())
    const options: StageOptions = {
      scene: () => latest.current.scene(),
      isCovered: () => latest.current.isCovered === true,
      sparesProcessor: latest.current.sparesProcessor === true,
      renderer: parseRenderer(location.search),
      onLayout(next) {
        setPositions(next)
        refresh()
      },
    }
    const loading = isInteractive
      ? import('../../stage/interactive/interactive-scene.ts')
      : import('../../stage/mount.ts')
    loading
      .then(({ mountStage }) => {
        if (!isUnmounted) handle.current = mountStage(element, options, () => latest.current)
      })
      .catch(() => {
        if (!isUnmounted) setHasFailed(true)
      })
    const timer = setInterval(refresh, LABEL_REFRESH_MS)
    const onKeyDown = (event: KeyboardEvent): void => {
      if (readKey(event) === 'Escape' && handle.current?.cancelGesture?.() === true) event.stopPropagation()
    }
    addEventListener('keydown', onKeyDown, true)
    return () => {
      removeEventListener('keydown', onKeyDown, true)
      isUnmounted = true
      clearInterval(timer)
      handle.current?.destroy()
      handle.current = null
    }
  }, [theme, isInteractive, canDraw])

  return (
    <section class={canDraw ? 'stage is-drawable' : 'stage'} ref={root} aria-label={label} aria-busy={isLoading}>
      <div class="stage-picture" aria-hidden="true">
        <div class="stage-container" ref={container} />
        <div class="stage-labels">
          {scene.nodes.map(node => {
            const position = positions[node.id]
            return position && <NodeLabel key={node.id} node={node} position={position} />
          })}
          {partitionLines.length > 0 && quorums.map(quorum => <GroupCaption key={quorum.ids.join()} {...quorum} />)}
        </div>
      </div>
      {hasFailed && (
        <p class="stage-failure" role="alert">
          {texts.stage.failed}
        </p>
      )}
      <StageList
        scene={scene}
        label={label}
        quorums={quorums}
        isVisible={hasFailed}
        pickable={hasFailed ? pickable.filter(kind => kind === 'node') : pickable}
        locate={locate}
        onPick={target => onPick?.(target, locate(target) ?? { x: 0, y: 0 })}
        onFocus={setFocused}
      />
      {root.current && !isLoading && scene.faults.length > 0 && (
        <FaultLabels
          scene={scene}
          stage={root.current}
          positions={positions}
          partitionLines={partitionLines}
          onHeal={onHeal}
        />
      )}
    </section>
  )
}
