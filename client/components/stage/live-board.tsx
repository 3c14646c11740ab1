import { useEffect, useMemo, useRef, useState } from 'preact/hooks'
import type { Board, BoardSize, PartialAction } from '#shared/sim/model/view/board.ts'
import { fitBoard } from '../../phaser/board/fit.ts'
import type { BoardState } from '../../phaser/board/mount-board.ts'
import type { Renderer } from '../../phaser/renderer.ts'
import type { StagePacket } from '../../phaser/scene.ts'
import { readFontScale } from '../../style/rem.ts'
import { useSize } from '../hooks/use-size.ts'
import { BoardHandles } from './board-handles.tsx'
import type { Explored } from './board-handles.tsx'
import { BoardPicture } from './board-picture.tsx'
import { FogPanel } from './fog-panel.tsx'
import { preload } from '../../loader/lazy-import.ts'
import './live-board.css'

const NOTHING_EXPLORED: Explored = {}

export interface LiveBoardProps {
  /** Returns the current board. Called whenever the parent renders, or the student explores. */
  draw(size: BoardSize, explored: Explored): Board
  /** What the student has explored is forgotten when this changes. */
  resetKey: string
  /** Returns the messages that are leaving or approaching the student's node. Called up to once per frame. */
  packets(): readonly StagePacket[]
  /** Returns the time on the packets' axis. */
  nowMs(): number
  theme: 'dark' | 'light'
  /** Removes the handles. */
  isDisabled?: boolean
  onAction(action: PartialAction): void
}

/** Returns the clear area of the fog, which reaches almost to the edges. It is larger if a compact board fills it. */
function clearingsOf(width: number, height: number, { isCompact }: BoardSize) {
  const reach = isCompact && width < 2 * height ? 0.56 : 0.51
  const radiusY = (reach + 0.04) * height
  const radius = radiusY / Math.min(width, height)
  return [{ x: 0.5, y: 0.5, radius, clearFraction: 0.84, stretch: (reach * width) / radiusY, isRectangular: true }]
}

/**
 * Draws a board with Phaser, which is loaded lazily. Until it has started, or if it fails, the board is an SVG. Phaser
 * polls the scene, and draws it at once when one of `inputs` changes.
 */
function BoardCanvas({ scene, inputs }: { scene: BoardState; inputs: readonly unknown[] }) {
  const container = useRef<HTMLDivElement>(null)
  const renderer = useRef<Renderer | null>(null)
  const latest = useRef(scene)
  latest.current = scene
  const [isReady, setIsReady] = useState(false)
  useEffect(() => {
    void preload(async () => {
      const { mountBoard } = await import('../../phaser/board/mount-board.ts')
      if (container.current === null) return
      renderer.current = mountBoard(
        container.current,
        () => latest.current,
        () => setIsReady(true),
      )
    })
    return () => renderer.current?.destroy()
  }, [])
  useEffect(() => renderer.current?.redraw(), inputs)
  return (
    <div class="live-board-picture" aria-hidden="true">
      <div ref={container} class="live-board-canvas" />
      {!isReady && <BoardPicture board={scene.board} size={scene.size} />}
    </div>
  )
}

/** The board that a student plays on. It fills its parent, in the board size that suits the parent's shape. */
export function LiveBoard(props: LiveBoardProps) {
  const { resetKey, theme, isDisabled = false } = props
  const root = useRef<HTMLDivElement>(null)
  const { width, height } = useSize(root)
  const [exploration, setExploration] = useState({ resetKey, values: NOTHING_EXPLORED })
  if (exploration.resetKey !== resetKey) setExploration({ resetKey, values: NOTHING_EXPLORED })
  const { size, scale } = useMemo(() => fitBoard(width, height, width === 0 ? 1 : readFontScale()), [width, height])
  const clearings = useMemo(() => clearingsOf(width, height, size), [width, height, size])
  if (scale === 0) return <div ref={root} class="live-board" />

  const explored = exploration.resetKey === resetKey ? exploration.values : NOTHING_EXPLORED
  const board = props.draw(size, explored)
  const frame = { width: Math.round(size.width * scale), height: Math.round(size.height * scale) }
  return (
    <div ref={root} class="live-board">
      <FogPanel key={theme} clearings={clearings} />
      <div
        class="live-board-frame"
        style={{
          left: `${Math.round((width - frame.width) / 2)}px`,
          top: `${Math.round((height - frame.height) / 2)}px`,
          width: `${frame.width}px`,
          height: `${frame.height}px`,
        }}
      >
        <p class="sr-only">{board.summary}</p>
        <BoardCanvas
          // Zooming changes the pixel ratio, and a canvas keeps the resolution that it started with.
          key={`${theme} ${devicePixelRatio}`}
          // Other changes wait for the poll. Painting them at once would hold back the frame that shows a press.
          inputs={[explored, scale]}
          scene={{ board, size, scale, packets: props.packets, nowMs: props.nowMs }}
        />
        {!isDisabled && (
          <BoardHandles
            board={board}
            size={size}
            scale={scale}
            explored={explored}
            onExplore={update => setExploration(current => ({ ...current, values: update(current.values) }))}
            onAction={props.onAction}
          />
        )}
      </div>
    </div>
  )
}
