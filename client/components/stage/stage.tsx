import type { ComponentChildren } from 'preact'
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks'
import { parseRenderer } from '../../stage/detect-webgl.ts'
import { computeGroupQuorums, computePartitionLines } from '../../stage/groups.ts'
import type { NodePosition, StageHandle, StageNode, StageScene, StageTarget } from '../../stage/scene.ts'
import type { Point } from '../../stage/stroke.ts'
import { texts } from '#text/common'
import { GroupCaption, NodeLabel, PartitionLabels } from './stage-labels.tsx'

export interface StageProps {
  /** Returns the current scene. Called repeatedly. */
  scene: () => StageScene
  /** Called with what was picked and where it is, in CSS pixels from the stage's top left corner. */
  onPick?: (target: StageTarget, point: Point) => void
  /** Gives each fault's label a Heal button. */
  onHeal?: (faultId: string) => void
  /** `sides` is null if the line separates no nodes. */
  onDrawPartition?: (sides: [string[], string[]] | null) => void
  onPreviewPartition?: (sides: [string[], string[]] | null) => void
  isDrawingPartition?: boolean
  theme: 'dark' | 'light'
  label?: string
  /** Draws something on top of the canvas at a node. Screen readers do not get it. */
  renderAtNode?: (id: string, position: NodePosition) => ComponentChildren
}

/** Describes a node for screen readers: its id, state and labels. */
function describeNode(node: StageNode): string {
  const state = node.state === 'ok' ? null : texts.stage.states[node.state]
  return [
    node.own ? texts.stage.own({ node: node.id }) : node.id,
    node.shape === 'square' ? texts.stage.bot : null,
    state,
    node.badge,
    node.isLeader ? texts.stage.leads : null,
    ...node.labelLines,
    node.unknown === true ? texts.stage.unknown : null,
  ]
    .filter(part => part !== null && part !== '')
    .join(', ')
}

/**
 * Draws the cluster with Phaser, which is loaded lazily. The labels and the accessible node list are plain DOM and do
 * not wait for it.
 */
export function Stage({
  scene,
  onPick,

  onDrawPartition,
  onPreviewPartition,
  isDrawingPartition = false,
  theme,
  label = texts.stage.cluster,
  renderAtNode,
}: StageProps) {
  const container = useRef<HTMLDivElement>(null)
  const handle = useRef<StageHandle | null>(null)
  const latest = useRef({ scene, onPick, onDrawPartition, onPreviewPartition, isDrawingPartition })
  latest.current = { scene, onPick, onDrawPartition, onPreviewPartition, isDrawingPartition }
  const [positions, setPositions] = useState<Record<string, NodePosition>>({})
  const [{ nodes, partitions, quorumSize }, setLabelledScene] = useState(scene)
  const [hasFailed, setHasFailed] = useState(false)
  /** The node whose list entry has the keyboard focus. It gets a ring on the canvas. */
  const [focused, setFocused] = useState<string | null>(null)
  const focusedPosition = focused === null ? undefined : positions[focused]
  const { clientWidth: width = 0, clientHeight: height = 0 } = container.current ?? {}
  const partitionLines = computePartitionLines(partitions, positions, width, height)
  const quorums = computeGroupQuorums({ nodes, partitions, quorumSize }, partitionLines, width)

  useEffect(() => {
    const element = container.current
    if (!element) return
    let isUnmounted = false
    const refresh = () => {
      setLabelledScene(latest.current.scene())
      if (handle.current) setPositions(handle.current.layout())
    }
    import('../../stage/mount.ts')
      .then(({ mountStage }) => {
        if (isUnmounted) return
        handle.current = mountStage(element, {
          scene: () => latest.current.scene(),
          theme,
          renderer: parseRenderer(location.search),
          onLayout: refresh,
          onPick: node =>
            latest.current.onPick?.({ kind: 'node', node }, handle.current?.layout()[node] ?? { x: 0, y: 0 }),
          onPickPacket: key => latest.current.onPick?.({ kind: 'message', key }, { x: 0, y: 0 }),
          onDrawPartition: sides => latest.current.onDrawPartition?.(sides),
          onPreviewPartition: sides => latest.current.onPreviewPartition?.(sides),
        })
        handle.current.setDrawingPartition(latest.current.isDrawingPartition)
        refresh()
      })
      .catch(() => {
        if (!isUnmounted) setHasFailed(true)
      })
    const timer = setInterval(refresh, 500)
    // Wait a frame, so that the canvas has handled the resize too.
    const observer = new ResizeObserver(() => {
      requestAnimationFrame(refresh)
    })
    observer.observe(element)
    return () => {
      isUnmounted = true
      clearInterval(timer)
      observer.disconnect()
      handle.current?.destroy()
      handle.current = null
    }
  }, [theme])

  // A layout effect, so that the canvas accepts a drawn partition as soon as the page shows that mode.
  useLayoutEffect(() => {
    handle.current?.setDrawingPartition(isDrawingPartition)
  }, [isDrawingPartition])

  return (
    <section class={isDrawingPartition ? 'stage is-cutting' : 'stage'} aria-label={label}>
      <div class="stage-container" ref={container} aria-hidden="true" />
      <div class="stage-labels" aria-hidden="true">
        {nodes.map(node => {
          const position = positions[node.id]
          return position && <NodeLabel key={node.id} node={node} position={position} />
        })}
        {renderAtNode && Object.entries(positions).map(([id, position]) => renderAtNode(id, position))}
        {focusedPosition && (
          <i
            class="stage-focus"
            style={{
              left: `${focusedPosition.x}px`,
              top: `${focusedPosition.y}px`,
              width: `${focusedPosition.r * 2 + 20}px`,
              height: `${focusedPosition.r * 2 + 20}px`,
            }}
          />
        )}
        <PartitionLabels partitionLines={partitionLines} positions={positions} width={width} height={height} />
        {partitionLines.length > 0 && quorums.map(quorum => <GroupCaption key={quorum.ids.join()} {...quorum} />)}
      </div>
      {hasFailed && (
        <p class="stage-failure" role="alert">
          {texts.stage.failed}
        </p>
      )}
      <ul class={hasFailed ? 'stage-twin' : 'stage-twin sr-only'} aria-label={texts.stage.asList({ label })}>
        {nodes.map(node => (
          <li key={node.id}>
            {onPick && !node.own ? (
              <button
                type="button"
                data-node={node.id}
                onClick={() => onPick({ kind: 'node', node: node.id }, positions[node.id] ?? { x: 0, y: 0 })}
                onFocus={event => setFocused(event.currentTarget.matches(':focus-visible') ? node.id : null)}
                onBlur={() => setFocused(null)}
              >
                {describeNode(node)}
              </button>
            ) : (
              describeNode(node)
            )}
          </li>
        ))}
        {partitions.map(partition => (
          <li key={partition.key}>
            {[
              texts.stage.describePartition({
                one: partition.sides[0].join(' '),
                oneWay: partition.oneWay === true,
                other: partition.sides[1].join(' '),
              }),
              partition.label,
              partition.sublabel,
            ]
              .filter(part => part !== '')
              .join(', ')}
          </li>
        ))}
        {quorums.map(({ ids, hasQuorum }) => (
          <li
            key={ids.join()}
          >{`${ids.join(' ')}: ${texts.stage[hasQuorum ? 'quorum' : 'noQuorum']({ count: ids.length })}`}</li>
        ))}
      </ul>
    </section>
  )
}
