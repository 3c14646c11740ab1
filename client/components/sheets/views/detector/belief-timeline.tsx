import { formatClock } from '#shared/i18n/format.ts'
import type { DetectorText } from '#shared/lesson/sheets/detector/en.ts'
import type { Prefill, StateTimeline } from '#shared/lesson/sheets/detector/schema.ts'
import { NodeGlyph, PacketGlyph } from '../../../stage/glyphs.tsx'
import { ReplayLink, useOwnNode } from '../../parts/origin.tsx'

const TICKS = 5

/** Draws a timeline of the heartbeats that a node received and what it believed about a peer, above the true state. */
export function BeliefTimeline({ problem, text }: { problem: Prefill; text: DetectorText }) {
  const { node, peer, fromMs, toMs, heartbeatTimesMs } = problem
  const ownNode = useOwnNode()
  const percent = (ms: number): string => `${Math.max(0, Math.min(100, (100 * ms) / Math.max(1, toMs - fromMs)))}%`
  const firstSuspectedAtMs = problem.belief.find(({ state }) => state === 'suspected')?.atMs ?? fromMs
  const renderSpans = (line: StateTimeline<keyof DetectorText['timelineStates']>) => (
    <dd>
      {line.map(({ atMs, state }, index) => (
        <span
          key={index}
          class={`detector-span is-${state}`}
          style={{ left: percent(atMs - fromMs), width: percent((line[index + 1]?.atMs ?? toMs) - atMs) }}
          title={`${formatClock(atMs, 'm:ss')} ${text.timelineStates[state]}`}
        >
          <span class="sr-only">{formatClock(atMs, 'm:ss')} </span>
          <small>{text.timelineStates[state]}</small>
        </span>
      ))}
    </dd>
  )
  return (
    <div class="ws-given detector-round">
      <p>
        <b>{text.about(node, peer)}</b> <small>{text.horizon(node)}</small> <ReplayLink atMs={firstSuspectedAtMs} />
      </p>
      <dl class="detector-lines">
        <dt>{text.heartbeatsReceived(node)}</dt>
        <dd>
          <span class="sr-only">{text.heartbeatCount(heartbeatTimesMs.length)}</span>
          {heartbeatTimesMs.map((atMs, index) => (
            <span key={index} class="detector-beat" style={{ left: percent(atMs - fromMs) }}>
              <PacketGlyph family="beat" glyph="H" sizePx={16} />
            </span>
          ))}
        </dd>
        <dt>
          {text.believed(node)} <NodeGlyph glyph={node} isOwn={node === ownNode} sizePx={22} />
        </dt>
        {renderSpans(problem.belief)}
        <dt class="detector-horizon">
          {text.truth(peer)} <NodeGlyph glyph={peer} sizePx={22} />
        </dt>
        {renderSpans(problem.truth)}
        <dt>{text.link(peer, node)}</dt>
        {renderSpans(problem.link)}
      </dl>
      <div class="detector-times mono" aria-hidden="true">
        {Array.from({ length: TICKS + 1 }, (_, tick) => (
          <span key={tick}>{formatClock(fromMs + (tick * (toMs - fromMs)) / TICKS, 'm:ss')}</span>
        ))}
      </div>
    </div>
  )
}
