import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks'
import { cutLabelAt, tearsOf } from '../../stage/layout.ts'
import type { Spot, StageCut, StageHandle, StageNode, StageOptions, StageScene } from '../../stage/scene.ts'
import { texts } from '../../texts/common.ts'

export interface StageProps {
  /** Returns the current scene. Called repeatedly. */
  scene: () => StageScene
  /** Called when a node is picked. `position` is null until the canvas has loaded. */
  onPick?: (id: string, spot: Spot | null) => void
  /** Called with the key of an in-flight packet that is picked. */
  onCatch?: (key: string) => void
  onDrawCut?: (sides: [string[], string[]]) => void
  onAimCut?: (sides: [string[], string[]] | null) => void
  cutDrawing?: boolean
  theme: 'dark' | 'light'
  label?: string
}

/** Describes a node for screen readers: its id, state and labels. */
function describeNode(node: StageNode): string {
  const state = node.state === 'ok' ? null : texts.stage.states[node.state]
  return [
    node.own ? texts.stage.own(node.id) : node.id,
    node.shape === 'square' ? texts.stage.bot : null,
    state,
    node.tab,
    node.pennant ? texts.stage.leads : null,
    ...node.lines,
    node.unknown === true ? texts.stage.unknown : null,
  ]
    .filter(part => part !== null && part !== '')
    .join(', ')
}

const rendererOf = (search: string): NonNullable<StageOptions['renderer']> => {
  const requested = new URLSearchParams(search).get('renderer')
  return requested === 'canvas' || requested === 'webgl' ? requested : 'auto'
}

/**
 * Draws the cluster with Phaser, which is loaded lazily. The labels and the accessible node list are plain DOM and do
 * not wait for it.
 */
export function Stage({
  scene,
  onPick,
  onCatch,
  onDrawCut,
  onAimCut,
  cutDrawing = false,
  theme,
  label = texts.stage.cluster,
}: StageProps) {
  const container = useRef<HTMLDivElement>(null)
  const handle = useRef<StageHandle | null>(null)
  const latest = useRef({ scene, onPick, onCatch, onDrawCut, onAimCut, cutDrawing })
  latest.current = { scene, onPick, onCatch, onDrawCut, onAimCut, cutDrawing }
  const [spots, setSpots] = useState<Record<string, Spot>>({})
  const [nodes, setNodes] = useState<StageNode[]>(() => scene().nodes)
  const [cuts, setCuts] = useState<StageCut[]>([])
  const [failure, setFailure] = useState(false)
  /** The node whose list entry has the keyboard focus. It gets a ring on the canvas. */
  const [focused, setFocused] = useState<string | null>(null)
  const ringed = focused === null ? undefined : spots[focused]

  useEffect(() => {
    const element = container.current
    if (!element) return
    let gone = false
    const refresh = () => {
      const now = latest.current.scene()
      setNodes(now.nodes)
      setCuts(now.cuts)
      if (handle.current) setSpots(handle.current.layout())
    }
    import('../../stage/mount.ts')
      .then(({ mountStage }) => {
        if (gone) return
        handle.current = mountStage(element, {
          scene: () => latest.current.scene(),
          theme,
          renderer: rendererOf(location.search),
          onPick: id => latest.current.onPick?.(id, handle.current?.layout()[id] ?? null),
          ...(latest.current.onCatch === undefined ? {} : { onCatch: key => latest.current.onCatch?.(key) }),
          onDrawCut: sides => latest.current.onDrawCut?.(sides),
          onAimCut: sides => latest.current.onAimCut?.(sides),
        })
        handle.current.setCutDrawing(latest.current.cutDrawing)
        refresh()
      })
      .catch(() => {
        if (!gone) setFailure(true)
      })
    const timer = setInterval(refresh, 500)
    // Wait a frame, so that the canvas has handled the resize too.
    const observer = new ResizeObserver(() => {
      requestAnimationFrame(refresh)
    })
    observer.observe(element)
    return () => {
      gone = true
      clearInterval(timer)
      observer.disconnect()
      handle.current?.destroy()
      handle.current = null
    }
  }, [theme])

  // A layout effect, so that drawing works by the time the page offers it.
  useLayoutEffect(() => {
    handle.current?.setCutDrawing(cutDrawing)
  }, [cutDrawing])

  return (
    <section class={cutDrawing ? 'stage is-cutting' : 'stage'} aria-label={label}>
      <div class="stage-host" ref={container} aria-hidden="true" />
      <div class="stage-labels" aria-hidden="true">
        {nodes.map(node => {
          const spot = spots[node.id]
          return (
            spot && (
              <div
                class={`stage-label is-${node.state}${node.own ? ' is-own' : ''}`}
                style={{
                  left: `${spot.x}px`,
                  top: `${spot.y + spot.r + (node.ring ? Math.max(7, spot.r * 0.24) : 0) + (node.tab ? 16 : 10)}px`,
                }}
              >
                {node.lines.map((line, index) => (index === 0 ? <b>{line}</b> : <span>{line}</span>))}
              </div>
            )
          )
        })}
        {ringed && (
          <i
            class="stage-focus"
            style={{
              left: `${ringed.x}px`,
              top: `${ringed.y}px`,
              width: `${ringed.r * 2 + 20}px`,
              height: `${ringed.r * 2 + 20}px`,
            }}
          />
        )}
        {container.current &&
          cuts.map(cut => {
            const width = container.current?.clientWidth ?? 0
            const height = container.current?.clientHeight ?? 0
            const tears = cut.label === '' ? [] : tearsOf(cut, spots, width, height)
            if (tears.length === 0) return null
            const at = cutLabelAt(
              tears.map(tear => tear.line),
              spots,
              width,
              height,
            )
            return (
              <div class="stage-label is-cut" style={{ left: `${at.x}px`, top: `${at.y}px` }}>
                <b>{cut.label}</b>
                <span>{cut.sublabel}</span>
              </div>
            )
          })}
      </div>
      {failure && (
        <p class="stage-failure" role="alert">
          {texts.stage.failed}
        </p>
      )}
      <ul class={failure ? 'stage-twin' : 'stage-twin sr-only'} aria-label={texts.stage.asList(label)}>
        {nodes.map(node => (
          <li key={node.id}>
            {onPick && !node.own ? (
              <button
                type="button"
                data-node={node.id}
                onClick={() => onPick(node.id, spots[node.id] ?? null)}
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
        {cuts.map(cut => (
          <li key={cut.key}>
            {[
              texts.stage.describePartition(cut.sides[0].join(' '), cut.sides[1].join(' '), cut.oneWay === true),
              cut.label,
              cut.sublabel,
            ]
              .filter(part => part !== '')
              .join(', ')}
          </li>
        ))}
      </ul>
    </section>
  )
}
