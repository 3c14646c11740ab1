import type { ComponentChildren } from 'preact'
import { COMPACT_BOARD } from '#shared/sim/model/view/board.ts'
import { Wordmark } from '../../components/stage/brand.tsx'
import { useMediaQuery } from '../../components/hooks/use-media-query.ts'
import { readableArea } from '../../phaser/board/fit.ts'
import { ErrorBoundary } from '../../components/error-boundary.tsx'

/** The screens on which `play-layout.css` puts the dock's sides into a strip above the card. */
const STRIP_SCREENS = '(max-width: 40em), (max-height: 35em), (max-width: 68.75em) and (orientation: portrait)'

export interface PlayLayoutProps {
  /** The mission's title. Only the part before a colon is shown. */
  title: string
  /** The student's own name, as classmates read it. */
  player?: string | undefined
  goal?: string | undefined
  /** The middle of the bar, such as the time. */
  centre?: ComponentChildren
  /** The buttons at the end of the bar. Give them the class `play-tool`. */
  tools?: ComponentChildren
  /**
   * Short messages, with the class `play-alert`. While there is one, it takes the place of the title, or of the strip
   * above the card where the bar is too narrow. It neither covers nor moves the board and the card.
   */
  alerts?: ComponentChildren
  /** Fills the middle band. */
  board: ComponentChildren
  /** Positioned absolutely over the board. It never covers the bar or the dock. */
  overlay?: ComponentChildren
  /** Stands above the card, so that it never hides the board. */
  remark?: ComponentChildren
  /** Beside the card, or in a strip above it on a small or upright screen. */
  left?: ComponentChildren
  card: ComponentChildren
  right?: ComponentChildren
  /** Greys out the board and the dock. */
  isFrozen?: boolean
}

/** Lays out a play screen: the bar, the board, and the dock with the card, which is below or beside the board. */
export function PlayLayout(props: PlayLayoutProps) {
  const { title, player, goal, isFrozen = false } = props
  const hasSides = props.left !== undefined
  const hasStrip = useMediaQuery(STRIP_SCREENS)
  const alerts = (
    <div class="play-alerts">
      <ErrorBoundary>{props.alerts}</ErrorBoundary>
    </div>
  )
  return (
    <div class={isFrozen ? 'play-screen is-frozen' : 'play-screen'} style={readableArea(COMPACT_BOARD)}>
      <header class="play-bar">
        <div class="play-bar-start">
          <Wordmark />
          <h1>{title.split(':')[0]}</h1>
          {player !== undefined && <b class="play-player">{player}</b>}
          {goal !== undefined && <p class="play-goal">{goal}</p>}
          {!hasStrip && alerts}
        </div>
        <div class="play-bar-centre">{props.centre}</div>
        <div class="play-bar-tools">{props.tools}</div>
      </header>
      <main class="play-main">
        <div class="play-board">
          <div class="play-board-content">
            <ErrorBoundary>{props.board}</ErrorBoundary>
          </div>
          <ErrorBoundary>{props.overlay}</ErrorBoundary>
        </div>
        <div class="play-dock">
          {props.remark}
          {hasStrip && alerts}
          {hasSides && (
            <div class="play-dock-left">
              <ErrorBoundary>{props.left}</ErrorBoundary>
            </div>
          )}
          <div class="play-dock-card">
            <ErrorBoundary>{props.card}</ErrorBoundary>
          </div>
          {hasSides && (
            <div class="play-dock-right">
              <ErrorBoundary>{props.right}</ErrorBoundary>
            </div>
          )}
        </div>
      </main>
    </div>
  )
}
