import { useEffect, useRef, useState, useLayoutEffect } from 'preact/hooks'
import { readKey } from '../../model/read-key.ts'
import { parseRenderer } from '../../phaser/detect-webgl.ts'
import { computeGroupQuorums, computePartitionLines, SIDE_LABEL_PX } from '../../phaser/groups.ts'
import type {
  NodePositions,
  Point,
  StageControls,
  StageHandle,
  StageOptions,
  StageScene,
  StageTarget,
  NodePosition,
  StageNode,
} from '../../phaser/scene.ts'
import { texts } from '#text/common'
import { formatDuration } from '#shared/i18n/format.ts'
import { texts as faultLabelsTexts } from '#text/fault-labels'
import { placeFaultLabels } from '../../phaser/fault-label-layout.ts'
import type { LabelSpace } from '../../phaser/fault-label-layout.ts'
import { isSliding, labelWidthPxOf, layoutNodes } from '../../phaser/layout.ts'
import type { Box } from '../../phaser/packet-labels.ts'
import './fault-labels.css'
import type { GroupQuorum } from '../../phaser/groups.ts'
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
  /** Shows the accessible list in place of the picture. */
  showsText?: boolean | undefined
  /** The labels are refreshed twice a second, and at once whenever this changes. */
  revision?: unknown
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

  /** Passes a link on with its outer end, so that a menu beside that point covers neither of its nodes. */
  function pick(target: StageTarget, point: Point): void {
    const ends = target.kind === 'link' ? target.nodes.flatMap(node => locate({ kind: 'node', node }) ?? []) : []
    const middle = (container.current?.clientWidth ?? 0) / 2
    latest.current.onPick?.(target, ends.sort((a, b) => Math.abs(b.x - middle) - Math.abs(a.x - middle))[0] ?? point)
  }

  useLayoutEffect(() => {
    if (props.revision !== undefined) setScene(props.scene())
  }, [props.revision])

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
      ? import('../../phaser/interactive/interactive-scene.ts')
      : import('../../phaser/mount.ts')
    loading
      .then(({ mountStage }) => {
        if (!isUnmounted) handle.current = mountStage(element, options, () => ({ ...latest.current, onPick: pick }))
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
            return position && <NodeLabel key={node.id} node={node} position={position} positions={positions} />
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
        isVisible={hasFailed || props.showsText === true}
        pickable={hasFailed ? pickable.filter(kind => kind === 'node') : pickable}
        locate={locate}
        onPick={target => pick(target, locate(target) ?? { x: 0, y: 0 })}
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

// The text on top of the stage's canvas: each node's label and each group's quorum.

interface NodeLabelProps {
  node: StageNode
  position: NodePosition
  positions: NodePositions
}

/** Shows a node's player and state, below the node or beside it. */
function NodeLabel({ node, position, positions }: NodeLabelProps) {
  const { x, y, r, labelSide } = position
  const roomPx = labelWidthPxOf(position, positions)
  const ringPx = node.ring ? Math.max(7, r * 0.24) : 0
  const style =
    labelSide === undefined
      ? {
          '--x': `${x}px`,
          maxWidth: Number.isFinite(roomPx) ? `${roomPx}px` : 'none',
          left: `${x}px`,
          top: `${y + r + ringPx + (node.badge ? 12 : 6)}px`,
        }
      : { left: `${x + (r * 1.3 + 6) * (labelSide === 'left' ? -1 : 1)}px`, top: `${y}px`, width: `${SIDE_LABEL_PX}px` }
  return (
    <div class={`stage-label is-${node.state} is-${labelSide ?? 'below'}`} style={style}>
      {node.labelLines.map((line, index) => (index === 0 ? <b>{line}</b> : <span>{line}</span>))}
    </div>
  )
}

/** Says under a group whether it has a quorum. */
function GroupCaption({ ids, x, width, hasQuorum }: GroupQuorum) {
  return (
    <p class="stage-caption" style={{ left: `${x}px`, width: `${width}px` }}>
      {texts.stage[hasQuorum ? 'quorum' : 'noQuorum']({ count: ids.length })}
    </p>
  )
}

/** The free space around each label. */
const MARGIN_PX = 2

interface FaultLabelsProps extends Pick<LabelSpace, 'positions' | 'partitionLines'> {
  scene: StageScene
  /** The stage's root element. */
  stage: HTMLElement
  onHeal: ((faultId: string) => void) | undefined
}

/** Measures the names and captions on a stage in its own pixels, which CSS may have scaled. */
function measureTexts(stage: HTMLElement): Box[] {
  const origin = stage.getBoundingClientRect()
  const scale = origin.width / stage.offsetWidth
  return [...stage.querySelectorAll('.stage-labels :is(b, span, p)')].map(element => {
    const { x, y, width, height } = element.getBoundingClientRect()
    const halfWidth = width / scale / 2
    const halfHeight = height / scale / 2
    return { x: (x - origin.x) / scale + halfWidth, y: (y - origin.y) / scale + halfHeight, halfWidth, halfHeight }
  })
}

/** Labels each running fault where it acts. If the labels do not fit in the picture, they form a list below it. */
function FaultLabels({ scene, stage, positions, partitionLines, onHeal }: FaultLabelsProps) {
  const { faults, nowMs } = scene
  const list = useRef<HTMLUListElement>(null)
  const last = useRef<{ layoutKey: string; boxes: Map<string, Box> } | null>(null)
  // The list shrinks the picture, so it stays until there is a reason to try again.
  const roomKey = [
    stage.clientWidth,
    stage.clientHeight,
    scene.key,
    scene.partitions.length,
    ...faults.map(({ id }) => id),
  ].join()
  const [crowdedKey, setCrowdedKey] = useState('')
  if (crowdedKey !== '' && crowdedKey !== roomKey) setCrowdedKey('')
  const isListed = crowdedKey === roomKey || Object.keys(positions).length === 0

  useLayoutEffect(() => {
    if (isListed) return
    const { clientWidth: width, clientHeight: height } = stage.querySelector('.stage-container') ?? stage
    const items = [...(list.current?.querySelectorAll('li') ?? [])]
    const labels = faults.map((fault, index) => ({
      fault,
      halfWidth: (items[index]?.offsetWidth ?? 0) / 2 + MARGIN_PX,
      halfHeight: (items[index]?.offsetHeight ?? 0) / 2 + MARGIN_PX,
    }))
    const layoutKey = JSON.stringify([positions, scene.key])
    const space = { width, height, positions, partitionLines, texts: measureTexts(stage) }
    const boxes = placeFaultLabels(
      labels,
      space,
      last.current?.layoutKey === layoutKey ? last.current.boxes : undefined,
    )
    last.current = boxes && { layoutKey, boxes }
    // A lack of room proves nothing while the nodes are still on their way.
    const hasSettled =
      !isSliding(scene) && JSON.stringify(positions) === JSON.stringify(layoutNodes(scene, width, height))
    if (boxes === null && hasSettled) setCrowdedKey(roomKey)
    for (const [index, { style }] of items.entries()) {
      const box = boxes?.get(faults[index]?.id ?? '')
      if (box === undefined) continue
      style.left = `${Math.round(box.x - box.halfWidth + MARGIN_PX)}px`
      style.top = `${Math.round(box.y - box.halfHeight + MARGIN_PX)}px`
    }
  })

  const formatTimed = onHeal ? faultLabelsTexts.timed : faultLabelsTexts.healsIn
  return (
    <ul
      ref={list}
      class={isListed ? 'fault-labels is-listed' : 'fault-labels'}
      aria-label={faultLabelsTexts.running}
      tabIndex={isListed && !onHeal ? 0 : undefined}
    >
      {faults.map(({ id, label, mark, endsAtMs }) => (
        <li key={id} class={mark === 'none' ? 'fault-label is-quiet' : 'fault-label'}>
          <span>{endsAtMs === null ? label : formatTimed({ label, left: formatDuration(endsAtMs - nowMs) })}</span>
          {onHeal && (
            <button
              type="button"
              aria-label={faultLabelsTexts.healFault({ label })}
              onClick={({ detail }) => {
                // The button is about to disappear. A click by the keyboard has a `detail` of 0.
                if (detail === 0) stage.querySelector<HTMLElement>('.stage-twin [tabindex="0"]')?.focus()
                onHeal(id)
              }}
            >
              {faultLabelsTexts.heal}
            </button>
          )}
        </li>
      ))}
    </ul>
  )
}
