import { useRef } from 'preact/hooks'
import { texts } from '../../texts/reveal.ts'
import { describeViolation, describeFact } from '../../localized/fact-words.ts'
import type { Highlight } from '#shared/reveal/highlight.ts'
import { TrueMapPicture } from '../../components/stage/true-map.tsx'
import type { NodeId } from '#shared/sim/model/types.ts'
import { PacketGlyph } from '../../components/stage/glyphs.tsx'
import type { Mission } from '#shared/sim/model/scenario.ts'
import type { ClusterMap } from '#shared/reveal/truth.ts'
import { formatClock, formatSecondsWithUnit } from '#shared/i18n/format.ts'
import { headlineOf } from '../../localized/reveal-words.ts'
import { isPartitioned } from '#shared/reveal/truth.ts'
import { useSize } from '../../components/hooks/use-size.ts'
import type { Spot } from '../../stage/scene.ts'
import { between } from '../../stage/layout.ts'

/** Returns the title, question and answer for the highlighted moment of a round. */
export function describeHighlight(
  highlight: Highlight,
  mission: Mission,
): { title: string; promise?: string; question: string; answer: string } {
  const t = texts.projector
  switch (highlight.why) {
    case 'breach': {
      const { violation } = highlight
      return {
        title: t.broke,
        promise: mission.invariants[violation.claim]?.statement ?? violation.claim,
        question: t.violationQuestion,
        answer: describeViolation(violation, mission),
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
        answer: headlineOf(highlight.snapshot).join(' '),
      }
  }
}

/** Lays out the nodes in two rows with connected nodes adjacent, so that a partition is drawn as a single line. */
function spotsOf(map: ClusterMap, width: number, height: number): Record<NodeId, Spot> {
  const ids = map.nodes.map(({ id }) => id)
  const r = Math.min(height / 7.6, width / ids.length / 3)
  const sideOf = (id: NodeId): number => ids.findIndex(other => !isPartitioned(map, id, other))
  return Object.fromEntries(
    ids
      .toSorted((a, b) => sideOf(a) - sideOf(b))
      .map((id, at) => {
        const across = (at + 0.7) / (ids.length + 0.4)
        const bow = r * 4 * (across - 0.5) ** 2
        // The rows are curved so that no link passes through a third node.
        return [id, { x: width * across, y: at % 2 === 0 ? r * 1.8 + bow * 2.2 : height - r * 2.7 - bow / 2, r }]
      }),
  )
}

/** Draws the highlighted moment: each node's state, the partitions, and the messages that led to it. */
export function HighlightPicture({ highlight, mission }: { highlight: Highlight; mission: Mission }) {
  const place = useRef<HTMLDivElement>(null)
  const { width, height } = useSize(place)
  const { map } = highlight
  const spots = spotsOf(map, width, height)
  const violation = highlight.why === 'breach' ? highlight.violation : undefined
  const witness = highlight.why === 'breach' ? highlight.witness : []
  const marked = highlight.why === 'blind' ? [highlight.node] : witness.flatMap(({ node }) => node ?? [])
  return (
    <div class="highlight" ref={place}>
      <TrueMapPicture map={map} spots={spots} width={width} height={height} marked={marked}>
        {highlight.why === 'breach' &&
          highlight.arrows.map(({ from, to, body, atMs }) => {
            const a = spots[from]
            const b = spots[to]
            const spec = mission.messages[body.kind]
            if (a === undefined || b === undefined || spec === undefined) return null
            const tail = between(a, b, 0.04)
            const tip = between(a, b, 0.94)
            const { x, y } = between(a, b, 0.4)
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
                    letter={spec.letter}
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
      </TrueMapPicture>
      {map.nodes.map(({ id, summary, state }) => {
        const { x = 0, y = 0, r = 0 } = spots[id] ?? {}
        const own = witness.filter(({ node }) => node === id)
        const deed =
          own.findLast(({ kind }) => kind === 'acted' || kind === 'replied') ??
          own.findLast(fact => fact.kind === 'stored' && (mission.describeFact?.(fact, violation) ?? null) !== null)
        return (
          <b key={id} style={{ left: `${x}px`, top: `${y + r * 1.62}px` }}>
            {deed !== undefined ? (
              describeFact(deed, mission, violation)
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
