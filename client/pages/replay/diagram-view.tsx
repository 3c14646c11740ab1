import type { VNode } from 'preact'
import { useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks'
import type { DecisionMoment } from '#shared/review/moments/moments.ts'
import type { NodeId, SimMs } from '#shared/sim/model/types.ts'
import { wholeOf } from '#shared/sim/model/view/sequence.ts'
import { useSize } from '../../components/hooks/use-size.ts'
import { SequenceFigureContent } from '../../components/sequence/figure.tsx'
import { ReplayDiagrams, intervalAt } from '../../model/replay/diagram.ts'
import type { PaneSize } from '../../model/replay/diagram.ts'
import type { ReplayRound } from '../../model/replay/replay.ts'

interface DiagramViewProps {
  round: ReplayRound
  /** The cursor. */
  atMs: SimMs
  isPlaying: boolean
  /** The node whose screen is shown beside the diagram. */
  node: NodeId
  /** Null while playing, and at a fault. */
  decision: DecisionMoment | null
  /** The only node whose lane may say "you". */
  ownNode: NodeId | null
  showsText: boolean
}

function Diagram({
  round,
  atMs,
  isPlaying,
  node,
  decision,
  ownNode,
  showsText,
  width,
  height,
}: DiagramViewProps & PaneSize) {
  const diagrams = useMemo(() => new ReplayDiagrams(round), [round])
  const moment = isPlaying ? null : decision
  const followsCursor = moment === null && width > 0
  const intervals = followsCursor ? diagrams.divide(node, { width, height }) : []
  const interval = intervalAt(intervals, atMs)
  const next = interval ? diagrams.nextDecision(interval, atMs) : null
  const diagram = useMemo(() => {
    if (interval !== undefined) return diagrams.drawInterval(interval, next, { width, height })
    return moment !== null && width > 0 ? diagrams.drawDecision(moment, { width, height }) : null
  }, [diagrams, moment, interval, next, width, height])
  if (diagram === null) return null
  const view = moment === null ? { ...wholeOf(diagram), untilMs: atMs } : wholeOf(diagram)
  return <SequenceFigureContent {...{ view, width, height, ownNode, showsText }} isCompact />
}

/**
 * Shows the exchange behind a decision, or else a node's messages up to the cursor, as a sequence diagram. It fills its
 * container, which must have a height.
 */
export function DiagramView(props: DiagramViewProps) {
  const frame = useRef<HTMLDivElement>(null)
  const observed = useSize(frame)
  const [diagram, setDiagram] = useState<VNode<DiagramViewProps & PaneSize> | null>(null)
  // The text below the diagram changes with the moment, and so does the room. Measuring first saves choosing and laying
  // out every diagram twice. Both renders happen before the browser paints.
  const draw = (): void => {
    if (frame.current === null) return
    setDiagram(<Diagram {...props} width={frame.current.clientWidth} height={frame.current.clientHeight} />)
  }
  useLayoutEffect(draw, Object.values(props))
  useLayoutEffect(() => {
    if (diagram?.props.width !== observed.width || diagram.props.height !== observed.height) draw()
  }, [observed])
  return (
    <div class="sequence-figure" ref={frame}>
      {diagram}
    </div>
  )
}
