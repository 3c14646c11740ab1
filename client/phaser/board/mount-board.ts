import type { Board, BoardSize } from '#shared/sim/model/view/board.ts'
import { parseRenderer } from '../detect-webgl.ts'
import { PolledScene, startRenderer } from '../renderer.ts'
import type { PollResult, Renderer, SceneHost } from '../renderer.ts'
import type { StagePacket } from '../scene.ts'
import { createMarkLayer } from './marks.ts'
import { createPacketLayer } from './packets.ts'

/** If the packets' clock has not advanced for this long, the round is paused and the game loop can sleep. */
const PAUSE_DETECTION_MS = 80

/** What a board shows now. */
export interface BoardState {
  board: Board
  size: BoardSize
  /** CSS pixels per board px. */
  scale: number
  packets(): readonly StagePacket[]
  /** The time on the packets' axis. */
  nowMs(): number
}

interface BoardLayers extends Pick<BoardState, 'size' | 'scale'> {
  marks: ReturnType<typeof createMarkLayer>
  packets: ReturnType<typeof createPacketLayer>
}

/** Draws a student's board. Its handles are DOM elements, so the scene takes no input. */
class BoardScene extends PolledScene {
  readonly #readState: () => BoardState
  readonly #onReady: () => void
  #layers: BoardLayers | null = null
  #drawnBoard: Board | null = null
  #packetCount = 0
  #clock = { valueMs: 0, advancedAtMs: 0 }

  constructor(host: SceneHost, readState: () => BoardState, onReady: () => void) {
    super(host)
    this.#readState = readState
    this.#onReady = onReady
  }

  create(): void {
    this.#onReady()
  }

  override update(): void {
    this.#animate()
  }

  override poll(): PollResult {
    const { board, size, scale } = this.#readState()
    if (this.#layers?.size !== size || this.#layers.scale !== scale) this.invalidate()
    const isFirst = this.#layers === null
    this.#layers ??= {
      size,
      scale,
      marks: createMarkLayer(this.surface, size, scale),
      packets: createPacketLayer(this.surface, size, scale),
    }
    const hasChanged =
      board !== this.#drawnBoard &&
      this.#layers.marks.show(board.marks, performance.now(), isFirst || this.isReducedMotion)
    this.#drawnBoard = board
    const previousPacketCount = this.#packetCount
    if (this.#animate()) return 'moving'
    return isFirst || hasChanged || this.#packetCount !== previousPacketCount ? 'changed' : 'unchanged'
  }

  override invalidate(): void {
    this.#layers?.marks.destroy()
    this.#layers?.packets.destroy()
    this.#layers = null
    this.#drawnBoard = null
  }

  /** Places the moving objects. Returns whether anything is still moving. */
  #animate(): boolean {
    if (this.#layers === null) return false
    const state = this.#readState()
    const realMs = performance.now()
    const valueMs = state.nowMs()
    if (valueMs !== this.#clock.valueMs) this.#clock = { valueMs, advancedAtMs: realMs }
    this.#packetCount = this.#layers.packets.draw(state.packets(), state.board, valueMs, this.isReducedMotion)
    const isRunning = realMs - this.#clock.advancedAtMs < PAUSE_DETECTION_MS
    return this.#layers.marks.animate(realMs) || (this.#packetCount > 0 && isRunning)
  }
}

/** Draws and animates a board in `container` until destroyed. Calls `onReady` when Phaser has started. */
export function mountBoard(container: HTMLElement, readState: () => BoardState, onReady: () => void): Renderer {
  return startRenderer(container, {
    renderer: parseRenderer(location.search),
    isTransparent: true,
    createScene: host => new BoardScene(host, readState, onReady),
  })
}
