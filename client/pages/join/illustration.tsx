import { FogPanel } from '../../components/stage/fog-panel.tsx'
import { NodeGlyph, PacketGlyph } from '../../components/stage/glyphs.tsx'
import { useIdle } from '../../components/hooks/use-idle.ts'

/** Positions are fractions of the illustration's width and height. */
const ownPosition = { x: 0.45, y: 0.55 }
const peers = [
  { id: 'A', x: 0.2, y: 0.25, fill: 'full', isLeader: true, state: 'ok', ring: 0.78 },
  { id: 'B', x: 0.55, y: 0.19, fill: 'empty', isLeader: false, state: 'suspected', ring: null },
  { id: 'D', x: 0.84, y: 0.39, fill: 'empty', isLeader: false, state: 'ok', ring: 0.45 },
  { id: 'E', x: 0.79, y: 0.8, fill: 'empty', isLeader: false, state: 'silent', ring: null },
] as const
const clearings = [
  { ...ownPosition, radius: 0.5 },
  { x: 0.2, y: 0.25, radius: 0.16 },
  { x: 0.84, y: 0.39, radius: 0.13 },
]
const packets = [
  { family: 'answer', glyph: 'K', x: 0.33, y: 0.4 },
  { family: 'beat', glyph: 'H', x: 0.66, y: 0.465 },
] as const
const percent = (fraction: number): string => `${fraction * 100}%`

/**
 * Illustrates the game: the student's node surrounded by fog. Renders once the browser is idle, so that the form
 * appears first.
 */
export function JoinIllustration() {
  const isIdle = useIdle()
  return !isIdle ? (
    <div class="art" aria-hidden="true" />
  ) : (
    <div class="art" aria-hidden="true">
      <FogPanel clearings={clearings}>
        <svg class="art-links" width="100%" height="100%">
          {peers.map(peer => (
            <line x1={percent(ownPosition.x)} y1={percent(ownPosition.y)} x2={percent(peer.x)} y2={percent(peer.y)} />
          ))}
        </svg>
        {peers.map(({ id, x, y, ring, ...node }) => (
          <span class="art-at" style={{ left: percent(x), top: percent(y) }}>
            <NodeGlyph glyph={id} sizePx={112} ring={ring === null ? null : { fraction: ring }} {...node} />
          </span>
        ))}
        {packets.map(({ x, y, ...packet }) => (
          <span class="art-at" style={{ left: percent(x), top: percent(y) }}>
            <PacketGlyph {...packet} sizePx={32} />
          </span>
        ))}
        <span class="art-at" style={{ left: percent(ownPosition.x), top: percent(ownPosition.y) }}>
          <NodeGlyph glyph="C" isOwn ring={{ fraction: 0.83 }} sizePx={290} />
        </span>
      </FogPanel>
    </div>
  )
}
