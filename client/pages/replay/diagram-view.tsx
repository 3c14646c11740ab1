import { useMemo, useRef } from 'preact/hooks'
import type { DecisionMoment } from '#shared/review/moments/moments.ts'
import type { NodeId, SimMs } from '#shared/sim/model/types.ts'
import { wholeOf } from '#shared/sim/model/view/sequence.ts'
import { useSize } from '../../components/hooks/use-size.ts'
import { SequenceFigure } from '../../components/sequence/figure.tsx'
import { ReplayDiagrams, intervalAt } from '../../model/replay/diagram.ts'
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

/**
 * Shows the exchange behind a decision, or else a node's messages up to the cursor, as a sequence diagram. It fills its
 * container, which must have a height.
 */
export function DiagramView({ round, atMs, isPlaying, node, decision, ownNode, showsText }: DiagramViewProps) {
  const frame = useRef<HTMLDivElement>(null)
  const { width, height } = useSize(frame)
  const diagrams = useMemo(() => new ReplayDiagrams(round), [round])
  const moment = isPlaying ? null : decision
  const followsCursor = moment === null && width > 0
  const intervals = useMemo(
    () => (followsCursor ? diagrams.divide(node, { width, height }) : []),
    [diagrams, followsCursor, node, width, height],
  )
  const interval = intervalAt(intervals, atMs)
  const next = interval ? diagrams.nextDecision(interval, atMs) : null
  const diagram = useMemo(() => {
    if (interval !== undefined) return diagrams.drawInterval(interval, next, { width, height })
    return moment !== null && width > 0 ? diagrams.drawDecision(moment, { width, height }) : null
  }, [diagrams, moment, interval, next, width, height])
  return (
    <div class="sequence-figure" ref={frame}>
      {diagram && (
        <SequenceFigure
          view={moment === null ? { ...wholeOf(diagram), untilMs: atMs } : wholeOf(diagram)}
          ownNode={ownNode}
          showsText={showsText}
          isCompact
        />
      )}
    </div>
  )
}
