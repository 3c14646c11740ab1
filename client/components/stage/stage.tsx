import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks'
import { texts } from '#text/common'
import { readKey } from '../../model/read-key.ts'
import { parseRenderer } from '../../phaser/detect-webgl.ts'
import { computeGroupQuorums } from '../../phaser/partitions.ts'
import type {
  Point,
  SceneLayout,
  StageControls,
  StageHandle,
  StageOptions,
  StagePacket,
  StageScene,
  StageTarget,
} from '../../phaser/scene.ts'
import { FaultLabels } from './fault-labels.tsx'
import { Legend } from './legend.tsx'
import { StageLabels } from './stage-labels.tsx'
import { StageList } from './stage-list.tsx'

const LABEL_REFRESH_MS = 500
const ALL_KINDS = ['node', 'link', 'message'] as const

/** With `onPick`, all kinds of target are pickable by default. Its point is in CSS pixels of `.stage-container`. */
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
  /** The stage polls its scene, and also reads it at once whenever this changes. */
  revision?: unknown
}

/**
 * Draws the cluster with Phaser, which is loaded lazily, and its input and tweens only if the stage takes input. The
 * labels and the accessible list are plain DOM, and the list does not wait for Phaser. All sizes follow the CSS
 * variable `--stage-font`.
 */
export function Stage(props: StageProps) {
  const { onPick, onHeal, theme, label = texts.stage.cluster, pickable = onPick ? ALL_KINDS : [] } = props
  const container = useRef<HTMLDivElement>(null)
  const handle = useRef<StageHandle | null>(null)
  const [focused, setFocused] = useState<StageTarget | null>(null)
  const latest = useRef({ ...props, pickable, focused })
  latest.current = { ...props, pickable, focused }
  const [drawn, setDrawn] = useState<{ layout: SceneLayout; zoom: number } | null>(null)
  const [pointed, setPointed] = useState<readonly StagePacket[]>([])
  const [scene, setScene] = useState(props.scene)
  const [hasFailed, setHasFailed] = useState(false)
  const isLoading = !hasFailed && drawn === null
  const canDraw = props.onDrawPartition !== undefined
  const isInteractive = canDraw || onPick !== undefined
  const quorums = computeGroupQuorums(scene)
  const zoom = useRef(1)
  const toCssPixels = ({ x, y }: Point): Point => ({ x: x * zoom.current, y: y * zoom.current })
  const locate = (target: StageTarget): Point | null => {
    const found = handle.current?.locate?.(target)
    return found ? toCssPixels(found) : null
  }

  /** Passes a link on with its outer end, so that a menu beside that point covers neither of its nodes. */
  function pick(target: StageTarget, at: Point): void {
    const ends = target.kind === 'link' ? target.nodes.flatMap(node => locate({ kind: 'node', node }) ?? []) : []
    const middle = (container.current?.clientWidth ?? 0) / 2
    latest.current.onPick?.(target, ends.sort((a, b) => Math.abs(b.x - middle) - Math.abs(a.x - middle))[0] ?? at)
  }

  function point({ offsetX, offsetY }: PointerEvent): void {
    const packets = handle.current?.packetsAt({ x: offsetX / zoom.current, y: offsetY / zoom.current }) ?? []
    if (packets[0] !== pointed[0]) setPointed(packets)
  }

  useLayoutEffect(() => {
    if (props.revision === undefined) return
    setScene(props.scene())
    const frame = requestAnimationFrame(() => handle.current?.redraw())
    return () => cancelAnimationFrame(frame)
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
      onLayout(layout, nextZoom) {
        zoom.current = nextZoom
        setDrawn({ layout, zoom: nextZoom })
        refresh()
      },
    }
    const loading = isInteractive
      ? import('../../phaser/interactive/interactive-scene.ts')
      : import('../../phaser/mount.ts')
    loading
      .then(({ mountStage }) => {
        if (isUnmounted) return
        handle.current = mountStage(element, options, () => ({
          ...latest.current,
          onPick: (target, at) => pick(target, toCssPixels(at)),
        }))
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
  }, [theme, isInteractive, canDraw, scene.nodes.length])

  return (
    <section class={canDraw ? 'stage is-drawable' : 'stage'} aria-label={label} aria-busy={isLoading}>
      <div class={props.sparesProcessor ? 'stage-picture is-sparing' : 'stage-picture'} aria-hidden="true">
        <div
          class="stage-container"
          ref={container}
          onPointerMove={point}
          onPointerDown={point}
          onPointerLeave={({ pointerType }) => pointerType !== 'touch' && setPointed([])}
        />
        {drawn && <StageLabels scene={scene} quorums={quorums} {...drawn} />}
      </div>
      <Legend scene={scene} pointed={pointed} />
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
      <FaultLabels scene={scene} onHeal={onHeal} />
    </section>
  )
}
