import { useRef } from 'preact/hooks'
import { texts } from '../../texts/debrief.ts'
import { describeChain, describeFact } from '../../localized/fact-text.ts'
import { resultText } from '../../localized/result-text.ts'
import type { Chain } from '#shared/describe/facts.ts'
import type { Highlight } from '#shared/debrief/highlight.ts'
import { ClusterMapPicture } from '../../components/stage/cluster-map.tsx'
import type { NodeId } from '#shared/sim/model/types.ts'
import { PacketGlyph } from '../../components/stage/glyphs.tsx'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { ClusterMap } from '#shared/debrief/truth.ts'
import { formatClock, formatSecondsWithUnit } from '#shared/i18n/format.ts'
import { getDebriefHeadline } from '../../localized/debrief-text.ts'
import { isPartitioned } from '#shared/debrief/truth.ts'
import { useSize } from '../../components/hooks/use-size.ts'
import type { NodePosition } from '../../stage/scene.ts'
import { pointBetween } from '../../stage/layout.ts'

/** Returns the title, question and answer for the highlighted moment of a round. A `chain` explains the answer. */
export function describeHighlight(
  highlight: Highlight,
  mission: Mission,
): { title: string; invariantText?: string; question: string; answer: string; chain?: Chain } {
  const t = texts.projector
  switch (highlight.why) {
    case 'violation': {
      const { cause } = highlight
      return {
        title: t.broke,
        invariantText: mission.scoring.invariants[cause.effect.invariant]?.statement ?? cause.effect.invariant,
        question: t.violationQuestion,
        answer: `${resultText.blame(cause.decision)}. ${resultText.consequences(cause.violations.length)}.`,
        chain: describeChain(cause, mission),
      }
    }
    case 'leaderless': {
      const { fromMs, forMs, unserved, sent } = highlight
      return {
        title: t.leaderless(formatSecondsWithUnit(forMs, 'whole')),
        question: t.leaderlessQuestion,
        answer: t.waited(formatClock(fromMs, 'm:ss'), unserved, sent),
      }
    }
    case 'blind':
      return {
        title: t.blind,
        question: t.blindSpotQuestion(highlight.node),
        answer: getDebriefHeadline(highlight.snapshot).join(' '),
      }
  }
}

/** Lays out the nodes in two rows with connected nodes adjacent, so that a partition is drawn as a single line. */
function layOutNodes(map: ClusterMap, width: number, height: number): Record<NodeId, NodePosition> {
  const ids = map.nodes.map(({ id }) => id)
  const r = Math.min(height / 7.6, width / ids.length / 3)
  const sideOf = (id: NodeId): number => ids.findIndex(other => !isPartitioned(map, id, other))
  return Object.fromEntries(
    ids
      .toSorted((a, b) => sideOf(a) - sideOf(b))
      .map((id, index) => {
        const xFraction = (index + 0.7) / (ids.length + 0.4)
        const bow = r * 4 * (xFraction - 0.5) ** 2
        // The rows are curved so that no link passes through a third node.
        return [id, { x: width * xFraction, y: index % 2 === 0 ? r * 1.8 + bow * 2.2 : height - r * 2.7 - bow / 2, r }]
      }),
  )
}

/** Draws the highlighted moment: each node's state, the partitions, and the messages that led to it. */
export function HighlightPicture({ highlight, mission }: { highlight: Highlight; mission: Mission }) {
  const containerRef = useRef<HTMLDivElement>(null)
  const { width, height } = useSize(containerRef)
  const { map } = highlight
  const spots = layOutNodes(map, width, height)
  const cause = highlight.why === 'violation' ? highlight.cause : undefined
  const violation = cause?.effect
  const witness = highlight.why === 'violation' ? highlight.witness : []
  const blamed = cause !== undefined && 'node' in cause.decision ? [cause.decision.node] : []
  const highlightedNodes =
    highlight.why === 'blind' ? [highlight.node] : [...blamed, ...witness.flatMap(({ node }) => node ?? [])]
  return (
    <div class="highlight" ref={containerRef}>
      <ClusterMapPicture map={map} positions={spots} width={width} height={height} highlighted={highlightedNodes}>
        {highlight.why === 'violation' &&
          highlight.arrows.map(({ from, to, body, atMs }) => {
            const a = spots[from]
            const b = spots[to]
            const spec = mission.protocol.messages[body.kind]
            if (a === undefined || b === undefined || spec === undefined) return null
            const tail = pointBetween(a, b, 0.04)
            const tip = pointBetween(a, b, 0.94)
            const { x, y } = pointBetween(a, b, 0.4)
            return (
              <g class="highlight-arrow">
                <line x1={tail.x} y1={tail.y} x2={tip.x} y2={tip.y} />
                <path
                  d="M6 0l-20-9v18z"
                  transform={`translate(${tip.x} ${tip.y}) rotate(${(Math.atan2(b.y - a.y, b.x - a.x) * 180) / Math.PI})`}
                />
                <g transform={`translate(${x - 30} ${y - 30})`}>
                  <PacketGlyph
                    family={spec.family}
                    glyph={spec.glyph}
                    hollow={spec.isHollow?.(body) ?? false}
                    sizePx={40}
                  />
                </g>
                <text x={x} y={y - 30}>
                  {spec.name} {formatClock(atMs, 'm:ss')}
                </text>
              </g>
            )
          })}
      </ClusterMapPicture>
      {map.nodes.map(({ id, summary, state }) => {
        const { x = 0, y = 0, r = 0 } = spots[id] ?? {}
        const nodeFacts = witness.filter(({ node }) => node === id)
        const keyFact =
          nodeFacts.findLast(({ kind }) => kind === 'acted' || kind === 'replied') ??
          nodeFacts.findLast(
            fact => fact.kind === 'stored' && (mission.view.describeFact?.(fact, violation) ?? null) !== null,
          )
        return (
          <b key={id} style={{ left: `${x}px`, top: `${y + r * 1.62}px` }}>
            {keyFact !== undefined ? (
              describeFact(keyFact, mission, violation)
            ) : state === 'ok' ? (
              <>
                <span class="sr-only">{id}: </span>
                {summary}
              </>
            ) : (
              texts.sight[state](id)
            )}
          </b>
        )
      })}
    </div>
  )
}
